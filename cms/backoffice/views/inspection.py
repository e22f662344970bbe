"""The detail page of a record (Wagtail's inspect view) and the types of section that it can display."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from django.contrib.admin.utils import quote, unquote
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.text import capfirst
from wagtail.admin import messages
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import Button, HeaderButton

from cms.backoffice import detail_buttons
from cms.backoffice.display import display_value
from cms.backoffice.link_permissions import READ_PERMISSIONS
from cms.backoffice.log_formatting import get_field_label
from cms.core import merged_records
from cms.core.french import french_date


@dataclass
class FieldsSection:
    """Section that shows (label, value) rows. It is hidden if it has no rows."""

    heading: str
    rows: list = field(default_factory=list)
    template_name = "backoffice/sections/facts.html"


@dataclass
class TableSection:
    """Section that shows a table.

    Attributes:
        heading: The title of the section.
        headings: The column headings.
        rows: One list of cells per row.
        empty: The text shown when there are no rows.
    """

    heading: str
    headings: list
    rows: list
    empty: str = "Aucun élément."
    template_name = "backoffice/sections/listing.html"


@dataclass
class CollapsedTableSection(TableSection):
    """Table section that is collapsed until it is clicked, used for past items."""

    template_name = "backoffice/sections/folded.html"


@dataclass
class TimelineEvent:
    """One event in a timeline section.

    Attributes:
        on: The date of the event.
        details: Lines of text shown under the label.
        recorded: A note on who recorded the event.
        tone: The suffix of the CSS modifier class `bo-moment--<tone>`, such as "bad".
    """

    on: object
    label: str
    details: list
    recorded: str = ""
    tone: str = ""

    @property
    def day(self) -> str:
        """The date of the event, formatted in French."""
        return french_date(self.on)


@dataclass
class TimelineSection:
    """Section that shows a list of `TimelineEvent` objects."""

    heading: str
    moments: list
    empty: str = "Aucun élément."
    template_name = "backoffice/sections/timeline.html"


@dataclass
class Notice:
    """A message at the top of the detail page. Its `tone` is "warning" or "info"."""

    text: str
    tone: str = "warning"


class RecordInspectView(generic.InspectView):
    """The detail page of a record: summary, notices, sections and available actions.

    The URL of a record that was merged into another redirects to that other record.
    """

    viewset = None
    history_url_name = None
    #: Any of these permissions shows the link to the history. They must match those that the history view
    #: requires.
    history_permissions = ["add", "change", "delete"]
    page_title = "Fiche"
    any_permission_required = READ_PERMISSIONS

    def get_object_queryset(self):
        return self.viewset.get_queryset(self.request)

    #: The primary key of the record into which the requested record was merged, if any.
    successor = None

    def get_object(self, queryset=None):
        key = unquote(str(self.pk))
        try:
            return get_object_or_404(self.get_object_queryset(), pk=key)
        except Http404:
            self.successor = merged_records.get_successor_pk(self.model, key)
            if self.successor is None:
                raise
            return get_object_or_404(self.get_object_queryset(), pk=self.successor)

    def get(self, request, *args, **kwargs):
        if self.successor is not None:
            messages.info(request, "La fiche demandée a été fusionnée avec celle-ci.")
            return redirect(self.inspect_url)
        return super().get(request, *args, **kwargs)

    @property
    def inspect_url(self) -> str:
        return reverse(self.viewset.get_url_name("inspect"), args=[quote(self.object.pk)])

    def get_fields(self):
        return []

    def get_header_title(self):
        return str(self.object)

    def get_breadcrumbs_items(self):
        items = super().get_breadcrumbs_items()
        index = [item for item in items if item["url"] not in ("", self.get_edit_url())]
        return [*index, {"url": "", "label": "Fiche"}]

    @property
    def header_buttons(self):
        edit_url = self.get_edit_url()
        return [HeaderButton("Modifier", url=edit_url, icon_name="edit")] if edit_url else []

    @property
    def header_more_buttons(self):
        buttons = []
        if self.history_url_name and self.user_has_any_permission(self.history_permissions):
            url = reverse(self.history_url_name, args=[quote(self.object.pk)])
            buttons.append(Button("Historique des modifications", url=url, icon_name="history", priority=10))
        buttons += detail_buttons.get_detail_buttons(self.object, self.request.user)
        if delete_url := self.get_delete_url():
            buttons.append(Button("Supprimer", url=delete_url, icon_name="bin", priority=90))
        return buttons

    def get_notices(self) -> list[Notice]:
        """Return the messages to show at the top of the page."""
        return []

    def get_sections(self) -> list[FieldsSection | TableSection | TimelineSection]:
        """Return the sections of the page in display order. By default they come from `viewset.sections`."""
        return [self.facts(heading, names) for heading, names in self.viewset.sections]

    def facts(self, heading: str, names: Iterable[str | tuple[str, str | Callable]]) -> FieldsSection:
        """Build a section of labelled values, omitting the empty ones.

        Args:
            names: Field names, or (label, attribute name or function of the record) pairs.
        """
        rows = []
        for name in names:
            label, value = name if isinstance(name, tuple) else (self.label_of(name), name)
            value = value(self.object) if callable(value) else self.value_of(value)
            if value not in (None, "", []):
                rows.append((label, display_value(value)))
        return FieldsSection(heading, rows)

    def label_of(self, name: str) -> str:
        """Return the capitalised label of a field."""
        return capfirst(get_field_label(self.model, name))

    def value_of(self, name: str) -> object:
        """Return an attribute of the record, or its label if the field has choices."""
        display = getattr(self.object, f"get_{name}_display", None)
        return display() if display else getattr(self.object, name)

    def get_action_buttons(self) -> list[dict[str, str | bool]]:
        """Return the template data of a button for each transition that the user can perform now."""
        return [
            {
                "url": reverse(self.viewset.get_url_name(transition.slug), args=[quote(self.object.pk)]),
                "label": transition.label,
                "icon": transition.icon,
                "serious": transition.serious,
                "main": transition.main,
            }
            for transition in self.viewset.transitions
            if transition.offered(self.request.user, self.object)
        ]

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        sections = [
            section
            for section in self.get_sections()
            if not isinstance(section, FieldsSection) or section.rows
        ]
        return context | {
            "notices": self.get_notices(),
            "sections": sections,
            "acts": self.get_action_buttons(),
            "summary": self.get_summary(),
        }

    def get_summary(self) -> str:
        """Return the line of text shown under the title."""
        return ""

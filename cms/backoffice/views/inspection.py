"""The detail page of a record (Wagtail's inspect view) and the types of section that it can display.

A fragment such as `#onglet-en-cours` opens a tab. In print and without JavaScript, all the sections
show. `static/cms/backoffice/print.css` hides each `.button`: add any other kind of control to its list.

Tests get whole pages, unless they use the `deferred_tabs` fixture. In browser tests, the menu and all the
tabs are open, unless the page is opened with `unfolded=False`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import KW_ONLY, dataclass, field
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING, Any, NotRequired, TypedDict, cast

from django.contrib.admin.utils import quote, unquote
from django.db.models import Model, QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils.text import capfirst, slugify
from wagtail.admin import messages
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import BaseButton, Button, HeaderButton

from cms.backoffice import detail_buttons
from cms.backoffice.display import display_value, find_number_columns
from cms.backoffice.link_permissions import READ_PERMISSIONS
from cms.backoffice.log_formatting import get_field_label
from cms.backoffice.views.base import AuthenticatedRequest, ViewSetMixin
from cms.core import merged_records
from cms.core.french import french_date

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from cms.backoffice.action_viewsets import ActionViewSet
    from cms.backoffice.viewsets import RecordViewSet

#: The label of the first tab of a detail page.
SUMMARY_TAB = "Résumé"
#: A page that would have fewer tabs than this shows all its sections at once.
MIN_TAB_COUNT = 3
#: The query parameter that asks for a detail page with all its tabs built.
ALL_TABS_PARAMETER = "onglets"


@dataclass
class FieldsSection:
    """Section that shows (label, value) rows, then (label, URL) buttons. It is hidden if it has no rows."""

    heading: str
    rows: list[tuple[str, object]] = field(default_factory=list)
    _: KW_ONLY
    tab: str = ""
    actions: Sequence[tuple[str, str]] = ()
    template_name = "cms/backoffice/sections/fields.html"


@dataclass
class TableSection:
    """Section that shows a table.

    Attributes:
        heading: The title of the section.
        headings: The column headings.
        rows: One list of cells per row.
        empty: The text shown when there are no rows.
        tab: The label of the tab that holds the section. See `build_tabs()` for the default.
        add_link: The (label, URL) of a button that adds a row.
    """

    heading: str
    headings: Sequence[str]
    rows: Sequence[Sequence[object]]
    empty: str = "Aucun élément."
    _: KW_ONLY
    tab: str = ""
    add_link: tuple[str, str] | None = None
    template_name = "cms/backoffice/sections/table.html"

    @cached_property
    def number_columns(self) -> set[int]:
        """The positions of the columns that are aligned right."""
        return find_number_columns(self.rows)


@dataclass
class CollapsedTableSection(TableSection):
    """Table section that is collapsed until it is clicked, used for past items."""

    template_name = "cms/backoffice/sections/collapsed_table.html"


@dataclass
class TimelineEvent:
    """One event in a timeline section.

    Attributes:
        on: The date of the event.
        details: Lines of text shown under the label.
        byline: A note on who recorded the event.
        tone: The suffix of the CSS modifier class `bo-event--<tone>`, such as "bad".
    """

    on: date
    label: str
    details: list[str]
    byline: str = ""
    tone: str = ""

    @property
    def day(self) -> str:
        """The date of the event, formatted in French."""
        return french_date(self.on)


@dataclass
class TimelineSection:
    """Section that shows a list of `TimelineEvent` objects."""

    heading: str
    events: list[TimelineEvent]
    empty: str = "Aucun élément."
    template_name = "cms/backoffice/sections/timeline.html"


@dataclass
class DeferredSections:
    """Sections that take long to build. Their tab is loaded when it is opened (deferred-tabs.js).

    Attributes:
        tab: The label of the tab, which the sections must name too.
        build: Returns the sections.
    """

    tab: str
    build: Callable[[], Iterable[object]]
    heading = ""


def _build_deferred(sections: Iterable[object]) -> list:
    """Return the sections, with the deferred ones built in their place."""
    built: list[object] = []
    for section in sections:
        built += section.build() if isinstance(section, DeferredSections) else [section]
    return built


def _drop_empty(sections: Iterable[object]) -> list:
    present = [section for section in sections if section is not None]
    return [section for section in present if not isinstance(section, FieldsSection) or section.rows]


@dataclass
class Tab:
    """A tab of a detail page, and the sections that it holds."""

    label: str
    sections: list[object]

    @property
    def id(self) -> str:
        """The URL fragment that opens the tab."""
        return f"onglet-{slugify(self.label)}"

    @property
    def is_deferred(self) -> bool:
        return any(isinstance(section, DeferredSections) for section in self.sections)


def build_tabs(sections: Sequence[object]) -> list[Tab]:
    """Group the sections of a detail page into tabs, the summary first. A short page gets no tabs.

    A section goes to the tab that its `tab` attribute names. Otherwise:

    - the first section of the page goes to the summary;
    - a collapsed table goes with the section before it;
    - any other table, or a timeline, gets a tab named after its heading;
    - everything else goes to the summary.
    """
    groups: dict[str, list[object]] = {SUMMARY_TAB: []}
    label = SUMMARY_TAB
    for position, section in enumerate(sections):
        if chosen_label := getattr(section, "tab", ""):
            label = chosen_label
        elif position == 0 or not isinstance(section, (TableSection, TimelineSection)):
            label = SUMMARY_TAB
        elif not isinstance(section, CollapsedTableSection):
            label = section.heading
        groups.setdefault(label, []).append(section)
    tabs = [Tab(label, group) for label, group in groups.items() if group]
    return tabs if len(tabs) >= MIN_TAB_COUNT else []


class ActionButton(TypedDict):
    """An action offered at the top of the detail page, as its primary button or in its menu."""

    url: str
    label: str
    icon: str
    is_destructive: bool
    is_primary: bool
    #: The label and the URL of the other choice, which is shown beside a primary action, with equal weight.
    alternative: NotRequired[tuple[str, str] | None]
    is_posted: NotRequired[bool]


class PostedButton(Button):
    """A menu button whose click posts to its URL. Without a script, it is a link to the same URL."""


class PrimaryButton(HeaderButton):
    """A header button that becomes the primary action of the detail page."""


class DestructiveButton(Button):
    """A button of the menu that is shown last, in red."""


def _convert_button(button: BaseButton) -> ActionButton:
    return {
        "url": cast(str, button.url),
        "label": button.label,
        "icon": button.icon_name or "",
        "is_destructive": button.icon_name == "bin" or isinstance(button, DestructiveButton),
        "is_primary": isinstance(button, PrimaryButton),
        "is_posted": isinstance(button, PostedButton),
    }


def build_action_button(view: Any, url: str, is_primary: bool) -> ActionButton:
    """Return the button that opens an action view."""
    return {
        "url": url,
        "label": view.label,
        "icon": view.icon,
        "is_destructive": view.is_destructive,
        "is_primary": is_primary,
    }


def get_transition_buttons(
    viewset: RecordViewSet | ActionViewSet, record: Model, user: AbstractUser
) -> list[ActionButton]:
    """Return the template data of a button for each transition that the user can perform now."""
    return [
        build_action_button(
            transition,
            reverse(viewset.get_url_name(transition.slug), args=[quote(record.pk)]),
            transition.is_next_step(record),
        )
        for transition in viewset.transitions
        if transition.is_available(user, record)
    ]


def arrange_actions(actions: Sequence[ActionButton], defaults: Sequence[ActionButton] = ()) -> dict[str, Any]:
    """Return the context of `cms/backoffice/actions.html`: one primary action, and the others for the menu.

    The primary action is the first one marked `is_primary`, or else the first of `defaults`, such as
    « Modifier ». A record whose work is over may have none. Destructive actions come last in the menu.
    """
    ordered = sorted(actions, key=lambda action: action["is_destructive"])
    marked = [action for action in actions if action["is_primary"]]
    candidates = marked or defaults
    primary = candidates[0] if candidates else None
    return {
        "primary_action": primary,
        "other_actions": [action for action in ordered if action is not primary],
    }


@dataclass
class Notice:
    """A message at the top of the detail page. Its `tone` is "warning" or "info"."""

    text: str
    tone: str = "warning"
    #: The label and the URL of the action that settles the matter.
    button: tuple[str, str] | None = None


class RecordInspectView(ViewSetMixin, generic.InspectView):
    """The detail page of a record: summary, notices, available actions, and sections in tabs.

    The URL of a record that was merged into another redirects to that other record.
    """

    # Repeated here so that a subclass with another mixin does not inherit the conflict with Wagtail's types.
    model: type[Model]  # type: ignore[assignment]
    request: AuthenticatedRequest
    history_url_name: str | None = None
    #: Any of these permissions shows the link to the history. They must match those that the history view
    #: requires.
    history_permissions = ["add", "change", "delete"]
    page_title = "Fiche"  # type: ignore[assignment]
    any_permission_required = list(READ_PERMISSIONS)

    def get_object_queryset(self) -> QuerySet:
        return self.viewset.get_queryset(self.request)

    #: The primary key of the record into which the requested record was merged, if any.
    successor: int | None = None

    def get_object(self, queryset: QuerySet | None = None) -> Model:
        key = unquote(str(self.pk))
        try:
            return get_object_or_404(self.get_object_queryset(), pk=key)
        except Http404:
            self.successor = merged_records.get_successor_pk(self.model, key)
            if self.successor is None:
                raise
            return get_object_or_404(self.get_object_queryset(), pk=self.successor)

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.successor is not None:
            messages.info(request, "La fiche demandée a été fusionnée avec celle-ci.")
            return redirect(self.inspect_url)
        if self.builds_all_tabs and request.headers.get("X-Requested-With") == "XMLHttpRequest":
            return self.render_deferred_tabs()
        return super().get(request, *args, **kwargs)

    def render_deferred_tabs(self) -> HttpResponse:
        """Answer deferred-tabs.js with the panels that the page left out."""
        deferred = [tab for tab in build_tabs(_drop_empty(self.get_sections())) if tab.is_deferred]
        tabs = [Tab(tab.label, _drop_empty(_build_deferred(tab.sections))) for tab in deferred]
        return TemplateResponse(self.request, "cms/backoffice/tab_panels.html", {"tabs": tabs})

    @property
    def builds_all_tabs(self) -> bool:
        return ALL_TABS_PARAMETER in self.request.GET

    @property
    def inspect_url(self) -> str:
        return reverse(self.viewset.get_url_name("inspect"), args=[quote(self.object.pk)])

    def get_edit_url(self) -> str | None:
        return super().get_edit_url() if self.viewset.can_edit(self.object) else None

    def get_fields(self) -> list[str]:
        return []

    def get_header_title(self) -> str:
        return str(self.object)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        items = super().get_breadcrumbs_items()
        index = [item for item in items if item["url"] not in ("", self.get_edit_url())]
        return [*index, {"url": "", "label": capfirst(self.object._meta.verbose_name)}]

    @property
    def header_buttons(self) -> list[Button]:  # type: ignore[override]
        edit_url = self.get_edit_url()
        return [HeaderButton("Modifier", url=edit_url, icon_name="edit")] if edit_url else []

    @property
    def header_more_buttons(self) -> list[Button]:  # type: ignore[override]
        buttons = self.get_write_buttons()
        if self.history_url_name and self.user_has_any_permission(self.history_permissions):
            url = reverse(self.history_url_name, args=[quote(self.object.pk)])
            buttons.append(Button("Historique des modifications", url=url, icon_name="history", priority=10))
        buttons += detail_buttons.get_detail_buttons(self.object, self.request.user)
        if delete_url := self.get_delete_url():
            buttons.append(Button("Supprimer", url=delete_url, icon_name="bin", priority=90))
        return buttons

    def get_write_buttons(self) -> list[Button]:
        """Return the « Écrire » button, if the record has one for this user."""
        view = self.viewset.record_write_view_class
        if view is None or not view.is_available(self.request.user, self.object):
            return []
        url = reverse(self.viewset.get_url_name("write_record"), args=[self.object.pk])
        return [Button(view.label, url=url, icon_name=view.icon, priority=1)]

    def get_header_buttons(self) -> list[BaseButton]:
        """Leave Wagtail's top bar empty: its buttons are shown with the other actions of the page."""
        return []

    def get_notices(self) -> list[Notice]:
        """Return the messages to show at the top of the page."""
        return []

    def get_sections(self) -> list[FieldsSection | TableSection | TimelineSection | DeferredSections]:
        """Return the sections of the page in display order. By default they come from `viewset.sections`."""
        return [self.build_fields_section(heading, names) for heading, names in self.viewset.sections]

    def build_fields_section(
        self, heading: str, names: Iterable[str | tuple[str, str | Callable]]
    ) -> FieldsSection:
        """Build a section of labelled values, omitting the empty ones.

        Args:
            names: Field names, or (label, attribute name or function of the record) pairs.
        """
        rows: list[tuple[str, object]] = []
        for name in names:
            if isinstance(name, tuple):
                label, source = name
            else:
                label = self.get_label(name)
                source = name
            value = source(self.object) if callable(source) else self.get_value(source)
            if value not in (None, "", []):
                rows.append((label, display_value(value)))
        return FieldsSection(heading, rows)

    def get_label(self, name: str) -> str:
        """Return the capitalised label of a field."""
        return capfirst(get_field_label(self.model, name))

    def get_value(self, name: str) -> object:
        """Return an attribute of the record, or its label if the field has choices."""
        display = getattr(self.object, f"get_{name}_display", None)
        return display() if display else getattr(self.object, name)

    def get_action_buttons(self) -> list[ActionButton]:
        return get_transition_buttons(self.viewset, self.object, self.request.user)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        sections = _drop_empty(self.get_sections())
        if self.builds_all_tabs or not build_tabs(sections):
            sections = _drop_empty(_build_deferred(sections))
        header_actions = [_convert_button(button) for button in self.header_buttons]
        more_actions = map(_convert_button, self.get_header_more_buttons())
        return context | {
            **arrange_actions([*header_actions, *self.get_action_buttons(), *more_actions], header_actions),
            "notices": self.get_notices(),
            "sections": sections,
            "tabs": build_tabs(sections),
            "all_tabs_url": f"{self.request.path}?{ALL_TABS_PARAMETER}=tous",
            "summary": self.get_summary(),
        }

    def get_summary(self) -> str:
        """Return the line of text shown under the title."""
        return ""

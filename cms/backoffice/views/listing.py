"""The list view of `RecordViewSet`: search, filters, columns, saved lists, actions and export.

The state of a list is in its URL: `q`, the filters, `ordering` and `columns`. A `SavedList` is a name for
these parameters.

- A column's cell template is not used. For special content, return `format_html()` from its accessor.
- An export has all the columns of `export` or, with `shown=1`, those of the screen. Use
  `AbsoluteDateColumn`, `EuroColumn` or `FormattedColumn`, so that dates and amounts are not exported as text.
- A status is a `StatusColumn`, whose `Tone` gives its colour.
- `get_summary_bar()` puts a bar above the rows, and each `BarPart` links to the list filtered on that part.

Showing a column is not logged as an export, even for contact details: it needs the same permission, and shows
what the detail pages show. Only downloaded files are logged.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from django.contrib.admin.utils import quote
from django.db.models import Model, QuerySet
from django.forms import BoundField
from django.http import Http404, HttpRequest, HttpResponseBase, QueryDict
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.text import slugify
from wagtail.admin.active_filters import ActiveFilter
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import Button, HeaderButton
from wagtail.coreutils import multigetattr

from cms.backoffice.alphabetical_order import order_alphabetically
from cms.backoffice.bars import SummaryBar
from cms.backoffice.filters import (
    AS_OF_DATE_PARAM,
    get_filter_errors,
    get_unknown_filter_errors,
    redirect_to_list,
)
from cms.backoffice.list_actions.exporting import MAX_DIRECT_EXPORT_ROWS, Export
from cms.backoffice.list_actions.registry import find_list_action, get_list_actions
from cms.backoffice.models import SavedList
from cms.backoffice.views.base import ViewSetMixin
from cms.backoffice.views.bulk import INITIAL_PREFIX, SELECTION_PARAM, SHOWN_PARAM, filter_selected
from cms.backoffice.views.tables import ExportColumn, RecordTable
from cms.documents import exports
from cms.imports.formats import get_allowed_formats
from cms.security.export_counts import count_people_in_source

#: The number of filter buttons that fit on one line of a laptop screen, beside the search field.
MAX_FILTER_BUTTONS = 6
PK_PLACEHOLDER = "999999999"
#: The parameters of a list that are not filters, besides the page number.
DISPLAY_PARAMS = ("ordering", "columns", "export", SHOWN_PARAM, SELECTION_PARAM, "_w_filter_fragment")


class RecordIndexView(ViewSetMixin, generic.IndexView):  # type: ignore[misc]
    """The list of a model's records. Its whole state is in the URL, so a saved list is a query string."""

    template_name = "cms/backoffice/lists/index.html"
    results_template_name = "cms/backoffice/lists/results.html"
    #: The parameters that the view reads itself, and not through its filter set.
    own_params: tuple[str, ...] = DISPLAY_PARAMS

    def get_base_queryset(self) -> QuerySet:
        return self.viewset.get_queryset(self.request)

    def get_summary_bar(self) -> SummaryBar | None:
        """Return the bar to show above the rows, if the list has one."""
        return None

    def order_queryset(self, queryset: QuerySet) -> QuerySet:
        return order_alphabetically(super().order_queryset(queryset))

    def search_queryset(self, queryset: QuerySet) -> QuerySet:
        return self.viewset.search(queryset, self.search_query) if self.is_searching else queryset

    def get_filterset_kwargs(self) -> dict[str, Any]:
        """Pass a queryset, so that the filter set does not need a Meta class to know its model."""
        return super().get_filterset_kwargs() | {"queryset": self.model._default_manager.all()}

    @cached_property
    def filter_errors(self) -> list[str]:
        """Why the filters cannot be applied, in French. The list is then empty (see cms/patches/admin.py).

        Unlike Wagtail's lists, ours know all their parameters, so any other one is a filter that is gone.
        """
        others = [*self.own_params, self.page_kwarg]
        if self.search_form and not self.search_form.errors:
            others.append(self.search_kwarg)
        form = self.filters.form if self.filters else None
        return get_filter_errors(self.filters) + get_unknown_filter_errors(self.request.GET, form, others)

    @cached_property
    def parameters(self) -> QueryDict:
        """The search, filters, order and columns that the URL asks for, without the page number."""
        parameters = QueryDict(mutable=True)
        for name, values in self.request.GET.lists():
            if name not in (self.page_kwarg, SELECTION_PARAM, SHOWN_PARAM) and any(values):
                parameters.setlist(name, values)
        return parameters

    @cached_property
    def parameter_pairs(self) -> list[tuple[str, str]]:
        """The same parameters, for the hidden fields of a form."""
        return [(name, value) for name, values in self.parameters.lists() for value in values]

    @property
    def kept_pairs(self) -> list[tuple[str, str]]:
        """Those that a search or a filter keeps, since they have no field in its form."""
        return [(name, value) for name, value in self.parameter_pairs if name in self.own_params]

    @cached_property
    def filter_fields(self) -> list[BoundField]:
        """The filters in the order of their declaration, except that the inherited date comes last."""
        fields = self.filters.form.visible_fields() if self.filters else []
        return sorted(fields, key=lambda field: field.name == AS_OF_DATE_PARAM)

    @cached_property
    def main_filters(self) -> list[BoundField]:
        """The filters that have their own button. A single remaining one takes that of « Autres filtres »."""
        fields = self.filter_fields
        return fields if len(fields) <= MAX_FILTER_BUTTONS else fields[: MAX_FILTER_BUTTONS - 1]

    @property
    def other_filters(self) -> list[BoundField]:
        return self.filter_fields[len(self.main_filters) :]

    @cached_property
    def active_filters(self) -> list[ActiveFilter]:
        """The filters in force. Removing one loads the whole page, whereas Wagtail loads only the results."""
        active_filters = []
        for active_filter in super().active_filters:
            query = QueryDict(urlsplit(active_filter.removed_filter_url).query, mutable=True)
            del query["_w_filter_fragment"]
            url = reverse(self.index_url_name, query=query)
            active_filters.append(active_filter._replace(removed_filter_url=url))
        return active_filters

    @cached_property
    def saved_lists(self) -> list[SavedList]:
        return list(
            SavedList.objects.visible_to(self.request.user).filter(list_name=self.viewset.url_namespace)
        )

    @cached_property
    def current_saved_list(self) -> SavedList | None:
        parameters = dict(self.parameters.lists())
        return next((saved for saved in self.saved_lists if saved.parameters == parameters), None)

    @cached_property
    def export_columns(self) -> list[tuple[str, Any]]:
        """The (heading, accessor) pairs of the columns that the user can export."""
        return self.viewset.get_export_columns(self.request.user)

    @cached_property
    def available_columns(self) -> list[Column]:
        """The list's own columns, then the other columns that the user can export."""
        own = self.columns
        taken = [key for column in own for key in (slugify(column.label), column.name, column.accessor)]
        return own + [
            ExportColumn(slugify(heading), label=heading, accessor=accessor)
            for heading, accessor in self.export_columns
            if slugify(heading) not in taken and accessor not in taken
        ]

    def get_shown_columns(self) -> list[Column]:
        """Return the columns that the URL asks for, or the list's own. The first one is always shown."""
        names = self.request.GET.getlist("columns")
        if not names:
            return self.columns
        first, *others = self.available_columns
        return [first, *(column for column in others if column.name in names)]

    @cached_property
    def action_buttons(self) -> list[Button]:
        """The actions on the ticked rows, or else on all of them. They receive the list's query string."""
        get_url_name = self.viewset.get_url_name
        buttons = []
        write_view = self.viewset.write_view_class
        if write_view and self.user_has_permission(write_view.permission_required):
            buttons.append(Button("Écrire", url=reverse(get_url_name("write"))))
        return buttons + [
            Button(action.label, url=reverse(get_url_name(f"{action.slug}_bulk")))
            for action in get_list_actions(self.viewset.url_namespace)
            if action.is_in_menu and action.is_allowed(self.request.user, self.model)
        ]

    @cached_property
    def selection_buttons(self) -> list[Button]:
        """The allowed transitions, which act only on ticked rows."""
        return [
            Button(transition.label, url=reverse(self.viewset.get_url_name(f"{transition.slug}_bulk")))
            for transition in self.viewset.transitions
            if transition.allows_bulk and self.user_has_permission(transition.permission_required)
        ]

    @property
    def has_actions(self) -> bool:
        return bool(self.action_buttons or self.selection_buttons or self.viewset.export)

    def get_table(self, object_list: Iterable[Model]) -> RecordTable:
        return RecordTable(
            self.get_shown_columns(),
            object_list,
            get_url=partial(self.get_record_url, "inspect"),
            get_buttons=self.get_list_more_buttons,
            **self.get_table_kwargs(),
        )

    @property
    def header_buttons(self) -> list[Button]:  # type: ignore[override]
        """Add the button of the model's usual import, if the user may use it."""
        buttons = list(super().header_buttons)
        for import_format in get_allowed_formats(self.request.user):
            if import_format.model is self.model or import_format.name == self.viewset.import_format_name:
                url = reverse("imports:upload", args=[import_format.name])
                return [*buttons, HeaderButton("Importer", url=url, icon_name="upload")]
        return buttons

    @cached_property
    def url_templates(self) -> dict[str, str]:
        """The URL of each view of a record, by name, with a placeholder for its primary key."""
        return {}

    def get_record_url(self, view_name: str, record: Model) -> str:
        """Return the URL of a view of a record. Reversing it for every row would double the rows' cost."""
        url_name = self.viewset.get_url_name(view_name)
        if not isinstance(record.pk, int):
            return reverse(url_name, args=[quote(record.pk)])
        if view_name not in self.url_templates:
            self.url_templates[view_name] = reverse(url_name, args=[PK_PLACEHOLDER])
        return self.url_templates[view_name].replace(PK_PLACEHOLDER, str(record.pk))

    def get_list_more_buttons(self, instance: Model) -> list[Button]:
        actions = [("inspect", "Voir la fiche", "view")]
        if self.edit_url_name and self.user_has_permission("change") and self.viewset.can_edit(instance):
            actions.append(("edit", "Modifier", "edit"))
        actions += [
            (transition.slug, transition.label, transition.icon)
            for transition in self.viewset.transitions
            if transition.is_available(self.request.user, instance)
        ]
        if self.delete_url_name and self.user_has_permission("delete"):
            actions.append(("delete", "Supprimer", "bin"))
        return [
            Button(label, url=self.get_record_url(name, instance), icon_name=icon)
            for name, label, icon in actions
        ]

    def as_spreadsheet(self, queryset: QuerySet, spreadsheet_format: str) -> HttpResponseBase:
        """Export every column, or those of the screen if the URL has `shown`."""
        if not self.viewset.export:
            raise Http404
        if self.filter_errors:
            return redirect_to_list(self.request)
        if SELECTION_PARAM in self.request.GET:
            queryset = filter_selected(queryset, self.request.GET)
        if SHOWN_PARAM in self.request.GET:
            count_people_in_source(
                [heading for heading, _ in self.export_columns], self.export_rows(queryset)
            )
        return exports.spreadsheet_response(spreadsheet_format, *self.build_export(queryset))

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:  # type: ignore[override]
        """Leave a long export to the worker, before Wagtail loads all its rows."""
        if self.is_export and self.is_too_long_to_export():
            return redirect(self.get_long_export_url())
        return super().get(request, *args, **kwargs)

    def is_too_long_to_export(self) -> bool:
        if SELECTION_PARAM in self.request.GET or not find_list_action(
            self.viewset.url_namespace, Export.slug
        ):
            return False
        return self.get_queryset().count() > MAX_DIRECT_EXPORT_ROWS

    def get_long_export_url(self) -> str:
        query = self.parameters.copy()
        query[f"{INITIAL_PREFIX}format"] = query.pop("export")[-1]
        query[f"{INITIAL_PREFIX}shown"] = self.request.GET.get(SHOWN_PARAM, "")
        return reverse(self.viewset.get_url_name(f"{Export.slug}_bulk"), query=query)

    def build_export(self, records: Iterable[Model]) -> tuple[str, list[str], Iterator[list]]:
        """Return the name of the file without its extension, its headings and its rows."""
        headings = [heading for heading, _ in self.export_columns]
        rows = self.export_rows(records)
        if SHOWN_PARAM in self.request.GET:
            table = self.get_table(records)
            headings = [str(column.label) for column in table.columns.values()]
            rows = table.export_rows()
        day = getattr(self.filters, "day", None)  # Only an AsOfDateFilterSet has this attribute.
        if day:
            headings.append("À la date du")
            rows = ([*row, day] for row in rows)
        date_suffix = f"au {day:%Y-%m-%d}" if day else f"{timezone.localdate():%Y-%m-%d}"
        return f"{self.viewset.export_filename} {date_suffix}", headings, rows

    def export_rows(self, queryset: Iterable[Model]) -> Iterator[list]:
        """Yield the cells of each record, for the columns that the user can export."""
        for record in queryset:
            yield [
                cell(record) if callable(cell) else multigetattr(record, cell)
                for _, cell in self.export_columns
            ]

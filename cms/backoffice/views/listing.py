"""The list view of `RecordViewSet`: search, filters, columns, row actions and export."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from django.contrib.admin.utils import quote
from django.db.models import Model, QuerySet
from django.http import HttpResponseBase
from django.urls import reverse
from django.utils import timezone
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import Button, HeaderButton
from wagtail.coreutils import multigetattr

from cms.backoffice.views.base import ViewSetMixin
from cms.documents import exports
from cms.imports.formats import get_allowed_formats


class RecordIndexView(ViewSetMixin, generic.IndexView):  # type: ignore[misc]
    def get_base_queryset(self) -> QuerySet:
        return self.viewset.get_queryset(self.request)

    def search_queryset(self, queryset: QuerySet) -> QuerySet:
        return self.viewset.search(queryset, self.search_query) if self.is_searching else queryset

    def get_filterset_kwargs(self) -> dict[str, Any]:
        """Pass a queryset, so that the filter set does not need a Meta class to know its model."""
        return super().get_filterset_kwargs() | {"queryset": self.model._default_manager.all()}

    def filter_queryset(self, queryset: QuerySet) -> QuerySet:
        """Return no rows, rather than all of them, if a filter is invalid (a mistyped date, for example)."""
        if self.filters and not self.filters.is_valid():
            return queryset.none()
        return super().filter_queryset(queryset)

    def _get_title_column(self, field_name: str, *args: Any, **kwargs: Any) -> Column:
        """Link the title column to the detail page instead of the edit form."""
        column = super()._get_title_column(field_name, *args, **kwargs)
        column._get_url_func = self.get_inspect_url
        return column

    @property
    def header_buttons(self) -> list[Button]:  # type: ignore[override]
        """Add an import button if the table is empty and the user can import its model."""
        buttons = list(super().header_buttons)
        importable = any(
            import_format.model is self.model for import_format in get_allowed_formats(self.request.user)
        )
        if importable and not self.model._default_manager.exists():
            url = reverse("imports:index")
            buttons.append(HeaderButton("Importer un tableur", url=url, icon_name="download"))
        return buttons

    def get_list_more_buttons(self, instance: Model) -> list[Button]:
        buttons = [
            Button("Voir la fiche", url=self.get_inspect_url(instance), icon_name="view", priority=10),
        ]
        if edit_url := self.get_edit_url(instance):
            buttons.append(Button("Modifier", url=edit_url, icon_name="edit", priority=20))
        for rank, transition in enumerate(self.viewset.transitions):
            if transition.is_available(self.request.user, instance):
                url = reverse(self.viewset.get_url_name(transition.slug), args=[quote(instance.pk)])
                buttons.append(
                    Button(transition.label, url=url, icon_name=transition.icon, priority=30 + rank)
                )
        if delete_url := self.get_delete_url(instance):
            buttons.append(Button("Supprimer", url=delete_url, icon_name="bin", priority=90))
        return buttons

    @property
    def show_export_buttons(self) -> bool:
        return bool(self.viewset.export)

    def as_spreadsheet(self, queryset: QuerySet, spreadsheet_format: str) -> HttpResponseBase:
        headings = [heading for heading, _ in self.viewset.get_export_columns(self.request.user)]
        rows = self.export_rows(queryset)
        day = getattr(self.filters, "day", None)  # Only an AsOfDateFilterSet has this attribute.
        if day:
            headings.append("À la date du")
            rows = ([*row, day] for row in rows)
        date_suffix = f"au {day:%Y-%m-%d}" if day else f"{timezone.localdate():%Y-%m-%d}"
        return exports.spreadsheet_response(
            spreadsheet_format, f"{self.viewset.export_filename} {date_suffix}", headings, rows
        )

    def export_rows(self, queryset: Iterable[Model]) -> Iterator[list]:
        """Yield the cells of each record, for the columns that the user can export."""
        columns = self.viewset.get_export_columns(self.request.user)
        for record in queryset:
            yield [cell(record) if callable(cell) else multigetattr(record, cell) for _, cell in columns]

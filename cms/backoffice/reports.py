"""Base view and registration for reports: pages of figures with an export."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from django.db.models import Model
from django.http import HttpRequest, HttpResponseBase
from django.urls import path
from django.views.generic import TemplateView
from wagtail import hooks

from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.documents import exports


class ReportView(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    """Base view of a report, open to users who can view its `model`.

    With `?export=csv` or `?export=xlsx`, it downloads the result of `get_export_table()`.
    """

    model: type[Model]
    permission_required: str = "view"
    url_name = ""

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:  # type: ignore[override]
        export_format = request.GET.get("export")
        if export_format not in ("csv", "xlsx"):
            return super().get(request, *args, **kwargs)
        name, headings, rows = self.get_export_table()
        return exports.spreadsheet_response(export_format, name, headings, rows, in_memory=True)

    def get_export_table(self) -> tuple[str, Sequence[str], Iterable[Sequence]]:
        """Return the file name, column headings and rows of the export."""
        raise NotImplementedError


def register(report: type[ReportView], slug: str) -> None:
    """Serve a report at /admin/reports/<slug>/."""
    route = path(f"reports/{slug}/", report.as_view(), name=report.url_name)
    hooks.register("register_admin_urls", lambda: [route])

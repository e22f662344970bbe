"""Base view and registration for reports: pages of figures with an export, in the « Rapports » menu."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from django.db.models import Model
from django.http import HttpRequest, HttpResponse
from django.urls import path, reverse
from django.views.generic import TemplateView
from wagtail import hooks
from wagtail.admin.views.generic import PermissionCheckedMixin, WagtailAdminTemplateMixin

from cms.backoffice.menu import PermissionMenuItem
from cms.documents import exports


class Report(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    """Base view of a report, open to users who can view its `model`.

    With `?export=csv` or `?export=xlsx`, it downloads the result of `table()`.
    """

    model: type[Model]
    permission_required: str = "view"  # type: ignore[assignment]
    url_name = ""

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        return [*self.breadcrumbs_items, {"url": reverse(self.url_name), "label": self.page_title}]

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        export_format = request.GET.get("export")
        if export_format not in ("csv", "xlsx"):
            return super().get(request, *args, **kwargs)
        name, headings, rows = self.table()
        return exports.spreadsheet_response(export_format, name, headings, rows, whole=True)

    def table(self) -> tuple[str, Sequence[str], Iterable[Sequence]]:
        """Return the file name, column headings and rows of the export."""
        raise NotImplementedError


def register(report: type[Report], address: str, *, order: int) -> None:
    """Serve a report at /admin/reports/<address>/ and add it to the reports menu."""
    route = path(f"reports/{address}/", report.as_view(), name=report.url_name)
    hooks.register("register_admin_urls", lambda: [route])
    name, options = report.url_name, report.model._meta
    permission = f"{options.app_label}.{report.permission_required}_{options.model_name}"
    item = PermissionMenuItem(
        report.page_title, name, permission=permission, name=name, icon_name=report.header_icon, order=order
    )
    hooks.register("register_reports_menu_item", lambda: item)

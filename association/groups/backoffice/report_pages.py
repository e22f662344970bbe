"""Base classes for the reports on groups: their date, filters and export."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import Any

from django import forms
from django.http import HttpResponseBadRequest, HttpResponseBase
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from association.groups.models import WorkingGroup
from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.fields import NativeDateField
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.dated import today
from cms.documents import exports

INVALID_FILTER_MESSAGE = "Un des filtres n’est pas valide."
EXPORT_FORMATS = {"csv": "CSV", "xlsx": "Excel"}


class ReportFilterForm(forms.Form):
    """The base filter form of a report. It holds the date of the report, which defaults to today."""

    le = NativeDateField("À la date du", required=False)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, auto_id="rapport-%s", **kwargs)

    @property
    def on(self) -> date:
        return self.cleaned_data.get("le") or today()


class GroupField(forms.ModelChoiceField):
    def __init__(self):
        groups = WorkingGroup.objects.order_by("name")
        super().__init__(groups, label="Groupe", required=False, empty_label="Tous les groupes")


class GroupReportView(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    """Base view for a report, shown as a page or exported as CSV or Excel with the same filters."""

    model = WorkingGroup
    permission_required = "view"
    form_class = ReportFilterForm

    @cached_property
    def form(self) -> ReportFilterForm:
        return self.form_class(self.request.GET)

    def get(self, request, *args, **kwargs):
        file_format = request.GET.get("export", "")
        if file_format not in EXPORT_FORMATS:
            return super().get(request, *args, **kwargs)
        if not self.form.is_valid():
            return HttpResponseBadRequest(INVALID_FILTER_MESSAGE, content_type="text/plain; charset=utf-8")
        return self.export(file_format)

    def export(self, file_format: str) -> HttpResponseBase:
        headings, rows = self.table()
        name = f"{self.page_title} au {self.form.on:%Y-%m-%d}"
        return exports.spreadsheet_response(file_format, name, headings, rows)

    def table(self) -> tuple[list[str], Iterable[list]]:
        """Return the headings and the rows of the export."""
        raise NotImplementedError

    def figures(self) -> dict[str, Any]:
        """Return the report's template context. It is called only when the form is valid."""
        raise NotImplementedError

    def get_context_data(self, **kwargs):
        valid = self.form.is_valid()
        context = super().get_context_data(form=self.form, formats=EXPORT_FORMATS, valid=valid, **kwargs)
        if valid:
            context |= {"on": self.form.on, "is_today": self.form.on == today()} | self.figures()
        return context

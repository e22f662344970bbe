"""The « Composition à une date » page: the members of a body on a day, with PDF and spreadsheet exports."""

from datetime import date

from django import forms
from django.http import HttpResponse, HttpResponseBadRequest, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.text import slugify
from django.views.generic import TemplateView
from wagtail.admin.views.generic import PermissionCheckedMixin, WagtailAdminTemplateMixin

from association.governance.bodies import composition
from association.governance.bodies.backoffice.seat_chart import SeatChart
from association.governance.models import Body
from cms.backoffice.fields import NativeDateField
from cms.core.dated import today
from cms.core.french import french_date
from cms.documents import exports

EXPORT_FORMAT_LABELS = {"pdf": "PDF", "xlsx": "Excel", "csv": "CSV"}
INVALID_DATE_MESSAGE = "Cette date n’est pas valide."


class CompositionDateForm(forms.Form):
    """The form that selects the day of the composition. An empty date means today."""

    le = NativeDateField("À la date du", required=False)

    @property
    def on(self) -> date:
        return self.cleaned_data.get("le") or today()


class BodyCompositionView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    model = Body
    any_permission_required = ["view", "change"]
    page_title = "Composition"
    header_icon = "clipboard-list"
    template_name = "backoffice/governance/composition.html"

    @cached_property
    def body(self) -> Body:
        return get_object_or_404(Body, pk=self.kwargs["pk"])

    @cached_property
    def form(self):
        return CompositionDateForm(self.request.GET)

    def get_page_subtitle(self):
        return str(self.body)

    def get_breadcrumbs_items(self):
        return [
            *self.breadcrumbs_items,
            {"url": reverse("body:index"), "label": "Instances"},
            {"url": self.body.get_backoffice_url(), "label": str(self.body)},
            {"url": "", "label": self.page_title},
        ]

    def get(self, request, *args, **kwargs):
        export_format = request.GET.get("export", "")
        if export_format not in EXPORT_FORMAT_LABELS:
            return super().get(request, *args, **kwargs)
        if not self.form.is_valid():
            return HttpResponseBadRequest(INVALID_DATE_MESSAGE, content_type="text/plain; charset=utf-8")
        return self.build_export_response(export_format, self.form.on)

    def build_export_response(self, export_format: str, on: date) -> HttpResponseBase:
        name = f"Composition {slugify(self.body.short_name)} au {on:%Y-%m-%d}"
        if export_format == "pdf":
            response = HttpResponse(
                composition.build_composition_pdf(self.body, on), content_type="application/pdf"
            )
            response.headers["Content-Disposition"] = exports.attachment_header(f"{name}.pdf")
            return response
        headings, rows = composition.build_composition_table(self.body, on)
        return exports.spreadsheet_response(export_format, name, headings, rows)

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        context |= {
            "form": self.form,
            "formats": EXPORT_FORMAT_LABELS,
            "valid": self.form.is_valid(),
            "body": self.body,
        }
        if not context["valid"]:
            return context
        on = self.form.on
        if self.body.is_assembly:
            shown = {"gatherings": composition.get_members_by_college(on), "chart": None}
        else:
            chart = SeatChart(
                composition.get_body_seat_states(self.body, on), heading=f"Au {french_date(on)}"
            )
            shown = {"gatherings": None, "chart": chart}
        return context | shown | {"on": on}

"""The views with which a visitor requests a report by e-mail."""

from django import forms
from django.http import Http404
from django.shortcuts import get_object_or_404

from cms.site.pages.public_forms.visitor_forms import EmailAddressForm, VisitorFormView
from observatory.models import Edition, ObservatoryPage
from observatory.reports.services.deliveries import request_edition


class ReportRequestForm(EmailAddressForm):
    name = forms.CharField(label="Votre nom, votre organisme", max_length=160, required=False)


class ReportRequestView(VisitorFormView):
    """The form with which a visitor asks to receive a published edition by e-mail."""

    template_name = "observatory/reports/request.html"
    form_class = ReportRequestForm
    success_url_name = "report_request_sent"

    def load_object(self, pk):
        self.edition = get_object_or_404(Edition.objects.published().defer("content"), pk=pk)
        if not ObservatoryPage.address():
            raise Http404

    def get_context_data(self, **kwargs):
        address = f"{ObservatoryPage.address()}rapports/{self.edition.pk}/"
        return super().get_context_data(**kwargs) | {"edition": self.edition, "address": address}

    def process_data(self, data):
        request_edition(edition=self.edition, address=data["email"], name=data["name"])


class ReportRequestSentView(ReportRequestView):
    http_method_names = ["get", "head"]
    sent = True

"""Views that need no account: requesting a report by e-mail, and a member's yearly summary."""

from django import forms
from django.http import Http404
from django.shortcuts import get_object_or_404
from django.views.generic import TemplateView

from cms.backoffice.private_files import generated_file_response
from cms.links.views import PersonalLinkMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests
from cms.site.pages.visitor_forms import EmailAddressForm, VisitorFormView
from observatory.models import Edition, ObservatoryPage
from observatory.reports import rendering
from observatory.reports.services.deliveries import MemberReportLink, request_edition


class ReportRequestForm(EmailAddressForm):
    name = forms.CharField(label="Votre nom, votre organisme", max_length=160, required=False)


class ReportRequestView(VisitorFormView):
    """The form with which a visitor asks to receive a published edition by e-mail."""

    template_name = "observatory/request.html"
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


class MemberSummaryView(PersonalLinkMixin, TemplateView):
    """A member's yearly summary, opened by a personal link, as HTML or, with `?pdf`, as a PDF."""

    template_name = "observatory/link/member_summary.html"
    link_class = MemberReportLink
    target_name = "delivery"
    invalid_link_template = "observatory/link/expired.html"
    invalid_link_status = 410

    def get(self, request, token):
        if "pdf" not in request.GET:
            return self.render_to_response(
                {"delivery": self.delivery, "observatory": ObservatoryPage.address()}
            )
        if is_rate_limited(request, "observatory_report", key=str(self.delivery.pk)):
            return too_many_requests(request)
        file = rendering.render_member_summary_pdf(self.delivery)
        return generated_file_response(file.content, file.name)

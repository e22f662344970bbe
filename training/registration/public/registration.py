"""The page of a registration opened by an e-mailed link, which works without an account."""

from django.http import Http404
from django.shortcuts import redirect
from django.urls import path, reverse
from django.views.generic import TemplateView

from cms.links.views import PersonalLinkMixin
from training.registration.own_registration import RegistrationActionsMixin
from training.registration.public.certificates import certificate_pdf_response
from training.registration.services.links import RegistrationLink


class RegistrationLinkMixin(PersonalLinkMixin):
    link_class = RegistrationLink
    target_name = "registration"
    invalid_link_template = "training/registration/invalid_link.html"


class RegistrationPage(RegistrationLinkMixin, RegistrationActionsMixin, TemplateView):
    template_name = "training/registration/page.html"

    def get_context_data(self, **kwargs):
        url = reverse("registration_certificate", args=[self.kwargs["token"]])
        return super().get_context_data(**kwargs) | {"certificate_address": url}

    def done(self):
        return redirect(self.request.path)


class CertificateDownloadView(RegistrationLinkMixin, TemplateView):
    def get(self, request, token):
        certificate = self.registration.certificates.filter(revoked_at=None).first()
        if certificate is None:
            raise Http404
        return certificate_pdf_response(certificate)


urlpatterns = [
    path("<str:token>/", RegistrationPage.as_view(), name="registration_page"),
    path("<str:token>/certificat.pdf", CertificateDownloadView.as_view(), name="registration_certificate"),
]

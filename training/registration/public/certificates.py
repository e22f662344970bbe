"""The public « Vérifier un certificat » page, where anybody can enter or scan a certificate's code."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import path
from django.views.generic import TemplateView

from cms.backoffice.private_files import generated_file_response
from cms.core.cleaners import normalize_text
from cms.core.unlisted_pages import forbid_caching_and_indexing
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests
from training.registration.certificate_files import get_certificate_file_name
from training.registration.document_kinds import certificate_pdf
from training.registration.rules.certificate_codes import format_certificate_code, normalize_code
from training.registration.services import certificates

if TYPE_CHECKING:
    from training.registration.models import Certificate


class VerifyCertificateView(TemplateView):
    """The verification page, reached by /certificat/?code=… or by the QR code on the certificate."""

    template_name = "training/registration/check.html"

    def dispatch(self, request, *args, **kwargs):
        if "code" in request.GET:
            code = normalize_code(request.GET["code"])
            if code:
                return redirect("certificate_check", code=format_certificate_code(code))
        if "code" in kwargs and is_rate_limited(request, "certificate_check", key=get_ip_key(request)):
            return too_many_requests(request)
        return forbid_caching_and_indexing(super().dispatch(request, *args, **kwargs))

    def get_context_data(self, **kwargs):
        code = self.kwargs.get("code") or self.request.GET.get("code", "")
        certificate = certificates.find_certificate(code)
        return super().get_context_data(**kwargs) | {
            "asked": normalize_text(code)[:40],
            "certificate": certificate,
            "content": certificate.content if certificate else None,
        }


def certificate_pdf_response(certificate: Certificate) -> HttpResponse:
    """Return the PDF of a certificate as an uncached attachment."""
    return generated_file_response(certificate_pdf(certificate), get_certificate_file_name(certificate))


urlpatterns = [
    path("", VerifyCertificateView.as_view(), name="certificates"),
    path("<str:code>/", VerifyCertificateView.as_view(), name="certificate_check"),
]

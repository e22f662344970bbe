"""Downloads of signed documents, restricted to users with permissions on funders or charters."""

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.generic import View

from cms.backoffice.link_permissions import can_open_url, link_if_allowed
from cms.backoffice.uploaded_documents import document_response
from cms.backoffice.views.base import PermissionCheckedMixin
from training.charter.models import Funder, FunderSignature, FundingCharter


class SignatureScanView(PermissionCheckedMixin, View):
    """Download of the scanned charter text that a funder signed."""

    model = Funder
    permission_required = "change"

    def get(self, request, pk):
        signature = get_object_or_404(FunderSignature.objects.exclude(scan=""), pk=pk)
        return document_response(signature.scan, f"charte-signee-{signature.pk}")


class CharterPdfView(PermissionCheckedMixin, View):
    """Download of the signed PDF of a course's charter."""

    model = FundingCharter
    permission_required = "view"

    def get(self, request, pk):
        charter = get_object_or_404(FundingCharter.objects.exclude(document_checksum=""), pk=pk)
        return document_response(
            charter.document, f"charte-{charter.year}-{charter.course_id}-v{charter.version}"
        )


def scan_link(signature: FunderSignature) -> str:
    """Return a download link to the scan, or an empty string if there is none or the user may not open it."""
    url = reverse("funder:scan", args=[signature.pk])
    return link_if_allowed(url, "Télécharger") if signature.scan and can_open_url(url) else ""

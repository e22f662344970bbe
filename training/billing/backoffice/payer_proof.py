"""The proof of what an organisation pays, on its detail page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Q
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.generic import View

from association.membership.backoffice.activities import ATTENDANCE_TAB
from association.organisations.backoffice import sections
from association.organisations.models import Organisation
from cms.backoffice.issued_documents import download_button
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date
from training.billing.models import BillingDocument
from training.billing.payer_proof import PayerProof
from training.billing.proof_download import get_proof_response

if TYPE_CHECKING:
    from association.people.models import User


def get_proof(organisation: Organisation) -> PayerProof:
    """Return what the representatives of an organisation get, which covers its sites."""
    with_sites = Organisation.objects.filter(Q(pk=organisation.pk) | Q(parent=organisation))
    return PayerProof.for_organisations(with_sites)


class OrganisationProofView(PermissionCheckedMixin, View):
    model = BillingDocument
    permission_required = "manage"

    def post(self, request, pk):
        proof = get_proof(get_object_or_404(Organisation, pk=pk))
        return get_proof_response(request, proof=proof, key=f"user:{request.user.pk}")


@sections.register_section(tab=ATTENDANCE_TAB, permission="billing.manage_billingdocument")
def build_proof_section(organisation: Organisation, user: User) -> TableSection | None:
    url = reverse("billingdocument:proof", args=[organisation.pk])
    rows = []
    for year, sessions in get_proof(organisation).get_sessions_by_year().items():
        seat_count = sum(session.seat_count for session in sessions)
        rows.append([download_button(f"Toute l’année {year} (ZIP)", f"{url}?annee={year}"), "", seat_count])
        for session in sessions:
            download = download_button(f"{session.course} (ZIP)", f"{url}?session={session.pk}")
            rows.append([download, french_date(session.starts_at), session.seat_count])
    if not rows:
        return None
    headings = ["Présences, certificats et factures", "Date", "Places facturées"]
    return TableSection("Justificatifs de formation", headings, rows, tab=ATTENDANCE_TAB)

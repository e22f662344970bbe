"""The page from which staff download the proofs of what an organisation pays."""

from functools import cached_property
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.views.generic import TemplateView
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.organisations.models import Organisation
from cms.backoffice.issued_documents import download_button
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date
from training.billing.models import BillingDocument
from training.billing.payer_proof import PayerProof
from training.billing.proof_download import get_proof_response


class OrganisationProofView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    model = BillingDocument
    permission_required = "manage"
    page_title = "Justificatifs de formation"
    header_icon = "download"
    template_name = "training/billing/backoffice/payer_proof.html"

    @cached_property
    def organisation(self) -> Organisation:
        return get_object_or_404(Organisation, pk=self.kwargs["pk"])

    @cached_property
    def proof(self) -> PayerProof:
        return PayerProof.for_organisation_and_sites(self.organisation)

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        record = {"url": self.organisation.get_backoffice_url(), "label": str(self.organisation)}
        return [*self.breadcrumbs_items, record, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        url = self.request.path
        rows: list[list[object]] = []
        for year, sessions in self.proof.get_sessions_by_year().items():
            seat_count = sum(session.seat_count for session in sessions)
            rows.append(
                [download_button(f"Toute l’année {year} (ZIP)", f"{url}?annee={year}"), "", seat_count]
            )
            for session in sessions:
                download = download_button(f"{session.course} (ZIP)", f"{url}?session={session.pk}")
                rows.append([download, french_date(session.starts_at), session.seat_count])
        headings = ["Présences, certificats et factures", "Date", "Places facturées"]
        section = TableSection(
            "Justificatifs par année et par session", headings, rows, "Aucune session clôturée et facturée."
        )
        return super().get_context_data(**kwargs) | {"section": section}

    def post(self, request: HttpRequest, pk: int) -> HttpResponse:
        return get_proof_response(request, proof=self.proof, key=f"user:{request.user.pk}")

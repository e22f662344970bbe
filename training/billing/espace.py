"""Mon espace views in which payers see their quotes, their agreements and their trainees' certificates."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib import messages
from django.db.models import QuerySet
from django.shortcuts import get_object_or_404, redirect
from django.urls import path
from django.views.generic import TemplateView, View

from association.organisations.models import Organisation
from association.people.espace.pages import PersonalAreaMixin
from cms.backoffice.private_files import generated_file_response
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from training.billing.document_kinds import get_billing_pdf
from training.billing.models import BillingDocument
from training.billing.payer_proof import PayerProof
from training.billing.proof_download import get_proof_response
from training.billing.services.issuing import accept_document
from training.registration.models import Certificate
from training.registration.public.certificates import certificate_pdf_response

if TYPE_CHECKING:
    from association.people.models import User


MAX_LISTED_ROWS = 100


class BillingDocumentListView(PersonalAreaMixin, TemplateView):
    title = "Conventions et justificatifs"
    template_name = "training/billing/espace/documents.html"
    needs_person = True

    def get_context_data(self, **kwargs):
        visible = BillingDocument.objects.visible_to(self.request.user)
        documents = list(visible.select_related("session__course")[:MAX_LISTED_ROWS])
        return super().get_context_data(**kwargs) | {
            "documents": [(document, document.awaits_agreement(today())) for document in documents],
            "proof_years": get_proof(self.request.user).get_sessions_by_year(),
            "certificates": certificates_for(self.request.user)[:MAX_LISTED_ROWS],
        }


def certificates_for(user: User) -> QuerySet[Certificate]:
    """Return the unrevoked certificates of trainees invoiced to an organisation that the user represents."""
    certificates = get_proof(user).certificates
    return certificates.select_related("registration__session__course").order_by("-issued_at", "-pk")


def get_proof(user: User) -> PayerProof:
    return PayerProof.for_organisations(Organisation.objects.visible_to(user))


class ProofView(PersonalAreaMixin, View):
    needs_person = True

    def post(self, request):
        return get_proof_response(request, proof=get_proof(request.user), key=f"user:{request.user.pk}")


class OwnBillingDocumentView(PersonalAreaMixin, View):
    """Base view that finds only documents of the user or of an organisation they represent."""

    needs_person = True

    def find(self) -> BillingDocument:
        return get_object_or_404(
            BillingDocument.objects.visible_to(self.request.user),
            pk=self.kwargs["pk"],
        )


class BillingDocumentPdfView(OwnBillingDocumentView):
    def get(self, request, pk):
        document = self.find()
        return generated_file_response(get_billing_pdf(document), f"{document.number}.pdf")


class AcceptDocumentView(OwnBillingDocumentView):
    """The view with which the payer accepts a quote or an agreement (« Donner notre accord »)."""

    http_method_names = ["post"]

    def post(self, request, pk):
        document = self.find()
        try:
            document = accept_document(document=document, by=self.person.formal_name[:160], user=request.user)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        else:
            messages.success(request, f"Votre accord sur « {document} » est enregistré.")
        return redirect("espace_billing_documents")


class CertificateView(PersonalAreaMixin, View):
    needs_person = True

    def get(self, request, pk):
        return certificate_pdf_response(get_object_or_404(certificates_for(request.user), pk=pk))


# These URLs are included in Mon espace under « Mon organisation ».

urlpatterns = [
    path("", BillingDocumentListView.as_view(), name="espace_billing_documents"),
    path("<int:pk>/", BillingDocumentPdfView.as_view(), name="espace_billing_document"),
    path("<int:pk>/accord/", AcceptDocumentView.as_view(), name="espace_billing_document_accept"),
    path("justificatifs/", ProofView.as_view(), name="espace_payer_proof"),
    path("certificats/<int:pk>/", CertificateView.as_view(), name="espace_employee_certificate"),
]

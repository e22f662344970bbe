"""Test objects for every URL of the quality app, including data that only training managers may read."""

from django.core.files.base import ContentFile

from tests.project.sample_data.registration import get_first_registration, get_session
from training.catalogue.models import Trainer
from training.quality.models import (
    AddedProof,
    Complaint,
    Improvement,
    PartnerOpinion,
    TrainerDocument,
    WelcomeDocument,
)
from training.quality.request_kinds import PartnerOpinionLink


def populate(canary):
    """Create a complaint, its improvement, attachments, evidence and a feedback request to a trainer."""
    complaint = Complaint.objects.create(
        subject=f"{canary} réclamation", person=get_first_registration().person
    )
    Improvement.objects.create(
        action=f"{canary} action", origin="complaint", complaint=complaint, due_on="2035-01-01"
    )
    WelcomeDocument(kind="rules", title="Règlement intérieur").file.save(
        "essai.pdf", ContentFile(b"%PDF-1.4")
    )
    proof = AddedProof(indicator=23, title=f"{canary} veille")
    proof.file.save("essai.pdf", ContentFile(b"%PDF-1.4 " + canary.encode()))
    cv = TrainerDocument(
        trainer=Trainer.objects.first(), kind="cv", title=f"{canary} CV", dated_on="2026-01-01"
    )
    cv.file.save("cv.pdf", ContentFile(b"%PDF-1.4 " + canary.encode()))
    PartnerOpinion.objects.create(
        session=get_session(), source="trainer", person=get_first_registration().person, due_on="2099-01-01"
    )


URL_PARAMETERS = {
    ("/admin/amenagement/", "pk"): lambda: get_first_registration().pk,
    ("/admin/bilan-pedagogique/", "year"): lambda: get_session().starts_at.year,
    ("/admin/dossier-session/", "pk"): lambda: get_session().pk,
    ("/admin/dpc/", "pk"): lambda: get_session().pk,
    ("/accueil-formation/", "pk"): lambda: WelcomeDocument.objects.get().pk,
    ("/avis-partenaire/", "token"): lambda: PartnerOpinionLink(PartnerOpinion.objects.get()).token,
}

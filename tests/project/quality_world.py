"""Test objects for every URL of the quality app, including data that only training managers may read."""

from django.core.files.base import ContentFile

from tests.project.registration_world import first, session
from training.catalogue.models import Trainer
from training.quality.models import (
    AddedProof,
    Complaint,
    Improvement,
    PartnerOpinion,
    TrainerDocument,
    WelcomeDocument,
)
from training.quality.services import PartnerOpinionLink


def build(canary):
    """Create a complaint, its improvement, attachments, evidence and a feedback request to a trainer."""
    complaint = Complaint.objects.create(subject=f"{canary} réclamation", person=first().person)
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
    PartnerOpinion.objects.create(session=session(), source="trainer", person=first().person)


URL_PARAMETERS = {
    ("/admin/amenagement/", "pk"): lambda: first().pk,
    ("/admin/bilan-pedagogique/", "year"): lambda: session().starts_at.year,
    ("/admin/dossier-session/", "pk"): lambda: session().pk,
    ("/admin/dpc/", "pk"): lambda: session().pk,
    ("/accueil-formation/", "pk"): lambda: WelcomeDocument.objects.get().pk,
    ("/avis-partenaire/", "token"): lambda: PartnerOpinionLink(PartnerOpinion.objects.get()).token,
}

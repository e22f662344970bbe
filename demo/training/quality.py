"""Training quality records: complaints, improvements, documents and evidence."""

from datetime import timedelta

from django.core.files.base import ContentFile
from django.utils import timezone

from cms.core.dated import today
from demo.cms.site.pages.text import apply_typography
from demo.knowledge.drugs import render_demo_pdf
from training.catalogue.models import CourseSession, Trainer
from training.quality.models import (
    AddedProof,
    Complaint,
    Improvement,
    NeedsAnswer,
    PartnerOpinion,
    TrainerDocument,
    WelcomeDocument,
)
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.attendance_sheet_link import get_session_trainers

INVENTED = "Démonstration : document inventé."
WELCOME_DOCUMENTS = {
    "rules": (
        "Règlement intérieur des formations",
        ["Chacun respecte les horaires, les lieux et les personnes.", "Une difficulté se signale au réseau."],
    ),
    "welcome": (
        "Livret d’accueil",
        ["Accueil à partir de 8 h 45.", "Un aménagement se demande en s’inscrivant."],
    ),
}
#: (days ago, kind, source, subject, answer, improvement action).
COMPLAINTS = (
    (95, "complaint", "participant", "Salle trop petite", "Nous changeons de salle.", "Réserver plus grand"),
    (
        40,
        "incident",
        "trainer",
        "Projecteur en panne",
        "Un second appareil suivra.",
        "Prévoir un second appareil",
    ),
    (4, "complaint", "employer", "Convocation reçue trop tard", "", ""),
)
PROOFS = {
    23: (
        "Veille légale du trimestre",
        "Lettre du ministère du travail, lue en réunion d’équipe.",
    ),
    24: (
        "Revue des référentiels",
        "Les groupes relisent leurs référentiels : les formations suivent.",
    ),
    27: ("Sous-traitance", "Le réseau ne confie aucune formation à un autre organisme."),
}
NEEDS = (
    ("Un siège près de l’entrée", "Une place vous est gardée au premier rang."),
    ("Sous-titres en direct", ""),
)


def create_quality_records(manager):
    for kind, (title, sentences) in WELCOME_DOCUMENTS.items():
        content = render_demo_pdf(title, "Formations", INVENTED, ("À savoir", "", sentences))
        WelcomeDocument(kind=kind, title=title).file.save(f"{kind}.pdf", ContentFile(content))
    for number, (title, note) in PROOFS.items():
        AddedProof.objects.create(indicator=number, title=title, note=apply_typography(note))
    held = CourseSession.objects.filter(registrations__state=State.ATTENDED).distinct().order_by("-starts_at")
    _create_complaints(held, manager)
    for trainer in Trainer.objects.filter(courses__course__sessions=held[0]).distinct():
        content = render_demo_pdf(
            f"CV de {trainer}", "Formations", INVENTED, ("Titres", "", [trainer.qualifications])
        )
        cv = TrainerDocument(trainer=trainer, kind="cv", title="CV", dated_on=today() - timedelta(days=200))
        cv.file.save("cv.pdf", ContentFile(content))
    for session in held:
        for person in get_session_trainers(session):
            PartnerOpinion.objects.create(
                session=session, source="trainer", person=person, mark=4,
                sent_at=timezone.now(), due_on=today(), answered_at=timezone.now(),
                comment="Un groupe motivé ; prévoir plus de temps pour les cas pratiques.",
            )  # fmt: skip
    _add_special_needs(manager)


def _create_complaints(held, manager):
    """Create the complaints, each linked to the last session held before it, if any."""
    for days, kind, source, subject, answer, action in COMPLAINTS:
        received = today() - timedelta(days=days)
        session = held.filter(ends_at__date__lte=received).first()
        complaint = Complaint.objects.create(
            kind=kind, source=source, subject=subject, session=session, received_on=received, answer=answer,
            answered_on=received + timedelta(days=3) if answer else None,
            answered_by=manager if answer else None,
        )  # fmt: skip
        if action:
            done = received + timedelta(days=30) if days > 60 else None
            Improvement.objects.create(
                action=action, origin="complaint", complaint=complaint, responsible=manager, done_on=done,
                due_on=received + timedelta(days=60), effect="Plus personne ne s’en plaint." if done else "",
            )  # fmt: skip


def _add_special_needs(manager):
    """Add special needs to two upcoming registrations, and answer one of them."""
    coming = Registration.objects.filter(state=State.CONFIRMED, session__starts_at__gt=timezone.now())
    for registration, (need, answer) in zip(
        coming.order_by("session__starts_at", "pk")[1:], NEEDS, strict=False
    ):
        Registration.objects.filter(pk=registration.pk).update(needs=need)
        if answer:
            NeedsAnswer.objects.create(
                registration=registration, request=need, answer=answer, answered_by=manager
            )

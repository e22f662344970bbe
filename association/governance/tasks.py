"""The periodic jobs of governance."""

from association.governance.bodies.services.seat_notifications import notify_expired_mandates
from association.governance.meetings.services.document_bundles import build_document_bundles
from association.governance.meetings.services.email_batches import resume_stalled_email_batches
from association.governance.meetings.services.roll_updates import update_all_invitations
from association.governance.votes.services.consultations import process_open_consultations
from cms.ops.jobs.registry import periodic


@periodic("governance.expired_mandates", label="E-mails de fin de mandat", cron="10 9 * * *")
def expired_mandates() -> None:
    notify_expired_mandates()


@periodic(
    "governance.bound_papers",
    label="Regroupement des documents de séance en un fichier",
    cron="*/5 * * * *",
)
def build_bundles() -> None:
    """Merge the documents of each meeting into one file. They may change until the meeting is over."""
    build_document_bundles.call()


@periodic("governance.consultations", label="Relance et clôture des consultations écrites", cron="5 * * * *")
def follow_up_consultations() -> None:
    process_open_consultations()


@periodic("governance.left_emails", label="Reprise des envois d’e-mails des instances", cron="*/5 * * * *")
def resume_email_batches() -> None:
    """Resume the e-mail batches that were left unfinished."""
    resume_stalled_email_batches()


@periodic("governance.invitations", label="Mise à jour des invitations aux séances", cron="*/15 * * * *")
def update_invitations() -> None:
    update_all_invitations()

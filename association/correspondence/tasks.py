"""The periodic jobs of written messages and filed e-mails."""

from association.correspondence.notes import read_unread_emails
from association.correspondence.services import resume_stalled_messages
from cms.ops.jobs.registry import periodic


@periodic("correspondence.resume", label="Reprise des envois de messages", cron="*/5 * * * *")
def resume_messages() -> None:
    resume_stalled_messages()


@periodic("correspondence.read", label="Lecture des e-mails classés sans leur texte", cron="25 * * * *")
def read_emails() -> None:
    read_unread_emails()

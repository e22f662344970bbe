"""The periodic job of written messages."""

from association.correspondence.services import resume_stalled_messages
from cms.ops.jobs.registry import periodic


@periodic("correspondence.resume", label="Reprise des envois de messages", cron="*/5 * * * *")
def resume_messages() -> None:
    resume_stalled_messages()

"""The periodic jobs of the outbox."""

import logging

from django.conf import settings

from cms.mail import bounces
from cms.mail.message_queue import expire_secrets, message_queue
from cms.mail.queues import QUEUES_BY_NAME
from cms.mail.sender import drain
from cms.mail.transports import ServerUnreachableError
from cms.ops.jobs.models import Operation, Worker
from cms.ops.jobs.registry import periodic
from cms.ops.jobs.results import recording

logger = logging.getLogger(__name__)

#: The time given to each queue, so that the other jobs of the minute can run.
MAX_SECONDS_PER_QUEUE = 25

QUEUES_BY_NAME[message_queue.name] = message_queue


@periodic("send_messages", label="Envoi des e-mails (installation par cron)", cron="* * * * *")
def send_messages() -> None:
    """Send the mail of an installation that has cron instead of a permanent process."""
    if Worker.objects.alive().exclude(kind=Worker.Kind.CRON).exists():
        return
    for queue in QUEUES_BY_NAME.values():
        try:
            drain(queue, MAX_SECONDS_PER_QUEUE)
        except ServerUnreachableError as error:
            logger.warning("No %s leaves (%s)", queue.name, error)


@periodic("read_bounces", label="Lecture des e-mails non distribués", cron="*/5 * * * *")
def read_bounces() -> None:
    if settings.NEWSLETTER_BOUNCE_MAILBOX:
        with recording(Operation.BOUNCES):
            bounces.read_mailbox()


@periodic("expire_messages", label="Effacement des liens confidentiels expirés", cron="0 * * * *")
def expire_messages() -> None:
    expire_secrets()

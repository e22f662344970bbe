"""The periodic job that starts scheduled campaigns, and the registration of the newsletter queue."""

from cms.mail.queues import QUEUES_BY_NAME
from cms.ops.jobs.registry import periodic
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.services import campaign_actions

QUEUES_BY_NAME[newsletter_queue.name] = newsletter_queue


@periodic("sending.begin", label="Envoi des newsletters programmées", cron="* * * * *")
def start_scheduled_campaigns() -> None:
    campaign_actions.start_due_campaigns()

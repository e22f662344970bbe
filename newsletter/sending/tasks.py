"""What starts and pauses campaigns automatically, and the registration of the newsletter queue."""

from django.dispatch import receiver

from cms.core.modules import Module, load_disabled_modules, modules_changed
from cms.mail.queues import QUEUES_BY_NAME
from cms.ops.jobs.registry import periodic
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.services import campaign_actions

QUEUES_BY_NAME[newsletter_queue.name] = newsletter_queue


@periodic("sending.begin", label="Envoi des newsletters programmées", cron="* * * * *")
def start_scheduled_campaigns() -> None:
    campaign_actions.start_due_campaigns()


@receiver(modules_changed)
def pause_campaigns_if_module_is_off(**kwargs) -> None:
    """Stop the campaigns, which would be outdated by the time the module is switched on again."""
    if Module.NEWSLETTERS in load_disabled_modules():  # The request still holds the earlier switches.
        campaign_actions.pause_approved_campaigns(
            "Le module « Newsletters » a été désactivé. Si vous reprenez l’envoi, il partira aussitôt."
        )

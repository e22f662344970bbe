"""Services that approve, schedule, pause, resume and cancel a campaign."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.rules import CAMPAIGN_TRANSITIONS, CampaignAction, is_action_allowed
from newsletter.sending.services.safeguards import pause_automatically

if TYPE_CHECKING:
    from association.people.models import User


State = Delivery.State
UNPUBLISHED_ISSUE_MESSAGE = "Ce numéro n’est plus publié : le lien « Voir en ligne » ne fonctionnerait pas."


@transaction.atomic
def apply_campaign_action(
    *,
    campaign: Campaign,
    action: CampaignAction,
    user: User | None = None,
    fingerprint: str = "",
    scheduled_at: datetime | None = None,
) -> Campaign:
    """Apply an action to a campaign, add it to the audit log, and return the updated campaign.

    A pause or a cancellation takes effect before the next e-mail of each SMTP connection.

    Args:
        fingerprint: The fingerprint of the campaign as it was displayed. Required to approve or schedule.
        scheduled_at: The aware start time, when scheduling.

    Raises:
        BusinessRuleError: The state does not allow the action, the issue is no longer published, or the
            fingerprint differs.
    """
    campaign = Campaign.objects.select_for_update(of=("self",)).get(pk=campaign.pk)
    if not is_action_allowed(campaign.state, action):
        raise BusinessRuleError(f"Cet envoi est maintenant « {campaign.get_state_display().lower()} ».")
    if (
        action in (CampaignAction.APPROVE, CampaignAction.SCHEDULE, CampaignAction.RESUME)
        and not campaign.issue.live
    ):
        raise BusinessRuleError(f"{UNPUBLISHED_ISSUE_MESSAGE} Publiez-le de nouveau.")
    if action in (CampaignAction.APPROVE, CampaignAction.SCHEDULE):
        if fingerprint != campaign.fingerprint:
            raise BusinessRuleError(
                "L’envoi a changé depuis l’ouverture de cette page : vérifiez-le avant de l’approuver."
            )
        campaign.approved_by, campaign.approved_at, campaign.scheduled_at = user, timezone.now(), scheduled_at
        if not campaign.deliveries.filter(is_in_first_batch=True).exists():
            campaign.remaining_start_at = campaign.approved_at
    if action in (CampaignAction.APPROVE, CampaignAction.SCHEDULE, CampaignAction.RESUME):
        campaign.failures_reviewed_at, campaign.pause_reason = timezone.now(), ""
    campaign.state = CAMPAIGN_TRANSITIONS[action][1]
    if action == CampaignAction.CANCEL:
        campaign.ended_at = timezone.now()
        campaign.deliveries.filter(state__in=(State.QUEUED, State.CLAIMED)).update(
            state=State.CANCELLED, lease_owner="", lease_until=None
        )
    campaign.save()
    audit.record(campaign, f"sending.{action}", user=user)
    return campaign


@transaction.atomic
def send_to_all_now(*, campaign: Campaign, user: User | None = None) -> Campaign:
    """Start sending to the remaining recipients, without waiting for the delay after the first batch.

    Raises:
        BusinessRuleError: The campaign is not in its first batch.
    """
    campaign = Campaign.objects.select_for_update(of=("self",)).get(pk=campaign.pk)
    if not campaign.is_in_first_batch:
        raise BusinessRuleError("L’envoi à tous les destinataires a déjà commencé.")
    campaign.remaining_start_at = timezone.now()
    campaign.save(update_fields=["remaining_start_at"])
    audit.record(campaign, "sending.open", user=user)
    return campaign


@transaction.atomic
def start_due_campaigns(now: datetime | None = None) -> int:
    """Start the scheduled campaigns that are due, and return their number.

    A campaign whose issue is no longer published is paused at once.
    """
    due = Campaign.objects.filter(state=Campaign.State.SCHEDULED, scheduled_at__lte=now or timezone.now())
    unpublished = list(due.filter(issue__live=False))
    number = due.update(state=Campaign.State.SENDING)
    for campaign in unpublished:
        pause_automatically(campaign, UNPUBLISHED_ISSUE_MESSAGE)
    return number


@transaction.atomic
def pause_approved_campaigns(reason: str) -> None:
    """Pause every scheduled or running campaign. A scheduled one loses its time: it starts when resumed."""
    scheduled = Campaign.objects.filter(state=Campaign.State.SCHEDULED)
    scheduled.update(state=Campaign.State.SENDING, scheduled_at=None)
    for campaign in Campaign.objects.filter(state=Campaign.State.SENDING):
        pause_automatically(campaign, reason)

"""Resolution of uncertain deliveries, which may or may not have arrived."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.services.campaign_actions import start_campaign

if TYPE_CHECKING:
    from association.people.models import User


State = Delivery.State


def check_settling(campaign: Campaign) -> None:
    """Raise BusinessRuleError unless sending has ended and left uncertain deliveries."""
    if campaign.state != Campaign.State.SETTLING:
        raise BusinessRuleError("Aucun e-mail n’est à vérifier pour l’instant.")


@transaction.atomic
def resolve_uncertain_deliveries(*, campaign: Campaign, resend: bool, user: User | None = None) -> int:
    """Resend a campaign's uncertain deliveries, or mark them as accepted, and return their number.

    Args:
        resend: Whether to resend them. They keep their Message-ID.

    Raises:
        BusinessRuleError: The campaign is not settling, or cannot start.
    """
    campaign = lock_record(campaign, full=True)
    check_settling(campaign)
    if not campaign.released_at:  # A restore undid the start of a scheduled campaign.
        start_campaign(campaign)
        campaign.deliveries.filter(state=State.QUEUED).update(state=State.UNCERTAIN)
    uncertain = campaign.deliveries.filter(state=State.UNCERTAIN)
    number = uncertain.count()
    if resend:
        uncertain.update(state=State.QUEUED, lease_owner="", lease_until=None, settled_at=None)
        campaign.state = Campaign.State.SENDING
        campaign.ended_at = None
    else:
        uncertain.update(state=State.ACCEPTED, lease_owner="", settled_at=timezone.now())
        campaign.state = Campaign.State.SENT
    campaign.save(update_fields=["state", "ended_at"])
    audit.record(campaign, "sending.resolve", user=user, data={"resend": resend, "number": number})
    return number

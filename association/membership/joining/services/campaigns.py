"""The opening of a campaign that asks members to sign a new version of a founding text."""

from django.db import transaction
from django.utils import timezone

from association.membership.joining.services import signing
from association.membership.models import FoundingText, SignatureCampaign, SigningLink
from association.people.models import User
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.requests.kinds import get_kind
from cms.requests.services import ask


def check_not_superseded(text: FoundingText) -> None:
    """Raise BusinessRuleError if a later version of the text has been adopted."""
    today = timezone.localdate()
    if text.adopted_on <= today and text not in signing.get_texts_in_force([text.kind], today):
        raise BusinessRuleError("Une version plus récente de ce texte est adoptée : faites signer celle-là.")


def check_is_draft(campaign: SignatureCampaign) -> None:
    if not campaign.is_draft:
        raise BusinessRuleError(f"Cette campagne est maintenant « {campaign.status.lower()} ».")


@transaction.atomic
def open_campaign(*, campaign: SignatureCampaign, user: User | None) -> SignatureCampaign:
    """Open a campaign and ask every active member that has not signed its version of the text.

    A member that does not sign stays active, because its first signature is the one that counts.

    Raises:
        BusinessRuleError: The campaign is not a draft, the text is not adopted yet or has been superseded,
            the deadline is today or earlier, or every member has signed.
    """
    campaign = lock_record(campaign)
    check_is_draft(campaign)
    today = timezone.localdate()
    text = campaign.text
    if text.adopted_on > today:
        raise BusinessRuleError(f"Ce texte n’est adopté que le {text.adopted_on:%d/%m/%Y}.")
    check_not_superseded(text)
    if campaign.due_on <= today:
        raise BusinessRuleError("La date limite est passée : choisissez-en une autre.")
    campaign.opened_at = timezone.now()
    campaign.save(update_fields=["opened_at"])
    audit.record(campaign, "membership.open_campaign", user=user)
    ask(kind=get_kind(SigningLink), campaign=campaign, user=user)
    return campaign

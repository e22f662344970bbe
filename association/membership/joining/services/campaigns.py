"""Services for the campaigns that ask members to sign a new version of a founding text."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.membership.joining.rules.campaigns import MIN_DAYS_BETWEEN_SIGNING_EMAILS, CampaignState
from association.membership.joining.services import signing
from association.membership.models import FoundingText, Membership, Signature, SignatureCampaign, SigningLink
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count, format_list
from cms.reminders import can_remind

if TYPE_CHECKING:
    from association.people.models import User


#: How long a campaign's links stay valid after its deadline, since a late signature still counts.
LINK_GRACE_PERIOD = timedelta(days=60)
RESIGNATURE_EMAIL_KIND = "membership.resignature"


@dataclass(frozen=True)
class CampaignMember:
    """A member in a campaign, with its e-mail recipient, its signing link and the date of its signature."""

    membership: Membership
    college: str
    recipient: signing.SigningRecipient | None
    signed_on: date | None
    link: SigningLink | None

    @property
    def signed(self) -> bool:
        return self.signed_on is not None

    @property
    def written_on(self) -> date | None:
        """The date of the last e-mail sent to the member, if any."""
        return timezone.localdate(self.link.sent_at) if self.link else None


def get_campaign_members(campaign: SignatureCampaign) -> list[CampaignMember]:
    """Return today's active members, sorted by college then name, in a constant number of queries."""
    members = list(
        Membership.objects.active()
        .select_related("organisation")
        .with_college()
        .order_by("college_order", "organisation__search_text", "pk")
    )
    signed = dict(Signature.objects.filter(text=campaign.text_id).values_list("membership", "signed_on"))
    links = {link.membership_id: link for link in campaign.links.filter(revoked_at=None)}
    recipients = signing.get_signing_recipients(membership.organisation for membership in members)
    return [
        CampaignMember(
            membership,
            membership.college_name or "Sans collège",
            recipients.get(membership.organisation_id),
            signed.get(membership.pk),
            links.get(membership.pk),
        )
        for membership in members
    ]


def check_not_superseded(text: FoundingText) -> None:
    """Raise BusinessRuleError if a later version of the text has been adopted."""
    today = timezone.localdate()
    if text.adopted_on <= today and text not in signing.get_texts_in_force([text.kind], today):
        raise BusinessRuleError("Une version plus récente de ce texte est adoptée : faites signer celle-là.")


@transaction.atomic
def open_campaign(*, campaign: SignatureCampaign, user: User | None) -> int:
    """Open a campaign and e-mail every active member that has not signed its version of the text.

    A member that does not sign stays active, because its first signature is the one that counts.

    Returns:
        The number of e-mails queued.

    Raises:
        BusinessRuleError: The campaign is not a draft, the text is not adopted yet or has been superseded, or
            the deadline is today or earlier.
    """
    campaign = _lock_campaign(campaign)
    check_state(campaign, CampaignState.DRAFT)
    today = timezone.localdate()
    text = campaign.text
    if text.adopted_on > today:
        raise BusinessRuleError(f"Ce texte n’est adopté que le {text.adopted_on:%d/%m/%Y}.")
    check_not_superseded(text)
    if campaign.deadline <= today:
        raise BusinessRuleError("La date limite est passée : choisissez-en une autre.")
    campaign.state = CampaignState.OPEN
    campaign.opened_at = timezone.now()
    campaign.save(update_fields=["state", "opened_at"])
    sent = _send_links(campaign, [member for member in get_campaign_members(campaign) if not member.signed])
    audit.record(campaign, "membership.open_campaign", user=user, data={"letters": sent})
    return sent


@transaction.atomic
def remind(*, campaign: SignatureCampaign, user: User | None) -> int:
    """E-mail the members that have not signed, including new members, and return the number of e-mails.

    Members that were e-mailed in the last few days are skipped.

    Raises:
        BusinessRuleError: The campaign is not open, or there is nobody to remind.
    """
    campaign = _lock_campaign(campaign)
    check_state(campaign, CampaignState.OPEN)
    today = timezone.localdate()
    unsigned = [member for member in get_campaign_members(campaign) if not member.signed]
    reachable = [member for member in unsigned if member.recipient]
    due = [
        member
        for member in reachable
        if can_remind(member.written_on, today, min_days=MIN_DAYS_BETWEEN_SIGNING_EMAILS)
    ]
    if not due:
        raise BusinessRuleError(
            "Aucun adhérent à relancer : "
            f"{_explain_no_reminders(len(unsigned) - len(reachable), len(reachable))}."
        )
    sent = _send_links(campaign, due)
    audit.record(campaign, "membership.remind_campaign", user=user, data={"letters": sent})
    return sent


def _explain_no_reminders(without_email: int, recently_emailed: int) -> str:
    """Explain in French why nobody can be reminded. Both counts are of members that have not signed."""
    reasons = [f"{format_count(without_email, 'adhérent')} sans adresse e-mail"] if without_email else []
    if recently_emailed:
        reasons.append(
            f"{format_count(recently_emailed, 'e-mail envoyé')} il y a "
            f"moins de {MIN_DAYS_BETWEEN_SIGNING_EMAILS} jours"
        )
    return format_list(reasons or ["tous les adhérents ont signé"])


@transaction.atomic
def close_campaign(*, campaign: SignatureCampaign, user: User | None) -> SignatureCampaign:
    """Close an open campaign and revoke its links. The signatures are kept."""
    campaign = _lock_campaign(campaign)
    check_state(campaign, CampaignState.OPEN)
    now = timezone.now()
    campaign.state = CampaignState.CLOSED
    campaign.closed_at = now
    campaign.save(update_fields=["state", "closed_at"])
    campaign.links.filter(revoked_at=None).update(revoked_at=now)
    audit.record(campaign, "membership.close_campaign", user=user)
    return campaign


def _send_links(campaign: SignatureCampaign, members: Iterable[CampaignMember]) -> int:
    """E-mail its own signing link to each member that has a recipient, and return the number of e-mails."""
    sent = 0
    for member in members:
        if member.recipient is None:
            continue
        if member.link:
            link = signing.renew_link(link=member.link, recipient=member.recipient)
        else:
            link = SigningLink.objects.create(
                membership=member.membership,
                campaign=campaign,
                person=member.recipient.person,
                email=member.recipient.address,
                sent_at=timezone.now(),
                expires_on=campaign.deadline + LINK_GRACE_PERIOD,
            )
        email_campaign_link(link, member.recipient)
        sent += 1
    return sent


def email_campaign_link(link: SigningLink, recipient: signing.SigningRecipient) -> None:
    signing.send_link_email(
        link,
        recipient,
        RESIGNATURE_EMAIL_KIND,
        "association/membership/joining/emails/resignature.html",
        campaign=link.campaign,
    )


def _lock_campaign(campaign: SignatureCampaign) -> SignatureCampaign:
    return (
        SignatureCampaign.objects.select_for_update(of=("self",))
        .select_related("text__document")
        .get(pk=campaign.pk)
    )


def check_state(campaign: SignatureCampaign, state: CampaignState) -> None:
    """Raise BusinessRuleError unless a campaign is in this state."""
    if campaign.state != state:
        raise BusinessRuleError(f"Cette campagne est maintenant « {campaign.get_state_display().lower()} ».")

"""Safeguards of a campaign: a small first batch, and an automatic pause when too many e-mails fail."""

from collections.abc import Iterable
from datetime import timedelta

from django.db import transaction
from django.db.models import F, Q
from django.urls import reverse
from django.utils import timezone

from association.people.models import Person, PersonEmail
from association.people.services.staff_recipients import get_staff_emails
from cms.core import audit
from cms.core.locks import lock_record
from cms.mail.bounce_reports import BounceKind
from cms.mail.services import queue_email
from newsletter.audiences.models import Contact
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.rules import MIN_FAILURES_TO_PAUSE, is_failure_rate_too_high

State = Delivery.State
#: The delay gives staff time to stop the campaign after the first batch.
FIRST_BATCH_DELAY = timedelta(minutes=10)
#: A full mailbox, an unsubscription and an address that the relay blocks reveal no problem with the mailing.
COUNTED_BOUNCE_KINDS = (BounceKind.HARD_BOUNCE, BounceKind.POLICY, BounceKind.COMPLAINT, BounceKind.DROPPED)
#: Matches self-registered recipients. Anybody can create accounts whose server rejects everything.
UNVERIFIED_RECIPIENTS = (
    Q(contact__kind=Contact.Kind.READER)
    | Q(person__to_confirm=Person.ToConfirm.IDENTITY)
    | Q(person__source__in=PersonEmail.THIRD_PARTY_SOURCES)
)


def pause_failing_campaigns(campaign_ids: Iterable[int]) -> None:
    """Pause those of the campaigns that have too many rejections, bounces or complaints.

    For a crisis alert, self-registered recipients are not counted.
    """
    sending = Campaign.objects.filter(pk__in=campaign_ids, state="sending").only("pk", "failures_reviewed_at")
    for campaign in sending.annotate(in_crisis=F("issue__newsletter__is_for_crises")):
        settled = campaign.deliveries.filter(settled_at__gte=campaign.failures_reviewed_at)
        if campaign.in_crisis:
            settled = settled.exclude(UNVERIFIED_RECIPIENTS)
        bounced = settled.filter(bounces__kind__in=COUNTED_BOUNCE_KINDS).distinct().count()
        refused = settled.filter(state=State.REJECTED).count() + bounced
        if refused < MIN_FAILURES_TO_PAUSE:
            continue
        accepted = settled.filter(state=State.ACCEPTED).count() - bounced
        if is_failure_rate_too_high(accepted, refused, in_crisis=campaign.in_crisis):
            pause_automatically(
                campaign,
                f"{refused} e-mails sur {accepted + refused} ont été refusés ou n’ont pas été distribués.",
            )


@transaction.atomic
def pause_automatically(campaign: Campaign, reason: str) -> None:
    """Pause a running campaign, and notify the user who approved it."""
    campaign = lock_record(campaign)
    if campaign.state != Campaign.State.SENDING:
        return
    campaign.state = Campaign.State.PAUSED
    campaign.pause_reason = reason
    campaign.save(update_fields=["state", "pause_reason"])
    audit.record(campaign, "sending.hold", changes={"pause_reason": ["", reason]})
    path = reverse("wagtailadmin_pages:edit", args=[campaign.issue_id])
    for address in get_staff_emails(
        pk=campaign.approved_by_id, groups__permissions__codename="approve_campaign"
    ):
        queue_email(
            kind="sending.held",
            to=address,
            template="newsletter/sending/emails/paused.html",
            context={"campaign": campaign, "path": path},
        )


def schedule_remaining_recipients() -> None:
    """Schedule the rest of each campaign whose first batch is finished, after a delay.

    Deferred e-mails are not waited for once another has left, because a server may defer them for days. Until
    one has left, nobody can have seen a mistake.
    """
    waiting = Campaign.objects.filter(state="sending", remaining_start_at=None)
    for campaign in waiting.only("pk"):
        first_batch = campaign.deliveries.filter(is_in_first_batch=True)
        awaited = first_batch.filter(state__in=State.in_progress())
        if first_batch.filter(state=State.ACCEPTED).exists():
            awaited = awaited.filter(not_before=None)
        if not awaited.exists():
            Campaign.objects.filter(pk=campaign.pk, remaining_start_at=None).update(
                remaining_start_at=timezone.now() + FIRST_BATCH_DELAY
            )

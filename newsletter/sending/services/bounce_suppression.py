"""The rule that suppresses an address that is dead, has objected, or is blocked by the relay."""

from django.db import transaction
from django.dispatch import receiver
from django.utils import timezone

from cms.core.locks import lock_record_or_none
from cms.mail.bounce_reports import MAX_SOFT_BOUNCES, OBJECTION_KINDS, BounceKind
from cms.mail.bounces import address_reported
from newsletter.audiences.models import SubscriptionPreference, Suppression
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.suppression_list import suppress
from newsletter.sending.models import Bounce, Delivery
from newsletter.sending.services import safeguards

SUPPRESSION_REASONS = {
    BounceKind.HARD_BOUNCE: Suppression.Reason.HARD_BOUNCE,
    BounceKind.COMPLAINT: Suppression.Reason.COMPLAINT,
    BounceKind.UNSUBSCRIBED: Suppression.Reason.OBJECTION,
    BounceKind.BLOCKED: Suppression.Reason.RELAY_BLOCK,
}


@receiver(address_reported)
def suppress_reported_address(address: str, kind: BounceKind, **kwargs: object) -> None:
    """Stop sending newsletters to an address, after the same reports about a transactional e-mail."""
    if kind in SUPPRESSION_REASONS and not Suppression.objects.with_obsolete_key().exists():
        suppress(address=address, reason=SUPPRESSION_REASONS[kind], evidence=kind.label)


@transaction.atomic
def record_delivery_bounce(*, delivery: int, kind: BounceKind, status: str = "") -> Bounce | None:
    """Record a bounce or a complaint for a delivery ID. A duplicate report is stored only once.

    The address is suppressed for the kinds of SUPPRESSION_REASONS, or after too many consecutive soft
    bounces. The campaign is paused if too many of its e-mails have failed.

    Returns:
        The bounce, or None if the delivery no longer exists.
    """
    row = lock_record_or_none(delivery, Delivery.objects)
    if row is None:
        return None
    bounce, created = Bounce.objects.get_or_create(
        delivery=row, kind=kind, status=status[:20], defaults={"at": timezone.now()}
    )
    if not created or not row.address:
        return bounce
    safeguards.pause_failing_campaigns([row.campaign_id])
    if kind in SUPPRESSION_REASONS:
        suppress(
            address=row.address,
            reason=SUPPRESSION_REASONS[kind],
            evidence=f"{BounceKind(kind).label} {status}".strip(),
        )
    elif kind == BounceKind.FULL and _has_repeated_soft_bounces(row):
        evidence = f"{MAX_SOFT_BOUNCES} rebonds consécutifs"
        suppress(address=row.address, reason=Suppression.Reason.HARD_BOUNCE, evidence=evidence)
    if kind in OBJECTION_KINDS:
        _opt_out_at_new_address(row)
    return bounce


def _opt_out_at_new_address(delivery: Delivery) -> None:
    """Apply an objection to a person who has changed address since the e-mail, as its own link would."""
    person = delivery.person
    if person and person.preferred_email != delivery.address:
        record_preference(
            subscriber=person,
            newsletter=None,
            is_subscribed=False,
            source=SubscriptionPreference.Source.ONE_CLICK,
            address=delivery.address,
        )


def _has_repeated_soft_bounces(delivery: Delivery) -> bool:
    """Return whether the last MAX_SOFT_BOUNCES e-mails to this address all soft-bounced."""
    last = Delivery.objects.filter(
        address_hash=delivery.address_hash, state=Delivery.State.ACCEPTED
    ).order_by("-pk")
    ids = list(last.values_list("pk", flat=True)[:MAX_SOFT_BOUNCES])
    bounced = Bounce.objects.filter(delivery__in=ids, kind=BounceKind.FULL).values("delivery").distinct()
    return len(ids) == MAX_SOFT_BOUNCES and bounced.count() == MAX_SOFT_BOUNCES

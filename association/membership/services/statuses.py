"""Computation of the stored status and dates of memberships from their events and signatures."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date

from django.utils import timezone

from association.membership.models import Membership, MembershipEvent, MembershipRules, Signature
from association.membership.rules.lifecycle import DatedEvent, Status, compute_membership_state


def compute_statuses(memberships: Collection[Membership], *, required: Collection[str] | None = None) -> None:
    """Set `status` (as of today), `active_from` and `ended_on` on memberships, without saving them.

    The number of queries is constant.

    Args:
        required: The kinds of text that a member must sign. Defaults to those of MembershipRules.
    """
    if required is None:
        required = MembershipRules.current().required_texts
    membership_ids = [membership.pk for membership in memberships]
    events_by_membership = defaultdict(list)
    signed: dict[int, dict[str, date]] = defaultdict(dict)
    events = MembershipEvent.objects.filter(membership__in=membership_ids).order_by("on", "id")
    for membership_id, kind, day in events.values_list("membership", "kind", "on"):
        events_by_membership[membership_id].append(DatedEvent(kind, day))
    # The earliest signature of each kind of text comes last, so it overwrites the others.
    signatures = Signature.objects.filter(membership__in=membership_ids).order_by("-signed_on")
    for membership_id, kind, day in signatures.values_list("membership", "text__kind", "signed_on"):
        signed[membership_id][kind] = day
    today = timezone.localdate()
    for instance in memberships:
        state = compute_membership_state(
            events_by_membership[instance.pk], signed[instance.pk], today, required
        )
        instance.status = state.status or Status.CANDIDATE
        instance.active_from, instance.ended_on = state.active_from, state.ended_on

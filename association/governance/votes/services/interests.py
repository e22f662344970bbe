"""Conflicts of interest on an agenda item, which a member declares and the chair rules on."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services.meeting_state import lock_meeting, log_meeting_action
from association.governance.meetings.services.vote_warnings import notify_vote_activity
from association.governance.models import AgendaItem, Interest, Participant
from cms.core.cleaners import normalize_line
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import elide

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def declare_interest(
    *, item: AgendaItem, participant: Participant, reason: str, user: User | None = None
) -> Interest:
    """Record a member's conflict of interest on an item, pending the chair's decision.

    Raises:
        BusinessRuleError: The reason is blank, the member already declared one for this item, voting on the
            item has begun, or the meeting is over.
    """
    meeting = lock_meeting(item.meeting, MeetingAction.PREPARE_VOTE)
    if not reason.strip():
        raise BusinessRuleError("Précisez le lien d’intérêts : il figurera au procès-verbal.")
    if item.interests.filter(participant=participant).exists():
        raise BusinessRuleError(
            f"Un lien d’intérêts {elide('de', participant)} est déjà déclaré pour ce point."
        )
    _check_voting_not_started(item)
    interest = Interest.objects.create(
        item=item, participant=participant, reason=check_length(normalize_line(reason), 300), declared_by=user
    )
    log_meeting_action(meeting, "governance.declare_interest", user, data={"interest": interest.pk})
    return interest


@transaction.atomic
def settle_interest(*, interest: Interest, withdraws: bool, user: User | None = None) -> Interest:
    """Record whether a member with a conflict of interest withdraws from the item.

    A member who withdraws neither votes nor acts as a proxy holder on that item. The statutes decide whether
    they still count towards the quorum.

    Raises:
        BusinessRuleError: A vote on the item is in progress or has taken place.
    """
    meeting = lock_meeting(interest.item.meeting, MeetingAction.PREPARE_VOTE)
    current = Interest.objects.select_related("item").get(pk=interest.pk)
    _check_voting_not_started(current.item)
    before = current.withdraws
    current.withdraws = withdraws
    current.save(update_fields=["withdraws"])
    changes = {"withdraws": [before, withdraws]}
    entry = log_meeting_action(
        meeting, "governance.settle_interest", user, data={"interest": current.pk}, changes=changes
    )
    if withdraws and not before and current.participant.has_vote:
        notify_vote_activity(current.participant, None, f"interest{entry.pk}", withdraws_from=current.item)
    return current


def _check_voting_not_started(item: AgendaItem) -> None:
    if item.resolutions.filter(ballots__state__in=["open", "counting", "closed"]).exists():
        raise BusinessRuleError(
            "Un vote a déjà eu lieu sur ce point : la liste des votants n’est plus modifiable."
        )

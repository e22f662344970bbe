"""The update of a convened meeting's roll, with notifications to those whose vote changes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils import timezone

from association.governance.meetings.services.participants import sync_participants
from association.governance.meetings.services.vote_warnings import (
    notify_of_renamed_holders,
    notify_vote_activity,
)

if TYPE_CHECKING:
    from association.governance.models import Meeting, Participant


def update_roll(meeting: Meeting) -> list[Participant]:
    """Run `sync_participants()`, notify those affected, and return the participants added.

    A participant is notified when it loses or regains its vote, or when its weight or college changes. If it
    loses its vote or changes college, so are those whose proxies it holds. Otherwise staff could suspend a
    member unnoticed just as the meeting opens. The caller must have locked the meeting.
    """
    convened = meeting.participants.filter(is_guest=False, invited_at__isnull=False)
    before = {participant.pk: _get_voting_right(participant) for participant in convened}
    colleges = {participant.pk: participant.college_id for participant in convened}
    added = sync_participants(meeting)
    occasion = f"roll{timezone.now().timestamp()}"
    for participant in convened.filter(pk__in=before):
        if _get_voting_right(participant) == before[participant.pk]:
            continue
        notify_vote_activity(participant, None, occasion, changed_member=participant)
        if not participant.has_vote or colleges[participant.pk] != participant.college_id:
            for proxy in participant.held_proxies.filter(ended_at=None):
                notify_vote_activity(proxy.giver, None, f"{occasion}:held", changed_member=participant)
    notify_of_renamed_holders(meeting)
    return added


def _get_voting_right(participant: Participant) -> tuple[int, int | None] | None:
    return (participant.vote_weight, participant.college_id) if participant.has_vote else None

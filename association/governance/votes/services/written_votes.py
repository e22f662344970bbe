"""Votes cast in writing on the texts of a written consultation, or ahead of a meeting."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet

from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import answers
from association.governance.meetings.services.meeting_emails import get_rate_limit_start
from association.governance.meetings.services.meeting_state import (
    is_action_allowed,
    is_over,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.participants import check_seat_unchanged
from association.governance.meetings.services.vote_warnings import notify_vote_activity
from association.governance.models import AgendaItem, Answer, Meeting, Participant, Resolution
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry

if TYPE_CHECKING:
    from association.people.models import Person, User


def is_written_voting_open(meeting: Meeting) -> bool:
    """Return whether members can vote in writing: until the meeting opens, or its last day ends."""
    return (
        is_action_allowed(meeting, MeetingAction.VOTE_IN_WRITING)
        and not is_over(meeting)
        and meeting.takes_written_votes
    )


def check_written_voting_open(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless members can vote in writing."""
    if not is_written_voting_open(meeting):
        raise BusinessRuleError("Le vote par écrit est clos : ce vote n’est pas enregistré.")


def get_texts_to_vote(meeting: Meeting) -> QuerySet[Resolution]:
    """Return the texts open to a written vote, in agenda order. Elections and confidential texts are not."""
    texts = Resolution.objects.filter(
        item__meeting=meeting, kind=Resolution.Kind.TEXT, state=Resolution.State.PREPARED
    )
    texts = texts.exclude(item__audience=AgendaItem.Audience.CONFIDENTIAL).select_related("item")
    return texts.order_by("-item__regime", "item__order", "order", "pk")


@transaction.atomic
def cast_written_votes(
    *,
    participant: Participant,
    choices: Mapping[Resolution, list[str]],
    via: str,
    by: Person | None = None,
    user: User | None = None,
) -> None:
    """Record a member's votes, replacing earlier ones.

    The member gets a receipt, because a link can be forwarded. It does not give the choices: staff can read
    the outbox, and the ballot may be secret.

    Args:
        choices: For each of `get_texts_to_vote()`, as the voter read it: [FOR], [AGAINST], or [] to abstain.
        via: An Answer.Via value.
        by: The representative who votes, or None for staff.

    Raises:
        BusinessRuleError: Voting is closed, the member has no vote or has voted too often, the texts have
            changed, or staff would replace votes that the member cast.
    """
    meeting = lock_meeting(participant.meeting)
    check_written_voting_open(meeting)
    participant = meeting.participants.with_names().get(pk=participant.pk)
    if not participant.has_vote:
        raise BusinessRuleError(f"{participant} n’a pas voix délibérative.")
    check_seat_unchanged(participant)
    texts = {text.pk: text.text for text in get_texts_to_vote(meeting)}
    if not texts or texts != {text.pk: text.text for text in choices}:
        raise BusinessRuleError("Les textes viennent d’être modifiés : relisez-les, puis votez de nouveau.")
    by_staff = via == Answer.Via.STAFF
    votes = participant.written_votes
    if by_staff and votes.valid().filter(by_staff=False).exists():
        raise BusinessRuleError("Ce membre a voté lui-même : lui seul peut modifier son vote.")
    former = dict(votes.valid().filter(by_staff=by_staff).values_list("resolution", "choice"))
    if former == {text.pk: choice for text, choice in choices.items()}:
        return
    _check_rate_limit(meeting, participant, via)
    is_change = votes.valid().exists()
    for text, choice in choices.items():
        values = {"text": text.text, "choice": choice, "by_staff": by_staff, "voter": by}
        votes.update_or_create(resolution=text, defaults=values)
    if meeting.is_consultation:
        participant.answers.create(kind=Answer.Kind.VOTED, via=via, answered_by=user)
    data = {"participant": participant.pk, "person": by.pk if by else None, "via": via}
    entry = log_meeting_action(
        meeting, "governance.vote_in_writing", user, data=data, changes={"voter": [None, str(participant)]}
    )
    receipt = {
        "member": format_participant(participant),
        "at": entry.timestamp,
        "via": via,
        "is_change": is_change,
        "texts": list(texts.values()),
    }
    notify_vote_activity(participant, None, f"written{entry.pk}", receipt=receipt)


def _check_rate_limit(meeting: Meeting, participant: Participant, via: str) -> None:
    """Apply the limit on answers to written votes, because each change may send e-mails. Staff are exempt."""
    entries = AuditEntry.objects.for_instance(meeting).filter(
        action="governance.vote_in_writing",
        data__participant=participant.pk,
        data__via=via,
        timestamp__gte=get_rate_limit_start(participant),
    )
    if via != Answer.Via.STAFF and entries.count() >= answers.MAX_ANSWERS:
        raise BusinessRuleError(
            "Vous avez modifié votre vote trop souvent : demandez un nouveau lien au réseau."
        )

"""The meetings a person is convened to, for each member or seat they represent."""

from __future__ import annotations

from datetime import datetime, time
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet
from django.utils import timezone

from association.governance.models import Answer, Meeting, Participant
from cms.core.dated import today

if TYPE_CHECKING:
    from association.people.models import Person, User


Kind = Answer.Kind
State = Meeting.State


def get_participations(user: User) -> QuerySet[Participant]:
    """Return the participants that a user can act for, with the relations that their pages show."""
    rows = Participant.objects.visible_to(user).with_names()
    return rows.select_related("meeting__body", "meeting__rule_set")


def get_upcoming_participations(user: User) -> QuerySet[Participant]:
    """Return a user's participants in meetings that are not over, soonest first.

    Each is annotated with its answer, proxy and presence, as the predicates of this module require.
    """
    rows = get_participations(user).exclude(get_past_meeting_filter())
    return (
        rows.with_answer()
        .with_right_to_answer(user)
        .with_proxy()
        .with_presence()
        .order_by("meeting__starts_at", "pk")
    )


def get_past_participations(user: User) -> QuerySet[Participant]:
    """Return a user's participants in meetings that are over, most recent first."""
    return get_participations(user).filter(get_past_meeting_filter()).order_by("-meeting__starts_at", "-pk")


def get_past_meeting_filter() -> Q:
    """Return the filter for participants whose meeting was held, or whose date passed without it opening."""
    start_of_today = timezone.make_aware(datetime.combine(today(), time.min))
    elapsed = Q(meeting__ends_at__lt=start_of_today) & ~Q(meeting__state=State.OPEN)
    return Q(meeting__state__in=State.held()) | elapsed


def is_answer_due(participant: Participant) -> bool:
    """Return whether the person must still answer for a participant from get_upcoming_participations().

    That is the case if nobody has answered, or if the deputy or proxy holder has dropped out. A proxy given
    on paper counts as an answer.
    """
    if (
        participant.meeting.state != State.CONVENED
        or not participant.can_answer
        or participant.has_given_proxy
    ):
        return False
    if participant.meeting.is_consultation:
        return participant.has_vote and not participant.answer
    return participant.answer in ("", Kind.PROXY) or bool(
        participant.answer == Kind.ABSENT and participant.answer_deputy
    )


def can_check_in(participant: Participant) -> bool:
    """Return whether check-in is open and the participant is not checked in yet."""
    is_check_in_open = participant.meeting.check_in_opens_at <= timezone.now()
    return (
        participant.meeting.state in (State.CONVENED, State.OPEN)
        and is_check_in_open
        and not participant.meeting.is_consultation
        and not participant.is_present
    )


def is_expected_deputy(participant: Participant, person: Person) -> bool:
    """Return whether a person is the deputy named in the participant's answer."""
    return participant.answer == Kind.DEPUTY and participant.answer_deputy == person.pk


def describe_answer(participant: Participant, person: Person) -> str:
    """Describe the participant's answer to a reader. It is empty if the reader has yet to answer."""
    if participant.can_answer:
        kind = Kind.PROXY if participant.has_given_proxy else participant.answer
        return Kind(kind).label if kind else ""
    if participant.meeting.is_consultation:
        return ""
    if is_expected_deputy(participant, person):
        return "Suppléance : votre présence est attendue"
    if participant.answer:
        return "Suppléance : votre présence n’est pas nécessaire"
    return "Suppléance : réponse du titulaire attendue"

"""Services by which a member stands in an election, or withdraws, from their convocation."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.bodies.services.mandates import can_hold_seat
from association.governance.meetings.services.meeting_state import is_over, lock_meeting
from association.governance.models import (
    AgendaItem,
    Body,
    Candidate,
    ItemKind,
    Meeting,
    Participant,
    Resolution,
)
from association.governance.votes.election_plan import ElectionPlan, Nominee, PlannedPost
from association.governance.votes.services import resolutions
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import Person, User

CLOSED_MESSAGE = "Vous ne pouvez pas, ou plus, changer cette candidature ici : adressez-vous au secrétariat."


@dataclass(frozen=True)
class OpenPost:
    """A post for which a person stands (`candidate`), or can stand (`nominee`).

    Attributes:
        is_asked: Whether the person is outgoing, and nobody has said yet whether they stand again.
        short_terms: The announcement of the post's short terms, or "".
    """

    election: Resolution
    post: PlannedPost
    nominee: Nominee | None
    candidate: Candidate | None
    is_asked: bool
    short_terms: str


def get_open_posts(participant: Participant, person: Person) -> list[OpenPost]:
    """Return the posts for which the reader of a convocation can stand or withdraw, until the vote opens.

    Somebody who stands for one office is not offered the others. Lists are entered by staff.
    """
    meeting = participant.meeting
    if (
        participant.is_guest
        or meeting.state not in (Meeting.State.CONVENED, Meeting.State.OPEN)
        or is_over(meeting)
    ):
        return []
    items = meeting.items.filter(kind=ItemKind.ELECTION).exclude(audience=AgendaItem.Audience.CONFIDENTIAL)
    open_posts = []
    for item in items:
        for body in Body.objects.filter(seats__elections__item=item).distinct():
            open_posts += _get_open_posts(ElectionPlan(item, body), person)
    standing_in = {row.election for row in open_posts if row.candidate}
    return [row for row in open_posts if row.candidate or row.election not in standing_in]


def _get_open_posts(plan: ElectionPlan, person: Person) -> list[OpenPost]:
    open_posts = []
    for post in plan.posts:
        if post.election is None or post.is_voted:
            continue
        candidate = next((row for row in post.candidates if row.person == person), None)
        outgoing = [] if plan.has_lists else plan.get_outgoing(post)
        nominees = [] if plan.has_lists else [*outgoing, *plan.get_eligible(post)]
        nominee = next((row for row in nominees if row.person == person), None)
        if candidate or (nominee and can_hold_seat(post.seat, person)):
            is_asked = nominee in outgoing and not candidate and person.pk not in post.withdrawn_ids
            short_terms = plan.terms.announce(post.selected)
            open_posts.append(OpenPost(post.election, post, nominee, candidate, is_asked, short_terms))
    return open_posts


@transaction.atomic
def set_own_candidacy(
    *, participant: Participant, person: Person, post_key: str, stands: bool, user: User | None = None
) -> None:
    """Enter or withdraw the candidacy of the reader of a convocation. Asking twice changes nothing.

    An outgoing member who does not stand again is recorded as withdrawn, so that staff do not enter them.

    Raises:
        BusinessRuleError: The post is not among those of `get_open_posts()`.
    """
    lock_meeting(participant.meeting)
    row = next((row for row in get_open_posts(participant, person) if row.post.key == post_key), None)
    if row is None:
        raise BusinessRuleError(CLOSED_MESSAGE)
    if row.is_asked and not stands:
        resolutions.decline_candidacy(resolution=row.election, person=person, user=user)
    elif stands and row.nominee and not row.candidate:
        resolutions.add_candidate(
            resolution=row.election,
            seat=row.post.seat,
            person=person,
            organisation=row.nominee.organisation,
            deputy=row.nominee.deputy,
            user=user,
        )
    elif row.candidate and not stands:
        resolutions.withdraw_candidate(candidate=row.candidate, user=user)

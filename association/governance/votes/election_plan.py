"""The election of an agenda item, post by post: its seats, its candidates, and who else could stand."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from django.db.models import QuerySet
from django.utils.functional import cached_property

from association.governance.bodies.seat_status import SeatState, get_seat_states
from association.governance.bodies.services.mandates import validate_seat_holder
from association.governance.bodies.signatories import SIGNING_BODY_KINDS
from association.governance.models import AgendaItem, Ballot, Body, Candidate, Mandate, Resolution, Seat
from association.governance.votes.outgoing import get_outgoing_mandate
from association.governance.votes.posts import get_post_key, group_by_post, group_seats, name_college_post
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.governance.votes.seat_terms import SeatTerms
from association.governance.votes.seats_to_elect import UNELECTED_ORIGINS, is_seat_due
from association.membership.models import College, Membership, Representative
from association.organisations.models import Organisation
from association.people.models import Person
from association.records.names import normalize_for_search
from cms.core.errors import get_refusal

#: The kind of body whose seats each kind of body usually elects. Any other elects its own.
USUALLY_ELECTED = {Body.Kind.ASSEMBLY: Body.Kind.BOARD, Body.Kind.BOARD: Body.Kind.EXECUTIVE_BOARD}


@dataclass(frozen=True)
class Nominee:
    """Somebody who stands or could stand, with the member that they represent."""

    person: Person
    organisation: Organisation | None = None
    deputy: Person | None = None
    list_name: str = ""


@dataclass
class PlannedPost:
    """An office, or the seats of a college, whether or not an election is prepared for it.

    Attributes:
        key: Identifies the post between two requests.
        seat: One of its seats. It is unsaved if the body has no seats yet.
        places: Its seats that can be put to the election.
        selected: Those that are, or else those that are proposed.
        candidates: Those who stand now.
    """

    key: str
    name: str
    seat: Seat
    places: list[SeatState] = field(default_factory=list)
    selected: list[Seat] = field(default_factory=list)
    election: Resolution | None = None
    candidates: list[Candidate] = field(default_factory=list)

    @property
    def is_voted(self) -> bool:
        """Return whether a round has begun, after which the seats cannot change."""
        ballots = self.election.ballots.all() if self.election else []
        return any(ballot.state != Ballot.State.VOID for ballot in ballots)

    @cached_property
    def withdrawn_ids(self) -> set[int]:
        """The IDs of the people who have withdrawn, or have said that they do not stand again."""
        if self.election is None:
            return set()
        return set(self.election.candidates.filter(withdrawn=True).values_list("person", flat=True))

    @property
    def is_being_voted(self) -> bool:
        ballots = self.election.ballots.all() if self.election else []
        return any(ballot.running for ballot in ballots)


def get_office_seats() -> list[Seat]:
    """Return the seats that carry the offices of the network, on the board or on the executive board."""
    seats = Seat.objects.open().filter(body__kind__in=SIGNING_BODY_KINDS, body__in_use=True)
    return list(seats.exclude(office="").select_related("body"))


def get_elected_body(item: AgendaItem) -> Body | None:
    """Return the body whose seats an item elects: as prepared, as its title says, or else as is usual."""
    elections = item.resolutions.exclude(state=Resolution.State.WITHDRAWN) if item.pk else []
    if seat := Seat.objects.filter(elections__in=elections).first():
        return seat.body
    meeting_body = item.meeting.body
    bodies = list(Body.objects.in_use().exclude(kind=Body.Kind.ASSEMBLY))
    title = normalize_for_search(item.title)
    named = [body for body in bodies if normalize_for_search(body.name) in title]
    usual = [body for body in bodies if body.kind == USUALLY_ELECTED.get(Body.Kind(meeting_body.kind))]
    own = [body for body in bodies if body == meeting_body]
    body = next(iter(named + usual + own + bodies), None)
    if body and body.kind == Body.Kind.EXECUTIVE_BOARD and not body.seats.open().exists():
        return next((seat.body for seat in get_office_seats()), body)
    return body


class ElectionPlan:
    """The posts that an agenda item, saved or not, can put to an election in one body."""

    def __init__(self, item: AgendaItem, body: Body) -> None:
        self.item = item
        self.body = body
        self.meeting = item.meeting

    @property
    def has_lists(self) -> bool:
        return self.meeting.rule_set.election_method != ElectionMethod.PEOPLE

    @cached_property
    def elections(self) -> list[Resolution]:
        """Return the elections of the item for this body that are not over."""
        if self.item.pk is None:
            return []
        rows = self.item.resolutions.filter(state=Resolution.State.PREPARED, seats__body=self.body)
        return list(rows.distinct().select_related("college").prefetch_related("ballots"))

    @cached_property
    def places(self) -> dict[Seat, SeatState]:
        seats = Seat.objects.filter(body=self.body).order_by("college__order", "order", "pk")
        return {place.seat: place for place in get_seat_states(seats, on=self.meeting.day)}

    @cached_property
    def posts(self) -> list[PlannedPost]:
        """Return the posts of the prepared elections, then the others."""
        if not self.places and not self.elections:
            return self._get_new_posts()
        taken = Resolution.objects.filter(item__meeting=self.meeting).exclude(
            state=Resolution.State.WITHDRAWN
        )
        taken_ids = set(taken.values_list("seats", flat=True))
        free: dict[tuple, list[SeatState]] = {}
        for seat, place in self.places.items():
            if seat.pk not in taken_ids:
                free.setdefault(_get_seat_kind(seat), []).append(place)
        posts = self._get_prepared_posts()
        for post in posts:
            if not post.is_voted:
                post.places += free.pop(_get_seat_kind(post.seat), [])
        proposed = [] if self.elections else self._get_proposed_seats()
        for places in free.values():
            seats = [place.seat for place in places]
            selected = [seat for seat in seats if seat in proposed]
            posts.append(PlannedPost("", group_seats(seats)[0].name, seats[0], places, selected))
        for post in posts:
            post.key = f"seat{min((place.seat.pk for place in post.places), default=post.seat.pk)}"
        return posts

    @cached_property
    def terms(self) -> SeatTerms:
        return SeatTerms(self.meeting, [seat for post in self.posts for seat in post.selected])

    def _get_prepared_posts(self) -> list[PlannedPost]:
        posts = []
        for election in self.elections:
            standing = election.candidates.filter(withdrawn=False)
            standing = standing.select_related("person", "organisation", "deputy")
            for post, candidates in group_by_post(election, list(standing)).items():
                seats = list(post.seats)
                places = [self.places[seat] for seat in seats if seat in self.places]
                name = post.name or election.text
                posts.append(PlannedPost("", name, seats[0], places, seats, election, candidates))
        return posts

    def _get_proposed_seats(self) -> list[Seat]:
        """Return the seats that are due. An election of officers for which none is due renews them all."""
        elected = [place for place in self.places.values() if _is_elected(place)]
        offices = [place for place in elected if place.seat.is_officer_seat]
        elects_officers = self.body.kind == Body.Kind.EXECUTIVE_BOARD or self.body == self.meeting.body
        if offices and elects_officers:
            return self._get_due_seats(offices) or [place.seat for place in offices]
        return self._get_due_seats(elected)

    def _get_due_seats(self, places: list[SeatState]) -> list[Seat]:
        return [place.seat for place in places if is_seat_due(place, self.meeting.day)]

    def _get_new_posts(self) -> list[PlannedPost]:
        """Return the posts of a body without seats: the usual offices, or else one for each college."""
        if self.body.kind == Body.Kind.EXECUTIVE_BOARD:
            held = {seat.office for seat in get_office_seats()}
            return [
                PlannedPost(office, label, Seat(body=self.body, office=office))
                for office, label in Seat.Office.choices
                if office not in held
            ]
        posts = [
            PlannedPost(
                f"college{college.pk}", name_college_post(college), Seat(body=self.body, college=college)
            )
            for college in College.objects.filter(in_use=True)
        ]
        return posts or [PlannedPost("open", name_college_post(None), Seat(body=self.body))]

    @cached_property
    def members(self) -> dict[Organisation, int | None]:
        """Map the members on the day of the meeting to the IDs of their colleges."""
        day = self.meeting.day
        rows: QuerySet[Any] = Membership.objects.active(day).with_college(day).select_related("organisation")
        return {row.organisation: row.college_id for row in rows.order_by("organisation__search_text")}

    def get_organisations(self, post: PlannedPost) -> list[Organisation]:
        """Return the members that a candidate for a post may represent."""
        return [member for member, college in self.members.items() if post.seat.college_id in (None, college)]

    @cached_property
    def _representatives(self) -> list[Nominee]:
        rows = Representative.objects.authorised(self.meeting.day).filter(person__departed_on=None)
        rows = rows.select_related("person", "organisation").order_by("person__search_text", "pk")
        return [Nominee(row.person, row.organisation) for row in rows]

    @cached_property
    def _sitting_members(self) -> list[Nominee]:
        """Return those among whom the officers are elected: the board, or the body that meets."""
        rows = Mandate.objects.active(self.meeting.day).filter(
            kind=Mandate.Kind.HOLDER, person__departed_on=None, seat__body__in_use=True
        )
        if self.body == self.meeting.body:
            rows = rows.filter(seat__body=self.body)
        elif self.body.kind == Body.Kind.EXECUTIVE_BOARD:
            rows = rows.filter(seat__body__kind=Body.Kind.BOARD)
        else:
            return []
        rows = rows.select_related("person").with_represented(self.meeting.day)
        return [Nominee(row.person, row.represented) for row in rows.order_by("person__search_text", "pk")]

    def get_eligible(self, post: PlannedPost) -> list[Nominee]:
        """Return the people on file who may stand for a post, each once."""
        organisations = set(self.get_organisations(post))
        if post.seat.is_officer_seat and self._sitting_members:
            is_open = post.seat.college_id is None
            nominees = [row for row in self._sitting_members if is_open or row.organisation in organisations]
        else:
            nominees = [row for row in self._representatives if row.organisation in organisations]
        by_person: dict[Person, Nominee] = {}
        for nominee in nominees:
            by_person.setdefault(nominee.person, nominee)
        return list(by_person.values())

    def get_outgoing(self, post: PlannedPost) -> list[Nominee]:
        """Return the outgoing holders of the selected seats of a post who can stand again."""
        nominees: dict[Person, Nominee] = {}
        for place in post.places:
            mandate = get_outgoing_mandate(place)
            if place.seat in post.selected and mandate and self._can_stand_again(mandate, place.seat):
                has_deputy = place.deputy is not None and place.deputy != place.invalid_mandate
                deputy = place.deputy.person if place.deputy and has_deputy else None
                nominees[mandate.person] = Nominee(mandate.person, mandate.represented, deputy)
        return list(nominees.values())

    def _can_stand_again(self, mandate: Mandate, seat: Seat) -> bool:
        sitting = {nominee.person for nominee in self._sitting_members} if seat.is_officer_seat else set()
        if sitting and mandate.person not in sitting:
            return False
        if mandate.person.departed_on or not mandate.is_affiliated:
            return False
        college_id = self.members.get(mandate.represented) if mandate.represented else None
        if seat.college_id and college_id != seat.college_id:
            return False
        return not get_refusal(validate_seat_holder, seat, mandate.person, mandate.represented)


def _is_elected(place: SeatState) -> bool:
    history = place.seat.history
    return not (history and history[0].origin in UNELECTED_ORIGINS)


def _get_seat_kind(seat: Seat) -> tuple:
    return get_post_key(seat), seat.for_general_practitioner

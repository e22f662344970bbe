"""The board of directors: 56 seats and their mandates.

A third of the board is renewed at each annual assembly. Some seats need the secretary's attention: never
filled, without a candidate at the last assembly, about to expire, or held by somebody who has left.
"""

from dataclasses import dataclass, field
from datetime import timedelta

from dateutil.relativedelta import relativedelta

from association.governance.models import Mandate, Seat
from association.people.models import Affiliation
from cms.core.french import french_date
from demo.association.governance.eligibility import Candidate, CandidatePool
from demo.association.people.people import SOURCE
from demo.key_dates import ASSEMBLIES, BOARD_MEETINGS, FOUNDING
from demo.utils.randomness import seeded_random

Kind = Mandate.Kind
Origin = Mandate.Origin
EndReason = Mandate.EndReason
TERM_MONTHS = 36  # months
#: The elections to generate. Each seat is renewed every third year.
ELECTIONS = ASSEMBLIES[3:]
#: (college, seat number) of the seats added when the board grew to 56, and never filled.
VACANT = {("autres-etablissements", 6), ("autres-membres", 4)}
ADDED_ON = ASSEMBLIES[-2]
#: Seats that had no candidate at the last assembly.
WITHOUT_CANDIDATE = {("liberaux", 2), ("usagers", 5)}
#: Seats whose holder resigned. The board co-opted a replacement until the next assembly.
CO_OPTED = {("etablissements-autorises", 9), ("centres-de-coordination", 6), ("usagers", 3)}
RESIGNED_ON = BOARD_MEETINGS[-2]
#: Seats whose holder now works for another organisation.
MOVED = {("liberaux", 6), ("autres-membres", 1)}


@dataclass
class SeatHistory:
    """A seat with its mandates and its current holder."""

    seat: Seat
    place: tuple
    mandates: list = field(default_factory=list)
    holder: Candidate | None = None

    def sit(self, candidate, start_on, end_on, *, kind=Kind.HOLDER, origin=Origin.ELECTION, decision=""):
        """Add an unsaved mandate to the seat and return it."""
        row = Mandate(
            seat=self.seat,
            kind=kind,
            person_id=candidate.person,
            organisation_id=candidate.organisation,
            origin=origin,
            decision=decision,
            start_on=start_on,
            end_on=end_on,
        )
        self.mandates.append(row)
        if kind == Kind.HOLDER:
            self.holder = candidate
        return row

    @property
    def since(self):
        """The day on which the current holder first held the seat."""
        return min(row.start_on for row in self.mandates if row.person_id == self.holder.person)


def create_seats_and_mandates(body, colleges, until):
    """Create the seats and mandates, and return the histories of the seats whose holder stays.

    Args:
        until: The day of the next annual assembly.
    """
    histories = _create_seats(body, colleges)
    electors = CandidatePool()
    for day in ELECTIONS:
        _elect(histories, electors, day, until)
    _replace(histories, electors, until)
    _move_away(histories, electors)
    _add_deputies(histories, electors)
    Mandate.objects.bulk_create([row for history in histories for row in history.mandates])
    waiting = VACANT | WITHOUT_CANDIDATE | CO_OPTED | MOVED
    return [history for history in histories if history.place not in waiting]


def _create_seats(body, colleges):
    places = [
        (slug, number + 1) for slug, college in colleges.items() for number in range(college.board_seats)
    ]
    seats = Seat.objects.bulk_create(
        [
            Seat(
                body=body,
                college=colleges[slug],
                label=f"{colleges[slug].short_name} {number}",
                order=order,
                start_on=ADDED_ON if (slug, number) in VACANT else FOUNDING,
            )
            for order, (slug, number) in enumerate(places, start=1)
        ]
    )
    return [SeatHistory(seat, place) for seat, place in zip(seats, places, strict=True)]


def _elect(chairs, electors, day, until):
    """Renew a third of the board. About half of the outgoing holders are re-elected."""
    turn = ELECTIONS.index(day) % 3
    for chair in chairs:
        if chair.place in VACANT or chair.place[1] % 3 != turn:
            continue
        if chair.mandates:
            chair.mandates[-1].end_reason = EndReason.TERM
            if day == ELECTIONS[-1] and chair.place in WITHOUT_CANDIDATE:
                chair.holder = None
                continue
        college = chair.seat.college
        decision = f"Assemblée générale du {french_date(day)}, élection par le collège {college.short_name}"
        next_one = day + relativedelta(months=TERM_MONTHS)
        elected_again = next((later for later in ELECTIONS if later.year == next_one.year), None)
        end_on = elected_again or max(next_one, until)
        chair.sit(
            _choose_holder(chairs, chair, electors.of(college, day), day), day, end_on, decision=decision
        )


def _choose_holder(chairs, chair, candidates, day):
    """Return the current holder or another candidate, preferably from a member without a seat."""
    if chair.holder in candidates and seeded_random(f"{chair.place} {day}").random() < 0.5:
        return chair.holder
    others = [other.holder for other in chairs if other.holder]
    people = {candidate.person for candidate in others}
    members = {candidate.organisation for candidate in others}
    free = [candidate for candidate in candidates if candidate.person not in people]
    return next((candidate for candidate in free if candidate.organisation not in members), None) or free[0]


def _replace(chairs, electors, until):
    decision = f"Conseil d’administration du {french_date(RESIGNED_ON)}, jusqu’à la prochaine assemblée"
    for chair in chairs:
        if chair.place in CO_OPTED:
            left = chair.mandates[-1]
            left.end_on = RESIGNED_ON
            left.end_reason = EndReason.RESIGNATION
            candidates = electors.of(chair.seat.college, RESIGNED_ON)
            new = _choose_holder(chairs, chair, candidates, RESIGNED_ON)
            chair.sit(new, RESIGNED_ON, until, origin=Origin.CO_OPTION, decision=decision)


def _move_away(chairs, electors):
    """Give the MOVED seats to people who have since left the member they represent."""
    busy = {chair.holder.person for chair in chairs if chair.holder}
    lately = (
        candidate
        for candidate in electors.newcomers(ADDED_ON + timedelta(days=1))
        if candidate.person not in busy
    )
    posts = []
    for chair in chairs:
        if chair.place in MOVED:
            row = chair.mandates[-1]
            mover = next(lately)
            row.person_id = mover.person
            posts.append(
                Affiliation(
                    person_id=mover.person,
                    organisation_id=row.organisation_id,
                    function="Coordination",
                    start_on=FOUNDING,
                    end_on=mover.since,
                    source=SOURCE,
                )
            )
            chair.holder = Candidate(mover.person, row.organisation_id, FOUNDING)
    Affiliation.objects.bulk_create(posts)


def _add_deputies(chairs, electors):
    """Add a deputy to most mandates: a colleague of the holder, or else somebody from the same college."""
    taken = {row.person_id for chair in chairs for row in chair.mandates}
    for chair in chairs:
        for row in list(chair.mandates):
            held = Candidate(row.person_id, row.organisation_id, row.start_on)
            others = electors.of(chair.seat.college, row.start_on)
            able = [*electors.colleagues(held, row.start_on), *others]
            free = [candidate for candidate in able if candidate.person not in taken]
            if free:
                taken.add(free[0].person)
                chair.sit(free[0], row.start_on, row.end_on, kind=Kind.DEPUTY, decision=row.decision)
                chair.mandates[-1].end_reason = row.end_reason

"""The elections of past assemblies, consistent with the mandates created by board_of_directors.py."""

from dateutil.relativedelta import relativedelta
from django.db.models import Q

from association.governance.models import Body, Mandate, Seat
from association.governance.votes.models import Candidate, Resolution
from association.membership.models import College
from cms.core.french import format_count
from demo.association.governance.eligibility import CandidatePool
from demo.association.governance.past_votes import create_resolution, hold_ballot, record_decision
from demo.cms.site.pages.text import apply_typography

Kind = Mandate.Kind
#: One ballot paper in this many names a losing candidate.
DISSENT_INTERVAL = 4


def hold_elections(room):
    """Hold a paper ballot in each college to elect the directors whose mandate starts that day."""
    day = room.item.meeting.day
    electors = CandidatePool()
    colleges = list(College.objects.filter(board_seats__gt=0))
    for place, college in enumerate(colleges):
        seats = _get_renewed_seats(college, day)
        if not seats:
            continue
        resolution = create_resolution(
            room.item,
            get_election_text(college, seats),
            kind=Resolution.Kind.ELECTION,
            college=college,
            order=place + 1,
        )
        resolution.seats.set(seats)
        elected = Candidate.objects.bulk_create(_build_winners(resolution, seats, day))
        # Where a seat stays vacant, there is no losing candidate.
        loser_count = 1 if len(elected) == len(seats) else 0
        beaten = Candidate.objects.bulk_create(
            Candidate(
                resolution=resolution, person_id=candidate.person, organisation_id=candidate.organisation
            )
            for candidate in list_new_candidates(electors, college, day)[:loser_count]
        )
        ballot = _hold_secret_ballot(room, resolution, room.hour(place), elected, beaten)
        record_decision(resolution, ballot, Resolution.State.PROCLAIMED)


def get_election_text(college, seats):
    """Return the text of a college's election resolution."""
    return apply_typography(
        f"Élection : {format_count(len(seats), 'siège')} du conseil, collège « {college} »"
    )


def list_new_candidates(electors, college, day):
    """Return the eligible people of a college who hold no seat that day and never resigned from one."""
    resigned = Mandate.objects.filter(end_reason=Mandate.EndReason.RESIGNATION)
    others = set((Mandate.objects.active(day) | resigned).values_list("person", flat=True))
    return [candidate for candidate in electors.of(college, day) if candidate.person not in others]


def _get_renewed_seats(college, day):
    """Return the board seats on which a mandate starts, or a term expires, that day."""
    left = Q(mandates__end_on=day, mandates__end_reason=Mandate.EndReason.TERM)
    of_board = Seat.objects.filter(body__kind=Body.Kind.BOARD, college=college)
    return list(of_board.filter(left | Q(mandates__start_on=day)).distinct().order_by("order"))


def _build_winners(resolution, seats, day):
    """Return unsaved candidates for the holders whose mandate starts that day, with their deputies."""
    rows = (
        Mandate.objects.filter(seat__in=seats, start_on=day)
        .select_related("seat__body")
        .order_by("seat__order")
    )
    deputies = {row.seat_id: row.person_id for row in rows if row.kind == Kind.DEPUTY}
    return [
        Candidate(
            resolution=resolution,
            person_id=row.person_id,
            organisation_id=row.organisation_id,
            deputy_id=deputies.get(row.seat_id),
            elected_to=row.seat.full_name,
            term_end_on=day + relativedelta(years=row.seat.body.term_years),
        )
        for row in rows
        if row.kind == Kind.HOLDER
    ]


def _hold_secret_ballot(room, resolution, at, elected, beaten):
    """Hold a secret ballot in which most voters choose all the winners and some replace one of them."""
    names = [str(candidate.pk) for candidate in elected]
    others = [str(candidate.pk) for candidate in beaten]

    def choose(electors):
        choices = [names] * electors
        for rank, place in enumerate(range(DISSENT_INTERVAL - 1, electors, DISSENT_INTERVAL)):
            replaced = names[rank % len(names)]
            choices[place] = [name for name in names if name != replaced] + others
        return choices

    max_choices = min(resolution.seats.count(), len(names) + len(others))
    return hold_ballot(
        room, resolution, at, choose, options=names + others, max_choices=max_choices, secret=True
    )

"""The executive board: 20 directors elected by the board, some of them to an office."""

from dateutil.relativedelta import relativedelta

from association.governance.models import Mandate, Seat
from cms.core.french import french_date
from demo.association.governance.board_of_directors import TERM_MONTHS, SeatHistory
from demo.key_dates import BOARD_MEETINGS, FOUNDING

Office = Seat.Office
EndReason = Mandate.EndReason
#: The number of seats per college.
SHARES = {
    "etablissements-autorises": 8,
    "autres-etablissements": 2,
    "centres-de-coordination": 3,
    "liberaux": 3,
    "usagers": 3,
    "autres-membres": 1,
}
#: (office, title, college).
OFFICES = [
    (Office.PRESIDENT, "Présidence", "etablissements-autorises"),
    (Office.VICE_PRESIDENT, "Première vice-présidence", "usagers"),
    (Office.VICE_PRESIDENT, "Deuxième vice-présidence", "liberaux"),
    (Office.VICE_PRESIDENT, "Troisième vice-présidence", "etablissements-autorises"),
    (Office.SECRETARY, "Secrétariat général", "centres-de-coordination"),
    (Office.TREASURER, "Trésorerie", "autres-etablissements"),
    ("", "Secrétariat adjoint", "usagers"),
    ("", "Trésorerie adjointe", "liberaux"),
]
#: The board meetings that elected the executive board, for three years.
ELECTIONS = [BOARD_MEETINGS[10], BOARD_MEETINGS[19]]
#: This seat has been vacant since the last election.
WITHOUT_CANDIDATE = "Membre 12"


def create_seats_and_mandates(body, directors, until):
    """Create the seats and mandates. `directors` are the seat histories returned by board_of_directors.py."""
    places = _list_seats()
    seats = Seat.objects.bulk_create(
        [
            Seat(
                body=body,
                college=next(director.seat.college for director in directors if director.place[0] == slug),
                label=label,
                office=office,
                order=order,
                start_on=FOUNDING,
            )
            for order, (office, label, slug) in enumerate(places, start=1)
        ]
    )
    chairs = [SeatHistory(seat, (slug, seat.label)) for seat, (_, _, slug) in zip(seats, places, strict=True)]
    free = sorted(directors, key=lambda director: director.since)
    for chair in chairs:
        elected = next(director for director in free if director.place[0] == chair.place[0])
        free.remove(elected)
        _add_mandates(chair, elected, until)
    Mandate.objects.bulk_create([row for chair in chairs for row in chair.mandates])


def _list_seats():
    """Return (office, label, college) for the officers, then for the other members by college."""
    left = dict(SHARES)
    for _, _, slug in OFFICES:
        left[slug] -= 1
    others = [slug for slug, number in left.items() for _ in range(number)]
    return OFFICES + [("", f"Membre {number}", slug) for number, slug in enumerate(others, start=1)]


def _add_mandates(chair, elected, until):
    """Add a director's mandates, starting no earlier than their first board meeting."""
    for day in ELECTIONS:
        over = min(
            (later for later in ELECTIONS if later > day),
            default=max(day + relativedelta(months=TERM_MONTHS), until),
        )
        if day == ELECTIONS[-1] and chair.seat.label == WITHOUT_CANDIDATE:
            return
        start_on = max(
            day,
            min((meeting_day for meeting_day in BOARD_MEETINGS if meeting_day >= elected.since), default=day),
        )
        if start_on < over:
            decision = f"Conseil d’administration du {french_date(start_on)}, élection du bureau"
            row = chair.sit(elected.holder, start_on, over, decision=decision)
            row.end_reason = EndReason.TERM if over in ELECTIONS else ""

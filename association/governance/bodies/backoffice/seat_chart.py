"""The seats of a body by college, with who holds each and what needs attention."""

from __future__ import annotations

from dataclasses import dataclass, field

from django.urls import reverse

from association.governance.bodies import seat_status
from association.governance.bodies.backoffice.seat_actions import get_appointment_url
from association.governance.bodies.rules.seats import SeatStatus

#: The statuses for which the chart offers to appoint a holder. For an orphaned seat, it asks what becomes
#: of the mandate instead.
STATUSES_TO_FILL = frozenset({SeatStatus.VACANT, SeatStatus.EXPIRED, SeatStatus.EXPIRING})
#: The singular and plural French label of each status, in the order of the totals.
STATUS_LABELS = {
    SeatStatus.FILLED: ("pourvu", "pourvus"),
    SeatStatus.EXPIRING: ("à renouveler", "à renouveler"),
    SeatStatus.EXPIRED: ("mandat échu", "mandats échus"),
    SeatStatus.ORPHANED: ("à revoir", "à revoir"),
    SeatStatus.VACANT: ("vacant", "vacants"),
}


@dataclass(frozen=True)
class SeatTile:
    """A seat in the chart, with the URL and the label of the action it needs, if any."""

    place: seat_status.SeatState
    url: str = ""
    label: str = ""


@dataclass(frozen=True)
class StatusTotal:
    status: SeatStatus
    number: int
    label: str


@dataclass
class SeatChart:
    """The page section that shows seats by college. If `acting` is true, the tiles link to their actions."""

    places: list
    acting: bool = False
    heading: str = "Sièges par collège"
    #: One (CollegeSeats, its tiles) pair per college.
    parts: list = field(init=False)
    template_name = "association/governance/bodies/backoffice/seat_chart.html"

    def __post_init__(self):
        self.parts = [
            (part, [self._build_tile(place) for place in part.places])
            for part in seat_status.group_seats_by_college(self.places)
        ]

    @property
    def totals(self) -> list[StatusTotal]:
        """The number of seats of the whole body in each status, without the zero counts."""
        totals = []
        for status, (singular, plural) in STATUS_LABELS.items():
            number = sum(place.status == status for place in self.places)
            if number:
                totals.append(StatusTotal(status, number, plural if number > 1 else singular))
        return totals

    def _build_tile(self, state: seat_status.SeatState) -> SeatTile:
        if not self.acting:
            return SeatTile(state)
        if state.status == SeatStatus.ORPHANED:
            return SeatTile(
                state, reverse("mandate:revoir", args=[state.invalid_mandate.pk]), "Revoir le siège"
            )
        if state.status in STATUSES_TO_FILL:
            return SeatTile(state, get_appointment_url(state.seat), "Nommer un titulaire")
        return SeatTile(state)

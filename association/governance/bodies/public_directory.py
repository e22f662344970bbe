"""The public data about the governing bodies and their members.

It covers the published bodies in use, as they are today. It gives names and organisations, but never contact
details or the reason why a mandate ended.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import OuterRef, Prefetch, QuerySet, Subquery

from association.governance.bodies.models.bodies import Body, Mandate, Seat
from association.governance.bodies.seat_status import CollegeSeats, group_seats_by_college
from association.membership.models import College
from association.people.services.public_profiles import get_published_profiles

OFFICES = list(Seat.Office.values)


@dataclass(frozen=True)
class SeatHolder:
    """The public data about the holder or the deputy of a seat.

    Attributes:
        profile: The slug of the person's public profile, or "".
        member: The slug of their member organisation, or "".
    """

    name: str
    organisation: str
    profile: str
    member: str


@dataclass(frozen=True)
class PublicSeat:
    """A seat with the public data about its holder and deputy."""

    seat: Seat
    holder: SeatHolder | None
    deputy: SeatHolder | None


@dataclass(frozen=True)
class PublicBody:
    """A body with its public seats (`chairs`)."""

    body: Body
    chairs: list[PublicSeat]

    @property
    def parts(self) -> list[CollegeSeats]:
        """The seats, grouped by college."""
        return group_seats_by_college(self.chairs)

    @property
    def offices(self) -> list[PublicSeat]:
        """The filled seats that carry an office, the president's first."""
        officer_seats = [
            public_seat for public_seat in self.chairs if public_seat.seat.office and public_seat.holder
        ]
        return sorted(officer_seats, key=lambda public_seat: OFFICES.index(public_seat.seat.office))


def get_published_bodies() -> QuerySet[Body]:
    return Body.objects.in_use().filter(published=True)


def build_public_bodies(bodies: Iterable[Body]) -> list[PublicBody]:
    """Return a PublicBody for each body, in the same order, in three queries."""
    bodies = list(bodies)
    profile = get_published_profiles().filter(person=OuterRef("person")).values("slug")
    mandates = Mandate.objects.active().select_related("person", "organisation").with_membership()
    mandates = mandates.annotate(profile=Subquery(profile[:1]))
    seats = Seat.objects.active().filter(body__in=bodies).select_related("college").order_by("order", "pk")
    seats_by_body = {body.pk: [] for body in bodies}
    for seat in seats.prefetch_related(Prefetch("mandates", mandates, to_attr="active_mandates")):
        holders = {row.kind: _build_seat_holder(row, seat) for row in seat.active_mandates}
        public_seat = PublicSeat(seat, holders.get(Mandate.Kind.HOLDER), holders.get(Mandate.Kind.DEPUTY))
        seats_by_body[seat.body_id].append(public_seat)
    return [PublicBody(body, seats_by_body[body.pk]) for body in bodies]


def get_assembly_colleges() -> list[College]:
    """Return the colleges that have members today, annotated with `member_count`."""
    return [college for college in College.objects.with_member_count() if college.member_count]


def _build_seat_holder(mandate: Mandate, seat: Seat) -> SeatHolder:
    return SeatHolder(
        name=str(mandate.person),
        organisation=str(mandate.organisation or ""),
        profile=mandate.profile or "",
        member=mandate.organisation.slug if seat.college_id and mandate.is_still_member else "",
    )

"""The public data about the governing bodies and their members.

It covers the published bodies in use, as they are today. It gives names and organisations, but never contact
details or the reason why a mandate ended.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery

from association.governance.bodies.models.bodies import Body, Mandate, Seat
from association.governance.bodies.seat_status import CollegeSeats, group_seats_by_college
from association.governance.bodies.signatories import get_officer_mandates, get_offices
from association.membership.models import College
from association.people.services.public_profiles import get_published_profiles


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
    """A body with its public seats (`chairs`), and the officers who sit on it, the president first."""

    body: Body
    chairs: list[PublicSeat]
    offices: list[tuple[Seat.Office, SeatHolder]]

    @property
    def parts(self) -> list[CollegeSeats]:
        """The seats, grouped by college."""
        return group_seats_by_college(self.chairs)


def get_published_bodies() -> QuerySet[Body]:
    return Body.objects.in_use().filter(published=True)


def build_public_bodies(bodies: Iterable[Body]) -> list[PublicBody]:
    """Return a PublicBody for each body, in the same order, in two queries."""
    bodies = list(bodies)
    profile = get_published_profiles().filter(person=OuterRef("person")).values("slug")
    mandates = Mandate.objects.active().select_related("person", "seat__body").with_represented()
    mandates = mandates.with_membership().annotate(
        profile=Subquery(profile[:1]), is_officer=Exists(get_officer_mandates().filter(pk=OuterRef("pk")))
    )
    seats = Seat.objects.active().filter(body__in=bodies).select_related("college").order_by("order", "pk")
    mandates = list(mandates.filter(Q(seat__body__in=bodies) | Q(is_officer=True))) if seats else []
    return [_build_public_body(body, seats, mandates) for body in bodies]


def _build_public_body(body: Body, seats: Iterable[Seat], mandates: list[Mandate]) -> PublicBody:
    sitting = {(row.seat_id, row.kind): _build_seat_holder(row) for row in mandates}
    chairs = [
        PublicSeat(seat, *(sitting.get((seat.pk, kind)) for kind in Mandate.Kind))
        for seat in seats
        if seat.body_id == body.pk
    ]
    holders = {
        row.person: row for row in mandates if (row.seat.body, row.kind) == (body, Mandate.Kind.HOLDER)
    }
    offices = get_offices(body, mandates=[row for row in mandates if row.is_officer])
    return PublicBody(
        body,
        chairs,
        [
            (office, _build_seat_holder(holders[person]))
            for person, office in offices.items()
            if person in holders
        ],
    )


def get_assembly_colleges() -> list[College]:
    """Return the colleges that have members today, annotated with `member_count`."""
    return [college for college in College.objects.with_member_count() if college.member_count]


def _build_seat_holder(mandate: Mandate) -> SeatHolder:
    organisation = mandate.represented
    is_member = mandate.seat.college_id and mandate.is_still_member
    return SeatHolder(
        name=str(mandate.person),
        organisation=str(organisation or ""),
        profile=mandate.profile or "",
        member=organisation.slug if organisation and is_member else "",
    )

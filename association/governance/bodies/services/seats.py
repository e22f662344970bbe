"""Bulk creation of the seats of a body, and of their mandates."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING, Any, cast

from django.db import transaction

from association.governance.bodies.models.bodies import NUMBERED_LABEL_PATTERN
from association.governance.bodies.rules.seats import TermEnd
from association.governance.bodies.services.mandates import mandates
from association.governance.bodies.services.seat_notifications import notify_on_mandate_change
from association.governance.bodies.signatories import check_office_is_free
from association.governance.models import Body, Mandate, Seat
from association.membership.models import College
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User


def check_takes_seats(body: Body) -> None:
    """Raise BusinessRuleError unless a body is in use and is made of seats."""
    if body.is_assembly:
        raise BusinessRuleError("Tous les membres du réseau siègent à l’assemblée : elle n’a pas de sièges.")
    if not body.in_use:
        raise BusinessRuleError("Cette instance n’est plus en vigueur.")


@transaction.atomic
def create_seats(
    *, body: Body, numbers: Mapping[College | None, int], start_on: date, user: User | None = None
) -> list[Seat]:
    """Create seats for colleges in a body, and return them.

    Seats are labelled « Siège 1 », « Siège 2 »…, continuing from the highest number that the body ever had.
    The seats of an advisory college have no vote.

    Args:
        numbers: How many seats to create for each college, or for none.

    Raises:
        BusinessRuleError: `check_takes_seats()` refuses the body, or no seat is requested.
    """
    body = lock_record(body)
    check_takes_seats(body)
    if not any(numbers.values()):
        raise BusinessRuleError("Indiquez un nombre de sièges pour au moins un collège.")
    last = _get_last_seat_number(body)
    seats = []
    for college, number in numbers.items():
        for _ in range(number):
            last += 1
            seats.append(
                Seat(
                    body=body,
                    college=college,
                    label=f"Siège {last}",
                    has_vote=college is None or college.voting_right == College.VotingRight.VOTING,
                    order=last,
                    start_on=start_on,
                )
            )
    Seat.objects.bulk_create(seats)
    summary = [f"{college or 'Sans collège'} : {number}" for college, number in numbers.items() if number]
    audit.record(body, "governance.create_seats", user=user, changes={"seats": [None, summary]})
    return seats


@transaction.atomic
def create_offices(*, body: Body, start_on: date, user: User | None = None) -> list[Seat]:
    """Give an executive board one seat for each of the four usual offices, named after it."""
    seats = [
        Seat(body=body, label=office.label, office=office, order=order, start_on=start_on)
        for order, office in enumerate(Seat.Office, start=1)
    ]
    for seat in seats:
        check_office_is_free(seat, body, seat.office)
    Seat.objects.bulk_create(seats)
    audit.record(body, "governance.create_seats", user=user, changes={"seats": [None, Seat.Office.labels]})
    return seats


def get_term_conversions(body: Body) -> dict[Mandate, TermEnd]:
    """Return the mandates that `convert_terms()` would change, each with its new end."""
    rows = Mandate.objects.convertible().filter(seat__body=body).select_related("person", "seat__body")
    return {
        row: TermEnd(None, max(cast(date, row.last_day).year, today().year), body.is_executive)
        for row in rows
    }


@transaction.atomic
def convert_terms(*, body: Body, user: User | None = None) -> None:
    """Make the dated terms of a body last until the election of the year in which they end.

    Those that have just lapsed, and were not replaced, are revived. Nobody is e-mailed.
    """
    lock_record(body)
    for row, end in get_term_conversions(body).items():
        mandates.correct(row=row, end_on=None, end_reason="", renewal_year=end.renewal_year, user=user)


@transaction.atomic
def appoint_people(
    *, body: Body, people: Mapping[Seat, Mapping[str, Any]], user: User | None = None, **values: Any
) -> list[Mandate]:
    """Create mandates on several seats of a body, all of them or none, notify the people, and return them.

    A seat that was created with a later date starts with its mandate.

    Args:
        people: For each seat, the `person`, their `organisation` (or None) and, to change it, its `office`.
        **values: What the mandates share, as for `mandates.designate()`: `kind`, `start_on`, `end_on`…

    Raises:
        BusinessRuleError: No seat is given, or a mandate or an office is refused. The message names the seat.
    """
    lock_record(body)
    if not people:
        raise BusinessRuleError("Indiquez qui est nommé à au moins un siège.")
    with notify_on_mandate_change(*people), mandates.offices_follow(user):
        return [_appoint(seat, user, **line, **values) for seat, line in people.items()]


def _appoint(seat: Seat, user: User | None, office: str | None = None, **values: Any) -> Mandate:
    Seat.objects.filter(pk=seat.pk, start_on__gt=values["start_on"]).update(start_on=values["start_on"])
    try:
        if office not in (None, seat.office):
            check_office_is_free(seat, seat.body, office or "")
            # A holder who is entered afterwards has had the office since their mandate began.
            since = today() if values.get("kind") == Mandate.Kind.DEPUTY else min(today(), values["start_on"])
            Seat.objects.filter(pk=seat.pk).update(office=office, office_changed_on=since)
            audit.record(seat, "wagtail.edit", user=user, changes={"office": [seat.office, office]})
        if not values.get("replace"):
            _end_due_terms(seat, values.get("kind", Mandate.Kind.HOLDER), values["start_on"], user)
        return mandates.designate(seat=seat, user=user, **values)
    except BusinessRuleError as error:
        raise BusinessRuleError(f"{seat.label} : {error}") from error


def _end_due_terms(seat: Seat, kind: str, on: date, user: User | None) -> None:
    """End the term that waits for its renewal on a seat. A deputy's ends with the holder's."""
    kinds = {kind, Mandate.Kind.DEPUTY}
    for mandate in seat.mandates.due(on).filter(kind__in=kinds, start_on__lt=on):
        mandates.end(row=mandate, on=on, reason=Mandate.EndReason.TERM, user=user)


def _get_last_seat_number(body: Body) -> int:
    labels = Seat.objects.filter(body=body).values_list("label", flat=True)
    matches = [NUMBERED_LABEL_PATTERN.fullmatch(label) for label in labels]
    return max((int(match[1]) for match in matches if match), default=0)

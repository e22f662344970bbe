"""Bulk creation of the seats of a body."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.governance.models import Body, Seat
from association.membership.models import College
from cms.core import audit
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


NUMBERED_LABEL_PATTERN = re.compile(r"Siège (\d+)")


def check_takes_seats(body: Body) -> None:
    """Raise BusinessRuleError unless a body is in use and is made of seats."""
    if body.is_assembly:
        raise BusinessRuleError("Tous les membres du réseau siègent à l’assemblée : elle n’a pas de sièges.")
    if not body.in_use:
        raise BusinessRuleError("Cette instance n’est plus en vigueur.")


@transaction.atomic
def create_seats(
    *, body: Body, numbers: Mapping[College, int], start_on: date, user: User | None = None
) -> list[Seat]:
    """Create seats for colleges in a body, and return them.

    Seats are labelled « Siège 1 », « Siège 2 »…, continuing from the highest number that the body ever had.
    The seats of an advisory college have no vote.

    Args:
        numbers: How many seats to create for each college.

    Raises:
        BusinessRuleError: `check_takes_seats()` refuses the body, or no seat is requested.
    """
    body = Body.objects.select_for_update().get(pk=body.pk)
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
                    has_vote=college.voting_right == College.VotingRight.VOTING,
                    order=last,
                    start_on=start_on,
                )
            )
    Seat.objects.bulk_create(seats)
    summary = [f"{college} : {number}" for college, number in numbers.items() if number]
    audit.record(body, "governance.create_seats", user=user, changes={"seats": [None, summary]})
    return seats


def _get_last_seat_number(body: Body) -> int:
    labels = Seat.objects.filter(body=body).values_list("label", flat=True)
    return max(
        (int(match[1]) for label in labels if (match := NUMBERED_LABEL_PATTERN.fullmatch(label))), default=0
    )

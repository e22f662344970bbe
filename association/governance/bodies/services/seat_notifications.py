"""E-mail notifications to the people on a seat when staff change the seat or its mandates.

The change matters because whoever is named on a seat is convened and votes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet

from association.governance.bodies.signatories import SIGNING_BODY_KINDS
from association.governance.models import Mandate, Seat
from association.people.rules.names import is_lookalike_name
from association.records.term_services import get_remaining_terms
from cms.core.dated import ends_after_q, today
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.people.models import Person


@contextmanager
def notify_on_mandate_change(*seats: Seat) -> Iterator[None]:
    """Run a block in a transaction, then notify the people affected by changes to these seats' mandates.

    Those who had a current or future mandate on a changed seat are e-mailed, and so is anybody who could be
    confused with a newly named person.
    """
    with transaction.atomic():
        before = {seat: _get_unexpired_mandates(seat) for seat in seats}
        yield
        for seat, old_terms in before.items():
            if get_remaining_terms(old_terms) != get_remaining_terms(terms := _get_unexpired_mandates(seat)):
                _notify(old_terms, "governance/seat_changed", seat=seat, terms=terms)
            _notify_lookalikes(
                {mandate.person for mandate in terms} - {mandate.person for mandate in old_terms}, seat
            )


def notify_office_changed(seat: Seat) -> None:
    """Notify a seat's current and future holders and deputies that its office has changed.

    The people who could now be confused with them are notified too.
    """
    terms = _get_unexpired_mandates(seat)
    _notify(terms, "governance/seat_office_changed", seat=seat)
    _notify_lookalikes({mandate.person for mandate in terms}, seat)


def _notify_lookalikes(people: Iterable[Person], seat: Seat) -> None:
    for person in people:
        _notify(
            _get_lookalike_mandates(person, seat), "governance/lookalike_seated", seat=seat, newcomer=person
        )


def _get_lookalike_mandates(person: Person, seat: Seat) -> QuerySet[Mandate]:
    """Return the mandates that this person's could be confused with: similar name, or same presidency."""
    others = Mandate.objects.active().exclude(person=person).exclude(seat=seat).select_related("person")
    condition = Q(pk__in=[mandate.pk for mandate in others if is_lookalike_name(mandate.person, person)])
    if seat.office == Seat.Office.PRESIDENT:
        bodies = (
            Q(seat__body__kind__in=SIGNING_BODY_KINDS)
            if seat.body.kind in SIGNING_BODY_KINDS
            else Q(seat__body=seat.body_id)
        )
        condition |= bodies & Q(seat__office=seat.office)
    return others.filter(condition)


def notify_voting_right_changed(seat: Seat) -> None:
    """Notify a seat's current and future holders and deputies that it has gained or lost its vote."""
    _notify(_get_unexpired_mandates(seat), "governance/seat_vote_changed", seat=seat)


def _notify(mandates: Iterable[Mandate], template: str, **context: object) -> None:
    for person in dict.fromkeys(mandate.person for mandate in mandates if mandate.person.preferred_email):
        queue_email(
            kind="governance.seat_changed",
            to=person.preferred_email,
            template=template,
            context=context | {"person": person},
            recipient=person,
        )


def _get_unexpired_mandates(seat: Seat) -> list[Mandate]:
    rows = seat.mandates.filter(ends_after_q(today())).order_by("start_on", "kind")
    return list(rows.select_related("person").prefetch_related("person__emails"))

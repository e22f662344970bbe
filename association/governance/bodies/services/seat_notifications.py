"""E-mail notifications to the people on a seat, when their mandate starts or ends or the seat changes.

A change matters because whoever is named on a seat is convened and votes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import date, timedelta
from itertools import chain

from django.db import transaction
from django.db.models import Exists, OuterRef

from association.governance.models import Body, Mandate, Seat
from association.records.term_services import get_remaining_terms
from cms.core.dated import ends_after_q, has_ended, today
from cms.mail.services import queue_email

#: A mandate that started longer ago than this is history being entered: its holder already knows.
MAX_START_NOTICE_DELAY = timedelta(days=31)
#: The daily job catches up on this many days.
MAX_END_NOTICE_DELAY = timedelta(days=7)


@contextmanager
def notify_on_mandate_change(*seats: Seat) -> Iterator[None]:
    """Run a block in a transaction, then notify the people affected by changes to these seats' mandates.

    People are told that they are elected or appointed, or that their mandate is cut short. The others who had
    a current or future mandate on a changed seat get its new mandates.
    """
    with transaction.atomic():
        before = {seat: _get_unexpired_mandates(seat) for seat in seats}
        yield
        after = {seat: _get_unexpired_mandates(seat) for seat in seats}
        notified = _notify_starts_and_ends(list(chain(*before.values())), list(chain(*after.values())))
        for seat, old_terms in before.items():
            terms = after[seat]
            if get_remaining_terms(old_terms) != get_remaining_terms(terms):
                others = [mandate for mandate in old_terms if mandate.person_id not in notified]
                _notify(
                    others, "association/governance/bodies/emails/seat_changed.html", seat=seat, terms=terms
                )


def _notify_starts_and_ends(before: list[Mandate], after: list[Mandate]) -> set[int]:
    """Notify the people whose mandate is new or was shortened, and return their ids.

    Somebody who is re-elected, or who moves to another of the seats, only hears of the new mandate.
    """
    notified = set()
    for mandate in after:
        if mandate not in before and mandate.start_on >= today() - MAX_START_NOTICE_DELAY:
            is_renewal = any(_is_renewed_by(old, mandate) for old in before)
            _notify_holder(mandate, "mandate_started", mandate.start_on, is_renewal=is_renewal)
            notified.add(mandate.person_id)
    former_ends = {mandate.pk: mandate.end_on or date.max for mandate in before}
    for mandate in Mandate.objects.filter(pk__in=former_ends).exclude(person__in=list(notified)):
        if mandate.end_on and mandate.end_on < former_ends[mandate.pk]:
            _notify_of_end(mandate)
            notified.add(mandate.person_id)
    return notified


def _is_renewed_by(old: Mandate, new: Mandate) -> bool:
    """Return whether a mandate follows the same person's, on the same seat or between ordinary seats."""
    if (old.person_id, old.kind) != (new.person_id, new.kind):
        return False
    return old.seat_id == new.seat_id or not (old.seat.is_officer_seat or new.seat.is_officer_seat)


def notify_expired_mandates() -> None:
    """Notify, once, the people whose mandate has just ended and is not followed by another in that body."""
    renewals = Mandate.objects.filter(
        person=OuterRef("person"), seat__body=OuterRef("seat__body"), start_on__gte=OuterRef("end_on")
    )
    expired = Mandate.objects.filter(
        ~Exists(renewals), end_on__range=(today() - MAX_END_NOTICE_DELAY, today()), seat__body__in_use=True
    )
    expired = expired.exclude(pk__in=Mandate.objects.ended_with_board().values("pk"))
    for mandate in expired.select_related("person", "seat__body"):
        _notify_of_end(mandate)


def _notify_of_end(mandate: Mandate) -> None:
    """Tell somebody of the end of a mandate, and in the same e-mail of the offices that end with it."""
    offices = Mandate.objects.none()
    if mandate.seat.body.kind == Body.Kind.BOARD:
        offices = Mandate.objects.ended_with_board().filter(person=mandate.person_id, end_on=mandate.end_on)
    _notify_holder(mandate, "mandate_ended", mandate.end_on, is_over=has_ended(mandate), offices=offices)


def _notify_holder(mandate: Mandate, event: str, day: date | None, **context: object) -> None:
    person = mandate.person
    if person.preferred_email and not person.departed_on:
        queue_email(
            kind=f"governance.{event}",
            to=person.preferred_email,
            template=f"association/governance/bodies/emails/{event}.html",
            context=context | {"person": person, "mandate": mandate},
            recipient=person,
            key=f"governance.{event}:{mandate.pk}:{day}",
        )


def notify_office_changed(seat: Seat) -> None:
    """Notify a seat's current and future holders and deputies that its office has changed."""
    _notify(
        _get_unexpired_mandates(seat),
        "association/governance/bodies/emails/seat_office_changed.html",
        seat=seat,
    )


def notify_voting_right_changed(seat: Seat) -> None:
    """Notify a seat's current and future holders and deputies that it has gained or lost its vote."""
    _notify(
        _get_unexpired_mandates(seat),
        "association/governance/bodies/emails/seat_vote_changed.html",
        seat=seat,
    )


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

"""Tells those who sit on a seat when staff change its mandates: whoever is named is convened, and votes."""

from contextlib import contextmanager

from django.db import transaction
from django.db.models import Q

from association.records.dated import today
from association.records.term_services import to_come
from cms.outbox.services import write


@contextmanager
def sitters_warned(*seats):
    """Around an act: whoever had a mandate that was not over is written to, where it changed their seat."""
    with transaction.atomic():
        before = {seat: _not_over(seat) for seat in seats}
        yield
        for seat, rows in before.items():
            if to_come(rows) != to_come(terms := _not_over(seat)):
                for person in dict.fromkeys(row.person for row in rows if row.person.preferred_email):
                    _warn(person, seat, terms)


def _warn(person, seat, terms):
    write(
        kind="governance.seat_changed",
        to=person.preferred_email,
        template="governance/seat_changed",
        context={"person": person, "seat": seat, "terms": terms},
        recipient=person,
    )


def _not_over(seat):
    rows = seat.mandates.filter(Q(end_on=None) | Q(end_on__gt=today())).order_by("start_on", "kind")
    return list(rows.select_related("person").prefetch_related("person__emails"))

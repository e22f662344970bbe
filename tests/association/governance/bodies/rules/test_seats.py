"""The status of a seat on a day, and how the end of a term is said."""

from datetime import date, timedelta

import pytest

from association.governance.bodies.rules.seats import SeatStatus, TermEnd, get_seat_status
from association.records.terms import DEPUTY, HOLDER, Term

DAY = date(2026, 5, 4)


def term(start, end=None, role=HOLDER, **fields):
    """Build a term between two numbers of days from DAY."""
    end_on = None if end is None else DAY + timedelta(days=end)
    return Term(1, role, DAY + timedelta(days=start), end_on, **fields)


@pytest.mark.parametrize(
    ("terms", "status"),
    [
        ([], SeatStatus.VACANT),
        ([term(-9, role=DEPUTY)], SeatStatus.VACANT),
        ([term(1)], SeatStatus.VACANT),
        ([term(-9, 0)], SeatStatus.EXPIRED),
        ([term(-9, -5), term(-5, 0, ended_early=True)], SeatStatus.VACANT),
        ([term(-9)], SeatStatus.FILLED),
        ([term(-9, 90)], SeatStatus.EXPIRING),
        ([term(-9, 91)], SeatStatus.FILLED),
        ([term(-9, 2), term(2)], SeatStatus.FILLED),
    ],
)
def test_seat_status_follows_the_terms_of_its_holders(terms, status):
    assert get_seat_status(terms, DAY) == status


def test_seat_needs_attention_if_its_holder_left_their_organisation_or_awaits_an_election():
    assert get_seat_status([term(-9)], DAY, is_affiliated=False) == SeatStatus.ORPHANED
    assert get_seat_status([term(-9)], DAY, is_due=True) == SeatStatus.EXPIRING


@pytest.mark.parametrize(
    ("end", "words"),
    [
        (TermEnd(DAY, 2030), "jusqu’au 3 mai 2026"),
        (TermEnd(), "sans limite de durée"),
        (TermEnd(None, 2030), "jusqu’à l’assemblée générale de 2030"),
        (TermEnd(None, 2030, is_executive=True), "jusqu’à l’élection du prochain bureau"),
    ],
)
def test_end_of_a_term_is_its_last_day_or_its_election(end, words):
    assert str(end).split() == words.split()

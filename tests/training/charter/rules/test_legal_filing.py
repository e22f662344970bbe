"""The filing that the gift of a company requires, and its deadline."""

from datetime import date, timedelta
from decimal import Decimal

from hypothesis import given
from hypothesis import strategies as st

from association.records.working_days import is_working_day, working_days_before
from training.charter.rules.legal_filing import FilingFigures, FilingKind, get_required_filing

FIGURES = FilingFigures(Decimal(1000), 8, 2)


def test_gift_up_to_limit_is_declared_eight_working_days_before():
    """The count skips Ascension Day (6 May 2027). The 8 May holiday falls on a Saturday."""
    procedure = get_required_filing(Decimal(1000), date(2027, 5, 13), FIGURES)
    assert (procedure.regime, procedure.deadline) == (FilingKind.DECLARATION, date(2027, 4, 30))


def test_gift_above_limit_needs_authorisation_two_months_before():
    procedure = get_required_filing(Decimal("1000.01"), date(2027, 4, 30), FIGURES)
    assert (procedure.regime, procedure.deadline) == (FilingKind.AUTHORISATION, date(2027, 2, 28))


def test_unknown_limit_uses_stricter_procedure():
    assert get_required_filing(Decimal(1), None, FilingFigures(None, 8, 2)).regime == FilingKind.AUTHORISATION


def test_a_filing_after_its_deadline_is_late():
    procedure = get_required_filing(Decimal(10), date(2027, 6, 30), FIGURES)
    assert procedure.is_late(procedure.deadline + timedelta(days=1))
    assert not procedure.is_late(procedure.deadline + timedelta(days=1), filed_on=procedure.deadline)


@given(st.dates(date(2020, 1, 1), date(2040, 12, 31)), st.integers(0, 40))
def test_working_day_count_between_dates_matches(day, count):
    first = working_days_before(day, count)
    between = [first + timedelta(days=n) for n in range((day - first).days)]
    assert sum(map(is_working_day, between)) == count


def test_filing_for_an_undated_gift_is_never_late():
    assert not get_required_filing(Decimal(10), None, FIGURES).is_late(date.max)

"""Helpers that create dues for tests."""

from datetime import date
from decimal import Decimal

from association.membership.dues.services import dues
from association.membership.models import Due, DuesRate
from tests import factories
from tests.association.finance.factories import set_finance_settings

AG = "AG du 12 décembre 2025, résolution n° 3"
YEAR = 2026


def create_rate(college, amount="120.00", year=YEAR):
    return DuesRate.objects.create(college=college, year=year, amount=Decimal(amount), decision=AG)


def create_prepared_due(amount="120.00", organisation=None, college=None, year=YEAR):
    """Create a member and return its prepared due, annotated by `with_balance()`."""
    set_finance_settings()
    member = factories.create_member(organisation=organisation, college=college)
    period = member.college_periods.get()
    if not DuesRate.objects.filter(college=period.college, year=year).exists():
        create_rate(period.college, amount, year)
    dues.prepare_dues(year=year)
    return reload_due(Due.objects.get(membership=member, year=year))


def create_called_due(due_on=None, on=None, **fields):
    """Create a member and return its called due, which is overdue if `due_on` is in the past."""
    due = create_prepared_due(**fields)
    dues.call_due(due=due, on=on or date(2026, 1, 5), due_on=due_on or date(2100, 1, 1))
    return reload_due(due)


def reload_due(due):
    return Due.objects.with_balance().select_related("membership__organisation", "college").get(pk=due.pk)

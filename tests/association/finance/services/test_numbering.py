"""Tests of the series of numbers, and of their doubt after a restore."""

from datetime import date

import pytest
from django.db import transaction
from django.utils import timezone

from association.finance.models import NumberSeries
from association.finance.rules import Series
from association.finance.services.numbering import doubt_last_numbers, settle_restore, take_number
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.ops.backup import replaced_data
from tests.effects import record_effects

pytestmark = pytest.mark.django_db
DAY = date(2024, 3, 1)


def test_numbers_follow_each_other_by_series_and_year_despite_a_rollback():
    assert take_number(Series.INVOICE, DAY) == "F2024-0001"
    with transaction.atomic():
        take_number(Series.INVOICE, DAY)
        transaction.set_rollback(True)
    assert take_number(Series.IMPORTED, DAY) == "H2024-0001"
    assert take_number(Series.INVOICE, DAY) == "F2024-0002"
    assert take_number(Series.INVOICE, date(2025, 1, 1)) == "F2025-0001"


def test_restore_stops_every_series_from_the_year_before_but_that_of_the_imported_history():
    year = today().year
    for prefix, age in (("F", 2), ("F", 1), ("H", 0)):
        NumberSeries.objects.create(prefix=prefix, year=year - age)
    doubt_last_numbers(since=today())
    stopped = NumberSeries.objects.filter(is_in_doubt=True).values_list("prefix", "year")
    assert set(stopped) == {("F", year - 1), *((prefix, year) for prefix in Series.values if prefix != "H")}
    with pytest.raises(BusinessRuleError, match="derniers numéros"):
        take_number(Series.INVOICE, today())


@pytest.mark.parametrize("confirmed", [3, 7])
def test_numbering_resumes_after_the_confirmed_number(confirmed):
    row = NumberSeries.objects.create(prefix="F", year=2024, last_number=3, is_in_doubt=True)
    NumberSeries.objects.create(prefix="A", year=2024)
    replaced_data.LastResult.objects.create(
        operation=replaced_data.Operation.CARRY_OVER, finished_at=timezone.now(), details={"losses": ["F"]}
    )
    for refused in ({}, {row.pk: 2}):
        with pytest.raises(BusinessRuleError, match="au moins 3"):
            settle_restore(last_numbers=refused, user=None)
    with record_effects() as effects:
        settle_restore(last_numbers={row.pk: confirmed}, user=None)
    assert take_number(Series.INVOICE, DAY) == f"F2024-000{confirmed + 1}"
    assert (effects.actions, replaced_data.get_losses()) == (["finance.confirm_last_number"], [])

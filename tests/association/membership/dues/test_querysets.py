"""Tests of the selections of dues."""

import pytest

from association.membership.dues.rules import DueState
from association.membership.models import (
    Due,
    Membership,
)
from tests import factories
from tests.association.finance.rows import create_invoice, create_payment
from tests.association.row_factories import (
    create_membership,
    days_from_today,
    get_annotations,
)

pytestmark = pytest.mark.django_db


def create_due(ended_on=None, amount=100, **fields):
    row = create_membership()
    Membership.objects.filter(pk=row.pk).update(ended_on=ended_on)
    return Due.objects.create(
        membership=row, year=2030, college=factories.CollegeFactory(), amount=amount, **fields
    )


def test_due_is_to_call_if_something_is_owed_for_a_year_begun_as_a_member():
    ends = (None, "2030-01-02", "2030-02-01", "2031-01-01")
    to_call = {create_due(ended_on) for ended_on in ends} | {
        create_due(reduction=99, reduction_reason="Aide")
    }
    create_due("2030-01-01")
    create_due("2029-06-15")
    create_due(reduction=100, reduction_reason="Exonération")
    create_due(invoice=create_invoice())
    assert set(Due.objects.to_call()) == to_call


def test_due_is_owed_from_its_call_until_it_is_paid():
    paid, unpaid = (create_due(invoice=create_invoice(issued_on=days_from_today(-5))) for _ in range(2))
    create_payment(paid.invoice, received_on=days_from_today(-1))
    uncalled = create_due(reduction=30, reduction_reason="Aide")
    assert not Due.objects.owed(days_from_today(-6))
    assert set(Due.objects.owed(days_from_today(-5))) == {paid, unpaid}
    assert set(Due.objects.owed()) == {unpaid}
    assert get_annotations(Due.objects.in_state(DueState.TO_CALL), "outstanding_sum") == {uncalled: 70}


def test_state_of_a_due_is_that_of_its_call_once_it_has_one():
    expected = {
        create_due(): DueState.TO_CALL,
        create_due(amount=0): DueState.NOTHING,
        create_due(reduction=100, reduction_reason="Aide"): DueState.EXEMPT,
        create_due(invoice=create_invoice()): DueState.LATE,
    }
    assert get_annotations(Due.objects.with_balance(), "state") == expected

"""Tests that the demo's dues and confirmations show no real establishment unfavourably."""

from association.finance.models import Invoice
from association.membership.dues.rules import DueState
from association.membership.models import Confirmation, Due
from demo.association.membership.dues import PUBLIC_BUYER, YEARS
from demo.association.organisations.organisations import is_invented
from demo.size import by_size
from tests.demo.base import DemoTestCase, FullSizeTestCase


class TestMembershipYear(DemoTestCase):
    def test_dues_and_confirmations(self):
        dues = list(Due.objects.with_balance().select_related("membership__organisation"))
        assert {due.year for due in dues} == by_size(small={max(YEARS)}, full=set(YEARS))
        unfavourable_states = {
            DueState.LATE,
            DueState.PARTLY,
            DueState.EXEMPT,
            DueState.CALLED,
            DueState.TO_CALL,
        }
        members = {due.membership.organisation for due in dues if due.state in unfavourable_states}
        assert all(is_invented(member) for member in members), members
        states = {due.state for due in dues}
        assert states >= {DueState.PAID, DueState.LATE, DueState.EXEMPT, DueState.TO_CALL, DueState.NOTHING}
        assert {invoice.organisation.name for invoice in Invoice.objects.to_deposit()} == {PUBLIC_BUYER}
        confirmations = Confirmation.objects.with_progress()
        share = confirmations.exclude(progress="silent").count() / confirmations.count()
        assert 0.35 < share < 0.65
        corrected = confirmations.filter(progress="to_review").select_related("organisation")
        assert corrected
        assert all(is_invented(confirmation.organisation) for confirmation in corrected)


class TestMembershipYearAtFullSize(FullSizeTestCase, TestMembershipYear):
    """The same tests, on the full size."""

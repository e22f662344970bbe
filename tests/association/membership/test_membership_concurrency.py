"""Concurrency tests on PostgreSQL: two staff users act on the same member at the same time."""

from contextlib import nullcontext
from datetime import date, timedelta
from decimal import Decimal
from functools import partial

import pytest
from django.test import TransactionTestCase

from association.membership.confirmations.services import confirmations
from association.membership.dues.services import dues
from association.membership.dues.services.payments import record_payment
from association.membership.models import (
    ConfirmationCampaign,
    Due,
    DuesRate,
    MembershipEvent,
    Payment,
    Receipt,
    ReceiptBook,
)
from association.membership.services import memberships
from cms.core.french import euros
from cms.mail.models import Message
from tests import factories
from tests.association.membership.dues import YEAR, called, owing, read
from tests.racing import run_race, without_locks


def paying(due, amount="120.00"):
    return partial(record_payment, due=due, amount=Decimal(amount), received_on=date(2026, 1, 5))


@pytest.mark.postgresql
class ConcurrentMembershipTests(TransactionTestCase):
    def test_a_candidate_is_admitted_once(self):
        for locked, outcomes in ((False, ["done", "done"]), (True, ["done", "refused"])):
            membership = factories.sign_both(factories.candidate())
            admit = partial(memberships.admit, membership=membership, on=date(2024, 3, 15), decision="CA")
            with nullcontext() if locked else without_locks():
                assert run_race(admit, admit, before=[(MembershipEvent.objects, "create")]) == outcomes

    def test_two_yearly_confirmations_never_run_together(self):
        factories.member(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
        deadline = factories.today() + timedelta(days=30)

        def opened(*years):
            for model in (ConfirmationCampaign, Message):
                model.objects.all().delete()
            calls = [partial(confirmations.open_campaign, year=year, deadline=deadline) for year in years]
            return run_race(*calls, before=[(ConfirmationCampaign.objects, "create")])

        with without_locks():
            assert opened(2026, 2027) == ["done", "done"]
            assert opened(2026, 2026) == ["done", "refused"], (
                "by the database, and told in words all the same"
            )
        assert opened(2026, 2027) == ["done", "refused"]
        assert opened(2026, 2026) == ["done", "refused"]
        assert Message.objects.count() == 1, "each member is written to once"

    def prepare_again_while(self, action, *, locked):
        """Prepare the year again at 80 euros instead of 120, while another user acts on one of its dues."""
        due = owing(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
        DuesRate.objects.update(amount=Decimal("80.00"))
        with nullcontext() if locked else without_locks():
            about_to_write = [(Due, "save"), (Payment.objects, "create")]
            run_race(partial(dues.prepare_dues, year=YEAR), action(due), before=about_to_write)
        return read(due)

    def test_call_email_amount_matches_due_during_rate_change(self):
        for locked in (False, True):
            Message.objects.all().delete()
            due = self.prepare_again_while(lambda due: partial(dues.call_due, due=due), locked=locked)
            assert (euros(due.amount) in Message.objects.get().text) == locked

    def test_due_is_not_overpaid_during_rate_change(self):
        for locked in (False, True):
            assert (self.prepare_again_while(paying, locked=locked).outstanding >= 0) == locked

    def test_duplicate_payment_is_recorded_once(self):
        due = called()
        assert run_race(paying(due), paying(due), before=[(Payment.objects, "create")]) == ["done", "refused"]
        assert read(due).outstanding == 0

    def test_concurrent_payments_get_distinct_receipt_numbers(self):
        # Create the year's receipt book first: creating it during the race would serialise the two payments.
        ReceiptBook.objects.create(year=factories.today().year)
        for locked, outcomes in ((False, ["IntegrityError", "done"]), (True, ["done", "done"])):
            calls = [paying(called()) for _ in range(2)]
            with nullcontext() if locked else without_locks():
                assert run_race(*calls, before=[(Receipt.objects, "create")]) == outcomes
        assert sorted(Receipt.objects.values_list("number", flat=True)) == [1, 2, 3]

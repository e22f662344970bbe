"""Concurrency tests on PostgreSQL: two staff users act on the same member at the same time."""

from contextlib import nullcontext
from datetime import date, timedelta
from decimal import Decimal
from functools import partial

import pytest
from django.test import TransactionTestCase

from association.membership.confirmations.services import confirmations
from association.membership.dues.services import dues
from association.membership.models import (
    ConfirmationCampaign,
    Due,
    DuesRate,
    MembershipEvent,
)
from association.membership.services import memberships
from cms.mail.models import Message
from tests import factories
from tests.association.membership.dues_factories import YEAR, create_prepared_due, reload_due
from tests.concurrency import run_race, without_locks


@pytest.mark.postgresql
class ConcurrentMembershipTests(TransactionTestCase):
    def test_a_candidate_is_admitted_once(self):
        for locked, outcomes in ((False, ["done", "done"]), (True, ["done", "refused"])):
            membership = factories.sign_founding_texts(factories.create_candidate())
            admit = partial(memberships.admit, membership=membership, on=date(2024, 3, 15), decision="CA")
            with nullcontext() if locked else without_locks():
                assert run_race(admit, admit, before=[(MembershipEvent.objects, "create")]) == outcomes

    def test_two_yearly_confirmations_never_run_together(self):
        factories.create_member(organisation=factories.OrganisationFactory(email="contact@essai.invalid"))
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

    def test_call_matches_due_during_rate_change(self):
        for locked in (False, True):
            due = create_prepared_due()
            DuesRate.objects.update(amount=Decimal("80.00"))
            calls = partial(dues.prepare_dues, year=YEAR), partial(dues.call_due, due=due, send=False)
            with nullcontext() if locked else without_locks():
                run_race(*calls, before=[(Due, "save")])
            assert (reload_due(due).amount == reload_due(due).invoice.total) == locked

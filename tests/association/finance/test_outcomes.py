"""Tests of what the end of a customer does to its unpaid invoices."""

import pytest

from association.involvements.events import EventKind
from association.life_events.undoing import NOT_ALLOWED_MESSAGE, cancel_event
from tests.association.finance.factories import pay, reload_invoice, set_finance_settings
from tests.association.finance.rows import create_invoice
from tests.association.life_events.helpers import create_user, enter_event
from tests.association.membership.rows import create_membership
from tests.effects import record_effects

pytestmark = pytest.mark.django_db


def test_balance_is_written_off_by_who_may_and_is_owed_again_once_they_undo_it():
    set_finance_settings()
    clinic = create_membership().organisation
    invoice = create_invoice(100, organisation=clinic)
    pay(invoice, amount=30)
    accountant = create_user("finance.audit_invoice")
    with record_effects() as effects:
        event = enter_event(EventKind.LEAVING, clinic, user=accountant, choose={"invoice": "write_off"})
    invoice = reload_invoice(invoice)
    assert (invoice.outstanding, invoice.written_off, effects.emails) == (0, 70, [])

    assert [step.refusal for step in cancel_event(event=event, user=create_user())] == [NOT_ALLOWED_MESSAGE]
    assert cancel_event(event=event, user=accountant) == []
    assert reload_invoice(invoice).outstanding == 70

"""Tests of the credit notes of cancelled seats, when their invoices are written off or being paid."""

from functools import partial
from unittest import mock

import pytest
from django.db import transaction

from association.finance.models import Invoice, Payment
from association.finance.services import invoices, payments
from tests.association.finance.factories import pay, reload_invoice
from tests.association.finance.test_card import get_balance
from tests.concurrency import run_race
from tests.shared_fixtures import shared_fixture
from tests.training.billing.test_card import invoice_by_staff
from tests.training.registration.test_orders import FEE, create_confirmed_order
from training.billing.services import fees
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession
from training.registration.models import Registration

pytestmark = pytest.mark.django_db


@shared_fixture
def event(session):
    Course.objects.update(kind=Course.Kind.EVENT)
    return CourseSession.objects.get()


def test_write_off_shrinks_with_each_cancelled_seat_until_the_payment_is_a_refund(event):
    first, second = create_confirmed_order(event, "Barault", "Costier", fee=FEE).registrations.all()
    invoice = invoice_by_staff(event)
    pay(invoice, amount=100)
    invoices.write_off(invoice=invoice, reason="Litige")
    fees.credit_seats([first], "Inscription annulée")
    assert (
        reload_invoice(invoice).written_off,
        reload_invoice(invoice).outstanding,
        get_balance("write_off"),
    ) == (80, 0, 80)
    fees.credit_seats([second], "Session annulée")
    assert (Payment.objects.unallocated().get().credit, get_balance("write_off")) == (100, 0)


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("lock", "outcomes"), [(invoices.lock_invoices, ["done", "done"]), (list, ["OperationalError", "done"])]
)
def test_payment_of_the_second_invoice_while_both_are_credited(event, lock, outcomes):
    """Unless both invoices are locked first, one holds the journal and the other the second invoice."""
    for name in ("Barault", "Costier"):
        create_confirmed_order(event, name, fee=FEE)
    for payer in get_session_payers(event):
        issue(session=event, payer=payer.key, kind="invoice", send=False)
    credit = transaction.atomic(partial(fees.credit_seats, Registration.objects.all(), "Session annulée"))
    with mock.patch.object(fees, "lock_invoices", lambda rows: lock(rows.order_by("pk"))):
        meeting = [(invoices, "send_invoice_later"), (payments, "check_payable")]
        assert (
            run_race(credit, partial(pay, Invoice.objects.latest("pk"), amount=180), before=meeting)
            == outcomes
        )

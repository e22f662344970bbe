"""Tests of the credit notes of cancelled seats, when their invoices are written off or being paid."""

from functools import partial
from unittest import mock

import pytest
from django.db import transaction

from association.finance.models import Invoice
from association.finance.services import invoices, payments
from tests.association.finance.factories import pay
from tests.concurrency import run_race
from tests.shared_fixtures import shared_fixture
from tests.training.registration.helpers import FEE, create_confirmed_order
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

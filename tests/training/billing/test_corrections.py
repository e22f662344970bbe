"""Documents and money follow the correction of a seat."""

from decimal import Decimal

import pytest
from django.db.models import Sum

from association.finance.card.services import start_checkout
from association.finance.factur_x import _describe_invoice
from association.finance.journal.models import JournalLine
from association.finance.models import Invoice, Payment
from association.finance.services.payments import record_payment
from association.finance.services.sending import store_and_send_invoice
from association.finance.tasks import read_open_checkouts
from cms.core.dated import today
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training.registration.helpers import create_professional
from training.billing.models import Fee
from training.billing.services.corrections import get_live_lines, reissue_documents
from training.billing.services.fees import correct_fee
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Course, CourseSession
from training.registration.services.registering import register

pytestmark = pytest.mark.django_db


@shared_fixture
def event(session):
    Course.objects.update(kind=Course.Kind.EVENT)
    return CourseSession.objects.get()


def issue_document(session, kind="invoice"):
    return issue(session=session, payer=get_session_payers(session)[0].key, kind=kind, send=False)


def pay(invoice, amount):
    record_payment(invoices=[invoice], amount=Decimal(amount), received_on=today())


def correct(registration, notify=False, **values):
    correct_fee(fee=registration.fee, **values)
    return reissue_documents(registrations=[registration], reason="Correction", notify=notify)


def assert_books_balance():
    owed = sum(invoice.outstanding for invoice in Invoice.objects.with_balance())
    credit = sum(payment.credit for payment in Payment.objects.with_credit())
    customers = JournalLine.objects.filter(role="customer").aggregate(sum=Sum("amount"))["sum"]
    assert customers == owed - credit
    assert sum(line.remainder for line in get_live_lines()) == sum(fee.price for fee in Fee.objects.all())


def test_payments_follow_any_sequence_of_prices_and_stay_with_their_payer(event):
    registration, _ = register(session=event, person=create_professional(), fee={"payer": "person"})
    first = issue_document(event)
    pay(first, 180)
    assert not correct(registration).summary
    [second] = correct(registration, price=Decimal(205)).invoices
    assert f"Annule et remplace la facture {first.number}" in second.notes
    assert _describe_invoice(second, {})["BG-3"][0]["BT-25"] == first.number
    pay(second, 25)
    for price, to_pay, to_refund in ((180, 0, 25), (205, 0, 0), (0, 0, 205), (205, 0, 0), (230, 25, 0)):
        result = correct(registration, price=Decimal(price))
        assert (result.to_pay, result.to_refund) == (to_pay, to_refund)
        assert_books_balance()
    result = correct(registration, payer="employer", billed_to="Clinique du Parc\n81000 Albi")
    assert (result.to_pay, result.to_refund) == (230, 205)
    assert "Annule et remplace" not in result.invoices[0].notes
    assert not result.invoices[0].get_own_replaced_invoices()
    assert_books_balance()


def test_invoice_that_is_cancelled_before_it_leaves_is_not_mailed(event):
    registration, _ = register(session=event, person=create_professional(1), fee={"payer": "person"})
    issue_document(event)
    [cancelled] = correct(registration, notify=True, price=Decimal(100)).invoices
    result = correct(registration, notify=True, price=Decimal(120))
    earlier_count = len(get_emails_to("pro1@exemple.invalid"))
    for document in (cancelled, *result.credit_notes, *result.invoices):
        store_and_send_invoice.call(document.pk)
    [last] = get_emails_to("pro1@exemple.invalid")[earlier_count:]
    assert "annulé" not in last.subject and "Merci de régler 120,00" in last.text


def test_card_payment_in_progress_settles_the_new_invoice(helloasso, event):
    registration, _ = register(session=event, person=create_professional(), fee={"payer": "person"})
    old = issue_document(event)
    start_checkout(target=old, amount=old.total, label="Facture", page_url="https://reseau.invalid/p/")
    [new] = correct(registration, price=Decimal(205)).invoices
    helloasso.pay()
    read_open_checkouts()
    assert Invoice.objects.with_balance().get(pk=new.pk).outstanding == 25

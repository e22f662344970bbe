"""Tests of how the ledger follows HelloAsso's answers. tests/association/finance/test_card.py uses HTTP."""

from datetime import timedelta
from decimal import Decimal
from unittest.mock import Mock

import pytest
from django.utils import timezone

from association.finance.card import services
from association.finance.card.models import Checkout
from association.finance.models import Invoice, Payment
from association.finance.services.payments import cancel_payment
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import make_invoice
from tests.association.finance.rows import ago, create_checkout, create_invoice, create_payment, get_shares
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("api")]
Dispute = Checkout.Dispute


@pytest.fixture
def api(monkeypatch):
    """A stand-in for the client of HelloAsso."""
    client = Mock(TIMEOUT_SECONDS=10)
    monkeypatch.setattr(services, "helloasso", client)
    return client


@shared_fixture
def checkout():
    """An open checkout of 100 €."""
    create_invoice()
    checkout = create_checkout(target_id=make_invoice(100, on=ago(20)).pk)
    create_invoice(issued_on=today(), due_on=today())
    return checkout


@shared_fixture
def payment(checkout):
    services._record(checkout, describe())
    create_payment(checkout=create_checkout(), received_on=today())
    return Payment.objects.get(checkout=checkout)


def describe(state="Authorized", refunds=(), **fields):
    """Return a payment as the API does. The refunds are in euros."""
    operations = [
        {"id": rank, "amount": euros * 100, "status": "Processed", "meta": {"createdAt": f"{ago(2)}T12:00"}}
        for rank, euros in enumerate(refunds)
    ]
    paid = {"id": 9001, "amount": 10000, "date": f"{ago(5)}T12:00", "state": state}
    return paid | {"refundOperations": operations} | fields


def read_intent(api, checkout, paid, reference=None):
    metadata = {"reference": reference or str(checkout.reference)}
    api.call_checkouts.return_value = {"metadata": metadata, "order": {"payments": [paid]}}
    services.read_checkouts([checkout])


def read_payment(api, checkout, *args, **fields):
    api.get_payment.return_value = describe(*args, **fields)
    checkout.refresh_from_db()
    services.read_checkouts([checkout])
    checkout.refresh_from_db()


def get_refunds():
    return list(
        Payment.objects.exclude(refunded_payment=None).order_by("pk").values_list("amount", flat=True)
    )


def test_checkout_is_reused_while_it_is_recent_known_and_of_the_same_amount(api):
    def start(amount, known_url="ancienne"):
        answers = {"GET": {"redirectUrl": known_url}, "POST": {"id": 7, "redirectUrl": "nouvelle"}}
        api.call_checkouts.side_effect = lambda method, *args, **options: answers[method]
        return services.start_checkout(
            target=Invoice(pk=1), amount=Decimal(amount), label="F", page_url="/p/"
        )

    urls = [start(100), start(100), start(60), start(100, known_url=None)]
    advance_clock(timedelta(minutes=6))
    assert [*urls, start(100)] == ["nouvelle", "ancienne", "nouvelle", "nouvelle", "nouvelle"]
    assert list(Checkout.objects.order_by("pk").values_list("amount", flat=True)) == [100, 60, 100, 100]


def test_job_reads_the_open_checkouts_then_a_few_paid_ones_and_nothing_without_keys(api, monkeypatch):
    monkeypatch.setattr(services, "MAX_FOLLOW_UPS_PER_RUN", 1)
    unpaid = create_checkout()
    paid = [create_checkout(payment_number=1, read_at=timezone.now() - timedelta(hours=2)) for _ in range(3)]
    for row, means in zip(paid, ("transfer", "helloasso", "helloasso"), strict=True):
        create_payment(checkout=row, means=means)
    assert services.get_checkouts_to_read() == [unpaid, paid[1]]
    api.is_configured.return_value = False
    assert services.get_checkouts_to_read() == []


def test_notified_payment_becomes_due_without_a_call_and_an_overdue_one_keeps_its_place(api):
    now = timezone.now()
    for number, days in ((1, 0), (1, 3), (2, 0)):
        create_payment(checkout=create_checkout(payment_number=number, read_at=now - timedelta(days, 60)))
    services.read_soon(payment_number=1)
    ages = [(timezone.now() - row.read_at).days for row in Checkout.objects.order_by("pk")]
    assert (ages, api.mock_calls) == ([1, 3, 0], [])


@pytest.mark.parametrize("fields", [{}, {"amount": 10300, "amountTip": 300}])
def test_authorised_payment_settles_the_invoice_once_without_the_contribution(api, checkout, fields):
    create_payment()
    with record_effects() as effects:
        for _ in range(2):
            read_intent(api, checkout, describe(**fields))
    payment = Payment.objects.exclude(checkout=None).get()
    assert (payment.amount, payment.received_on, payment.checkout.payment_number) == (100, ago(5), 9001)
    assert [invoice.pk for invoice in get_shares(payment)] == [checkout.target_id]
    assert (effects.actions, effects.emails) == (["finance.record", "finance.allocate"], [])


@pytest.mark.parametrize(
    ("invoice", "name"), [(None, "HelloAsso n° 9001"), (Invoice(customer_name="Léa", source="other"), "Léa")]
)
def test_money_that_no_invoice_awaits_is_a_credit_of_today_at_the_latest(api, monkeypatch, invoice, name):
    monkeypatch.setitem(services.INVOICE_GETTERS, "finance.invoice", lambda pk: invoice)
    read_intent(api, create_checkout(), describe(date=f"{ago(-2)}T12:00+01:00"))
    payment = Payment.objects.get()
    assert (" ".join(payment.customer_name.split()), payment.received_on) == (name, today())


@pytest.mark.parametrize(
    ("paid", "reference", "is_reported"),
    [
        ({"state": "Refused"}, None, False),
        ({"state": "Registered"}, None, True),
        ({"amount": 100}, None, True),
        ({}, "celle d’un autre site", True),
    ],
)
def test_payment_counts_only_with_its_state_amount_and_reference(api, caplog, paid, reference, is_reported):
    earlier = timezone.now() - timedelta(hours=1)
    checkout, other = (create_checkout(read_at=earlier) for _ in range(2))
    read_intent(api, checkout, describe(**paid), reference)
    assert (Payment.objects.exists(), "9001" in caplog.text) == (False, is_reported)
    assert list(Checkout.objects.filter(read_at=earlier)) == [other]


def test_first_failure_is_raised_after_the_others_are_read_and_a_payment_goes_to_the_end_of_the_queue(api):
    earlier = timezone.now() - timedelta(hours=1)
    api.get_payment.side_effect = [BusinessRuleError("premier"), BusinessRuleError("second"), {}]
    rows = [create_checkout(payment_number=1, read_at=earlier) for _ in range(4)]
    with pytest.raises(BusinessRuleError, match="premier"):
        services.read_checkouts(rows[:3])
    assert list(Checkout.objects.filter(read_at=earlier)) == rows[3:]


def test_checkout_or_payment_that_helloasso_does_not_know_changes_nothing(api, checkout, payment):
    api.call_checkouts.return_value = {}
    api.get_payment.return_value = {}
    with record_effects() as effects:
        services.read_checkouts(Checkout.objects.all())
    assert effects.actions == []


def test_refund_without_a_dispute_loses_none(api, checkout, payment):
    read_payment(api, checkout, "Refunded")
    assert (checkout.dispute, get_refunds()) == ("", [100])


def test_refund_is_not_recorded_while_staff_have_entered_more(api, checkout, payment, caplog):
    payment.allocations.update(amount=70)
    create_payment(amount=30, refunded_payment=payment, means="helloasso")
    read_payment(api, checkout, refunds=[20])
    assert (get_refunds(), checkout.refunded_amount, caplog.text) == ([30], 20, "")


def test_checkout_that_has_lost_its_payment_records_nothing(api):
    read_payment(api, create_checkout(payment_number=9001), "Refunded")
    assert not Payment.objects.exists()


def test_refunds_are_recorded_once_each_on_their_day(api, checkout, payment, caplog):
    read_payment(api, checkout, refunds=[20])
    cancel_payment(payment=payment.refunds.get(), reason="Erreur")
    read_payment(api, checkout, refunds=[20, 10])
    assert list(payment.refunds.values_list("amount", "received_on")) == [(10, ago(2)), (20, ago(2))]
    assert (checkout.refunded_amount, caplog.text) == (30, "")


@pytest.mark.parametrize(
    ("entered", "expected", "is_reported"),
    [
        ({"means": "helloasso"}, [30, 70], False),
        ({"means": "helloasso", "cancelled_on": ago(0)}, [30, 30, 70], False),
        ({"means": "transfer"}, [30, 30, 40], True),
    ],
)
def test_refund_that_staff_entered_is_not_doubled(
    api, checkout, payment, caplog, entered, expected, is_reported
):
    if "cancelled_on" not in entered:
        payment.allocations.update(amount=70)
    create_payment(amount=30, refunded_payment=payment, **entered)
    read_payment(api, checkout, "Refunded", [30, 70])
    assert (get_refunds(), "deux fois" in caplog.text) == (expected, is_reported)


@pytest.mark.parametrize(
    ("states", "dispute", "received_count"),
    [
        (["Contested", "Contested"], Dispute.OPEN, 0),
        (["Contested", "Authorized"], Dispute.WON, 1),
        (["Contested", "Refunded", "Contested"], Dispute.LOST, 0),
        (["Authorized"], "", 1),
    ],
)
def test_dispute_cancels_the_payment_until_it_is_won(api, checkout, payment, states, dispute, received_count):
    for state in states:
        read_payment(api, checkout, state)
    received = Payment.objects.received().filter(checkout=checkout)
    assert (checkout.dispute, received.count(), get_refunds()) == (dispute, received_count, [])


def test_recorded_payment_that_changes_to_an_unclear_state_is_reported(api, checkout, payment, caplog):
    read_payment(api, checkout, "Corrected")
    assert "9001 (Corrected)" in caplog.text


def test_answer_that_a_later_reading_has_overtaken_is_dropped(api, checkout, payment):
    def answer_late(number):
        Checkout.objects.update(read_at=timezone.now() + timedelta(minutes=1))
        return describe("Contested")

    api.get_payment.side_effect = answer_late
    read_payment(api, checkout)
    assert checkout.dispute == ""

"""Tests of payment by card, over HTTP against a local HelloAsso."""

from contextlib import nullcontext
from datetime import timedelta
from decimal import Decimal
from functools import partial
from unittest import mock

import pytest
import requests
import time_machine
from django.db import connection
from django.test import TransactionTestCase
from django.urls import reverse
from django.utils import timezone

from association.finance.bank import services as bank
from association.finance.card import services
from association.finance.card.helloasso import TIMEOUT_SECONDS
from association.finance.card.models import Checkout
from association.finance.journal.models import JournalLine
from association.finance.links import InvoiceLink, InvoiceReturnLink
from association.finance.models import BankLine, Invoice, Payment
from association.finance.services.deletion import delete_invoices
from association.finance.services.invoices import Customer, issue_credit_note
from association.finance.services.payments import cancel_payment, refund_payment
from association.finance.services.reminders import send_reminders
from association.finance.tasks import read_open_checkouts
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance import helloasso_schema
from tests.association.finance.factories import (
    make_bank_line,
    make_invoice,
    pay,
    reload_invoice,
    set_finance_settings,
)
from tests.association.finance.fake_helloasso import serve_helloasso
from tests.clock import advance_clock
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.concurrency import run_race, without_locks

pytestmark = pytest.mark.django_db
FUND = Customer("OPCO Santé", email="factures@opco.invalid")


def start(invoice):
    services.start_checkout(
        target=invoice, amount=invoice.outstanding, label=str(invoice), page_url="https://reseau.invalid/p/"
    )
    return invoice


def start_again_later(invoice):
    advance_clock(timedelta(minutes=6))
    start(invoice)


def pay_by_card(helloasso, price):
    start(make_invoice(price))
    helloasso.pay()
    read_open_checkouts()
    return Payment.objects.latest("pk")


def get_balance(role):
    return sum(JournalLine.objects.filter(role=role).values_list("amount", flat=True))


def notify(client, notification):
    url = reverse("helloasso_notification")
    return client.post(url, notification, content_type="application/json").status_code


def test_schema_refuses_euros_and_unknown_or_missing_fields(helloasso):
    start(make_invoice("19.99"))
    body = helloasso.intents[1]
    assert (body["totalAmount"], body["initialAmount"]) == (1999, 1999)
    for wrong in (body | {"totalAmount": 19.99}, body | {"total": 1}, {"totalAmount": 1999}):
        assert not helloasso_schema.is_valid(wrong, "InitCheckoutBody")


@pytest.mark.parametrize("amount", [7550, 7850])
def test_lost_notification_gives_one_payment_without_the_contribution(helloasso, amount):
    invoice = start(make_invoice("75.50"))
    read_open_checkouts()
    assert not Payment.objects.exists()
    helloasso.pay(amount=amount, amountTip=300)
    read_open_checkouts()
    services.read_checkouts(Checkout.objects.all())
    payment = Payment.objects.get()
    assert (payment.amount, payment.reference) == (Decimal("75.50"), "HelloAsso n° 9001")
    assert (reload_invoice(invoice).outstanding, get_balance("card"), get_balance("bank")) == (
        0,
        payment.amount,
        0,
    )
    assert len(helloasso.tokens) == 1


def test_abandoned_checkout_is_read_until_helloasso_has_answered_after_its_end(helloasso):
    start(make_invoice())
    with time_machine.travel(timezone.now() + timedelta(days=3)):
        helloasso.is_down = True
        with pytest.raises(BusinessRuleError, match="indisponible"):
            read_open_checkouts()
        assert Checkout.objects.open().exists()
        helloasso.is_down = False
        read_open_checkouts()
        assert not Checkout.objects.open().exists()


@pytest.mark.parametrize(
    "meanwhile",
    [
        pay,
        lambda invoice: issue_credit_note(invoice=invoice, reason="Erreur", send=False),
        lambda invoice: delete_invoices(Invoice.objects.all()),
        start_again_later,
    ],
    ids=["cheque", "credit note", "deleted", "second tab"],
)
def test_money_that_is_no_longer_owed_is_a_refund_to_make(helloasso, meanwhile):
    meanwhile(start(make_invoice(75)))
    for number in helloasso.intents:
        helloasso.pay(number)
    read_open_checkouts()
    assert [(row.credit, row.means) for row in Payment.objects.unallocated()] == [(75, "helloasso")]


def test_unreadable_checkout_blocks_no_other_and_an_unknown_one_is_closed(helloasso):
    paid, _, broken, _ = (start(make_invoice()) for _ in range(4))
    helloasso.pay(1)
    helloasso.broken.add(3)
    del helloasso.intents[2]
    with time_machine.travel(timezone.now() + timedelta(hours=3)):
        with pytest.raises(BusinessRuleError, match="indisponible"):
            read_open_checkouts()
        assert (reload_invoice(paid).outstanding, Checkout.objects.open().get().target_id) == (0, broken.pk)


def test_timeout_ends_the_reading(helloasso):
    def time_out(*args, **options):
        clock.shift(TIMEOUT_SECONDS)
        raise requests.Timeout

    start(make_invoice())
    start(make_invoice())
    with (
        time_machine.travel(timezone.now()) as clock,
        mock.patch("requests.request", side_effect=time_out) as request,
        pytest.raises(BusinessRuleError, match="indisponible"),
    ):
        read_open_checkouts()
    assert request.call_count == 1


def test_wrong_keys_are_reported_without_the_secret(helloasso, settings, caplog):
    settings.HELLOASSO_CLIENT_SECRET = "ancien secret"
    with pytest.raises(BusinessRuleError, match="indisponible"):
        start(make_invoice())
    assert "401" in caplog.text
    assert "ancien" not in caplog.text
    assert not Checkout.objects.exists()


def test_explanation_of_a_refusal_is_logged_without_links_addresses_or_keys(helloasso, caplog):
    message = "Url https://reseau.invalid/p/jeton/ refusée pour\neva@chu.invalid (secret de test)"
    helloasso.refusal = {"errors": [{"code": "ArgumentInvalid", "message": message}]}
    with pytest.raises(BusinessRuleError, match="indisponible"):
        start(make_invoice())
    assert "ArgumentInvalid Url … refusée pour … (…)" in caplog.text


def read_again():
    services.read_checkouts(Checkout.objects.all())


def get_refunded():
    return list(
        Payment.objects.exclude(refunded_payment=None).order_by("pk").values_list("amount", flat=True)
    )


@pytest.mark.parametrize("amount", [10000, 10300], ids=["tip beside", "tip inside"])
def test_refunds_take_the_credit_then_make_the_invoice_owed_again(helloasso, amount):
    invoice = start(make_invoice(100))
    helloasso.pay(amount=amount)
    read_open_checkouts()
    issue_credit_note(invoice=invoice, reason="Déjeuner", amount=Decimal(20), send=False)
    helloasso.refund(50, status="Processing")
    for euros, owed in ((20, 0), (Decimal("10.50"), Decimal("10.50")), (None, 80)):
        helloasso.refund(euros)
        read_again()
        read_again()
        assert reload_invoice(invoice).outstanding == get_balance("customer") == owed
    assert (get_refunded(), get_balance("card")) == ([20, Decimal("10.50"), Decimal("69.50")], 0)


@pytest.mark.parametrize(("outcome", "owed", "held"), [("Authorized", 0, 80), ("Refunded", 80, -20)])
def test_dispute_makes_the_invoice_owed_until_it_is_won(helloasso, outcome, owed, held):
    invoice = pay_by_card(helloasso, 100).allocations.get().invoice
    issue_credit_note(invoice=invoice, reason="Déjeuner", amount=Decimal(20), send=False)
    helloasso.refund(20)
    helloasso.set_state("Contested")
    read_again()
    read_again()
    assert Invoice.objects.disputed().get().outstanding == 80
    helloasso.set_state(outcome)
    read_again()
    read_again()
    assert (reload_invoice(invoice).outstanding, get_balance("card"), get_refunded()) == (owed, held, [20])
    assert (Invoice.objects.disputed().exists(), Payment.objects.unallocated().exists()) == (
        bool(owed),
        False,
    )


def test_refund_or_dispute_is_read_on_notification_and_shown_to_staff(helloasso, client, staff_client):
    invoice = pay_by_card(helloasso, 100).allocations.get().invoice
    forged = helloasso.get_notification(1) | {"data": {"id": 9001, "state": "Refunded"}}
    assert (notify(client, forged), get_refunded()) == (200, [])
    assert (notify(client, helloasso.refund(10) | {"metadata": None}), get_refunded()) == (200, [])
    read_open_checkouts()
    assert get_refunded() == [10]
    notify(client, helloasso.set_state("Contested"))
    accountant = staff_client(Role.ACCOUNTANT)
    assert "est contesté" in accountant.get(invoice.get_backoffice_url()).text
    assert "Paiements par carte contestés" in accountant.get(reverse("wagtailadmin_home")).text


def test_revoked_token_is_replaced(helloasso):
    start(make_invoice())
    helloasso.pay()
    helloasso.tokens.clear()
    with pytest.raises(BusinessRuleError, match="indisponible"):
        read_open_checkouts()
    read_open_checkouts()
    assert Payment.objects.count() == 1


def test_refused_keys_stay_under_the_hourly_limit_of_token_requests(helloasso, settings):
    for _ in range(5):
        start(make_invoice())
    helloasso.tokens.clear()
    helloasso.request_count = 0
    settings.HELLOASSO_CLIENT_SECRET = "faux"
    for _ in range(12):
        advance_clock(timedelta(minutes=5))
        with pytest.raises(BusinessRuleError, match="indisponible"):
            read_open_checkouts()
    assert 12 <= helloasso.request_count < 50


def test_payout_moves_card_payments_less_refunds_and_chargebacks_to_the_bank(helloasso):
    _, refunded, contested = (pay_by_card(helloasso, price) for price in (100, 50, 30))
    issue_credit_note(invoice=refunded.allocations.get().invoice, reason="Annulation", send=False)
    refund_payment(payment=refunded, amount=Decimal(50), received_on=today(), means=refunded.means)
    cancel_payment(payment=contested, reason="Contesté")
    make_invoice(100)
    line = make_bank_line("VIR SEPA STRIPE HELLOASSO-X1", 100)
    [match] = bank.match_lines([line])
    assert (match.payout, match.suggestions) == (100, [])
    assert not any(item.is_payment for item in bank.get_candidates([line]))
    bank.reconcile_payout(line=line)
    assert (get_balance("card"), get_balance("bank"), BankLine.objects.pending().count()) == (0, 100, 0)
    with pytest.raises(BusinessRuleError, match="déjà rapproché"):
        bank.reconcile_payout(line=line)
    bank.reopen_line(line=line)
    assert (get_balance("card"), get_balance("bank"), BankLine.objects.pending().count()) == (100, 0, 1)


def test_accountant_confirms_a_payout(helloasso, staff_client):
    pay_by_card(helloasso, 100)
    line = make_bank_line("HELLO ASSO", 100)
    client = staff_client(Role.ACCOUNTANT)
    url = reverse("bankline:reconciliation")
    assert 'value="payout"' in client.get(url).text
    assert (
        "Versement de HelloAsso"
        in client.post(url, {"confirm": "", f"line-{line.pk}": "payout"}, follow=True).text
    )
    assert not BankLine.objects.pending().exists()


def test_notification_is_only_a_reason_to_ask(helloasso, client):
    start(make_invoice())
    notification = helloasso.pay()
    paid = helloasso.payments.pop(1)
    count = helloasso.request_count
    for junk in ("{", "[]", "[" * 5000, {"metadata": None}, {"metadata": {"reference": "0" * 32}}):
        assert notify(client, junk) == 200
    assert helloasso.request_count == count
    assert (notify(client, notification), Payment.objects.count()) == (200, 0)
    helloasso.payments[1] = paid
    helloasso.is_down = True
    assert notify(client, notification) == 503
    helloasso.is_down = False
    with time_machine.travel(timezone.now() + timedelta(days=60)):
        assert [notify(client, notification) for _ in range(2)] == [200, 200]
    assert Payment.objects.count() == 1


def test_fund_pays_from_its_reminder_without_signing_in(helloasso, client):
    set_finance_settings()
    invoice = make_invoice(100, customer=FUND, on=today() - timedelta(days=90))
    pay(invoice, amount=40)
    send_reminders(invoices=[invoice])
    url = extract_link(get_emails_to(FUND.email)[0], "/paiement/")
    assert client.post(url, {"pay": ""})["Refresh"] == f"0; url={helloasso.url}/payer/1"
    assert helloasso.intents[1]["totalAmount"] == 6000
    assert "Paiement reçu" not in client.get(url, {"retour": 1, "code": "succeeded"}).text
    assert "Aucun paiement n’est confirmé" in client.post(url, follow=True).text
    helloasso.pay()
    assert "Paiement reçu" in client.post(url, {"pay": ""}, follow=True).text  # A stale tab pays nothing.
    assert (len(helloasso.intents), reload_invoice(invoice).outstanding) == (1, 0)


def test_link_given_to_helloasso_only_pays_and_expires(helloasso, client):
    set_finance_settings()
    invoice = make_invoice(100, customer=FUND, subject="Soirée des patients")
    origin = InvoiceLink(invoice).path
    client.post(origin, {"pay": "", "origin": origin})
    url = helloasso.intents[1]["backUrl"]
    assert helloasso.intents[1]["returnUrl"] == helloasso.intents[1]["errorUrl"] == f"{url}?retour=1"
    page = client.get(url, {"pdf": ""}).text
    assert [word in page for word in ("IBAN", "par carte", "OPCO", "Soirée")] == [True, True, False, False]
    assert client.get(url.replace("/retour/", "/facture/")).status_code == 404
    assert client.post(url, {"pay": ""})["Refresh"] == f"0; url={helloasso.url}/payer/1"
    helloasso.pay()
    page = client.post(url, follow=True).text
    assert "Paiement reçu" in page and origin in page
    assert origin not in client.get(InvoiceReturnLink(make_invoice()).path).text
    client.cookies.clear()
    assert origin not in client.get(url).text
    with time_machine.travel(timezone.now() + timedelta(days=31)):
        assert client.get(url).status_code == 404


def test_page_says_when_helloasso_is_down(helloasso, client):
    helloasso.is_down = True
    assert "est indisponible" in client.post(InvoiceLink(make_invoice()).path, {"pay": ""}, follow=True).text


def test_without_keys_the_link_gives_the_means_to_pay_and_only_its_own_documents(client):
    set_finance_settings()
    invoice = make_invoice(100)
    other = make_invoice(100)
    own = pay(invoice, amount=10)
    shared = pay(invoice, other, amount=100)
    foreign = pay(other, amount=10)
    url = InvoiceLink(invoice).path
    statuses = [client.post(f"{url}?recu={row.number}").status_code for row in (own, shared, foreign)]
    assert statuses == [200, 404, 404]
    assert client.get(url, {"pdf": ""})["Content-Type"] == "application/pdf"
    page = client.post(InvoiceLink(other).path, {"pay": ""}, follow=True).text
    assert "IBAN" in page
    assert "par carte" not in page


@pytest.mark.postgresql
class CardRaces(TransactionTestCase):
    def test_notification_and_return_at_once_give_one_payment(self):
        """Without the lock both record it, and the unique constraint rolls one back."""
        with serve_helloasso() as helloasso:
            for locks, outcomes in ((without_locks, ["IntegrityError", "done"]), (nullcontext, ["done"] * 2)):
                invoice = start(make_invoice())
                helloasso.pay()
                reads = [partial(services.read_checkouts, Checkout.objects.open()) for _ in range(2)]
                with locks():
                    assert run_race(*reads, before=[(services, "record_payment")]) == outcomes
                assert reload_invoice(invoice).paid == 100
            assert Payment.objects.count() == 2

    def test_no_transaction_is_open_during_a_call(self):
        def request(*args, send=requests.request, **options):
            assert not connection.in_atomic_block
            return send(*args, **options)

        with serve_helloasso() as helloasso, mock.patch("requests.request", request):
            url = InvoiceLink(make_invoice()).path
            self.client.post(url, {"pay": ""})
            helloasso.pay()
            self.client.post(url)
        assert Payment.objects.count() == 1

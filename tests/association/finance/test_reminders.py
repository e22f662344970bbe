"""Tests of who is reminded of overdue invoices, and in how many e-mails."""

from datetime import timedelta

import pytest
from django.urls import reverse

from association.finance.bank.services import ignore_line
from association.finance.models import Invoice
from association.finance.rules import Source
from association.finance.services.chorus_pro import record_deposit, record_rejection
from association.finance.services.invoices import Customer
from association.finance.services.reminders import get_invoices_to_remind, prepare_reminders, send_reminders
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests.association.finance.factories import make_bank_line, make_invoice, pay, set_finance_settings
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def clinic():
    set_finance_settings()
    return OrganisationFactory(name="Clinique des Tilleuls", sector="private", email="a@tilleuls.invalid")


@shared_fixture
def hospital():
    return OrganisationFactory(sector="public", email="daf@ch.invalid")


def make_late_invoice(*prices, **options):
    return make_invoice(*prices, on=today() - timedelta(days=90), **options)


def get_doubt(invoice):
    [reminder] = prepare_reminders(list(Invoice.objects.late().filter(pk=invoice.pk)))
    return reminder.doubt


def test_public_call_is_set_apart_until_deposited_and_after_a_rejection(hospital, clinic):
    invoice = make_late_invoice(organisation=hospital)
    assert get_doubt(invoice) == "Pas encore de dépôt sur Chorus Pro."
    assert get_doubt(make_late_invoice(organisation=clinic)) == ""
    record_deposit(invoices=[invoice], deposited_on=today())
    assert get_doubt(invoice) == ""
    record_rejection(invoice=invoice, reason="Service inconnu")
    assert "Service inconnu" in get_doubt(invoice)


@pytest.mark.parametrize(
    ("label", "amount", "is_set_apart"),
    [
        ("VIR TRESORERIE {number}", "900,00", True),
        ("VIR TRESORERIE {number}", "400,00", True),
        ("VIR TRESORERIE {bare_number}", "400,00", True),
        ("VIR CLINIQUE DES TILLEULS", "400,00", True),
        ("VIR SCI TILLEULS", "900,00", True),
        ("VIR LOYER", "900,00", False),
    ],
)
def test_invoice_is_set_apart_while_its_transfer_waits(clinic, label, amount, is_set_apart):
    invoice = make_late_invoice(900, organisation=clinic)
    other = make_late_invoice(900)
    line = make_bank_line(label.format(number=invoice.number, bare_number=invoice.number[1:]), amount)
    assert ("rapprochement bancaire" in get_doubt(invoice)) == is_set_apart
    assert get_doubt(other) == ""
    ignore_line(line=line)
    assert get_doubt(invoice) == ""


def test_customer_with_a_credit_is_set_apart(clinic):
    invoice = make_late_invoice(organisation=clinic)
    pay(make_invoice(organisation=clinic), amount=150)
    assert "trop-perçu" in get_doubt(invoice)


def test_debtor_gets_one_email_but_an_invoice_keeps_its_own_address(clinic):
    call = make_late_invoice(900, organisation=clinic, source=Source.DUES)
    course = make_late_invoice(100, organisation=clinic)
    pay(course, amount=40)
    apart = make_late_invoice(customer=Customer("Clinique", organisation=clinic, email="rh@tilleuls.invalid"))
    assert send_reminders(invoices=[call, course, apart]) == 2
    grouped = Message.objects.get(address=clinic.email)
    assert all(text in grouped.text for text in (call.number, course.number, "960,00", "IBAN"))
    assert grouped.attachments.count() == 2 and apart.number not in grouped.text
    assert call.number not in Message.objects.get(address=apart.email).text
    assert get_invoices_to_remind() == []


def test_nothing_is_sent_if_an_invoice_was_paid_meanwhile(clinic):
    invoices = [make_late_invoice(organisation=clinic) for _ in range(2)]
    pay(invoices[1])
    with pytest.raises(BusinessRuleError, match="pas en retard"):
        send_reminders(invoices=invoices)
    assert not Message.objects.exists()


def test_every_entry_point_ticks_the_debts_of_a_debtor_but_the_doubtful(clinic, hospital, staff_client):
    call = make_late_invoice(organisation=clinic, source=Source.DUES)
    course = make_late_invoice(organisation=clinic)
    public = make_late_invoice(organisation=hospital, source=Source.DUES)
    make_late_invoice(customer=Customer("OPCO", email="a@opco.invalid"))
    client = staff_client(Role.ACCOUNTANT)
    bulk_url = reverse("invoice:relancer_bulk")

    def get_ticks(url):
        rows = [row for group in client.get(url).context["groups"] for row in group["rows"]]
        return {row["reminder"].invoice: row["ticked"] for row in rows}

    assert get_ticks(f"{bulk_url}?source=dues") == {call: True, course: True, public: False}
    assert get_ticks(f"{bulk_url}?selected={public.pk}") == {public: False}
    assert get_ticks(reverse("invoice:relancer", args=[course.pk])) == {call: True, course: True}
    ticked = {"invoices": [call.pk, course.pk, public.pk]}
    assert "3 factures relancées" in client.post(bulk_url, ticked, follow=True).text
    assert "entre deux relances" in client.post(bulk_url, ticked).text
    assert Message.objects.filter(kind="finance.reminder").count() == 2


def test_training_manager_neither_sees_nor_reminds_dues(clinic, staff_client):
    call = make_late_invoice(organisation=clinic, source=Source.DUES)
    course = make_late_invoice(organisation=clinic)
    client = staff_client(Role.TRAINING_MANAGER)
    page = client.post(reverse("invoice:relancer", args=[course.pk]), {"invoices": [call.pk]}).text
    assert course.number in page and call.number not in page
    assert not Message.objects.filter(kind="finance.reminder").exists()

"""Tests of who is reminded of overdue invoices, and in how many e-mails."""

import pytest

from association.finance.models import FinanceSettings, Invoice
from association.finance.services.reminders import get_invoices_to_remind, prepare_reminders, send_reminders
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from tests.association.finance.factories import IBAN, reload_invoice, set_finance_settings
from tests.association.finance.rows import ago, create_invoice, create_line, create_payment
from tests.effects import record_effects
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]


@shared_fixture
def clinic():
    set_finance_settings()
    return OrganisationFactory(name="Clinique des Tilleuls", sector="private", email="a@tilleuls.invalid")


def get_doubts(*invoices):
    return [reminder.doubt for reminder in prepare_reminders(list(map(reload_invoice, invoices)))]


def test_public_body_is_reminded_of_the_deadline_that_runs_from_the_deposit(clinic):
    hospital = OrganisationFactory(sector="public", email="daf@ch.invalid")
    terms = {"organisation": hospital, "issued_on": ago(90), "due_on": ago(60)}
    late = create_invoice(deposited_on=ago(31), **terms)
    in_time = create_invoice(deposited_on=ago(30), **terms)
    rejected = create_invoice(rejected_on=ago(70), rejection_reason="Service inconnu", **terms)
    assert get_invoices_to_remind() == [late]
    for invoice in (in_time, rejected):
        with pytest.raises(BusinessRuleError, match="pas en retard"):
            send_reminders(invoices=[invoice])
    with record_effects() as effects:
        send_reminders(invoices=[late])
    assert french_date(ago(1)) in effects.messages[0].text


def test_imported_call_is_doubtful_and_that_of_a_public_body_is_to_issue_again(clinic):
    customers = [OrganisationFactory(sector="public"), clinic, None]
    calls = [create_invoice(organisation=row, number=f"H2020-000{n}") for n, row in enumerate(customers)]
    doubts = get_doubts(*calls)
    assert all("Appel importé" in doubt for doubt in doubts)
    assert ["Refaire" in doubt for doubt in doubts] == [True, False, False]


def test_customer_with_a_credit_is_doubtful(clinic):
    create_payment(organisation=clinic)
    in_credit, other = get_doubts(create_invoice(organisation=clinic), create_invoice())
    assert ("trop-perçu" in in_credit, other) == (True, "")


@pytest.mark.parametrize(
    ("label", "amount", "is_doubtful"),
    [
        ("VIR TRESORERIE F2026-0007", 400, True),
        ("VIR CLINIQUE DES TILLEULS", 400, True),
        ("VIR SCI TILLEULS", 900, True),
        ("VIR SCI TILLEULS", 400, False),
        ("VIR LOYER", 7, False),
    ],
)
def test_invoice_is_doubtful_while_a_transfer_that_names_it_waits(clinic, label, amount, is_doubtful):
    invoice = create_invoice(900, organisation=clinic, number="F2026-0007")
    create_line(amount, label)
    doubt, other = get_doubts(invoice, create_invoice(900))
    assert ("rapprochement bancaire" in doubt, other) == (is_doubtful, "")


def test_credit_that_names_nobody_makes_doubtful_each_debt_of_its_amount(clinic):
    other_clinic = OrganisationFactory(name="Clinique des Ormes", sector="private")
    call = create_invoice(1200, organisation=clinic)
    same_amount = create_invoice(1200)
    other_amount = create_invoice(1201)
    halves = [create_invoice(400, organisation=other_clinic) for _ in range(2)]
    issued_since = create_invoice(1200, issued_on=ago(2))
    create_line(1200, "VIR DDFIP MANDAT 1234", booked_on=ago(3))
    create_line(800, "REMISE CHEQUE")
    doubts = get_doubts(call, same_amount, *halves, other_amount, issued_since)
    assert ["payeur est inconnu" in doubt for doubt in doubts] == [True, True, True, True, False, False]


def test_transfer_that_is_already_entered_or_ignored_makes_no_invoice_doubtful(clinic):
    invoice = create_invoice(900, organisation=clinic, pk=700)
    create_payment(create_invoice(organisation=clinic), organisation=clinic, pk=700)
    create_line(100, "VIR CLINIQUE DES TILLEULS")
    create_line(900, invoice.number, is_ignored=True)
    assert get_doubts(invoice) == [""]


def test_reminder_is_refused_without_an_address_or_within_the_delay(clinic):
    due = create_invoice(organisation=clinic, reminded_on=ago(21))
    early = create_invoice(organisation=clinic, reminded_on=ago(20))
    postal = create_invoice()
    create_invoice(organisation=clinic, due_on=today())
    reminders = prepare_reminders([due, early, postal])
    assert [row.recipients for row in reminders] == [clinic.email, clinic.email, ""]
    assert [row.refusal[:11] for row in reminders] == ["", "Une relance", "Aucune adre"]
    assert get_invoices_to_remind() == [due, postal]


def test_debtor_gets_one_email_but_an_invoice_keeps_its_own_address(clinic):
    call = create_invoice(900, organisation=clinic, source="dues")
    course = create_invoice(100, organisation=clinic)
    create_payment(course, amount=40)
    apart = create_invoice(organisation=clinic, email="rh@tilleuls.invalid")
    unticked = create_invoice(organisation=clinic)
    with record_effects() as effects:
        assert send_reminders(invoices=[call, course, apart]) == 2
    assert effects.emails == [("finance.reminder", clinic.email), ("finance.reminder", apart.email)]
    assert effects.actions == ["finance.remind"] * 3
    grouped, single = effects.messages
    assert all(text in grouped.text for text in (call.number, course.number, "960,00", IBAN))
    assert (grouped.attachments.count(), apart.number in grouped.text) == (2, False)
    assert call.number not in single.text
    assert list(Invoice.objects.exclude(reminded_on=today())) == [unticked]


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"total": 0}, "pas en retard"),
        ({"reminded_on": today()}, "deux relances"),
        ({"organisation": None}, "Aucune adresse"),
    ],
)
def test_nothing_is_sent_if_one_invoice_cannot_be_reminded(clinic, fields, message):
    FinanceSettings.objects.update(reminder_days=0)
    invoices = [create_invoice(organisation=clinic), create_invoice(**{"organisation": clinic} | fields)]
    with record_effects() as effects, pytest.raises(BusinessRuleError, match=message):
        send_reminders(invoices=invoices)
    assert (effects.actions, effects.emails) == ([], [])


def test_reminder_needs_a_way_to_pay_and_a_day_after_the_deadline(clinic):
    invoice = create_invoice(organisation=clinic)
    with pytest.raises(BusinessRuleError, match="pas en retard"):
        send_reminders(invoices=[invoice], on=ago(1))
    FinanceSettings.objects.update(iban="")
    with pytest.raises(BusinessRuleError, match="comment payer"):
        send_reminders(invoices=[invoice])

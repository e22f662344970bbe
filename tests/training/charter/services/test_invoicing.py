"""Invoicing a funding line, and how the line and the public register then follow the ledger."""

from decimal import Decimal

import pytest
from dateutil.relativedelta import relativedelta

from association.finance.journal.models import JournalLine
from association.finance.models import Invoice
from association.finance.rules import Source
from association.finance.services.deletion import delete_invoices
from association.finance.services.invoices import Customer, issue_credit_note, write_off
from association.finance.services.payments import cancel_payment, refund_payment
from cms.core.dated import today
from cms.core.french import euros
from cms.core.modules import Module
from tests import factories
from tests.association.finance.factories import make_invoice, pay, reload_invoice, set_finance_settings
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture
from tests.training.factories import (
    add_funding_line,
    create_course,
    create_funder,
    create_session,
    publish_next_charter,
    publish_with_charter,
)
from tests.training.rows import refused, reload, update
from training.catalogue.services import update_session_dates
from training.charter import register
from training.charter.backoffice.course_part import CharterPart
from training.charter.backoffice.payments import describe_payment
from training.charter.ledger import get_signed_line
from training.charter.models import FundingInvoice, FundingLine
from training.charter.services import funding, invoicing, received
from training.charter.services.content import get_year_funding, latest_charter
from training.quality.yearly_figures import get_funder_revenue

ADDRESS = "4 rue des Fioles\n69007 Lyon"
SIRET = "35600000000048"


@shared_fixture
def stand():
    """The signed and published line of a stand at 2,400 €."""
    set_finance_settings()
    funder = update(create_funder(), address=ADDRESS)
    charter = publish_with_charter(create_course(), payers=[funder], given=2400)
    return update(charter.lines.get(), category="stand", purpose="Stand de 6 m²")


def read_register():
    """Return the euros invoiced, received and counted for the only line of the register."""
    [line] = register.RegisterSearch({}).lines
    [in_back_office] = get_year_funding(latest_charter(FundingLine.objects.first().charter.course))
    assert Decimal(in_back_office["counted"]) == line.counted
    return line.ledger.invoiced if line.ledger else None, line.received, line.counted


def read_notices(line, user):
    return " ".join(notice.text for notice in CharterPart(line.charter.course, user).get_invoice_notices())


def issue_by_hand(amount, name="LABORATOIRE EXEMPLE SAS"):
    return make_invoice(amount, customer=Customer(name, ADDRESS), source=Source.OTHER)


def test_invoice_comes_to_the_signed_sum_once_and_leaves_the_charter_as_signed(stand, manager):
    set_finance_settings(event_vat="full", vat_number="FR44732829320")
    signed = stand.charter
    with record_effects() as effects:
        invoice = invoicing.invoice_line(line=stand, email="compta@labo.invalid", user=manager)
    invoice = Invoice.objects.for_staff(manager).get(funding__line=stand)
    assert (invoice.total, invoice.net, invoice.vat) == (2400, 2000, 400)
    assert (invoice.customer_name, invoice.customer_address) == ("Laboratoire Exemple", ADDRESS)
    assert (invoice.subject, invoice.lines.get().label) == (signed.course.title, "Stand : Stand de 6 m²")
    assert (effects.actions, effects.emails) == (
        ["finance.issue", "charter.invoice_line"],
        [("finance.invoice", "compta@labo.invalid")],
    )
    with refused("déjà facturé"):
        invoicing.invoice_line(line=stand)
    pay(invoice)
    assert (reload(signed).content, reload(signed).received) == (signed.content, {})


def test_register_follows_part_payment_returned_payment_and_loss(stand, disable_modules):
    assert read_register() == (None, None, 2400)
    invoice = invoicing.invoice_line(line=stand)
    assert read_register() == (2400, 0, 2400)
    assert len(get_funder_revenue(stand.charter.year).promised) == 1
    pay(invoice, amount=1000)
    rest = pay(invoice)
    assert read_register() == (2400, 2400, 2400)
    cancel_payment(payment=rest, reason="Chèque rejeté")
    write_off(invoice=invoice, reason="Liquidation")
    disable_modules(Module.BILLING)
    assert read_register() == (2400, 1000, 2400)
    assert sum(get_funder_revenue(stand.charter.year).received.values()) == 1000


def test_withdrawn_line_counts_until_its_money_is_refunded(stand, manager):
    invoice = invoicing.invoice_line(line=stand)
    payment = pay(invoice)
    charter = funding.remove_line(line=stand)
    issue_credit_note(invoice=invoice, reason="Stand annulé", amount=Decimal(400))
    publish_next_charter(charter.course)
    assert "financement retiré" in read_notices(stand, manager)
    with refused("retiré"):
        invoicing.invoice_line(line=stand)
    issue_credit_note(invoice=invoice, reason="Stand annulé")
    assert read_register() == (0, 2400, 2400)
    refund_payment(payment=payment, amount=Decimal(2400), received_on=today())
    assert read_register() == (0, 0, 0)
    assert read_notices(stand, manager) == ""


def test_raised_line_is_invoiced_for_the_difference_once_signed(stand, manager):
    invoicing.invoice_line(line=stand, email="compta@labo.invalid", siret=SIRET)
    with refused("avenant signé"):
        invoicing.invoice_line(line=funding.change_line(line=stand, amount=Decimal(3000)))
    raised = publish_next_charter(stand.charter.course).lines.get()
    assert "Facturez le reste" in read_notices(stand, manager)
    with refused("vient de changer"):
        invoicing.invoice_line(line=raised, amount=Decimal(3000))
    second = invoicing.invoice_line(line=raised)
    assert (second.total, second.email, second.siret) == (600, "compta@labo.invalid", SIRET)
    assert read_register() == (3000, 0, 3000)


def test_corrected_invoice_replaces_the_old_one_and_takes_its_payment_even_under_a_new_name(stand):
    old = invoicing.invoice_line(line=stand)
    pay(old)
    update(stand.funder, name="Groupe Exemple")
    issue_credit_note(invoice=old, reason="Fusion")
    new = invoicing.invoice_line(line=stand)
    assert (new.customer_name, reload(old).replaced_by, reload_invoice(new).paid) == (
        "Groupe Exemple",
        new,
        2400,
    )
    assert read_register() == (2400, 2400, 2400)


@pytest.mark.parametrize(("typed", "unpaid", "paid"), [("2400.00", 0, 2400), ("3000.00", 600, 3000)])
def test_amount_typed_by_hand_only_adds_what_exceeds_the_invoice(stand, typed, unpaid, paid):
    update(stand.charter, received={stand.reference: typed})
    assert describe_payment(stand, get_signed_line(stand)).startswith(euros(Decimal(typed)))
    invoice = invoicing.invoice_line(line=stand)
    assert read_register() == (2400, unpaid, paid)
    pay(invoice)
    assert read_register() == (2400, paid, paid)


def test_payment_of_an_invoice_is_not_typed_by_hand(stand):
    invoicing.invoice_line(line=stand)
    options = {"charter": stand.charter, "source": "Relevé"}
    with refused("sur la facture"):
        received.record_received_amounts(received={stand.reference: 2400}, **options)
    assert received.record_received_amounts(received={stand.reference: 2500}, **options).received_pending


def test_tied_invoice_is_income_of_the_year_of_its_line(stand):
    update(stand.charter, year=today().year + 1)
    deferred = JournalLine.objects.filter(role="deferred_income", entry__booked_on=today())
    invoice = issue_by_hand(2400)
    invoicing.tie_invoice(invoice=invoice, line=stand)
    assert sum(line.amount for line in deferred.all()) == -2400
    invoicing.untie_invoice(invoice=invoice)
    assert sum(line.amount for line in deferred.all()) == 0


def postpone(session):
    session.slots.update(day=today() + relativedelta(years=1))
    update_session_dates(session)


def test_income_follows_an_event_once_its_last_session_leaves_the_year(stand):
    first, last = (create_session(stand.charter.course, days=0) for _ in range(2))
    invoice = invoicing.invoice_line(line=stand)
    postpone(first)
    assert reload(invoice).income_year == today().year
    postpone(last)
    income = JournalLine.objects.filter(role="training", entry__booked_on__year=today().year + 1)
    assert (reload(invoice).income_year, income.get().amount) == (today().year + 1, -invoice.net)


def test_line_invoiced_after_a_postponement_is_income_of_the_new_year(stand):
    postpone(create_session(stand.charter.course, days=0))
    assert invoicing.invoice_line(line=stand).income_year == today().year + 1


def test_free_invoice_is_tied_and_its_other_amount_shows(stand, manager):
    issue_by_hand(50, "Imprimerie Dupont")
    assert read_notices(stand, manager) == ""
    invoice = issue_by_hand(4200)
    assert "facture libre" in read_notices(stand, manager)
    assert invoice.number not in read_notices(stand, manager)
    with record_effects() as effects:
        invoicing.tie_invoice(invoice=invoice, line=stand)
        with refused("déjà rattachée"):
            invoicing.tie_invoice(invoice=invoice, line=stand)
        assert read_register() == (4200, 0, 4200)
        assert "Créez un avoir" in read_notices(stand, manager)
        invoicing.untie_invoice(invoice=invoice)
    assert (effects.actions, effects.emails) == (["charter.tie_invoice", "charter.untie_invoice"], [])
    assert read_register() == (None, None, 2400)
    with refused("aucun financement"):
        invoicing.untie_invoice(invoice=invoice)
    with refused("facture libre"):
        invoicing.untie_invoice(invoice=invoicing.invoice_line(line=stand))


def test_agency_keeps_the_credit_of_its_own_invoice(stand):
    old = issue_by_hand(2400, "Agence Congrès")
    invoicing.tie_invoice(invoice=old, line=stand)
    pay(old)
    issue_credit_note(invoice=old, reason="Erreur de client")
    new = invoicing.invoice_line(line=stand)
    assert (new.customer_name, reload_invoice(new).paid) == ("Laboratoire Exemple", 0)


def test_cancelled_event_asks_for_a_credit_note(stand, manager):
    session = create_session(stand.charter.course)
    invoicing.invoice_line(line=stand)
    assert read_notices(stand, manager) == ""
    update(session, cancelled_on=today(), cancellation_reason="Grève")
    assert "dates sont annulées" in read_notices(stand, manager)


def test_funder_that_is_on_file_is_invoiced_on_its_own_account(stand):
    organisation = factories.OrganisationFactory(siret=SIRET)
    update(stand.funder, siren=SIRET[:9])
    assert invoicing.invoice_line(line=stand).organisation == organisation


def test_missing_address_is_asked_once_and_a_gift_bears_no_vat(stand):
    update(stand.funder, address="", siren="732829320")
    stand = update(stand, category="grant")
    for values, words in (
        ({}, "adresse postale"),
        ({"customer_address": ADDRESS, "siret": SIRET}, "SIREN"),
        ({"customer_address": ADDRESS, "vat_regime": "full"}, "n° de TVA"),
    ):
        with refused(words):
            invoicing.invoice_line(line=stand, **values)
    assert invoicing.invoice_line(line=stand, customer_address=ADDRESS).vat_regime == "outside"
    assert reload(stand.funder).address == ADDRESS


def test_grant_and_its_credit_note_are_not_booked_as_sales(stand):
    invoice = invoicing.invoice_line(line=update(stand, category="grant"))
    issue_credit_note(invoice=invoice, reason="Réduction", amount=Decimal(400), send=False)
    income = JournalLine.objects.filter(account__startswith="7").order_by("pk")
    assert list(income.values_list("account", "amount")) == [("740000", -2400), ("740000", 400)]


def test_unsigned_line_gift_in_kind_and_seats_are_not_invoiced(stand):
    with refused("pas encore signé"):
        invoicing.invoice_line(line=add_funding_line(stand.charter.course, stand.funder))
    with refused("places"):
        invoicing.invoice_line(line=update(stand, category="registration"))
    with refused("en nature"):
        invoicing.invoice_line(line=update(stand, in_kind=True))
    assert not Invoice.objects.exists()


def test_amount_noted_for_an_expiring_invoice_is_not_added_to_its_payments(stand):
    invoice = invoicing.invoice_line(line=stand)
    pay(invoice, amount=1500)
    before = read_register()
    invoicing.keep_received_amounts([invoice.pk])
    stand.charter.refresh_from_db()
    assert stand.charter.received == {str(stand.reference): "1500.00"}
    assert read_register()[1] == before[1] == 1500


def test_register_keeps_what_was_received_when_the_invoice_expires(stand):
    pay(invoicing.invoice_line(line=stand), amount=1500)
    delete_invoices(Invoice.objects.all())
    assert not FundingInvoice.objects.exists()
    assert read_register() == (None, 1500, 2400)

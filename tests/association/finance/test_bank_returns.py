"""Tests of returns, cancelled lines, fees and grouped deposits, from the statement to the journal."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.db.models import Sum

from association.finance.bank import services
from association.finance.bank.backoffice import ReconciliationView, pending_returns
from association.finance.bank.models import BankLine
from association.finance.bank.returns import find_origins, get_kind
from association.finance.bank.rules import Candidate, Kind, Transaction
from association.finance.bank.statement_import import ImportCounts, import_statement
from association.finance.journal.closing import OWED_REFUND, get_open_items
from association.finance.journal.models import JournalEntry, JournalLine
from association.finance.models import Payment
from association.finance.services.invoices import Customer
from association.finance.services.payments import cancel_payment, refund_payment
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import (
    make_bank_line,
    make_invoice,
    make_statement,
    pay,
    read_fec,
    reload_invoice,
)

pytestmark = pytest.mark.django_db


def ago(days):
    return today() - timedelta(days)


def bill(name="Clinique du Parc", amount=250):
    return make_invoice(amount, customer=Customer(name), on=ago(200))


def get_match(line):
    return services.match_lines([BankLine.objects.with_state().get(pk=line.pk)])[0]


def accept(line):
    services.reconcile(line=line, candidates=get_match(line).suggestions[0])


def get_balances():
    sums = JournalLine.objects.values_list("role").annotate(Sum("amount")).order_by()
    return {role: amount for role, amount in sums if amount and role.startswith(("bank", "deposit"))}


def get_bank_moves():
    return [row["Debit"] - row["Credit"] for row in read_fec() if row["CompteNum"] == "512000"]


def import_with_statuses(*statuses):
    rows = [f"{today()};CLINIQUE DU PARC;250;{status}" for status in statuses]
    return import_statement(content="\n".join(["Date;Libellé;Montant;Statut", *rows]).encode())


@pytest.mark.parametrize(
    ("label", "kind"),
    [
        ("CHÈQUE IMPAYÉ 1234567", Kind.RETURN),
        ("REJET VIR SEPA", Kind.RETURN),
        ("CHQ IMPAYE + FRAIS BANCAIRES", Kind.RETURN),
        ("*FRAIS SUR IMPAYE", Kind.FEE),
        ("COTISATION CARTE BUSINESS", Kind.FEE),
        ("FRAIS DE DEPLACEMENT DURAND", Kind.ORDINARY),
        ("CB SNCF ALLER-RETOUR", Kind.ORDINARY),
        ("PRLV COTISATION URSSAF", Kind.ORDINARY),
        ("IMPRIMERIE DU MIDI", Kind.ORDINARY),
    ],
)
def test_debit_is_known_by_its_words(label, kind):
    assert get_kind(Transaction(today(), Decimal(-1), label)) == kind


def test_debit_is_not_proposed_to_undo_money_received_after_it():
    origins = [Candidate(days, "", Decimal(250), ago(days), (), frozenset()) for days in (0, 1)]
    assert find_origins(Transaction(ago(1), Decimal(-250), "IMPAYE"), origins) == origins[1:]


@pytest.mark.parametrize("label", ["RETOUR DE FONDS {}", "IMPAYE", "DEBIT {}", "VIR CLINIQUE DU PARC"])
def test_credit_returned_in_the_same_file_settles_nothing(label):
    invoice = bill()
    content = make_statement(
        (f"VIR CLINIQUE DU PARC {invoice.number}", 250), (label.format(invoice.number), -250)
    )
    assert import_statement(content=content) == ImportCounts(new=1, returns=1)
    credit, debit = BankLine.objects.order_by("pk")
    assert not get_match(credit).is_exact
    accept(debit)
    assert import_statement(content=content) == ImportCounts(known=2)
    assert (BankLine.objects.pending().count(), reload_invoice(invoice).outstanding, get_balances()) == (
        0,
        250,
        {},
    )
    assert get_bank_moves() == [250, -250]
    services.reopen_line(line=credit)
    assert (BankLine.objects.pending().count(), get_bank_moves()) == (2, [250, -250, -250, 250])


def test_return_months_later_cancels_the_payment_on_its_day():
    invoice = bill()
    other = bill("CH Dax")
    for paid in (invoice, other):
        accept(make_bank_line(f"VIR {paid.number}", 250, on=ago(150)))
    debit = make_bank_line("RETOUR VIR CLINIQUE DU PARC", -250, on=ago(3))
    assert (pending_returns(None).count, len(get_match(debit).suggestions)) == (1, 1)
    accept(debit)
    assert (debit.payments.get().cancelled_on, reload_invoice(invoice).outstanding) == (ago(3), 250)
    assert (BankLine.objects.pending().count(), get_balances()) == (0, {"bank": 250})
    with pytest.raises(BusinessRuleError, match="déjà rapprochée"):
        services.reconcile(line=debit, candidates=(), fee=Decimal(250))
    assert get_match(make_bank_line(f"VIR {invoice.number}", 250)).is_sure


def test_unpaid_cheque_points_at_its_deposit_then_at_recent_cheques():
    for name, means, days in [("Avril", "other", 180), ("Glénans", "cheque", 180), ("Virée", "transfer", 5)]:
        pay(bill(name), means=means, received_on=ago(days))
    make_bank_line("VIR SEPA CLINIQUE DU GRAND LARGE", 250, on=ago(11))
    line = make_bank_line("REMISE CHEQUES N 004512 2 CHQ", 500, on=ago(8))
    debit = make_bank_line("CHEQUE IMPAYE N 7712345 PROVISION INSUFFISANTE", -250)
    bill("2 a Rue André Morin"), bill("Noé")
    transfer, deposit, returned = ReconciliationView().rows
    assert (transfer.match.is_contested, transfer.holds_return, deposit.holds_return) == (False, False, True)
    assert (returned.deposits, returned.choices, deposit.choices) == ([line], [], [])

    services.reconcile(
        line=line, candidates=[row for row in services.get_candidates([line]) if not row.is_payment]
    )
    pay(bill("Léa"), means="cheque", received_on=ago(20))
    pay(bill("Inconnu"), means="other", received_on=ago(1))
    returned = ReconciliationView().rows[-1]
    assert [item.names[0] for (item,) in returned.match.suggestions][2:] == ["Léa", "Inconnu"]
    assert (returned.line, returned.deposits) == (debit, []) and "Léa, chèque, 250" in returned.choices[2][1]
    named = make_bank_line("CHEQUE IMPAYE GLENANS SANS PROVISION", -250)
    assert get_match(named).suggestions[0][0].names[0] == "Glénans"


def test_cheque_entered_by_hand_is_cancelled_and_its_deposit_does_not_pay_again():
    invoice = bill()
    payment = pay(invoice, received_on=ago(9))
    credit = make_bank_line(f"REMISE CHEQUE {invoice.number}", 250, on=ago(7))
    debit = make_bank_line(f"CHEQUE IMPAYE {invoice.number}", -250)
    assert [item.number for (item,) in get_match(debit).suggestions] == [payment.number]
    accept(debit)
    accept(credit)
    assert (BankLine.objects.pending().count(), reload_invoice(invoice).outstanding, get_balances()) == (
        0,
        250,
        {},
    )


@pytest.mark.parametrize(
    "label",
    ["VIR SEPA SALAIRE DURAND", "VIR LOYER CLINIQUE DU PARC", "PRLV IMPRIMEUR F2020-0999", "CHEQUE 1234567"],
)
def test_ordinary_debit_of_the_same_amount_is_not_stored(label):
    make_bank_line("VIR SEPA CLINIQUE DU PARC", 250)
    assert import_statement(content=make_statement((label, -250))) == ImportCounts(debits=1)
    assert BankLine.objects.count() == 1


def test_line_is_imported_once_booked_and_becomes_a_task_once_cancelled():
    invoice = bill()
    assert import_with_statuses("En cours", "Annulé") == ImportCounts(unbooked=2)
    assert import_with_statuses("Exécuté", "Annulé") == ImportCounts(new=1, unbooked=1)
    assert import_with_statuses("Exécuté", "Annulé") == ImportCounts(known=1, unbooked=1)
    accept(BankLine.objects.get())
    assert import_with_statuses("Annulé") == ImportCounts(returns=1)
    assert import_with_statuses("Annulé") == ImportCounts(known=1)
    accept(BankLine.objects.pending().get())
    assert reload_invoice(invoice).outstanding == 250


def test_return_of_an_imported_payment_reaches_the_accountant():
    invoice = make_invoice(250, customer=Customer("Clinique du Parc"), on=ago(200), imported=True)
    pay(invoice, received_on=ago(20), imported=True, means="cheque")
    accept(make_bank_line("CHEQUE IMPAYE CLINIQUE DU PARC", -250))
    rows = [(row["JournalCode"], row["CompteNum"], row["Debit"] - row["Credit"]) for row in read_fec()]
    assert rows == [("BQ", "411000", 250), ("BQ", "512000", -250)]


def test_imported_payment_of_a_call_that_version_1_0_exported_is_exported():
    invoice = make_invoice(imported=True)
    JournalEntry.objects.update(journal="VE")
    assert JournalEntry.objects.get(reference=pay(invoice, imported=True).number).journal == "BQ"


def test_refund_of_a_returned_payment_is_owed_until_a_new_payment_covers_it():
    invoice = bill()
    payment = pay(invoice, amount=300, received_on=ago(20), means="cheque")
    refund = refund_payment(payment=payment, amount=Decimal(50), received_on=ago(10))
    accept(make_bank_line("CHEQUE IMPAYE CLINIQUE DU PARC", -300))
    assert get_balances() == {"bank": -50} and reload_invoice(invoice).outstanding == 250
    pay(invoice)
    assert [(item.age, item.amount) for item in get_open_items(today())] == [(OWED_REFUND, 50)]
    last = pay(invoice, amount=50)
    assert get_open_items(today()) == [] and not Payment.objects.unallocated()
    cancel_payment(payment=refund, reason="Erreur")
    assert [(item.number, item.amount) for item in get_open_items(today())] == [(last.number, -50)]


@pytest.mark.parametrize(
    ("labels", "days", "returns"),
    [
        (["VIR CLINIQUE DU PARC REMBOURSEMENT {}"], 2, 0),
        (["REMBOURSEMENT {}"], 2, 0),
        (["VIR CLINIQUE DU PARC"], 2, 0),
        (["VIR CLINIQUE DU PARC"], 20, 1),
        (["VIR CLINIQUE DU PARC", "DEBIT CLINIQUE DU PARC"], 2, 1),
        (["CHEQUE IMPAYE CLINIQUE DU PARC"], 2, 1),
        (["DEBIT {}"], 2, 1),
    ],
)
def test_recorded_refund_explains_one_debit_that_is_not_called_a_return(labels, days, returns):
    invoice = bill()
    _, second = (pay(invoice, amount=250, received_on=ago(30)) for _ in range(2))
    refund_payment(payment=second, amount=Decimal(250), received_on=ago(days))
    content = make_statement(*((label.format(invoice.number), -250) for label in labels))
    assert import_statement(content=content).returns == returns


@pytest.mark.parametrize(
    ("label", "amount", "is_reconciled", "charges"),
    [
        ("IMPAYE {}", -265, True, "plus 15,00"),
        ("RETOUR VIR CLINIQUE DU PARC FRAIS DEDUITS", -235, True, "moins 15,00"),
        ("RETOUR VIR CLINIQUE DU PARC FRAIS INCLUS", -265, False, "plus 15,00"),
    ],
)
def test_return_with_charges_is_proposed_and_is_one_line(rf, label, amount, is_reconciled, charges):
    invoice = bill()
    pay(bill("CH Dax"))
    credit = make_bank_line(f"VIR CLINIQUE DU PARC {invoice.number}", 250)
    if is_reconciled:
        accept(credit)
    make_bank_line(label.format(invoice.number), amount)
    view = ReconciliationView()
    row = view.rows[-1]
    [(value, text)] = row.choices
    assert charges in text
    view.request = rf.post("/", {row.field_name: value})
    view.request.user = None
    view.apply_decision(row)
    assert (BankLine.objects.pending().count(), reload_invoice(invoice).outstanding) == (0, 250)
    assert get_bank_moves() == [250, 250, amount]
    assert get_balances() == {"bank": 500 + amount, "bank_fee": -amount - 250}


@pytest.mark.parametrize(("amount", "count"), [(-300, 1), (-301, 0), (-235, 0)])
def test_return_that_names_nobody_may_only_add_small_charges(amount, count):
    pay(bill(), means="cheque")
    assert len(get_match(make_bank_line("CHEQUE IMPAYE 1234567", amount)).suggestions) == count

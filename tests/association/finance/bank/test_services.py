"""Tests of the services that turn the lines of a statement into payments, cancellations and fees."""

from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps

from association.finance.bank import services
from association.finance.bank.rules import Candidate
from association.finance.journal.models import JournalEntry, JournalLine
from association.finance.journal.posting import post_entry, reverse_entry
from association.finance.models import MAX_AMOUNT, BankLine, Payment
from association.finance.services.invoices import Customer
from association.finance.services.payments import cancel_payment
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.finance.factories import make_invoice, pay
from tests.association.finance.rows import (
    ago,
    create_invoice,
    create_line,
    create_payment,
    get_balances,
    get_shares,
    reload_line,
)
from tests.effects import record_effects
from tests.factories import OrganisationFactory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def invoices():
    """Léa and Noé each owe 100 €."""
    return [make_invoice(100, customer=Customer(name), on=ago(50)) for name in ("Léa", "Noé")]


@shared_fixture
def cheques(invoices):
    return [pay(invoice, amount=100, received_on=ago(5), means="cheque") for invoice in invoices]


def as_candidate(record):
    """Return an invoice, a payment or a credit as it was when the page was shown."""
    amount = getattr(record, "total", None) or record.amount
    day = getattr(record, "received_on", None) or getattr(record, "booked_on", ago(50))
    return Candidate(record.pk, "", Decimal(amount), day, (), frozenset(), isinstance(record, Payment))


def reconcile(line, *records, fee=0):
    services.reconcile(line=line, candidates=list(map(as_candidate, records)), fee=Decimal(fee))


def get_numbers(candidates):
    return {item.number for item in candidates}


def get_cash():
    return {role: amount for role, amount in get_balances().items() if role not in ("customer", "training")}


def get_bank_moves():
    return list(JournalLine.objects.filter(role="bank").values_list("amount", flat=True))


def hold_cards(amount, days_ago, journal="BQ"):
    """Post what HelloAsso received or, if the amount is negative, gave back."""
    debits = {"card": Decimal(amount), "other": Decimal(-amount)}
    return post_entry(journal=journal, on=ago(days_ago), reference="R", label="Carte", debits=debits)


def test_candidates_are_the_unpaid_or_quoted_invoices_and_the_recent_payments_without_a_credit():
    unpaid = create_invoice()
    quoted = create_invoice(0)
    create_invoice(0)
    recent = create_payment(received_on=ago(55))
    returned = create_payment(cancelled_on=today())
    create_line(-100, payments=[returned])
    create_line(100, payments=[create_payment()])
    create_payment(received_on=ago(56))
    create_payment(cancelled_on=today())
    create_payment(refunded_payment=recent)
    create_payment(means="helloasso")
    lines = [create_line(5, quoted.number), create_line(5, booked_on=ago(10))]
    assert get_numbers(services.get_candidates(lines)) == get_numbers([unpaid, quoted, recent, returned])
    assert services.get_candidates([]) == []


def test_payment_is_known_by_the_names_of_its_customer_and_by_the_means_that_the_bank_gave():
    clinic = OrganisationFactory(name="SA PARC", display_name="Clinique du Parc")
    create_line(100, "REMISE CHEQUE", payments=[create_payment(organisation=clinic, means="other")])
    create_payment(means="card", received_on=ago(1))
    assert [(item.names, item.means) for item in services.get_origins()] == [
        (("OPCO Santé", "Clinique du Parc", "SA PARC"), "cheque"),
        (("OPCO Santé",), "card"),
    ]


def test_debit_may_undo_the_smaller_sums_of_two_years_up_to_its_day_those_of_its_means_first():
    cheque = create_payment(amount=10, received_on=ago(730), means="cheque")
    transfer = create_payment(received_on=ago(2))
    credit = create_line(50, booked_on=ago(3))
    create_payment(received_on=ago(731))
    create_payment(received_on=ago(1))
    create_payment(amount=101, received_on=ago(2))
    create_line(101, booked_on=ago(3))
    choices = services.get_origin_choices(create_line(-100, "CHEQUE IMPAYE", booked_on=ago(2)))
    assert [item.number for item in choices] == [cheque.number, transfer.number, f"RB{credit.pk}"]


def test_refunds_that_may_explain_a_debit_stand_and_have_its_amount():
    payment = create_payment()
    refund = create_payment(refunded_payment=payment)
    create_payment(refunded_payment=payment, amount=99)
    create_payment(refunded_payment=payment, cancelled_on=today())
    assert get_numbers(services.get_refunds([Decimal(100)])) == {refund.number}


def test_credit_is_not_sure_if_its_payment_was_cancelled_or_a_return_may_undo_it():
    sure, cancelled, quoted, mirrored = (create_invoice(total) for total in (100, 200, 300, 400))
    lines = [
        create_line(110, sure.number, payments=[create_payment(amount=10)]),
        create_line(200, cancelled.number, payments=[create_payment(cancelled_on=today())]),
        create_line(300, quoted.number),
        create_line(400, f"DURAND {mirrored.number}"),
    ]
    create_line(-900, f"IMPAYE {quoted.number}")
    create_line(-400, "RETOUR DURAND")
    matches = services.match_lines(lines)
    assert [match.is_sure for match in matches] == [True, False, False, False]
    assert [match.is_contested for match in matches] == [False, False, True, True]


def test_credit_that_the_bank_calls_a_return_is_still_matched_with_invoices():
    invoice = create_invoice()
    [match] = services.match_lines([create_line(100, invoice.number, kind="return")])
    assert get_numbers(match.suggestions[0]) == {invoice.number}


def test_each_return_is_matched_with_what_it_may_undo_give_or_take_the_charges_and_a_fee_with_nothing():
    small = create_payment(amount=90, customer_name="Durand")
    large = create_payment(amount=510, customer_name="Martin")
    lines = [
        create_line(-100, "IMPAYE DURAND"),
        create_line(-500, "IMPAYE MARTIN"),
        create_line(-90, "FRAIS DURAND", kind="fee"),
    ]
    suggested = [[item.number for (item,) in match.suggestions] for match in services.match_lines(lines)]
    assert suggested == [[small.number], [large.number], []]


def test_credit_becomes_a_payment_once(invoices):
    line = create_line(120, "REMISE CHEQUE LEA", booked_on=ago(2))
    with record_effects() as effects:
        reconcile(line, invoices[0])
    payment = line.payments.get()
    assert (payment.amount, payment.received_on, payment.means) == (120, ago(2), "cheque")
    assert (payment.reference, get_shares(payment)) == (line.label, {invoices[0]: 100})
    assert not JournalLine.objects.filter(role="deposit").exists()
    assert effects.actions == ["finance.record", "finance.allocate", "finance.reconcile"]
    assert effects.emails == []
    with pytest.raises(BusinessRuleError, match="déjà rapprochée"):
        reconcile(line, invoices[1])


def test_credit_of_several_customers_is_one_line_of_the_bank_and_no_receipt_names_the_others(invoices):
    line = create_line(200, "LEA ET NOE")
    reconcile(line, *invoices)
    assert list(line.payments.values_list("amount", "reference", "means")) == [(100, "", "transfer")] * 2
    assert (get_bank_moves(), get_cash()) == ([200], {"bank": 200})


def test_credit_net_of_a_fee_settles_the_invoice_and_reopening_it_reverses_only_the_fee(invoices):
    other = create_line(50, fee=1)
    line = create_line(97, "LEA")
    reconcile(line, invoices[0], fee=3)
    assert list(line.payments.values_list("amount", "reference")) == [(100, "")]
    assert (get_cash(), reload_line(line).remainder) == ({"bank": 97, "bank_fee": 3}, 0)
    with record_effects() as effects:
        services.reopen_line(line=line)
    assert (get_cash(), reload_line(line).remainder, reload_line(other).fee) == ({"bank": 100}, 97, 1)
    assert (effects.actions, Payment.objects.received().count()) == (["finance.reopen_line"], 1)


@pytest.mark.parametrize(
    ("amount", "count", "fee", "message"),
    [
        (150, 2, 0, "plusieurs clients"),
        (97, 1, 2, "il faut 99"),
        (101, 1, -1, "pas possibles"),
        (-10, 0, 11, "pas possibles"),
        (-49, 1, -51, "pas possibles"),
        (-90, 1, 0, "il faut 90"),
        (MAX_AMOUNT + 1, 1, 0, "ne peut pas dépasser"),
    ],
)
def test_amounts_that_do_not_add_up_are_refused(invoices, amount, count, fee, message):
    with pytest.raises(BusinessRuleError, match=message):
        reconcile(create_line(amount), *invoices[:count], fee=fee)


def test_line_of_the_future_is_refused(invoices):
    with pytest.raises(BusinessRuleError, match="futur"):
        reconcile(create_line(100, booked_on=ago(-1)), invoices[0])


def test_fee_completes_a_credit_that_is_short_of_a_payment_entered_by_hand(cheques):
    reconcile(create_line(97), cheques[0], fee=3)
    assert get_cash() == {"bank": 197, "bank_fee": 3}


def test_payment_entered_by_hand_is_linked_without_a_new_entry(cheques):
    line = create_line(100)
    reconcile(line, cheques[0])
    assert (list(line.payments.all()), get_bank_moves()) == (cheques[:1], [100, 100])


def test_deposit_groups_the_payments_entered_by_hand_in_one_line_of_the_bank(cheques):
    reconcile(create_line(200), *cheques)
    assert (get_bank_moves(), get_cash()) == ([100, 100, -200, 200], {"bank": 200})


def test_choice_is_refused_if_it_has_changed_or_exceeds_the_credit(invoices, cheques):
    for amount, records, message in (
        (100, [invoices[0]], "vient de changer"),
        (99, [cheques[0]], "dépasse le montant"),
        (100, [cheques[0], create_invoice()], "dépasse le montant"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            reconcile(create_line(amount), *records)


def test_return_cancels_its_payment_on_its_day_and_never_a_later_one(cheques):
    with pytest.raises(BusinessRuleError, match="après lui"):
        reconcile(create_line(-200, booked_on=ago(6)), cheques[0], create_payment(received_on=ago(9)))
    line = create_line(-100, booked_on=ago(5))
    with record_effects() as effects:
        reconcile(line, cheques[0])
    assert list(Payment.objects.filter(cancelled_on=ago(5))) == list(line.payments.all()) == cheques[:1]
    assert (get_cash(), JournalLine.objects.filter(role="deposit").exists()) == ({"bank": 100}, False)
    assert (effects.actions, effects.emails) == (["finance.cancel"] * 2 + ["finance.reconcile"], [])


@pytest.mark.parametrize(("amount", "count", "fee"), [(-115, 1, 15), (-50, 1, -50), (-200, 2, 0)])
def test_return_with_charges_or_of_several_payments_is_one_line_of_the_bank(cheques, amount, count, fee):
    line = create_line(amount)
    reconcile(line, *cheques[:count], fee=fee)
    assert (get_bank_moves(), reload_line(line).remainder) == ([100, 100, amount], 0)
    assert (get_cash().get("bank_fee", 0), "deposit" in get_cash()) == (fee, False)


def test_return_undoes_a_credit_that_no_payment_records_until_that_credit_is_reopened():
    credit = create_line(100, booked_on=ago(3))
    debit = create_line(-115)
    reconcile(debit, credit, fee=15)
    assert list(BankLine.objects.exclude(returned_line=None)) == [debit]
    assert (get_bank_moves(), get_cash()) == ([100, -115], {"bank": -15, "bank_fee": 15})
    services.reopen_line(line=credit)
    assert (BankLine.objects.pending().count(), get_cash()) == (2, {})


def test_return_undoes_one_whole_credit_at_most():
    with pytest.raises(BusinessRuleError, match="un seul encaissement"):
        reconcile(create_line(-200), create_payment(), create_line(100))
    with pytest.raises(BusinessRuleError, match="vient de changer"):
        reconcile(create_line(-100), create_line(100, payout=1))


def test_fee_is_posted_alone():
    line = create_line(-9, "FRAIS DE TENUE DE COMPTE", kind="fee")
    reconcile(line, fee=9)
    assert (get_cash(), reload_line(line).remainder) == ({"bank": -9, "bank_fee": 9}, 0)
    assert "(tenue de compte)" in JournalEntry.objects.get().label


def test_ignored_line_is_no_longer_pending():
    line = create_line(100)
    other = create_line(100)
    with record_effects() as effects:
        services.ignore_line(line=line)
    assert (list(BankLine.objects.pending()), effects.actions) == ([other], ["finance.ignore_line"])
    with pytest.raises(BusinessRuleError, match="déjà ignorée"):
        services.ignore_line(line=line)


def test_payout_moves_what_helloasso_held_to_the_bank_and_leaves_the_rest_pending():
    hold_cards(100, 0)
    line = create_line(130, "STRIPE HELLOASSO")
    other = create_line(80, "VIR ARS")
    assert [match.payout for match in services.match_lines([line, other])] == [100, 0]
    with record_effects() as effects:
        services.reconcile_payout(line=line)
    assert [reload_line(row).remainder for row in (line, other)] == [30, 80]
    assert (get_cash(), effects.actions) == ({"bank": 100, "other": -100}, ["finance.reconcile"])
    with pytest.raises(BusinessRuleError, match="Aucun paiement"):
        services.reconcile_payout(line=line)


def test_payout_is_at_most_its_line_and_what_was_held_on_its_day():
    hold_cards(500, 9, journal="HI")
    hold_cards(100, 5)
    hold_cards(40, 4)
    hold_cards(-90, 3)
    create_line(70, payout=70, booked_on=ago(5))
    lines = [
        create_line(amount, "HELLOASSO", booked_on=ago(days)) for amount, days in ((999, 5), (60, 5), (9, 6))
    ]
    assert list(map(services.get_payout, lines)) == [100, 60, 0]


@pytest.mark.parametrize(("paid_out", "expected"), [(100, 30), (150, 0)])
def test_payout_leaves_what_a_later_one_has_taken(paid_out, expected):
    hold_cards(100, 5)
    hold_cards(30, 4)
    reverse_entry(entry=hold_cards(-20, 3))
    create_line(paid_out, payout=paid_out)
    assert services.get_payout(create_line(100, "HELLOASSO", booked_on=ago(5))) == expected


def test_cash_stays_in_the_till_until_a_statement_shows_its_deposit(invoices):
    cash = pay(invoices[0], means="cash", received_on=ago(5))
    assert get_cash() == {"cash": 100}
    assert JournalLine.objects.get(role="cash").account == "530000"
    line = create_line(100, "VRST GAB 13/01/26 16H44")
    assert cash.number not in get_numbers(services.get_candidates([line]) + services.get_origins())
    services.reconcile_payout(line=line)
    assert (get_cash(), reload_line(line).remainder) == ({"bank": 100}, 0)
    services.reopen_line(line=line)
    assert get_cash() == {"cash": 100}
    cancel_payment(payment=cash, reason="Erreur de saisie")
    assert get_cash() == {}


@pytest.mark.parametrize(
    ("label", "payout"),
    [
        ("Versement d’espèces", 100),
        ("VERST ESP GAB 30/10/26", 100),
        ("VERSEMENT ESPECES F2027-0001", 0),
        ("VIR REMBOURSEMENT ESPECES", 0),
        ("ESP DU LAURAGAIS", 0),
    ],
)
def test_only_a_deposit_of_cash_empties_the_till(invoices, label, payout):
    pay(invoices[0], means="cash", received_on=ago(5))
    create_line(100, payout=100)  # A later payout of HelloAsso takes nothing from the till.
    assert services.get_payout(create_line(130, label, booked_on=ago(1))) == payout


def test_migration_gives_cash_its_means_and_leaves_the_journal_as_it_is(invoices):
    pay(invoices[0], means="other", reference="Espèces")
    pay(invoices[1], means="other", reference="Prélèvement")
    import_module("association.finance.migrations.0016_name_cash_payments").name_cash_payments(apps, None)
    assert set(Payment.objects.values_list("means", "reference")) == {("cash", ""), ("other", "Prélèvement")}
    assert get_cash() == {"bank": 200}

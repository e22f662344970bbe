"""Tests of the lines of a statement that may already have been imported."""

from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps

from association.finance.bank import services
from association.finance.bank.duplicates import find_possible_originals
from association.finance.bank.rules import Transaction, get_new_transactions
from association.finance.bank.statement_import import import_statement
from association.finance.models import BankLine
from tests.association.finance.factories import make_bank_line, make_invoice, make_statement
from tests.association.finance.rows import ago, create_line, create_payment

LABEL = "VIR SEPA CLINIQUE DES ORMEAUX F2027-0001"


def line(label=LABEL, days_ago=0, amount=200):
    return Transaction(ago(days_ago), Decimal(amount), label)


@pytest.mark.parametrize(
    ("new", "is_doubtful"),
    [
        (line("VIREMENT RECU DE CLINIQUE DES ORMEAUX MOTIF F2027-0001"), True),
        (line(days_ago=7), True),
        (line("VIR CLINIQUE DES ORME"), True),
        (line("VIREMENT"), True),
        (line(days_ago=8), False),
        (line(amount=201), False),
        (line("VIR SEPA CLINIQUE DES ORMEAUX F2027-0002"), False),
        (line("VIR SEPA CLINIQUE DES TILLEULS"), False),
        (line("REMISE CHEQUE"), False),
    ],
)
def test_same_amount_within_a_week_is_doubtful_unless_the_labels_disagree(new, is_doubtful):
    assert find_possible_originals([new], [], {7: line()}) == [7 if is_doubtful else None]


def test_stored_line_explains_one_line_of_a_statement():
    second = line(days_ago=2)
    assert find_possible_originals([second, second], [], {7: line()}) == [7, None]
    assert find_possible_originals([second], [line()], {7: line()}) == [None]


def test_line_of_another_format_that_quotes_another_invoice_is_new():
    other = line("VIR CLINIQUE DES TILLEULS F2027-0002")
    assert get_new_transactions([other], [], [line()]) == [other]


@pytest.mark.django_db
def test_reworded_transfer_is_not_a_sure_match_for_the_rest_of_its_invoice():
    invoice = make_invoice(400, on=ago(30))
    first = make_bank_line(f"VIR SEPA OPCO SANTE {invoice.number}", 200, on=ago(2))
    services.reconcile(line=first, candidates=services.get_candidates([first]))
    counts = import_statement(content=make_statement((f"VIREMENT RECU MOTIF {invoice.number}", 200)))
    [second] = BankLine.objects.pending()
    [match] = services.match_lines([second])
    assert (counts.doubtful, second.possible_original) == (1, first)
    assert (match.is_exact, match.suggestions[0][0].number) == (False, invoice.number)


@pytest.mark.django_db
def test_upgrade_doubts_a_pending_line_that_may_repeat_an_earlier_one():
    first = create_line(200, LABEL, payments=[create_payment(amount=200)])
    again = create_line(200, "VIREMENT RECU DE CLINIQUE DES ORMEAUX MOTIF F2027-0001")
    create_line(200, "VIR SEPA CLINIQUE DES TILLEULS")
    create_line(200, LABEL, is_ignored=True)
    import_module("association.finance.migrations.0022_grants_and_pending_lines").doubt_pending_lines(
        apps, None
    )
    doubted = BankLine.objects.exclude(possible_original=None)
    assert list(doubted.values_list("pk", "possible_original")) == [(again.pk, first.pk)]

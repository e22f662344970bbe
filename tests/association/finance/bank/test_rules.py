"""Tests of the rules that recognise a transaction already imported, and match one with invoices."""

from collections import Counter
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.finance.bank.rules import (
    Candidate,
    Kind,
    Transaction,
    UninvoicedDebt,
    find_invoice_numbers,
    get_means,
    get_new_transactions,
    get_words,
    is_same_account,
    match_transactions,
)

DAY = date(2025, 3, 3)


def transfer(label, amount=500, on=DAY):
    return Transaction(on, Decimal(amount), label)


def invoice(rank, name, amount=500):
    number = f"F2025-{rank:04}"
    return Candidate(rank, number, Decimal(amount), date(2025, 1, 15), (name,), frozenset([number]))


INVOICES = [
    invoice(1, "Centre hospitalier de Dax"),
    invoice(2, "Clinique de Dax"),
    invoice(3, "Clinique Saint-Étienne"),
    invoice(4, "Clinique Saint-Étienne", 180),
    invoice(5, "Institut Bergonié", 0),
]
TRANSACTIONS = st.lists(st.builds(transfer, st.sampled_from(["VIR A", "VIR B"]), st.integers(1, 2)))


@given(stored=TRANSACTIONS, incoming=TRANSACTIONS)
def test_overlapping_statements_store_each_transaction_once(stored, incoming):
    new = get_new_transactions(incoming, stored, [])
    assert Counter(stored + new) == Counter(stored) | Counter(incoming)
    assert not get_new_transactions(incoming, [], [replace(line, label="Virement") for line in incoming])


def test_transaction_stored_from_another_format_hides_only_the_closest_label():
    incoming = [transfer("VIR CH PAU"), transfer("VIR CH DAX")]
    assert get_new_transactions(incoming, [], [transfer("Centre hospitalier de Dax")]) == incoming[:1]


@pytest.mark.parametrize(
    ("line", "ranks", "is_exact"),
    [
        (transfer("TRESORERIE HOSP FACT F2025-0001"), [1], True),
        (transfer("f 2025 0003/F20250004", 680), [3, 4], True),
        (transfer("VIR CH DAX COTISATION"), [1], True),
        (transfer("CLINIQUE ST ETIENNE", 180), [4], True),
        (transfer("CLINIQUE ST ETIENNE", 680), [3, 4], True),
        (transfer("F2025-0001", 200), [1], False),
        (transfer("F2025-0005"), [5], False),
        (transfer("CLINIQUE DE DAX F2025-0001"), [1], False),
        (transfer("CH DAX F2024-0090"), [1], False),
        (transfer("CH DAX", on=date(2024, 3, 3)), [1], False),
        (transfer("TRESORERIE DAX"), [1], False),
        (transfer("REF 20250004", 180), [4], False),
    ],
    ids=lambda value: getattr(value, "label", ""),
)
def test_match_is_exact_only_if_the_amount_is_exact_and_nothing_contradicts_it(line, ranks, is_exact):
    [match] = match_transactions([line], INVOICES)
    assert ([item.pk for item in match.suggestions[0]], match.is_exact) == (ranks, is_exact)


def test_transfer_is_not_hidden_by_that_of_another_payer():
    incoming = [transfer("VIR SEPA CLINIQUE DU PARC")]
    assert get_new_transactions(incoming, [], [transfer("VIR SEPA CH DAX")]) == incoming


def test_number_of_an_imported_call_is_recognised():
    assert find_invoice_numbers("H2026-0012 CH 2026 0013") == {"H2026-0012"}


@pytest.mark.parametrize("label", ["CH DAX", "F2025-0001"])
def test_match_is_not_exact_if_the_same_amount_was_entered_on_another_invoice(label):
    payment = replace(invoice(9, "Centre hospitalier de Dax"), on=DAY, is_payment=True)
    [match] = match_transactions([transfer(label)], [*INVOICES, payment])
    assert not match.is_exact


def test_two_transfers_for_one_invoice_are_not_exact():
    matches = match_transactions([transfer("F2025-0001"), transfer("CH DAX")], INVOICES)
    assert not any(match.is_exact for match in matches)


@pytest.mark.parametrize(("days", "is_exact"), [(2, True), (30, False)])
def test_payment_entered_by_hand_comes_before_the_invoice(days, is_exact):
    payment = replace(INVOICES[0], number="R2025-0001", on=DAY - timedelta(days), is_payment=True)
    [match] = match_transactions([transfer("F2025-0001")], [*INVOICES, payment])
    assert (match.suggestions[0], match.is_exact) == ((payment,), is_exact)


def get_match(line, candidates=INVOICES):
    """Return (the keys of the best suggestion, whether it is exact)."""
    [match] = match_transactions([line], candidates)
    return [item.pk for item in match.suggestions[0]], match.is_exact


def get_suggested(line, candidates=INVOICES):
    return [item.pk for (item,) in match_transactions([line], candidates)[0].suggestions]


def test_transaction_stored_from_another_format_hides_one_that_shares_a_word_or_names_nobody():
    stored = [transfer("CH DAX")]
    other = transfer("CLINIQUE DU PARC")
    assert get_new_transactions([other, transfer("TRESORERIE DAX")], [], stored) == [other]
    assert get_new_transactions([transfer("VIREMENT")], [], stored) == []


def test_customer_is_recognised_by_any_of_its_names():
    candidates = [replace(INVOICES[0], names=("Centre hospitalier de Dax", "Hôpital Borda")), *INVOICES[1:]]
    assert get_match(transfer("HOPITAL BORDA"), candidates) == ([1], True)
    assert get_suggested(transfer("CLINIQUE BORDA", 100), candidates) == [1]


def test_only_exact_matches_compete_and_one_shared_invoice_is_enough():
    def get_exactness(*lines):
        return [match.is_exact for match in match_transactions(lines, INVOICES)]

    assert get_exactness(transfer("F2025-0001"), transfer("F2025-0001", 200)) == [True, False]
    assert get_exactness(transfer("F2025-0003 F2025-0004", 680), transfer("F2025-0004", 180)) == [
        False,
        False,
    ]


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        (transfer("CH DAX F2025-0001 F2025-0002", 1000), ([1, 2], True)),
        (transfer("F2025-0001 F2025-0099"), ([1], False)),
        (transfer("CH DAX POUR CLINIQUE ST ETIENNE", 180), ([4], False)),
        (transfer("CH DAX", on=INVOICES[0].on), ([1], True)),
    ],
)
def test_match_is_exact_if_every_number_is_known_and_one_customer_is_named(line, expected):
    assert get_match(line) == expected


def test_match_by_name_is_not_exact_if_two_invoices_fit_or_one_was_issued_after_the_transfer():
    assert get_match(transfer("CH DAX"), [*INVOICES, invoice(6, "Centre hospitalier de Dax")]) == ([1], False)
    candidates = [INVOICES[2], replace(INVOICES[3], on=DAY + timedelta(1))]
    assert get_match(transfer("CLINIQUE ST ETIENNE", 680), candidates) == ([3, 4], False)


@pytest.mark.parametrize(
    ("line", "unpaid_amounts", "expected"),
    [
        (transfer("F2025-0001", on=DAY + timedelta(7)), [], ([9], True)),
        (transfer("F2025-0001", on=DAY + timedelta(8)), [], ([9], False)),
        (transfer("F2025-0001", on=DAY - timedelta(45)), [], ([9], False)),
        (transfer("F2025-0001", on=DAY - timedelta(46)), [], ([1], False)),
        (transfer("F2025-0001", 499), [], ([1], False)),
        (transfer("CH DAX"), [180], ([9], True)),
        (transfer("CH DAX"), [180, 500], ([9], False)),
        (transfer("CH DAX F2025-0001"), [500], ([9], True)),
        (transfer("CH DAX F2025-0006"), [500], ([6], False)),
        (transfer("CLINIQUE DE DAX"), [], ([2], True)),
    ],
)
def test_payment_entered_by_hand_needs_the_same_amount_a_close_date_and_its_number_or_name(
    line, unpaid_amounts, expected
):
    """Payment 9 has settled invoice 1, and its customer may have other unpaid invoices."""
    payment = replace(INVOICES[0], pk=9, number="R2025-0001", on=DAY, is_payment=True)
    unpaid = [invoice(rank, *payment.names, amount) for rank, amount in enumerate(unpaid_amounts, start=6)]
    assert get_match(line, [replace(INVOICES[0], amount=0), INVOICES[1], *unpaid, payment]) == expected


@pytest.mark.parametrize(("amount", "ranks"), [(180, [4, 3]), (900, [3, 4]), (901, [3])])
def test_similar_names_are_suggested_same_amount_first_unless_the_transfer_is_far_larger(amount, ranks):
    assert get_suggested(transfer("TRESORERIE ETIENNE", amount)) == ranks


@pytest.mark.parametrize(("count", "suggested"), [(6, 6), (7, 0)])
def test_invoices_that_share_only_the_amount_are_suggested_if_they_are_few(count, suggested):
    assert (
        len(get_suggested(transfer("VIR"), [invoice(rank, "CH Pau") for rank in range(count)])) == suggested
    )


@pytest.mark.parametrize(
    ("label", "is_sure"),
    [
        ("CH DAX F2025-0001", True),
        ("CH DAX SUBVENTION OCTOBRE ROSE", False),
        ("CH DAX COTISATION 2024", False),
    ],
)
def test_name_and_amount_alone_are_only_a_proposal(label, is_sure):
    [match] = match_transactions([transfer(label)], INVOICES)
    assert (match.is_exact, match.is_sure) == (True, is_sure)


@pytest.mark.parametrize(
    ("account", "is_same"),
    [
        ("FR7630006000011234567890189", True),
        ("12345678901", True),
        ("30006 00001 12345678901 89", True),
        ("FR7630004000031234567890143", False),
        ("98765432100", False),
        ("789", False),
    ],
)
def test_account_is_recognised_by_its_iban_or_its_number(account, is_same):
    assert is_same_account(account, "FR76 3000 6000 0112 3456 7890 189") == is_same


def get_groups(line, candidates=INVOICES):
    [match] = match_transactions([line], candidates)
    return [[item.pk for item in suggestion] for suggestion in match.suggestions], match.is_sure


@pytest.mark.parametrize(
    ("line", "groups", "is_sure"),
    [
        (transfer("TRESORERIE DAX 2025-0002"), [[2]], False),
        (transfer("FACTURE 20250002"), [[2]], False),
        (transfer("CLINIQUE DE DAX 2025-0002"), [[2]], True),
        (transfer("ACOMPTE 2025-0002", 200), [[2]], False),
        (transfer("F2025-0001 ET 2025-0002", 1000), [[1, 2]], False),
        (transfer("F2025-0001 MANDAT 2025-0002"), [[1]], True),
        (transfer("CH DAX MANDAT 2025-0002"), [[1]], False),
        (transfer("LOYER 20250002", 200), [], False),
    ],
    ids=lambda value: getattr(value, "label", ""),
)
def test_number_without_its_letter_is_proposed_alone_unless_it_is_the_payers_own(line, groups, is_sure):
    assert get_groups(line) == (groups, is_sure)


def test_number_without_its_letter_finds_the_payment_entered_by_hand():
    payment = replace(INVOICES[0], pk=9, number="R2025-0001", on=DAY, is_payment=True)
    assert get_groups(transfer("VIR 2025-0001"), [*INVOICES[1:], payment]) == ([[9]], False)


@pytest.mark.parametrize(
    ("line", "groups"),
    [
        (transfer("TRESORERIE ETIENNE F2025-0003 ET COTIS 2024", 750), [[3, 4, 6]]),
        (transfer("2025-0003 ET COTIS 2024", 680), [[3, 4]]),
        (transfer("F2025-0006 ET COTIS 2024", 750), [[6, 3, 4]]),
        (transfer("VIR", 750), [[3, 4, 6]]),
        (transfer("F2025-0003", 700), [[3]]),
        (transfer("F2025-0005", 90), [[7], [5]]),
    ],
    ids=lambda value: getattr(value, "label", ""),
)
def test_transfer_of_a_customers_balance_is_split_over_its_invoices(line, groups):
    others = [invoice(6, "Clinique Saint-Étienne", 70), invoice(7, "Institut Bergonié", 90)]
    assert get_groups(line, INVOICES + others) == (groups, False)


def test_order_number_tells_apart_hospitals_that_owe_the_same_dues():
    calls = [replace(invoice(rank, f"CH {rank}"), order_number=f"EJ-2025-004{rank}") for rank in (1, 2)]
    assert get_groups(transfer("VIR SGC EJ 2025 0042"), calls) == ([[2]], False)


def test_short_number_must_be_a_long_enough_part_of_a_known_iban():
    iban = "FR76 3000 6000 0112 3456 7890 189"
    accounts = ("00012345678901", "1234567", "123456")
    assert [is_same_account(account, iban) for account in accounts] == [True, True, False]
    assert not is_same_account("12345678901", "")


def test_first_means_that_a_label_states_wins():
    labels = ("VIR CHEQUE VACANCES", "REMISE CHQ", "VIRGINIE")
    assert list(map(get_means, labels)) == ["transfer", "cheque", ""]


def test_customer_is_known_by_its_key_or_else_by_its_names():
    assert (INVOICES[1].customer, replace(INVOICES[1], customer_key=7).customer) == (INVOICES[1].names, 7)


@pytest.mark.parametrize(
    ("order_number", "label", "is_named"),
    [("12345", "12345", True), ("1234", "1234", False), ("12345", "9", False)],
)
def test_order_number_of_five_digits_names_a_customer(order_number, label, is_named):
    assert replace(INVOICES[0], order_number=order_number).is_named_in(get_words(label)) == is_named


def test_number_or_single_letter_is_no_shared_word():
    assert invoice(1, "Centre X 25 Morin").count_shared_words(get_words("CENTRE X 25 MORIN")) == 1


@pytest.mark.parametrize(
    ("label", "is_named"), [("CH DAX", True), ("VIR DAX", False), ("CLINIQUE DU PARC", False)]
)
def test_uninvoiced_debt_is_named_by_a_whole_name_that_is_not_only_common_words(label, is_named):
    debt = UninvoicedDebt(("Clinique", "Centre hospitalier de Dax"), "cotisation 2025", "/")
    assert debt.is_named_in(get_words(label)) == is_named


@pytest.mark.parametrize(("days", "expected"), [(0, ([9], False)), (-1, ([1], True))])
def test_payment_that_the_bank_took_back_is_only_proposed_for_a_credit_up_to_its_return(days, expected):
    payment = replace(INVOICES[0], pk=9, on=DAY, is_payment=True, returned_on=DAY + timedelta(days))
    assert get_match(transfer("F2025-0001"), [*INVOICES, payment]) == expected


def test_credit_that_the_bank_calls_a_return_is_never_exact():
    assert get_match(replace(transfer("F2025-0001"), kind=Kind.RETURN)) == ([1], False)


def test_recent_invoice_is_not_taken_for_a_payment():
    assert get_match(transfer("F2025-0001", on=INVOICES[0].on + timedelta(20))) == ([1], True)


def test_number_without_its_letter_needs_the_name_of_each_customer_to_be_sure():
    assert get_groups(transfer("CH DAX F2025-0001 2025-0002", 1000)) == ([[1, 2]], False)


def test_of_several_numbers_without_their_letter_the_one_of_the_same_amount_is_meant():
    [match] = match_transactions([transfer("20250002 20250004", 180)], INVOICES)
    assert (match.suggestions, match.has_number) == ([(INVOICES[3],)], True)


def test_number_without_its_letter_does_not_quote_the_other_invoices_of_its_payment():
    other = replace(INVOICES[1], pk=8, on=DAY, is_payment=True)
    both = replace(other, pk=9, names=("CH Pau",), invoice_numbers=frozenset(["F2025-0001", "F2025-0002"]))
    assert get_groups(transfer("VIR 2025-0001"), [other, both]) == ([[9]], False)


def test_beside_an_exact_suggestion_only_the_same_amount_of_the_same_or_a_named_customer_is_shown():
    candidates = [*INVOICES, invoice(6, "Clinique Saint-Étienne")]
    assert get_suggested(transfer("F2025-0003 CH DAX ETIENNE"), candidates) == [3, 1, 6]


def test_single_invoice_of_a_customer_counts_once_among_those_of_the_same_amount():
    candidates = [invoice(rank, f"CH {rank}") for rank in range(6)]
    assert get_suggested(transfer("VIR"), candidates) == list(range(6))

"""Tests of the rules for pro rata dues and vote suspension."""

from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.membership.dues.rules import (
    ArrearsRule,
    DueAccount,
    DueImportResult,
    ImportedDue,
    UnpaidDue,
    compare_imported_due,
    evaluate_voting_right,
    find_bracket,
    parse_brackets,
    prorate,
)
from cms.core.french import euros, round_to_cents

TODAY = date(2026, 6, 15)
SUMS = st.integers(0, 2_000_000).map(lambda number: Decimal(number) / 100)
DAYS = st.integers(-400, 400).map(lambda days: TODAY + timedelta(days=days))


@given(SUMS, DAYS)
def test_shares_before_and_after_a_day_add_up_to_the_amount(amount, day):
    before = prorate(amount, 2026, None, day).amount
    after = prorate(amount, 2026, day, None).amount
    assert 0 <= before <= amount
    assert before + after == amount


def test_member_admitted_on_21_december_owes_eleven_days():
    share = prorate(Decimal(600), 2026, date(2026, 12, 21), None)
    assert share.amount == Decimal("18.08")
    assert "sur 365" in share.reason


RULE = ArrearsRule(suspends=True, grace_days=30, article="article 8 des statuts")
OWED = UnpaidDue(2025, Decimal("150.00"), date(2026, 5, 1))


@pytest.mark.parametrize(
    ("overdue", "on", "may", "message"),
    [
        ([], TODAY, True, "À jour"),
        ([OWED], date(2026, 5, 31), True, "sera suspendu après le 31/05/2026"),
        (
            [OWED],
            date(2026, 6, 1),
            False,
            "Vote suspendu depuis le 01/06/2026",
        ),
    ],
)
def test_vote_is_suspended_after_grace_period(overdue, on, may, message):
    voting_right = evaluate_voting_right(overdue, RULE, on)
    assert voting_right.may_vote == may
    assert message in voting_right.explanation


@given(st.lists(st.builds(UnpaidDue, st.integers(2018, 2030), SUMS, DAYS), max_size=5), st.integers(0, 200))
def test_full_payment_restores_vote(overdue, grace):
    rule = ArrearsRule(True, grace, "article 8")
    paid = [UnpaidDue(debt.year, Decimal(0), debt.due_on) for debt in overdue]
    assert evaluate_voting_right(paid, rule, TODAY).may_vote


@given(st.lists(st.builds(UnpaidDue, st.integers(2018, 2030), SUMS, DAYS), max_size=5), st.integers(0, 200))
def test_longer_grace_period_never_suspends_vote(overdue, grace):
    if evaluate_voting_right(overdue, ArrearsRule(True, grace), TODAY).may_vote:
        assert evaluate_voting_right(overdue, ArrearsRule(True, grace + 1), TODAY).may_vote


def test_amounts_use_french_formatting():
    assert euros(Decimal("1250")) == "1\u202f250,00 €"
    assert round_to_cents(0.30000000000000004) == Decimal("0.30")


def test_due_is_overdue_from_the_day_after_its_deadline_and_suspends_only_if_the_statutes_say_so():
    rule = ArrearsRule(suspends=True)
    day_after = OWED.due_on + timedelta(days=1)
    assert evaluate_voting_right([OWED], rule, OWED.due_on).overdue == []
    assert not evaluate_voting_right([OWED], rule, day_after).may_vote
    right = evaluate_voting_right([OWED], ArrearsRule(), day_after)
    assert (right.may_vote, right.overdue) == (True, [OWED])


def day(offset):
    return TODAY + timedelta(days=offset)


def compare(recorded, college_rate=Decimal(600), **row):
    return compare_imported_due(
        recorded, ImportedDue(**row), college_rate=college_rate, payment_days=30, today=TODAY
    )


PREPARED = DueAccount(Decimal(500))
CALLED = DueAccount(Decimal(500), paid=Decimal(100), called_on=day(-60), due_on=day(-10))


@pytest.mark.parametrize(
    ("recorded", "row", "expected"),
    [
        # The amount, then the dates of the call and of the deadline, then the payment and its date.
        (None, {}, (600,)),
        (PREPARED, {}, (500,)),
        (PREPARED, {"amount": 400}, (400,)),
        (None, {"amount": 0, "called_on": day(-9)}, (0,)),
        (None, {"called_on": TODAY}, (600, TODAY, day(30))),
        (None, {"called_on": day(-9), "due_on": day(-9)}, (600, day(-9), day(-9))),
        (None, {"settled": True}, (600, TODAY, day(30), 600, TODAY)),
        (None, {"paid_on": day(-9)}, (600, day(-9), day(21), 600, day(-9))),
        (
            None,
            {"paid": 200, "paid_on": day(-9), "due_on": day(-20)},
            (600, day(-20), day(-20), 200, day(-9)),
        ),
        (CALLED, {}, (500, day(-60), day(-10))),
        (
            CALLED,
            {"amount": 500, "called_on": day(-60), "due_on": day(-10), "paid": 100},
            (500, day(-60), day(-10)),
        ),
        (replace(CALLED, deadline=day(5)), {"due_on": day(5)}, (500, day(-60), day(-10))),
        (replace(CALLED, deadline=day(5)), {"due_on": day(-10)}, (500, day(-60), day(-10))),
        (CALLED, {"paid": 500}, (500, day(-60), day(-10), 400, TODAY)),
        (replace(CALLED, amount=0, paid=0), {}, (0, day(-60), day(-10))),
    ],
)
def test_imported_row_completes_the_due_without_overwriting_what_is_recorded(recorded, row, expected):
    assert compare(recorded, **row) == DueImportResult(*expected)


@pytest.mark.parametrize(
    ("recorded", "row", "message"),
    [
        (None, {"college_rate": None, "paid": 100}, "Indiquez le montant"),
        (CALLED, {"amount": 400}, "déjà appelée ou réduite"),
        (replace(PREPARED, is_reduced=True), {"amount": 400}, "déjà appelée ou réduite"),
        (CALLED, {"called_on": day(-59)}, "L’appel est enregistré au 16/04/2026"),
        (CALLED, {"due_on": day(-9)}, "L’échéance est enregistrée au 05/06/2026"),
        (None, {"due_on": day(9)}, "précisez aussi la date de l’appel"),
        (None, {"called_on": day(1)}, "La date de l’appel ne peut pas être dans le futur"),
        (None, {"called_on": day(-9), "due_on": day(-10)}, "ne peut pas précéder"),
        (CALLED, {"paid": 99}, "ont déjà été reçus"),
        (CALLED, {"paid_on": day(1)}, "La date du paiement ne peut pas être dans le futur"),
        (CALLED, {"paid": 501}, "Le paiement dépasse les 500"),
        (replace(CALLED, written_off=Decimal(50)), {"paid": 451}, "Le paiement dépasse les 450"),
    ],
)
def test_imported_row_that_contradicts_the_due_is_rejected_with_one_reason(recorded, row, message):
    [error] = compare(recorded, **row).errors
    assert message in error


def test_two_overdue_dues_of_one_year_are_told_as_one_sum():
    right = evaluate_voting_right([OWED, OWED], ArrearsRule(), OWED.due_on + timedelta(days=1))
    assert f"dû {euros(2 * OWED.outstanding)} pour {OWED.year} :" in right.explanation


@given(st.dictionaries(st.integers(1, 30), st.integers(0, 9999), max_size=6), st.decimals(-1, 32, places=1))
def test_number_pays_the_amount_of_the_highest_threshold_that_it_reaches(amounts, number):
    brackets = parse_brackets(Decimal(7), "\n".join(f"{start}:{amount}" for start, amount in amounts.items()))
    reached = [start for start in amounts if start <= number]
    assert find_bracket(brackets, number).amount == (amounts[max(reached)] if reached else 7)


def test_brackets_are_read_as_people_type_them():
    brackets = parse_brackets(Decimal(1), "À partir de 1 000 : 1 200,50 €\r\n\r\n100: 800")
    assert [(" ".join(str(bracket).split()), bracket.amount) for bracket in brackets] == [
        ("moins de 100", 1),
        ("de 100 à moins de 1 000", 800),
        ("1 000 et plus", Decimal("1200.50")),
    ]


def test_threshold_starts_its_bracket():
    assert find_bracket(parse_brackets(Decimal(1), "400 : 900"), Decimal(400)).amount == 900


@pytest.mark.parametrize(
    ("text", "reason"), [("1.000 : 5", "illisible"), ("0 : 5", "supérieur"), ("9:1\n9:2", "différent")]
)
def test_unreadable_null_or_repeated_threshold_is_refused(text, reason):
    with pytest.raises(ValueError, match=reason):
        parse_brackets(Decimal(1), text)

"""The evidence of a session, the status of an indicator and the lines of the yearly report."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from types import SimpleNamespace

import pytest

from training.quality import rules
from training.quality.rules import ProofKind, SessionEvidence, YearlyTotal, find_missing_proofs

COMPLETE = SessionEvidence(
    named_participants=1, assessments_before=1, assessments_after=1, feedback_answers=1, convened=1
)


def test_complaint_is_answered_within_fifteen_days_and_violence_at_once():
    deadlines = [rules.get_answer_deadline(date(2027, 3, 1), at_once=at_once) for at_once in (False, True)]
    assert deadlines == [date(2027, 3, 16), date(2027, 3, 1)]


@pytest.mark.parametrize(
    ("facts", "proof", "words"),
    [
        ({"unnamed_seats": 2}, "names", "sans nom"),
        ({"convened": 0}, "convened", "aucune"),
        ({"unconvened": 1}, "convened", "à joindre pour"),
        ({"without_agreement": 1, "with_unsigned_agreement": 1}, "agreement", "à établir"),
        ({"with_unsigned_agreement": 1}, "agreement", "à faire signer"),
        ({"unsigned_slots": 1, "uploaded_kinds": {"attendance"}}, "attendance", "à signer"),
        ({"open_attendances": 1}, "attendance", "à clôturer"),
        ({"transcribed_slots": 1}, "attendance", "à joindre"),
        ({"not_invoiced": 1}, "invoices", "à facturer"),
        ({"assessments_before": 0}, "levels", "non évalués"),
        ({"assessments_after": 0}, "levels", "non évalués"),
        ({"feedback_answers": 0}, "opinions", "Aucun avis"),
        ({"trainers_without_documents": ["Dr Roux"]}, "trainers", "Dr Roux"),
        ({"unanswered_complaints": 1}, "complaints", "sans réponse"),
    ],
)
def test_each_missing_proof_is_reported_alone(facts, proof, words):
    missing = find_missing_proofs(replace(COMPLETE, **facts))
    assert list(missing) == [proof]
    assert words in missing[proof]


def test_uploaded_document_stands_for_what_was_done_on_paper():
    uploaded = {"attendance", "invoices"}
    assert (
        find_missing_proofs(replace(COMPLETE, transcribed_slots=1, not_invoiced=1, uploaded_kinds=uploaded))
        == {}
    )


def test_without_names_all_that_concerns_participants_is_missing_but_only_names_are_asked_for():
    missing = find_missing_proofs(SessionEvidence())
    assert set(missing) == set(ProofKind) - {"trainers", "complaints"}
    assert [proof for proof, message in missing.items() if message] == ["names"]


@pytest.mark.parametrize(
    ("facts", "status"),
    [
        ("", "to_document"),
        ("is_not_applicable has_gaps", "aside"),
        ("is_not_applicable added", "proved"),
        ("has_evidence", "proved"),
        ("has_evidence needs_manual_evidence", "to_document"),
        ("has_evidence added has_gaps", "lacking"),
    ],
)
def test_indicator_is_proved_by_enough_evidence_without_a_gap(facts, status):
    names = ("is_not_applicable", "has_evidence", "has_gaps", "needs_manual_evidence", "added")
    assert rules.get_indicator_status(**{name: name in facts.split() for name in names}) == status


@pytest.mark.parametrize(
    ("payer", "mode", "sector", "category", "source"),
    [
        ("person", "S", "public", "individual", "9"),
        ("employer", "S", "public", "other", "3"),
        ("employer", "L", "private", "other", "1"),
        ("fund", "S", "non_profit", "employee", "2h"),
        ("employer", "S", "unknown", None, "1"),
        ("employer", "", "private", None, "1"),
    ],
)
def test_trainee_and_fee_go_on_their_lines_of_the_yearly_report(payer, mode, sector, category, source):
    assert rules.get_trainee_status(payer, mode, sector) == category
    assert rules.get_fee_revenue_source(payer, sector) == source


def test_totals_count_the_rows_and_hours_of_each_group():
    rows = [SimpleNamespace(group=group, hours=hours) for group, hours in (("a", 7), (None, 2), ("a", 3))]
    assert rules.get_totals_by(rows, lambda row: row.group) == {
        "a": YearlyTotal(2, 10),
        None: YearlyTotal(1, 2),
    }


def test_half_is_rounded_up():
    assert rules.round_to_integer(Decimal("2.5")) == 3

"""The schedule of surveys, and the figures and sentences drawn from their answers."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from observatory.sentinels import rules
from observatory.sentinels.rules import AnswerSummary
from tests.care.helpers import normalise_spaces


def test_shares_are_based_on_answers_and_no_answer_is_not_zero():
    figures = rules.aggregate_answers(
        62, [AnswerSummary("Gers", {})] * 30 + [AnswerSummary("Lot", {"Chirurgie": False})] * 17
    )
    assert " ".join(rules.describe_participation(figures).split()) == (
        "47 réponses sur 62 (75,8 %) : 30 sans difficulté, 17 avec une difficulté au moins (36,2 % des "
        "réponses)."
    )


@given(st.lists(st.tuples(st.sampled_from(["Gers", "Lot", "Aude", ""]), st.booleans()), max_size=20))
def test_territory_figures_cannot_identify_a_facility(places):
    answers = [AnswerSummary(place, {"Chirurgie": False} if troubled else {}) for place, troubled in places]
    territories = rules.aggregate_answers(20, answers)["territories"]
    assert all(
        territory["answers"] >= 3 and territory["troubled"] < territory["answers"]
        for territory in territories
    )
    assert sum(territory["answers"] for territory in territories) in (0, len(places))


@pytest.mark.parametrize(
    ("last_on", "cadence", "next_on"),
    [
        (None, "asleep", None),
        (None, "monthly", date(2027, 3, 1)),
        (date(2027, 1, 1), "monthly", date(2027, 3, 1)),
        (date(2027, 2, 20), "monthly", date(2027, 3, 20)),
        (date(2027, 2, 20), "fortnightly", date(2027, 3, 7)),
    ],
)
def test_next_cycle_opens_after_its_interval_and_today_at_the_earliest(last_on, cadence, next_on):
    assert rules.compute_next_opening_date(last_on, cadence, date(2027, 3, 1)) == next_on


@pytest.mark.parametrize(
    ("counts", "expected"),
    [
        ({"Gers": 3, "Lot": 4}, {"Gers": 3, "Lot": 4}),
        ({"Gers": 3, "": 3}, {"Gers": 3, "Autres départements": 3}),
        ({"Aude": 1, "Gers": 4, "Lot": 3}, {"Gers": 4, "Autres départements": 4}),
        ({"Aude": 2, "Gers": 2}, {}),
        ({"Aude": 2}, {}),
    ],
    ids=str,
)
def test_small_territories_are_merged_with_the_smallest_of_the_others(counts, expected):
    answers = [AnswerSummary(name, {}) for name, count in counts.items() for _ in range(count)]
    territories = rules.aggregate_answers(20, answers)["territories"]
    assert {item["name"]: item["answers"] for item in territories} == expected


def test_territory_is_named_unless_all_its_answers_report_a_difficulty():
    calm = AnswerSummary("Gers", {})
    troubled = AnswerSummary("Gers", {"Chirurgie": False})
    assert rules.aggregate_answers(3, [troubled] * 3)["territories"] == []
    assert rules.aggregate_answers(3, [calm, troubled, troubled])["territories"] == [
        {"name": "Gers", "answers": 3, "troubled": 2}
    ]


def test_draft_lists_the_frequent_lasting_and_solved_themes():
    answers = [
        AnswerSummary("", {"Lits": True}, ("Bloc",)),
        AnswerSummary("", {"Lits": False, "Accès": False}),
    ]
    draft = normalise_spaces(rules.draft_synthesis(rules.aggregate_answers(2, answers)))
    assert [paragraph.partition(" : ")[2] for paragraph in draft.split("\n\n")] == [
        "lits (2 structures) et accès (1 structure).",
        "lits (1 structure).",
        "bloc (1 structure).",
    ]


def test_silence_is_told_apart_from_no_difficulty():
    calm = rules.aggregate_answers(2, [AnswerSummary("", {})])
    assert "aucune difficulté" in rules.describe_participation(calm)
    assert "rien à signaler" in rules.draft_synthesis(calm)
    assert "Aucune réponse" in rules.describe_participation(rules.aggregate_answers(2, []))

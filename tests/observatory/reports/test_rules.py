"""Placeholders in the text of a report, and wording that contradicts its figures."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from observatory.reports import rules
from tests.care.helpers import normalise_spaces

WHOLE = {"target": "", "limit": "", "limit_before": "", "totals_comparable": True}


FIGURES = {
    "rcp.dossiers": WHOLE
    | {
        "value": "48 000",
        "before": "50 000",
        "move": "-4.0",
        "change": "−4,0 %",
        "compared": "48 000 contre 50 000",
    },
    "membres": WHOLE
    | {"value": "180", "before": "150", "move": "20.0", "change": "+20,0 %", "compared": "180 contre 150"},
}


@pytest.mark.parametrize(
    ("text", "expected_message"),
    [
        (
            "Les dossiers sont en hausse de [[rcp.dossiers.evolution]].",
            "« hausse » est écrit à côté de −4,0 %.",
        ),
        ("Une hausse, avec [[rcp.dossiers]] dossiers.", "« hausse » est écrit à côté de −4,0 %."),
        ("En hausse de −4 %.", "« hausse » est écrit à côté de −4 %."),
        ("Les membres restent stables ([[membres.evolution]]).", "« stables » est écrit à côté de +20,0 %."),
        ("[[rcp.dosiers]]", "[[rcp.dosiers]] n’est pas un chiffre publié de ce rapport."),
        ("[[membres.cible]]", "[[membres.cible]] n’a pas de valeur cette année."),
        ("[[membres] membres", "Des crochets [[ ]] ne sont pas refermés."),
        (
            "Les membres augmentent ([[membres.evolution]]) et les dossiers baissent "
            "([[rcp.dossiers.evolution]]).",
            None,
        ),
        ("Pas de hausse : [[rcp.dossiers.evolution]].", None),
        ("Une hausse était attendue. Il y a [[rcp.dossiers]] dossiers.", None),
        ("L’équipe augmente, mais les dossiers font [[rcp.dossiers.evolution]].", None),
    ],
)
def test_wording_that_contradicts_its_figure_is_flagged(text, expected_message):
    assert [normalise_spaces(problem.text) for problem in rules.find_text_problems(text, FIGURES)] == (
        [expected_message] if expected_message else []
    )


@given(
    st.lists(
        st.sampled_from(["[[", "]]", "membres", ".avant", ".cible", " hausse ", ".", "-4 %", "\n"]),
        max_size=12,
    )
)
def test_text_passing_checks_leaves_no_unfilled_placeholder(pieces):
    text = "".join(pieces)
    assert any(
        problem.is_blocking for problem in rules.find_text_problems(text, FIGURES)
    ) or "[[" not in rules.fill_placeholders(text, FIGURES)


def test_wording_conveys_sign_and_hardcoded_number_is_flagged():
    text = (
        "En baisse de [[rcp.dossiers.evolution]], soit [[rcp.dossiers.evolution]], en 2026 : 9 377 "
        "programmes."
    )
    assert rules.fill_placeholders(text, FIGURES).startswith(
        "En baisse de 4,0 % (48 000 contre 50 000), soit −4,0 %"
    )
    assert rules.find_hardcoded_numbers(text) == ["9 377"]


def test_partial_figure_is_marked_and_a_complete_one_is_not():
    figures = {"membres": FIGURES["membres"] | {"limit": "3 sur 4"}}
    filled = rules.fill_placeholders("<p><b>[[membres]]</b> membres, après [[membres.avant]].</p>", figures)
    assert filled == "<p><b>180*</b> membres, après 150.</p>"


def change_figure(**fields):
    return {"membres": FIGURES["membres"] | {"code": "membres"} | fields}


@pytest.mark.parametrize(
    ("text", "is_flagged"),
    [
        ("Stable, à +2 %.", False),
        ("Stable, à +2,1 %.", True),
        ("En hausse de +0 %.", True),
        ("Une hausse depuis les [[rcp.dossiers.avant]] dossiers.", False),
        ("Les [[rcp.dossiers]] dossiers et une hausse de [[membres.evolution]].", False),
        ("Après un début lent, −4 % et hausse enfin de +3 %.", False),
        ("Cette année −4 %, hausse du reste du territoire de la région à +3 %.", True),
        ("Il n’y a eu, pour cette année et pour toute la région, pas de hausse : −4 %.", False),
    ],
)
def test_trend_word_is_checked_against_the_nearest_change(text, is_flagged):
    assert bool(rules.find_text_problems(text, FIGURES)) is is_flagged


def test_change_that_is_not_comparable_blocks_only_where_it_is_quoted():
    figures = change_figure(change="non comparable", move=None, compared="", totals_comparable=False)
    texts = ("[[membres.evolution]]", "[[membres.avant]]", "En baisse : [[membres]]")
    problems = [rules.find_text_problems(text, figures) for text in texts]
    assert [[problem.is_blocking for problem in found] for found in problems] == [[True], [False], []]
    assert rules.find_text_problems("[[membres.avant]]", FIGURES) == []
    assert rules.fill_placeholders("[[membres.evolution]]", figures) == "non comparable"


@pytest.mark.parametrize(
    ("text", "filled"),
    [
        ("([[membres.evolution]])", "(+20,0 %, soit 180 contre 150)"),
        ("baisse de [[membres.evolution]]", "baisse de +20,0 % (180 contre 150)"),
        (
            "[[membres.cible]] [[autre]] [[autre.evolution]]",
            "[[membres.cible]] [[autre]] [[autre.evolution]]",
        ),
    ],
)
def test_placeholder_is_filled_with_its_compared_values_or_left_as_it_is(text, filled):
    assert normalise_spaces(rules.fill_placeholders(text, FIGURES)) == filled


def test_code_that_ends_like_a_suffix_is_read_as_a_code():
    figures = change_figure() | {"membres.cible": {"code": "membres.cible", "value": "7"}}
    assert rules.quote_figure("membres.cible", figures) == "7"
    assert rules.find_quoted_codes("[[membres.avant]] [[autre]]", figures) == {"membres"}


def test_unknown_value_is_not_marked_as_partial():
    assert rules.mark_partial({"value": "", "limit": "3 sur 4"}) == ""


def test_only_the_words_just_before_a_trend_word_negate_it():
    assert rules.find_text_problems("En hausse de −4 %, sans surprise", FIGURES)
    assert not rules.find_text_problems("Pas de hausse de −4 %", FIGURES)

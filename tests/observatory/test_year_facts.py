"""The activity of a member's boards in its yearly statement, and the rules of the median."""

from datetime import date

import pytest

from association.involvements.year import Year
from observatory.models import Indicator
from observatory.year_facts import get_board_facts
from tests.observatory.factories import create_board, record_extract, record_year_2026

pytestmark = pytest.mark.django_db
CASES = "Dossiers présentés"


@pytest.fixture
def boards(clock):
    boards = [create_board() for _ in range(5)]
    record_year_2026(dict(zip(boards, (3, 20, 30, 40, 50), strict=True)))
    return boards


def get_facts(board):
    key = board.organisation_id
    return get_board_facts(Year(2026, [key], {key: [key]}))[key]


def test_figures_stand_beside_the_median_and_few_cases_are_masked(boards):
    rows = get_facts(boards[1]).rows
    assert list(rows[CASES].values()) == ["20", "30 (sur 5 établissements)"]
    assert rows["Dossiers par séance"]["L’organisation"] == "20 (20 divisé par 1)"
    assert rows["Séances avec quorum"]["L’organisation"] == "inconnu"
    small = get_facts(boards[0])
    assert (
        small.rows[CASES]["L’organisation"] == small.rows["Dossiers par séance"]["L’organisation"] == "masqué"
    )
    assert small.figures[CASES] == "masqué"


def test_median_needs_a_public_indicator_and_five_facilities(boards, indicators):
    Indicator.objects.filter(code="rcp.dossiers").update(public=False)
    create_board(organisation=boards[0].organisation)
    rows = get_facts(boards[1]).rows
    assert list(rows[CASES]) == ["L’organisation"]
    assert rows["Séances de RCP"]["Médiane régionale"].startswith("non calculée")


def test_partial_total_is_not_compared_and_silence_is_not_zero(boards):
    partial, silent = create_board(), create_board()
    record_extract([(partial, date(2026, 1, 8), 900)], date(2025, 12, 29), date(2026, 1, 11))
    assert list(get_facts(partial).rows[CASES].values()) == ["900", "non comparable"]
    assert get_facts(boards[1]).rows[CASES]["Médiane régionale"].startswith("30 ")
    facts = get_facts(silent)
    assert (facts.rows, facts.figures[CASES], len(facts.next_steps)) == ({}, None, 1)

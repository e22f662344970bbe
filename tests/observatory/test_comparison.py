"""Tests of the comparison of two periods and of its export."""

import csv
from datetime import date, timedelta

from django.urls import reverse

from observatory.activity import rules
from observatory.activity.comparison import MEASURES, PeriodActivity, PeriodComparison, format_value
from observatory.dashboard import count_cases
from observatory.indicators.sources.boards import compare_fortnights, get_grouped_totals
from observatory.indicators.sources.year import ReportingYear
from observatory.uploads.plans import ImportOptions
from observatory.uploads.rules.rows import CountsRow
from observatory.uploads.services import import_counts
from tests.care import factories as care_factories
from tests.observatory import factories as observatory_factories
from tests.observatory.factories import NOW
from tests.observatory.helpers import get_page_text

#: Two periods of four weeks, each made of two fortnights.
JANUARY_2026 = (date(2026, 1, 12), date(2026, 2, 8))
JANUARY_2025 = (date(2025, 1, 13), date(2025, 2, 9))


def submit(board, first, weeks, cases, physicians=None):
    """Record whole weeks in which a board meets on Tuesday."""
    meetings = [(board, first + timedelta(1 + 7 * week), cases, physicians) for week in range(weeks)]
    observatory_factories.record_extract(
        meetings, first, first + timedelta(7 * weeks - 1), ("cases", "physicians")
    )


def compare(key, period=JANUARY_2026, reference=JANUARY_2025):
    comparison = PeriodComparison(PeriodActivity(*period), PeriodActivity(*reference))
    now, before, boards = comparison.compare(MEASURES[key], comparison.missing)
    return now, before, len(boards)


def test_days_missing_from_one_period_are_left_out_of_both(site):
    whole, late, new = (observatory_factories.create_board() for _ in range(3))
    for board in (whole, late):
        submit(board, JANUARY_2025[0], 4, 10)
    for board, weeks in ((whole, 4), (late, 1), (new, 4)):
        submit(board, JANUARY_2026[0], weeks, 11)
    assert compare("dossiers") == (55, 50, 2)
    assert compare(
        "dossiers", (date(2026, 1, 14), date(2026, 1, 27)), (date(2025, 1, 15), date(2025, 1, 28))
    ) == (22, 20, 2)


def test_chart_ends_with_the_studied_period_when_the_reference_is_longer(site):
    period = PeriodActivity(date(2026, 1, 12), date(2026, 1, 28))
    chart = PeriodComparison(period, PeriodActivity(*JANUARY_2025)).build_chart(MEASURES["dossiers"], [])
    assert [row[0] for row in chart.rows[1:]] == ["12/01/2026", "19/01/2026"]


def test_large_average_has_fewer_decimals():
    assert list(map(format_value, (7.25, 360.8, 1209.4, 12))) == ["7,25", "360,8", "1\u202f209", "12"]


def test_board_that_does_not_report_a_measure_is_left_out_of_that_measure_only(site):
    for physicians in (8, None):
        board = observatory_factories.create_board()
        submit(board, JANUARY_2025[0], 4, 10, physicians)
        submit(board, JANUARY_2026[0], 4, 10, 6)
    assert compare("medecins") == (6, 8, 1)
    assert compare("seances") == (8, 8, 2)
    assert compare("nouveaux-patients") == (None, None, 0)


def test_periods_of_different_lengths_are_compared_by_week(site):
    for weeks in (4, 3):
        board = observatory_factories.create_board()
        submit(board, JANUARY_2025[0], weeks, 10)
        submit(board, JANUARY_2026[0], 2, 12)
    assert compare("dossiers", (date(2026, 1, 12), date(2026, 1, 25))) == (12, 10, 1)


def test_screen_states_the_coverage_and_narrows_to_a_scope(manager_client):
    a, b, _ = observatory_factories.create_three_centres()
    observatory_factories.record_fortnights({NOW: {a: 980, b: 690}})
    page = get_page_text(manager_client, reverse("observatory_activity"))
    assert "Couverture : 66,6 % des jours attendus de 3 RCP" in page
    assert "Dossiers −1,8 % 1 670 contre 1 700, dans 2 RCP" in page
    assert "3C B −1,4 % 690 700 100 %" in page
    for scope in (f"3c-{a.centre_id}", f"rcp-{a.pk}"):
        assert "980 contre 1 000" in get_page_text(
            manager_client, reverse("observatory_activity"), {"perimetre": scope}
        )


def test_export_gives_the_totals_and_the_evolution_of_the_yearly_report(manager_client):
    a, b = (
        observatory_factories.create_board(centre=care_factories.create_centre(display_name=f"3C {letter}"))
        for letter in "AB"
    )
    submit(a, JANUARY_2025[0], 2, 10)
    unknown = observatory_factories.create_board()
    submit(unknown, JANUARY_2025[0], 2, 10)
    submit(unknown, JANUARY_2026[0], 2, None)
    for board in (a, b):
        submit(board, JANUARY_2026[0], 4, 12)
    query = {"du": "2026-01-01", "au": "2026-12-31", "export": "csv"}
    content = manager_client.get(reverse("observatory_activity"), query).content.decode("utf-8-sig")
    rows = list(csv.DictReader(content.splitlines(), delimiter=";"))

    def total(period, column, value):
        return sum(int(row["Dossiers"]) for row in rows if (row["Période"], row[column]) == (period, value))

    year = ReportingYear(2026)
    assert (
        total("Étudiée", "3C à la date de la séance", "3C B")
        == get_grouped_totals(year, "cases")[b.centre_id]
    )
    now, before, _ = compare_fortnights("cases", year, ReportingYear(2025))
    assert (
        [total(period, "Comparée (dossiers)", "oui") for period in ("Étudiée", "Référence")]
        == [now.numerator, before.numerator]
        == [24, 20]
    )


def test_screen_explains_missing_counts_and_invalid_parameters(manager_client):
    for query, message in [
        ({}, "comparées sur 0 RCP"),
        ({"du": "2026-02-01", "au": "2026-01-01", "export": "csv"}, "La date de fin doit être postérieure"),
        ({"du": "hier", "perimetre": "3c-0"}, "Saisissez une date valide"),
    ]:
        assert message in get_page_text(manager_client, reverse("observatory_activity"), query), query


def test_slightly_longer_period_is_cut_unless_both_are_whole_months(site):
    board = observatory_factories.create_board()
    submit(board, date(2025, 12, 29), 10, 10)
    assert compare(
        "dossiers", (date(2026, 1, 12), date(2026, 1, 21)), (date(2026, 1, 5), date(2026, 1, 11))
    ) == (10, 10, 1)
    assert compare(
        "dossiers", (date(2026, 1, 6), date(2026, 2, 3)), (date(2026, 2, 1), date(2026, 2, 28))
    ) == (40, 40, 1)


def test_total_is_compared_only_if_the_period_contains_it(site):
    board = observatory_factories.create_board()
    submit(board, JANUARY_2025[0], 8, 10)
    for first, last in (
        (date(2026, 1, 12), date(2026, 1, 25)),
        (date(2026, 1, 26), date(2026, 1, 31)),
        (date(2026, 2, 1), date(2026, 2, 28)),
    ):
        import_counts(
            rows=[CountsRow(board.pk, first, {"cases": 22}, last)], choices=ImportOptions(first, last)
        )
    assert compare("dossiers") == (44, 30, 1)
    assert compare(
        "dossiers", (date(2026, 1, 19), date(2026, 1, 31)), (date(2025, 1, 20), date(2025, 2, 1))
    ) == (22, 10, 1)
    assert compare(
        "dossiers", (date(2026, 2, 1), date(2026, 2, 28)), (date(2025, 2, 1), date(2025, 2, 28))
    ) == (22, 40, 1)


def test_screen_gives_the_total_of_a_year_with_little_or_nothing_to_compare(manager_client):
    board = observatory_factories.create_board()
    observatory_factories.record_year_2026({board: 4113})
    query = {"du": "2026-01-01", "au": "2026-12-31"}
    page = get_page_text(manager_client, reverse("observatory_activity"), query)
    assert "Dossiers 4 113" in page
    assert "Couverture : 100 %" in page
    assert "08/01/2026 4 113" in page
    submit(board, JANUARY_2025[0], 1, 10)
    page = get_page_text(manager_client, reverse("observatory_activity"), query)
    assert "Sur toute la période : 4 113" in page


def test_curve_of_the_home_page_follows_the_same_boards_throughout(db):
    first, second, newcomer = (observatory_factories.create_board() for _ in range(3))
    observatory_factories.record_fortnights({NOW - 2: {first: 5}})
    observatory_factories.record_fortnights({NOW - 1: {first: 10, second: 20}})
    observatory_factories.record_fortnights({NOW: {first: 11, second: 21, newcomer: 500}})
    assert count_cases(rules.last_day(NOW) + timedelta(days=90)).curve == [30, 32]

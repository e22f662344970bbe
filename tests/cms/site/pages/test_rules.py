"""Property and unit tests of pasted tables, chart scales and periods."""

from datetime import UTC, datetime, timedelta
from decimal import Decimal

import pytest
from django.template import Context, Template
from hypothesis import given
from hypothesis import strategies as st

from cms.site.pages import rules
from cms.site.pages.rules import is_file_name
from cms.site.pages.templatetags.charts import ChartBar
from cms.site.pages.templatetags.figures import figure, money
from cms.site.pages.templatetags.french_dates import pluralize

FIRST = datetime(2020, 1, 1, tzinfo=UTC)
MOMENTS = st.integers(0, 10**8).map(lambda seconds: FIRST + timedelta(seconds=seconds))
NUMBERS = st.decimals(-(10**9), 10**9, allow_nan=False, allow_infinity=False, places=2)


@given(st.text())
def test_any_pasted_text_gives_rectangular_table(text):
    rows = rules.parse_table(text)
    assert len({len(row) for row in rows}) <= 1
    assert all(any(row) or len(row) > rules.MAX_TABLE_COLUMNS for row in rows)


@given(st.lists(st.lists(st.text("abc é1,", min_size=1).map(str.strip).filter(bool), min_size=2, max_size=4)))
def test_spreadsheet_paste_round_trips(rows):
    width = max((len(row) for row in rows), default=0)
    assert rules.parse_table("\n".join("\t".join(row) for row in rows)) == [
        row + [""] * (width - len(row)) for row in rows
    ]


@given(NUMBERS)
def test_french_number_round_trips(number):
    assert rules.parse_number(figure(number)) == number


def test_amounts_keep_both_digits_of_their_cents():
    assert [money(Decimal(amount)) for amount in ("80.00", "12.5")] == ["80", "12,50"]
    assert figure(Decimal("10.50")) == "10,5"
    chart = Template('{% load charts %}{% bar_chart "c" "Montants" bars shares=False %}')
    html = chart.render(Context({"bars": [ChartBar("Laboratoire", Decimal("3000.50"))]}))
    assert html.count("3\u202f000,50") == html.count("3\u202f000") == 3


@pytest.mark.parametrize(
    ("text", "number"),
    [("1 234,5", "1234.5"), ("91 %", "91"), ("−3", "-3"), ("12€", "12"), ("1.5", "1.5"), ("+7", "7")],
)
def test_number_formats_are_parsed(text, number):
    assert rules.parse_number(text) == Decimal(number)


@pytest.mark.parametrize("text", ["", "-", "douze", "1,2,3", "12 h", "1e5", "٣"])
def test_non_numbers_are_rejected(text):
    assert rules.parse_number(text) is None


@pytest.mark.parametrize(
    ("count", "expected"), [(0, "0 membre suffit"), (1, "1 membre suffit"), (2, "2 membres suffisent")]
)
def test_zero_is_singular_in_french(count, expected):
    assert f"{count} membre{pluralize(count)} suffi{pluralize(count, 't,sent')}" == expected


@given(st.lists(NUMBERS, min_size=1, max_size=30))
def test_axis_ticks_cover_all_values_in_few_even_steps(values):
    ticks = rules.get_axis_ticks(values)
    assert ticks[0] <= min(values) and max(values) <= ticks[-1]
    assert 0 in ticks
    assert 2 <= len(ticks) <= 8
    assert len({b - a for a, b in zip(ticks, ticks[1:], strict=False)}) == 1


@given(MOMENTS, st.none() | MOMENTS, st.none() | MOMENTS)
def test_period_status_changes_exactly_at_next_boundary(now, starts_at, ends_at):
    boundary = rules.get_next_period_boundary(now, starts_at, ends_at)
    is_active = rules.is_in_period(now, starts_at, ends_at)
    if boundary is None:
        assert rules.is_in_period(now + timedelta(days=9000), starts_at, ends_at) == is_active
    else:
        assert boundary > now
        assert rules.is_in_period(boundary, starts_at, ends_at) != is_active
        assert rules.is_in_period(boundary - timedelta(microseconds=1), starts_at, ends_at) == is_active


@given(st.lists(st.tuples(st.floats(-5, 10), st.floats(41, 51)), min_size=1, max_size=20))
def test_every_place_is_inside_the_map(points):
    projection = rules.make_projection(points, 640, 26)
    for x, y in map(projection.project, points):
        assert 0 <= x <= 640.001
        assert 0 <= y <= projection.height + 0.001


FILE_NAMES = (
    "IMG_4513", "IMG 4513", "DSC00012", "Programme journée V3 def (2)", "rapport-activite-2025", "20260312",
    "WhatsApp Image 2026-03-12 at 10.24.15", "Capture d’écran 2026-03-12 à 10.24.15", "statuts.pdf",
)  # fmt: skip
TITLES = (
    "Le hall de la clinique", "Saint-Jean-du-Gard", "Rapport final 2025", "Photo de groupe", "5-FU",
    "Un pont", "Guide (version patients)", "Journée du 12 mars (matin)", "Plan cancer 2014-2019", "",
)  # fmt: skip


def test_file_name_is_distinguished_from_title():
    assert [name for name in FILE_NAMES if not is_file_name(name)] == []
    assert [title for title in TITLES if is_file_name(title)] == []


@pytest.mark.parametrize(
    ("values", "ticks"),
    [
        ([0], [0, 1]),
        ([5], [0, 1, 2, 3, 4, 5]),
        ([6], [0, 2, 4, 6]),
        ([-30, 40], [-40, -20, 0, 20, 40]),
        ([-2], [-2, -1.5, -1, -0.5, 0]),
    ],
)
def test_axis_has_the_smallest_round_step(values, ticks):
    assert rules.get_axis_ticks([Decimal(value) for value in values]) == ticks


def test_map_is_centred_in_its_margins_with_the_north_at_the_top():
    projection = rules.make_projection([(1, 59), (3, 61)], width=220, margin=10)
    assert projection.height == 220
    assert projection.project((1, 61)) == pytest.approx((60, 10))
    assert projection.project((3, 59)) == pytest.approx((160, 210))
    assert rules.to_svg_path([(1, 61), (3, 59)], projection.project) == "M60 10 160 210Z"


def test_map_of_one_place_shows_its_surroundings():
    projection = rules.make_projection([(2, 60)], width=220, margin=10)
    assert projection.project((2, 60)) == pytest.approx((110, 110))
    assert projection.project((2, 60.1)) == pytest.approx((110, 10))


def test_pasted_table_loses_its_empty_columns_and_is_cut_just_over_its_limits():
    assert rules.parse_table("a;;b;;\n ; \nc") == [["a", "", "b"], ["c", "", ""]]
    rows = rules.parse_table(("a;" * 20 + "\n") * 100)
    assert (len(rows), len(rows[0])) == (rules.MAX_TABLE_ROWS + 1, rules.MAX_TABLE_COLUMNS + 1)


def test_period_includes_its_start_and_excludes_its_end():
    later = FIRST + timedelta(days=1)
    assert rules.is_in_period(FIRST, FIRST, later)
    assert not rules.is_in_period(later, FIRST, later)
    assert rules.get_next_period_boundary(FIRST, FIRST, later) == later
    assert rules.get_next_period_boundary(FIRST, later, later) is None

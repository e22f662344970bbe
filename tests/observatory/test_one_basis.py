"""Tests that every screen, table and export gives a figure of the boards on the same basis."""

from datetime import date, timedelta

import pytest
from django.test import RequestFactory
from django.urls import reverse
from django.utils.html import strip_tags

from association.people.models import User
from care.boards.services.centres import update_board_centres
from care.boards.services.former_values import forget_former_values
from care.entries.services.changes import propose
from care.models import CentreAttachment, FormerValue, TumorBoard
from observatory.activity import rules
from observatory.activity.history import load_monitored_histories
from observatory.activity.series import FortnightlySeries
from observatory.activity.services import build_next_bulletin
from observatory.activity.views import ActivityView
from observatory.indicators import grid
from observatory.indicators.figures import YearlyFigures
from observatory.indicators.sources.boards import get_board_tables
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Indicator
from observatory.reports.content import EditionContent
from observatory.uploads.quality import get_submission_quality
from tests.care import factories as care_factories
from tests.care.helpers import freeze_on_first_of_march, normalise_spaces
from tests.observatory import factories as observatory_factories
from tests.observatory.helpers import get_figure
from tests.public_site import make_territory
from tests.shared_fixtures import shared_fixture

FIRST = date(2024, 12, 30)
LAST = date(2027, 1, 10)
MOVE = date(2026, 7, 1)


pytestmark = pytest.mark.usefixtures("clock")


@shared_fixture
def centres(indicators):
    """Create 3Cs A, B and C. One board moves from A to B in 2026, one has no 3C, and C's sent one fortnight.

    The attachment that ended starts after the first counts, as in a directory that was filled later.
    """
    observatory_factories.keep_indicators("rcp.dossiers")
    a, b, c = (care_factories.create_centre(display_name=f"3C {letter}") for letter in "ABC")
    stable = observatory_factories.create_board(centre=a)
    moved = observatory_factories.create_board(centre=b)
    alone = observatory_factories.create_board()
    CentreAttachment.objects.create(
        facility=moved.organisation, centre=a, start_on=date(2026, 3, 1), end_on=MOVE
    )
    CentreAttachment.objects.create(facility=moved.organisation, centre=b, start_on=MOVE)
    days = [FIRST + timedelta(3 + 28 * rank) for rank in range(26)]
    meetings = [
        (board, day, cases) for board, cases in ((stable, 10), (moved, 20), (alone, 7)) for day in days
    ]
    with freeze_on_first_of_march():
        observatory_factories.record_extract(meetings, FIRST, LAST)
    observatory_factories.record_fortnights(
        {rules.get_fortnight(date(2026, 11, 4)): {observatory_factories.create_board(centre=c): 9}}
    )
    return a, b, c


def open_activity(url):
    """Return the context of the activity screen, and its export as a list of dictionaries."""
    request = RequestFactory().get(url)
    view = ActivityView()
    request.user = User(is_superuser=True)
    view.setup(request)
    context = view.get(request).context_data
    _, headings, rows = view.get_export_table()
    return context, [dict(zip(headings, row, strict=True)) for row in rows]


def add_up(cells):
    return sum(
        int(normalise_spaces(str(cell)).replace(" ", "").replace("−", "-"))
        for cell in cells
        if cell not in (None, "–")
    )


@pytest.mark.parametrize(
    ("declared", "quarter", "expected"),
    [({2: 4300}, 0, 4781), ({0: 200, 2: 300}, 0, 711), ({0: 60}, 1, 490)],
    ids=["declared by one 3C", "declared below the count", "one quarter declared"],
)
def test_yearly_total_is_the_sum_of_every_table_and_export(centres, declared, quarter, expected):
    for rank, number in declared.items():
        observatory_factories.create_indicator_value(
            "rcp.dossiers", 2026, number, organisation=centres[rank], quarter=quarter
        )
    cases = get_figure("rcp.dossiers")
    figures = YearlyFigures(2026)
    context, rows = open_activity(cases.source_url)
    parts = figures.now.by_organisation(cases.indicator)
    totals = {
        "headline": cases.number,
        "report": add_up([EditionContent("tableau", 2026).by_code["rcp.dossiers"]["value"]]),
        "grid": next(row[10] for row in grid.get_export_rows(figures) if row[0] == "rcp.dossiers"),
        "screen": add_up(row[1] for row in context["sections"][-1].rows if row[0] == "Dossiers"),
        "export": add_up(row["Dossiers"] for row in rows if row["Période"] == "Étudiée"),
        "by organisation": sum(part.value.numerator for part in parts.values()) + 13 * 7,
        **{
            table.title: add_up(row[-1] for row in table.rows)
            for table in get_board_tables(ReportingYear(2026))[-3:]
        },
    }
    assert totals == dict.fromkeys(totals, expected)
    assert figures.now.get_unallocated(cases.indicator) == 13 * 7
    for centre in centres:
        _, rows = open_activity(f"{cases.source_url}&perimetre=3c-{centre.pk}")
        exported = add_up(row["Dossiers"] for row in rows if row["Période"] == "Étudiée")
        assert exported == parts[centre.pk].value.numerator


@pytest.mark.usefixtures("centres")
def test_compared_total_is_the_sum_of_its_export_and_of_its_parts():
    context, rows = open_activity("/?du=2026-01-01&au=2026-12-31")
    (compared,) = [result for key, _, result, *_ in context["results"] if key == "dossiers"]
    parts = [part.rows for part in context["sections"] if part.heading.endswith(("3C", "RCP"))]
    for column, period, total in ((2, "Étudiée", compared.now), (3, "Référence", compared.before)):
        exported = [
            row["Dossiers"] for row in rows if row["Période"] == period and row["Comparée (dossiers)"]
        ]
        assert [add_up(exported), *(add_up(row[column] for row in part) for part in parts)] == [total] * 3


def test_past_activity_belongs_to_the_centre_of_its_time(centres):
    a, b, _ = centres
    by_centre = YearlyFigures(2025).now.by_organisation(Indicator.objects.get(code="rcp.dossiers"))
    assert {key: (item.value.numerator, item.coverage.limit) for key, item in by_centre.items()} == {
        a.pk: (390, "")
    }
    query = "/?du=2025-07-01&au=2025-12-31&reference_du=2025-01-01&reference_au=2025-06-30&perimetre=3c-"
    assert [open_activity(f"{query}{centre.pk}")[0]["compared_count"] for centre in (a, b)] == [2, 0]
    for day, expected in ((MOVE - timedelta(30), [2, 0]), (MOVE, [1, 1])):
        scopes = FortnightlySeries(rules.get_fortnight(day)).scopes
        assert [len(scopes[f"3c-{centre.pk}"].boards) for centre in (a, b)] == expected


def test_coverage_counts_the_fortnights_received(centres):
    cases = get_figure("rcp.dossiers")
    assert (
        normalise_spaces(cases.reading.coverage.text) == "Quinzaines reçues : 82 sur 108 (75,9 %), pour 4 RCP"
    )
    late = cases.current.by_organisation(cases.indicator)[centres[2].pk]
    assert normalise_spaces(late.coverage.limit) == "3,7 % des quinzaines reçues"
    observatory_factories.create_indicator_value("rcp.dossiers", 2026, 300, organisation=centres[2])
    assert get_figure("rcp.dossiers").reading.coverage.limit == ""


def get_cases_by_centre(year):
    readings = YearlyFigures(year).now.by_organisation(Indicator.objects.get(code="rcp.dossiers"))
    return {key: item.value.numerator for key, item in readings.items()}


def test_board_given_to_another_centre_leaves_its_past_unless_staff_correct_it(centres, admin_client):
    a, b, c = centres
    board = TumorBoard.objects.get(centre=b)
    before = [get_cases_by_centre(year) for year in (2025, 2026)]
    for centre in (c, a, c):
        propose(entry=board, values={"centre": centre.pk}, checked=True)
    FormerValue.objects.update(end_on=date(2027, 1, 1))
    assert [get_cases_by_centre(year) for year in (2025, 2026)] == before
    history = load_monitored_histories()[board.pk]
    days = date(2026, 6, 30), date(2026, 12, 31), date(2027, 1, 1)
    assert [history.on(day).centre for day in days] == [a, b, c]

    assert "Corriger le passé" in admin_client.get(board.get_backoffice_url()).text
    admin_client.post(
        reverse("tumorboard:corriger-le-passe", args=[board.pk]), {"mistakes": FormerValue.objects.get().pk}
    )
    assert get_cases_by_centre(2026) == {a.pk: before[1][a.pk], c.pk: before[1][b.pk] + before[1][c.pk]}


def test_board_that_follows_its_facility_moves_on_the_day_that_the_attachment_ended(centres):
    a, b, _ = centres
    before = get_cases_by_centre(2026)
    TumorBoard.objects.filter(centre=b).update(centre=a)
    update_board_centres()
    assert TumorBoard.objects.filter(centre=b).exists()
    assert get_cases_by_centre(2026) == before


def test_quality_counts_each_fortnight_for_the_centre_of_its_time(centres):
    a, b, _ = centres
    quality = get_submission_quality(TumorBoard.objects.all(), rules.get_fortnight(MOVE) + 1)
    assert [quality[centre].expected for centre in (a, b)] == [10, 2]


def read_cases_by(heading, year=2026):
    """Return the cases of each group in the report, once the screen is seen to give the same."""
    tables = {table.title: table.rows for table in get_board_tables(ReportingYear(year))}
    printed = {row.name: row.cases for row in tables[f"Activité des RCP par {heading}"] if row.cases}
    context, _ = open_activity(f"/?du={year}-01-01&au={year}-12-31")
    (section,) = [section for section in context["sections"] if section.heading.endswith(f"par {heading}")]
    assert {strip_tags(row[0]): add_up([row[1]]) for row in section.rows} == printed
    return printed


def create_breast_board():
    make_territory()
    board = care_factories.create_entry(sites=["senologie"])
    meetings = [(board, date(2026, 3, 5), 260), (board, date(2026, 9, 3), 200)]
    observatory_factories.record_extract(meetings, date(2026, 1, 1), date(2026, 12, 31))
    return board


def test_new_organ_and_new_facility_leave_the_past_unless_staff_correct_it(db):
    board = create_breast_board()
    former_facility = str(board.organisation)
    values = {
        "sites": care_factories.get_tumour_site_ids("senologie", "gynecologie"),
        "organisation": care_factories.create_facility(**care_factories.MENDE).pk,
    }
    propose(entry=board, values=values, checked=True)
    care_factories.validate_changes()
    assert read_cases_by("localisation") == {"Sénologie": 460}
    assert read_cases_by("département") == {"Haute-Garonne": 460}
    _, rows = open_activity("/?du=2026-01-01&au=2026-12-31&perimetre=localisation-senologie")
    assert [(row["Localisations"], row["Établissement"], row["Département"]) for row in rows] == [
        ("Sénologie", former_facility, "31")
    ] * 2

    FormerValue.objects.update(end_on=MOVE)
    assert read_cases_by("localisation") == {"Sénologie": 260, "Plusieurs localisations": 200}
    forget_former_values(board=board, mistakes=FormerValue.objects.filter(field="sites"))
    assert read_cases_by("localisation") == {"Plusieurs localisations": 460}
    assert read_cases_by("département") == {"Haute-Garonne": 260, "Lozère": 200}


def test_board_does_not_inherit_the_former_centre_of_its_new_facility(centres):
    _, b, _ = centres
    before = get_cases_by_centre(2026)
    board = TumorBoard.objects.get(centre=None)
    propose(
        entry=board, values={"organisation": TumorBoard.objects.get(centre=b).organisation_id}, checked=True
    )
    care_factories.validate_changes()
    assert get_cases_by_centre(2026) == before


def test_new_suspension_leaves_the_coverage_of_the_year_of_the_last_one(centres):
    board = TumorBoard.objects.get(centre=centres[2])
    TumorBoard.objects.filter(pk=board.pk).update(suspended_from=FIRST, suspended_until=date(2026, 11, 1))
    before = get_figure("rcp.dossiers").reading.coverage.text
    propose(entry=board, values={"suspended_from": "2027-08-01", "suspended_until": None}, checked=True)
    assert get_figure("rcp.dossiers").reading.coverage.text == before


@pytest.mark.usefixtures("centres")
def test_public_bulletin_gives_the_cases_of_the_screen():
    published = {row["fortnight"]: row["cases"] for row in build_next_bulletin().figures["rows"]}
    number = rules.get_fortnight(FIRST + timedelta(3 + 28 * 20))
    _, rows = open_activity(f"/?du={rules.first_day(number)}&au={rules.last_day(number)}")
    assert add_up(row["Dossiers"] for row in rows if row["Période"] == "Étudiée") == published[number] == 37

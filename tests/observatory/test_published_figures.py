"""Tests that a reader can recompute a published figure: equal periods, stated coverage and ratio terms."""

from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest
from django.test import Client

from association.organisations.models import CancerActivity
from care.models import CentreAttachment, TumorBoard
from cms.documents.blocks import render_pdf
from cms.site.traffic.models import HistoricalFigure
from observatory.activity import rules
from observatory.activity import services as activity_services
from observatory.indicators import services
from observatory.indicators.models import Topic
from observatory.indicators.sources import CHAPTER_TABLES, INDICATOR_SOURCES
from observatory.indicators.sources.boards import get_board_tables
from observatory.indicators.sources.network_output import get_funder_tables
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Alert, Bulletin, Indicator, PracticeAudit
from observatory.reports import rendering
from observatory.reports import rules as reports_rules
from observatory.reports.content import EditionContent
from observatory.submissions.lines import get_submission_lines
from steering.models import Project
from tests.care import factories as care_factories
from tests.care.helpers import normalise_spaces
from tests.cms.documents.pdf_parser import parse_pdf
from tests.knowledge import factories as knowledge_factories
from tests.observatory import factories as observatory_factories
from tests.observatory.factories import NOW
from tests.observatory.helpers import get_figure, get_page_text, get_printed_fields
from tests.training import factories as training_factories

pytestmark = pytest.mark.usefixtures("site", "indicators")


def deliver_weekly(board, first: date, last: date, cases: dict[int, int]) -> None:
    """Record one meeting a week from `first` to `last`. `cases` maps each year to the cases per meeting."""
    days = [first + timedelta(weeks=week) for week in range((last - first).days // 7 + 1)]
    observatory_factories.record_extract([(board, day, cases[day.year]) for day in days], first, last)


@pytest.fixture
def unfinished_year(site, clock):
    """Move to 30 December 2026, when one board of three has reported 50 weeks, each 1.4% above 2025."""
    clock.move_to(care_factories.local_datetime(2026, 12, 30, 9).timestamp())
    board, _, _ = (observatory_factories.create_board() for _ in range(3))
    deliver_weekly(board, date(2024, 12, 30), date(2026, 12, 13), {2024: 500, 2025: 500, 2026: 507})


@pytest.mark.usefixtures("unfinished_year")
def test_unfinished_year_of_boards_is_compared_on_the_same_settled_fortnights():
    cases = get_printed_fields("rcp.dossiers")
    assert (cases["value"], cases["before"], cases["change"]) == ("24 843", "26 000", "+1,4 %")
    assert cases["compared"] == (
        "23 322 contre 23 000, pour la même RCP et les mêmes quinzaines, du 12 janvier au 29 novembre 2026"
    )


@pytest.mark.usefixtures("unfinished_year")
def test_report_prints_coverage_and_compared_values_in_text_pdf_and_csv():
    observatory_factories.create_report(
        2026, "[[rcp.dossiers]] dossiers. Une hausse de [[rcp.dossiers.evolution]]."
    )
    observatory_factories.keep_indicators("rcp.dossiers", "rcp.seances")
    content = EditionContent("rapport", 2026)
    assert content.get_chapter_problems(content.chapters[0]) == []
    data = content.serialize()
    assert normalise_spaces(data["chapters"][0]["text"]).startswith(
        "24 843* dossiers. Une hausse de 1,4 % (23 322 contre 23 000"
    )
    words = normalise_spaces(parse_pdf(render_pdf(rendering.build_document(data, "Essai"))).words)
    assert "24 843* Dossiers présentés en RCP provisoire, +1,4 %** (23 322 contre 23 000)" in words
    assert "* Chiffre partiel : voir le tableau" in words
    (chapter,) = [chapter for chapter in data["chapters"] if chapter["key"] == "organisation"]
    table = rendering.get_figure_table(chapter, data)
    assert table["headings"][3:] == ["Valeurs comparées", "Évolution"]
    assert ["26 000*", "23 322 contre 23 000 (1)", "+1,4 %"] in [
        [normalise_spaces(cell) for cell in row[2:]] for row in table["rows"]
    ]
    caveats = ("périmètre égal", "non comparable", "En pointillés", "de zéro")
    assert [words.count(text) for text in caveats] == [1, 0, 1, 1]
    assert "pour 3 RCP, dont 2 sans aucun envoi" in words
    coverage = ("32 % des quinzaines reçues", "33,3 % des quinzaines reçues", "Quinzaines reçues :")
    assert [words.count(text) for text in coverage] == [1, 1, 1]
    assert words.count("(1) Pour la même RCP et les mêmes quinzaines") == 1
    (row,) = [row for row in rendering.get_figure_rows(data) if row[0] == "rcp.dossiers"]
    assert "23 322 contre 23 000" in normalise_spaces(row[-1])


@pytest.mark.usefixtures("unfinished_year")
def test_curve_draws_the_compared_values_when_the_totals_fall_and_the_change_rises():
    observatory_factories.create_report(2026)
    observatory_factories.keep_indicators("rcp.dossiers")
    chapters = EditionContent("rapport", 2026).serialize()["chapters"]
    tables = [table for chapter in chapters for table in chapter["tables"]]
    curves = {curve["label"]: curve for table in tables for curve in table.get("curves", ())}
    cases = curves["Dossiers présentés en RCP*"]
    assert [point["number"] for point in cases["points"]] == ["23000", "23322"]
    assert normalise_spaces(cases["caption"]) == "+1,4 %** (23 322 contre 23 000)"


@pytest.mark.parametrize(("asked", "limit"), [(2, "2 établissements sur 3 dans la région"), (3, "")])
def test_figure_is_partial_when_few_of_the_licensed_facilities_were_asked(asked, limit):
    licence = CancerActivity.objects.first().code
    facilities = [care_factories.create_facility(None, licence) for _ in range(asked)]
    observatory_factories.create_collection("delai.traitement")
    for facility in facilities:
        observatory_factories.create_indicator_value(
            "delai.traitement", 2026, 2400, 100, organisation=facility
        )
    for _ in range(3 - asked):
        care_factories.create_facility(None, licence)
    assert get_printed_fields("delai.traitement")["limit"] == limit


@pytest.mark.usefixtures("unfinished_year")
def test_checker_warns_when_a_text_quotes_a_previous_total_that_is_not_comparable():
    figures = {"rcp.dossiers": get_printed_fields("rcp.dossiers")}
    (problem,) = reports_rules.find_text_problems("Contre [[rcp.dossiers.avant]].", figures)
    assert ("ne couvre pas la même période" in problem.text, problem.is_blocking) == (True, False)


def test_newly_counted_board_is_not_reported_as_increase():
    first = observatory_factories.create_board()
    joined = observatory_factories.create_board()
    deliver_weekly(first, date(2024, 12, 30), date(2027, 1, 10), dict.fromkeys(range(2024, 2028), 10))
    assert get_printed_fields("rcp.dossiers")["compared"] == "520 contre 520 en 2025"
    observatory_factories.record_year_2026({joined: 520})
    assert (get_printed_fields("rcp.dossiers")["value"], get_printed_fields("rcp.dossiers")["change"]) == (
        "1 040",
        "stable",
    )


def test_partial_count_is_not_compared_with_a_typed_regional_total():
    observatory_factories.create_board()
    observatory_factories.record_year_2026({observatory_factories.create_board(): 520})
    observatory_factories.create_indicator_value("rcp.dossiers", 2025, 2000)
    assert get_printed_fields("rcp.dossiers")["change"] == "non comparable"


def test_exhaustiveness_is_unknown_while_many_boards_are_not_counted():
    board = observatory_factories.create_board()
    observatory_factories.record_extract(
        [(board, date(2025, 12, 30), 0, 0), (board, date(2026, 6, 2), 12_100, 12_100)],
        date(2025, 12, 29),
        date(2027, 1, 10),
        ("cases", "new_patients"),
    )
    observatory_factories.create_indicator_value("cancers.incidence", 2026, 15_000)
    assert get_printed_fields("rcp.exhaustivite")["value"] == "80,7 %"
    observatory_factories.create_board()
    assert get_figure("rcp.exhaustivite").number is None


def test_unfinished_year_of_dated_records_is_compared_up_to_the_same_date():
    for day in (date(2026, 2, 1), date(2026, 6, 1), date(2026, 9, 1), date(2027, 1, 15), date(2027, 2, 1)):
        PracticeAudit.objects.create(title="Audit", ended_on=day)
    audits = get_printed_fields("audits.nombre", 2027)
    assert (audits["change"], audits["compared"]) == ("+1", "2 contre 1, à la même date")


def test_unfinished_year_of_typed_totals_is_not_compared():
    observatory_factories.create_indicator_value("pps.remis", 2026, 1200)
    observatory_factories.create_indicator_value("pps.remis", 2027, 200)
    services.set_target(indicator=Indicator.objects.get(code="pps.remis"), year=2027, number=Decimal(1200))
    pps = get_printed_fields("pps.remis", 2027)
    assert (pps["change"], pps["move"]) == ("non comparable (année en cours)", None)
    assert pps["outcome"] == "non atteinte à ce jour"


def test_three_quarters_are_compared_with_the_same_quarters():
    for quarter in (1, 2, 3, 4):
        observatory_factories.create_indicator_value("pps.remis", 2025, 100, quarter=quarter)
    for quarter in (1, 2, 3):
        observatory_factories.create_indicator_value("pps.remis", 2026, 110, quarter=quarter)
    pps = get_printed_fields("pps.remis")
    assert (pps["change"], pps["compared"]) == ("+10,0 %", "330 contre 300, sur les mêmes trimestres")


def test_visits_of_a_few_months_are_not_compared_with_a_whole_year():
    HistoricalFigure.objects.create(measure="visits", year=2025, month=12, value=100, source="Outil")
    HistoricalFigure.objects.create(measure="visits", year=2026, month=0, value=1200, source="Outil")
    visits = get_printed_fields("site.visites")
    assert (visits["change"], visits["limit_before"]) == ("non comparable", "1 mois sur 12")


def test_ratio_is_printed_with_its_terms_unless_they_reveal_a_few_patients():
    observatory_factories.create_indicator_value("annonce.acces", 2026, 30, 40)
    observatory_factories.create_indicator_value("support.acces", 2026, 38, 40)
    assert (get_printed_fields("annonce.acces")["terms"], get_printed_fields("support.acces")["terms"]) == (
        "30 sur 40",
        "",
    )


@pytest.mark.parametrize(("newcomer", "compared"), [(50, "110 contre 100, pour une structure"), (3, "")])
def test_compared_values_are_printed_unless_they_reveal_a_few_patients(newcomer, compared):
    both = care_factories.create_centre()
    for centre, year, number in (
        (both, 2025, 100),
        (both, 2026, 110),
        (care_factories.create_centre(), 2026, newcomer),
    ):
        observatory_factories.create_indicator_value("pps.remis", year, number, organisation=centre)
    assert get_printed_fields("pps.remis")["compared"] == compared


def test_partial_board_counts_are_not_used_as_centre_total():
    centre = care_factories.create_centre(display_name="3C Sud")
    counted = observatory_factories.create_board("RCP A", centre)
    other = observatory_factories.create_board("RCP B", centre)
    observatory_factories.record_year_2026({counted: 520})
    submission = observatory_factories.create_collection("rcp.dossiers").submissions.get()
    (line,) = get_submission_lines(submission)
    assert line.typed == (None, None)
    assert "520 (50 % des quinzaines reçues)" in get_page_text(
        Client(), observatory_factories.get_submission_link(submission)
    )
    observatory_factories.keep_indicators("rcp.dossiers")
    assert "3C Sud" not in str(EditionContent("tableau", 2026).serialize())
    observatory_factories.record_year_2026({other: 520})
    assert get_submission_lines(submission)[0].typed == (1040, None)


def test_bulletin_headline_matches_table_row_of_last_complete_fortnight():
    a = observatory_factories.create_board()
    b = observatory_factories.create_board(centre=care_factories.create_centre(display_name="3C Sud"))
    observatory_factories.create_board()
    observatory_factories.record_fortnights(
        {number: {a: 600, b: 400} for number in range(NOW - 27, NOW - 23)}
    )
    observatory_factories.record_fortnights({NOW - 1: {a: 621, b: 400}})
    observatory_factories.record_fortnights({NOW: {a: 600}, NOW + 1: {a: 500}})
    activity_services.publish_bulletin()
    page = get_page_text(Client(), "/observatoire/")
    period = normalise_spaces(rules.format_fortnight(NOW - 1)).removeprefix("du ")
    assert (
        f"{period} 1 021 dossiers dans 2 RCP sur 3. Évolution : +2,1 % (1 021 contre 1 000 en 2026)." in page
    )
    assert f"{period} 2 sur 3 1 021 2 510,5 +2,1 % 1 021 contre 1 000 en 2026" in page
    assert "(provisoire) 1 sur 3 500 1 500 – –" in page
    assert "3C Sud" not in page


def test_public_page_names_no_late_centre_in_an_older_bulletin_or_a_note():
    observatory_factories.record_fortnights({NOW: {observatory_factories.create_board(): 40}})
    figures = activity_services.publish_bulletin().figures
    del figures["rows"][0]["listed"]
    older = {"fortnight": NOW, "sentence": "−21 % : données manquantes du 3C Sud.", "remarks": []}
    Bulletin.objects.update(figures=figures | {"recent": [older]})
    Alert.objects.create(
        scope="3c-1",
        label="3C Sud",
        fortnight=NOW,
        observed=1,
        expected=50,
        cause="missing",
        public_note="Un export était incomplet.",
    )
    page = get_page_text(Client(), "/observatoire/")
    assert "3C Sud" not in page
    assert "40 dossiers dans 1 RCP." in page
    assert "Un export était incomplet." in page


def test_year_before_a_register_began_is_a_dash_and_a_later_empty_year_is_zero():
    PracticeAudit.objects.create(title="Audit", ended_on=date(2025, 6, 1))
    assert [get_printed_fields("audits.nombre", year)["value"] for year in (2024, 2025, 2026)] == [
        "",
        "1",
        "0",
    ]
    chapter = {"title": "Qualité", "figures": [get_printed_fields("audits.nombre", 2025)]}
    content = {"year": 2025, "other_figures": []}
    assert rendering.get_figure_table(chapter, content)["rows"][0][1:] == ["1", "–", "–"]


def test_activity_by_centre_states_its_coverage_and_masks_small_counts():
    centres = [care_factories.create_centre(display_name=f"3C {name}") for name in "ABCD"]
    counted = [observatory_factories.create_board(centre=centre) for centre in centres[:3]]
    (
        observatory_factories.create_board(centre=centres[0]),
        observatory_factories.create_board(centre=centres[3]),
    )
    observatory_factories.record_year_2026(dict(zip(counted, (520, 22, 3), strict=True)))
    observatory_factories.create_report(2026)
    observatory_factories.keep_indicators("rcp.dossiers")
    chapters = EditionContent("rapport", 2026).serialize()["chapters"]
    table = next(table for chapter in chapters for table in chapter["tables"] if "par 3C" in table["title"])
    assert {row[0]: (normalise_spaces(row[1]), row[3]) for row in table["rows"]} == {
        "3C A": ("50 %", "520"),
        "3C B": ("100 %", "masqué"),
        "3C C": ("100 %", "masqué"),
        "3C D": ("0 %", "–"),
    }


def test_first_year_of_a_register_is_not_the_base_of_a_surge():
    for day in (date(2025, 11, 1), date(2026, 2, 1), date(2026, 6, 1), date(2026, 9, 1)):
        PracticeAudit.objects.create(title="Audit", ended_on=day)
    assert get_printed_fields("audits.nombre")["change"] == "non comparable"


def test_activity_stays_with_the_centre_that_a_board_has_left():
    former, current = (care_factories.create_centre(display_name=f"3C {name}") for name in "AB")
    board = observatory_factories.create_board(centre=current)
    CentreAttachment.objects.create(
        facility=board.organisation, centre=former, start_on=date(2020, 1, 1), end_on=date(2026, 6, 1)
    )
    observatory_factories.record_year_2026({board: 520})
    rows = get_board_tables(ReportingYear(2026))[-1].rows
    assert [(row[0], row[-1]) for row in rows] == [("3C A", 520), ("3C B", None)]


def test_number_of_boards_and_coverage_agree_for_a_past_year():
    listed, counted, _ = (observatory_factories.create_board() for _ in range(3))
    TumorBoard.objects.filter(pk=listed.pk).update(opened_on=date(2025, 1, 1))
    observatory_factories.record_year_2026({counted: 520})
    assert (get_printed_fields("rcp.nombre")["value"], get_printed_fields("rcp.dossiers")["limit"]) == (
        "2",
        "50 % des quinzaines reçues",
    )


def test_chart_by_site_states_the_coverage_of_each_bar_and_the_omitted_sites():
    counted, silent, _ = (observatory_factories.create_board() for _ in range(3))
    site = counted.sites.model.objects.get(label="Digestif")
    counted.sites.add(site), silent.sites.add(site)
    observatory_factories.record_year_2026({counted: 520})
    table = get_board_tables(ReportingYear(2026))[1]
    assert [(normalise_spaces(label), cases) for label, cases in table.rows] == [
        ("Digestif (couverture : 50 %)", 520)
    ]
    assert normalise_spaces(table.note).endswith("Hors graphique : Non précisé.")


def test_figures_of_meetings_are_not_compared_with_a_partial_first_year(monkeypatch):
    counts = {"instances.seances": {2025: 4, 2026: 9}, "instances.resolutions": {2025: 18, 2026: 31}}
    for code, by_year in counts.items():
        source = replace(INDICATOR_SOURCES[code], read=lambda year, by_year=by_year: by_year[year.number])
        monkeypatch.setitem(INDICATOR_SOURCES, code, source)
    monkeypatch.setattr("observatory.indicators.figures.get_first_recorded_year", lambda code, year: 2025)
    assert [get_printed_fields(code)["change"] for code in counts] == ["non comparable"] * 2
    counts["instances.seances"][2025] = 8
    assert [get_printed_fields(code)["change"] for code in counts] == ["+1", "+13"]


def test_outlook_dates_the_end_of_a_project_and_marks_an_overdue_guideline(site):
    project = Project.objects.create(kind="projet", title="Délais", summary="Mesurer.", public=True)
    project.phases.create(name="termine", on=date(2027, 8, 3))
    for title, year in (("Côlon", 2026), ("Rectum", 2027)):
        knowledge_factories.create_published_guideline(
            site, title=title, on=date(2025, 6, 6), review_due=date(year, 5, 6)
        )
    tables = [
        table for read_tables in CHAPTER_TABLES[Topic.OUTLOOK] for table in read_tables(ReportingYear(2026))
    ]
    assert [normalise_spaces(details) for table in tables for _, details in table.rows] == [
        "fin prévue en août 2027",
        "échéance dépassée : mai 2026",
        "échéance : mai 2027",
    ]


def test_funders_are_related_to_the_training_budget():
    payers = [training_factories.create_funder(), training_factories.create_funder("Agence", "public")]
    charter = training_factories.publish_with_charter(
        training_factories.create_course(), payers=payers, given=1000, budget=10_000
    )
    assert normalise_spaces(get_funder_tables(ReportingYear(charter.year))[0].note) == (
        "Ces financeurs apportent 2 000 €, dont 1 000 € venant d’entreprises. "
        "Le budget des formations, toutes ressources confondues, est de 10 000 €."
    )


@pytest.mark.parametrize(
    ("first", "last", "received"),
    [
        (date(2026, 1, 1), date(2026, 12, 31), "27 sur 27"),
        (date(2026, 1, 5), date(2026, 12, 31), "26 sur 27"),
        (date(2026, 1, 1), date(2026, 12, 30), "26 sur 27"),
        (date(2023, 1, 2), date(2023, 12, 31), "26 sur 26"),
    ],
)
def test_coverage_of_a_year_expects_only_its_own_working_days(first, last, received):
    board = observatory_factories.create_board()
    observatory_factories.record_extract([(board, date(first.year, 1, 12), 520)], first, last)
    assert f"Quinzaines reçues : {received}" in get_printed_fields("rcp.dossiers", first.year)["source"]


def test_complete_bar_has_no_coverage():
    observatory_factories.record_year_2026({observatory_factories.create_board(): 520})
    assert get_board_tables(ReportingYear(2026))[1].rows == [("Non précisé", 520)]


@pytest.mark.parametrize(
    ("code", "before", "now", "expected"),
    [
        ("equipe.effectif", [15], [151], ("151", "+136")),
        ("equipe.effectif", [19], [17], ("17", "−2")),
        ("equipe.effectif", [20], [17], ("17", "−15,0 %")),
        ("instances.quorum", [10, 20], [18, 19], ("18 sur 19", "")),
        ("instances.quorum", [10, 20], [18, 20], ("90 %", "+40,0 points")),
        ("annonce.acces", [10, 20], [17, 19], ("masqué", "")),
        ("delai.traitement", [2474, 100], [2366, 100], ("23,7 jours", "−1 jour")),
        ("rcp.medecins", [808, 100], [796, 100], ("8", "−0,1")),
    ],
)
def test_no_percentage_is_printed_on_a_base_under_20(code, before, now, expected):
    observatory_factories.create_indicator_value(code, 2025, *before)
    observatory_factories.create_indicator_value(code, 2026, *now)
    printed = get_printed_fields(code)
    assert (printed["value"], printed["change"]) == expected


def test_mean_names_its_base_and_its_export_keeps_both_terms():
    observatory_factories.create_indicator_value("delai.traitement", 2026, 181_548, 7664)
    delay = get_printed_fields("delai.traitement")
    assert (delay["base"], delay["terms"]) == ("Patients traités : 7 664", "181 548 divisé par 7 664")

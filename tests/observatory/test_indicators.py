"""Tests of indicator values, corrections, definitions, publication rules, their import and audits."""

from datetime import date
from decimal import Decimal

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db.models import Q
from django.urls import reverse

from care.models import CentreAttachment, TumorBoard
from knowledge.guidelines.services import publication
from observatory.indicators import services
from observatory.indicators.figures import YearlyFigures, YearMeasurements
from observatory.indicators.sources.network_output import get_planned_review_tables
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Indicator, IndicatorValue, Lesson, PracticeAudit, Target
from observatory.reports.content import EditionContent
from tests.care import factories as care_factories
from tests.care.helpers import find_growing_pages, normalise_spaces
from tests.concurrency import run_race, without_locks
from tests.knowledge import factories as knowledge_factories
from tests.observatory import factories as observatory_factories
from tests.observatory.helpers import get_figure, get_page_text
from tests.shared_fixtures import shared_fixture


@shared_fixture
def few_indicators(observatory_site, indicators):
    observatory_factories.keep_indicators(
        "membres.nombre",
        "pps.remis",
        "rcp.dossiers",
        "essais.inclusions",
        "annonce.acces",
        "delai.traitement",
        "rcp.informatisees",
    )
    return indicators


@pytest.fixture
def usual(site, few_indicators):
    return few_indicators


def test_installed_indicators_handle_an_empty_year(manager_client):
    manager_client.post(reverse("indicator:install"))
    assert "Inconnu" in get_page_text(manager_client, reverse("observatory_dashboard"))


def test_correction_keeps_previous_value_and_can_be_withdrawn(manager_client, usual):
    url = reverse("indicator:valeur", args=[usual["membres.nombre"].pk])
    data = {"year": 2026, "quarter": 0, "status": "connu", "source": "Archives"}
    for typed in ("1 180", "181"):
        manager_client.post(url, data | {"first": typed})
    assert (get_figure("membres.nombre").text, IndicatorValue.objects.count()) == ("181", 2)
    assert "1 180 Corrigé" in get_page_text(manager_client, usual["membres.nombre"].get_backoffice_url())
    assert manager_client.post(url, data).context["form"].errors
    manager_client.post(url, data | {"status": "retire"})
    assert get_figure("membres.nombre").reading.source == "Registre des adhésions"


def test_three_quarters_give_provisional_yearly_value(usual):
    for quarter in (1, 2, 3):
        observatory_factories.create_indicator_value("pps.remis", 2026, 10, quarter=quarter)
    assert (get_figure("pps.remis").text, get_figure("pps.remis").reading.provisional) == ("30", True)


def test_changed_definition_causes_series_break(manager_client, usual):
    indicator = usual["pps.remis"]
    for year, number in ((2024, 100), (2025, 110), (2026, 220)):
        observatory_factories.create_indicator_value("pps.remis", year, number)
    manager_client.post(
        reverse("indicator:definir", args=[indicator.pk]),
        {"from_year": 2026, "numerator": "PPS ou PPAC", "source": "3C"},
    )
    assert (get_figure("pps.remis").change, normalise_spaces(get_figure("pps.remis", 2025).change)) == (
        "rupture de série",
        "+10,0 %",
    )
    assert indicator.get_definition(2025).version == 1
    services.store_yearly_values(Q(pk=indicator.pk))
    page = manager_client.get(indicator.get_backoffice_url()).text
    assert page.count("year-curve__line--dotted") == 1


def test_missing_submission_is_not_a_decrease(usual):
    big = care_factories.create_centre()
    small = care_factories.create_centre()
    for centre, year, number in ((big, 2025, 900), (small, 2025, 100), (small, 2026, 110)):
        observatory_factories.create_indicator_value("pps.remis", year, number, organisation=centre)
    pps = get_figure("pps.remis")
    assert (normalise_spaces(pps.change), pps.compared) == ("+10,0 %", "110 contre 100, pour une structure")


def test_meetings_count_for_the_centre_of_their_year(usual):
    place = care_factories.create_facility()
    before = care_factories.create_centre(place)
    now = care_factories.create_centre()
    CentreAttachment.objects.update(end_on=date(2027, 1, 1))
    board = observatory_factories.create_board(centre=now, organisation=place)
    meetings = [(board, date(2026, 12, 30), 12_100, 12_100), (board, date(2027, 1, 4), 4, 1)]
    observatory_factories.record_extract(
        meetings, date(2026, 12, 28), date(2027, 1, 10), ("cases", "new_patients")
    )
    by_centre = [YearlyFigures(year).now.by_organisation(usual["rcp.dossiers"]) for year in (2026, 2027)]
    by_centre = [{key: reading.value for key, reading in readings.items()} for readings in by_centre]
    assert by_centre == [{before.pk: (12_100, None)}, {now.pk: (4, None)}]


def test_dashboard_masks_small_patient_counts(usual):
    for name, number in (("A", 95), ("B", 22), ("C", 3)):
        observatory_factories.create_indicator_value(
            "essais.inclusions",
            2026,
            number,
            organisation=care_factories.create_centre(display_name=f"3C {name}"),
        )
    observatory_factories.create_indicator_value("annonce.acces", 2026, 2, 40)
    content = EditionContent("tableau", 2026)
    (table,) = [candidate for chapter in content.serialize()["chapters"] for candidate in chapter["tables"]]
    assert sorted(table["rows"]) == [["3C A", "95"], ["3C B", "masqué"], ["3C C", "masqué"]]
    assert content.by_code["essais.inclusions"]["value"] == "120"
    assert [content.by_code["annonce.acces"][name] for name in ("value", "number")] == ["masqué", ""]


def test_grid_is_imported_after_preview_and_exported_with_values(manager_client, usual):
    def send(text):
        return manager_client.post(
            reverse("indicator:grid"), {"year": 2026, "file": SimpleUploadedFile("g.csv", text.encode())}
        )

    head = "code;libellé;définition;numérateur;dénominateur;unité;périodicité;source;cible\n"
    assert "Ligne 2" in send(head + "I1;Taux;;Vus;;%;an;3C;80").text
    preview = send(head + "I1;Taux de PPS;;PPS remis;Patients;%;annuelle;3C;80 %")
    assert not Indicator.objects.filter(code="i1").exists()
    for _ in range(2):
        manager_client.post(reverse("indicator:grid"), preview.context["form"].initial)
    observatory_factories.create_indicator_value("i1", 2026, 412, 500)
    assert get_figure("i1").outcome == "atteinte"
    exported = manager_client.get(reverse("observatory_dashboard"), {"export": "csv"}).content.decode(
        "utf-8-sig"
    )
    assert exported.splitlines()[1].startswith(
        "i1;Taux de PPS;;PPS remis;Patients;pourcentage;annuelle;3C;80,00;2026;82,4;412"
    )
    assert "Même définition" in send(exported).text


def test_changing_target_clears_its_validations(manager_client, usual):
    indicator = usual["delai.traitement"]
    manager_client.post(
        reverse("indicator:cible", args=[indicator.pk]),
        {"year": 2026, "number": "25", "ars_on": "05/01/2026"},
    )
    observatory_factories.create_indicator_value("delai.traitement", 2026, 2600, 100)
    assert (Target.objects.get().validations, get_figure("delai.traitement").outcome) == (
        "ARS",
        "non atteinte",
    )
    services.set_target(indicator=indicator, year=2026, number=Decimal(30))
    assert Target.objects.get().validations == ""


def test_guideline_criteria_become_audit_measures_with_follow_up(manager_client, usual, site):
    page = knowledge_factories.create_published_guideline(
        site, criteria=[("criterion", {"criterion": "Bilan complet", "target": "95 %", "source": ""})]
    ).page
    manager_client.post(reverse("practiceaudit:add"), {"title": "Rectum", "guideline": page.pk})
    audit = PracticeAudit.objects.get()
    edit = reverse("practiceaudit:edit", args=[audit.pk])
    data = {
        "title": "Rectum",
        "ended_on": "15/10/2026",
        "measures-TOTAL_FORMS": 1,
        "measures-INITIAL_FORMS": 1,
    }
    measure = {
        "id": audit.measures.get().pk,
        "criterion": "Bilan complet",
        "target": "95 %",
        "ORDER": 1,
        "sample": 20,
    }
    data |= {f"measures-0-{name}": value for name, value in measure.items()}
    assert (
        "plus nombreux que les dossiers examinés"
        in manager_client.post(edit, data | {"measures-0-compliant_count": 21}).text
    )
    manager_client.post(edit, data | {"measures-0-compliant_count": 17})
    assert "1 critère sous la cible, sans action prévue" in get_page_text(
        manager_client, audit.get_backoffice_url()
    )
    Lesson.objects.create(audit=audit, title="Bilans incomplets", action="Une liste à cocher.")
    observatory_factories.create_report(2026)
    observatory_factories.keep_indicators("audits.nombre")
    content = str(EditionContent("rapport", 2026).serialize())
    assert "'Bilan complet', '85\\xa0%'" in content
    assert "Une liste à cocher." in content


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_concurrent_values_leave_one_active():
    services.install_default_indicators()

    def race(year):
        actions = [
            lambda number=number: observatory_factories.create_indicator_value("pps.remis", year, number)
            for number in (1, 2)
        ]
        run_race(*actions, before=[(IndicatorValue, "save")])
        return IndicatorValue.objects.current().filter(year=year).count()

    assert race(2025) == 1
    with without_locks():
        assert race(2026) == 2


def test_centre_submission_replaces_computed_value(usual):
    submitting = care_factories.create_centre(display_name="3C A")
    counted = care_factories.create_centre(display_name="3C B")
    boards = [
        observatory_factories.create_board(centre=item) for item in (submitting, counted, counted, None)
    ]
    observatory_factories.record_year_2026(dict(zip(boards, (12, 22, 3, 3), strict=True)))
    observatory_factories.create_indicator_value("rcp.dossiers", 2026, 4000, organisation=submitting)
    assert get_figure("rcp.dossiers").number == 4028
    tables = [
        item
        for chapter in EditionContent("tableau", 2026).serialize()["chapters"]
        for item in chapter["tables"]
    ]
    assert sorted(row[0] for row in tables[0]["rows"] if row[1] == "masqué") == ["3C B", "Autres structures"]


def test_mistaken_series_break_is_undone_by_next_definition(usual):
    definition = {"indicator": usual["pps.remis"], "from_year": 2026, "numerator": "PPS", "source": "3C"}
    services.add_definition(**definition)
    services.add_definition(comparable=True, **definition)
    assert not Indicator.objects.get(code="pps.remis").has_series_break_in(2026)


def test_point_in_time_values_are_recorded_at_year_end(usual, clock):
    observatory_factories.create_board()
    assert get_figure("rcp.informatisees").number is None
    clock.move_to(care_factories.local_datetime(2028, 1, 1, 3).timestamp())
    for _ in range(2):
        services.snapshot_year_end_values()
    TumorBoard.objects.update(uses_dcc=True)
    assert [get_figure("rcp.informatisees", year).number for year in (2027, 2028)] == [0, 100]


def test_guideline_withdrawn_since_the_end_of_the_year_is_not_planned_for_review(site):
    status = knowledge_factories.create_published_guideline(
        site, on=date(2024, 1, 8), review_due=date(2026, 1, 8)
    )
    assert get_planned_review_tables(ReportingYear(2026))[0].rows
    publication.withdraw(lifecycle=status, reason="Remplacé")
    assert get_planned_review_tables(ReportingYear(2026))[0].rows == []


def test_overdue_guideline_counts_while_under_revision(site):
    services.install_default_indicators()
    status = knowledge_factories.create_published_guideline(
        site, on=date(2025, 1, 6), review_due=date(2027, 1, 6)
    )
    publication.revise(lifecycle=status, trigger="due", sentence="Échéance")
    assert (
        YearMeasurements(2027).for_indicator(Indicator.objects.get(code="referentiels.en_retard")).value[0]
        == 1
    )


def test_view_query_counts_are_independent_of_centre_count(manager_client, usual):
    def add_rows():
        for _ in range(2):
            centre = care_factories.create_centre()
            observatory_factories.create_indicator_value("pps.remis", 2026, 10, organisation=centre)
            PracticeAudit.objects.create(title="Audit")

    names = ("observatory_dashboard", "indicator:index", "practiceaudit:index")
    paths = [*map(reverse, names), usual["pps.remis"].get_backoffice_url()]
    assert find_growing_pages(manager_client, paths, add_rows) == []

"""Tests of the curves of indicators, of small bases, and of what a report's PDF and Word copy contain."""

import re
from datetime import date
from decimal import Decimal
from io import BytesIO
from zipfile import ZipFile

import docx
import pytest
from django.db import connection
from django.db.models import Q
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from wagtail.images import get_image_model
from wagtail.images.tests.utils import get_test_image_file
from wagtail.models import CollectionViewRestriction
from wagtail.test.utils.form_data import nested_form_data, streamfield

from cms.core.curve_scale import get_curve_scale
from cms.documents.blocks import render_pdf
from cms.documents.word import render_docx
from observatory.indicators import services
from observatory.indicators.curves import get_curve
from observatory.indicators.figures import YearMeasurements
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Chapter, Edition, Indicator, Report
from observatory.reports import rendering
from observatory.reports.content import EditionContent
from steering.models import Project
from steering.projects.report_tables import get_project_tables
from tests.care import factories as care_factories
from tests.care.helpers import normalise_spaces
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.forms.helpers import answer_conflicts, read_form
from tests.factories import today
from tests.observatory import factories as observatory_factories
from tests.observatory.helpers import build_rich_text_data, get_figure, get_page_text

TABLE = {
    "caption": "Journée régionale",
    "cells": "<table><tr><th>Métier</th><th>Présents</th></tr>"
    "<tr><td>Médecins &amp; internes</td><td>104</td></tr>"
    '<tr><td colspan="2">Hors équipe</td></tr></table>',
    "source": "",
}


pytestmark = pytest.mark.usefixtures("site", "small_report")


def set_target(code, number):
    services.set_target(indicator=Indicator.objects.get(code=code), year=2026, number=Decimal(number))


def add_picture(chapter):
    image = get_image_model().objects.create(title="Salle", file=get_test_image_file())
    value = {"image": {"image": image.pk, "alt_text": "Une salle pleine"}, "caption": "Le congrès"}
    chapter.illustrations = [{"type": "picture", "value": value}, {"type": "table", "value": TABLE}]
    chapter.save()
    return image


def publish_without_pdf():
    content = EditionContent("rapport", 2026).serialize()
    return Edition.objects.create(kind="rapport", year=2026, number=1, content=content, published_on=today())


def get_tables(topic):
    chapters = EditionContent("rapport", 2026).serialize()["chapters"]
    return next(chapter["tables"] for chapter in chapters if chapter["key"] == topic)


def test_curve_draws_stored_years_without_masked_ones_and_follows_a_correction():
    for year, number in {2021: 0, 2022: 3, 2023: 1200, 2024: 1300, 2026: 1500}.items():
        observatory_factories.create_indicator_value("pps.remis", year, number)

    def get_points():
        points = get_curve(get_figure("pps.remis"), "1\u202f600")["points"]
        return [(point["year"], point["number"], point["is_comparable"]) for point in points]

    services.store_yearly_values(Q(code="pps.remis"))
    observatory_factories.create_indicator_value("pps.remis", 2024, 1400)
    assert get_points()[1:] == [(2024, "1300", True), (2026, "1600", False)]
    services.store_yearly_values(Q(code="pps.remis"))
    assert [point[:2] for point in get_points()] == [(2023, "1200"), (2024, "1400"), (2026, "1600")]


@pytest.mark.parametrize(
    ("numbers", "target", "scale"),
    [
        ([89.6, 91.2], 88, (83.9, 91.2)),
        ([24, 23], 25, (22.1, 25)),
        ([3, 21], None, (0, 21)),
        ([0, 0], 0, (0, 1)),
    ],
)
def test_scale_of_a_curve_spreads_its_values_and_its_target(numbers, target, scale):
    curve = {
        "points": [{"number": str(number)} for number in numbers],
        "target": None if target is None else {"number": str(target)},
    }
    assert get_curve_scale(curve) == pytest.approx(scale, abs=0.01)


def test_dashboard_opens_on_missed_targets_and_computes_one_year(manager_client):
    for code, target in (("pps.remis", 100), ("essais.inclusions", 500)):
        set_target(code, target)
        (
            observatory_factories.create_indicator_value(code, 2024, 110),
            observatory_factories.create_indicator_value(code, 2026, 120),
        )
    services.store_yearly_values()
    url = reverse("observatory_dashboard", query={"annee": 2026})
    with CaptureQueriesContext(connection) as queries:
        html = normalise_spaces(manager_client.get(url).text)
    assert (
        sum(
            'FROM "observatory_indicatorvalue"' in query["sql"] and "2025" in query["sql"]
            for query in queries
        )
        == 0
    )
    order = [
        html.index(text)
        for text in ("essai clinique. 2024 : 110. 2026 : 120.", "soins remis", "Visites du site")
    ]
    assert order == sorted(order)
    assert "Cibles atteintes : 1 sur 2" in get_page_text(manager_client, url)
    assert "120 500 (non atteinte)" in get_page_text(manager_client, f"{url}&tableau=1")


def test_dashboard_dates_stored_figures_while_table_and_typed_values_are_current(manager_client):
    def get_cases(**query):
        response = manager_client.get(reverse("observatory_dashboard", query={"annee": 2026} | query))
        [cases] = (
            item
            for item in response.context["view"].content.figures.all()
            if item.indicator.code == "rcp.dossiers"
        )
        return cases.text, re.findall(
            r"Chiffres de 2026 calculés (aujourd’hui|à l’instant),? à \d", response.text
        )

    def add_cases(number):
        observatory_factories.record_extract(
            [(observatory_factories.create_board(), date(2026, 3, 3), number)],
            date(2026, 2, 1),
            date(2026, 3, 31),
        )

    add_cases(12)
    services.store_yearly_values()
    add_cases(30)
    assert get_cases() == ("12", ["aujourd’hui"])
    assert get_cases(tableau=1) == ("42", ["à l’instant"])
    assert get_figure("rcp.dossiers").text == "42"
    observatory_factories.create_indicator_value("rcp.dossiers", 2026, 50)
    assert get_cases() == ("50", ["à l’instant"])


def test_report_page_refreshes_its_stored_figures_on_request(manager_client):
    Chapter.objects.filter(topic="mot").update(text="[[rcp.dossiers]] dossiers.")
    url = Report.objects.get().get_backoffice_url()
    services.store_yearly_values()
    meetings = [(observatory_factories.create_board(), date(2026, 3, 3), 12)]
    observatory_factories.record_extract(meetings, date(2026, 2, 1), date(2026, 3, 31))
    assert f"{url}?actualiser=1" in manager_client.get(url).text
    response = manager_client.get(url, {"actualiser": 1}, follow=True)
    assert response.context["view"].content.by_code["rcp.dossiers"]["number"] == "12"


def test_stored_figures_are_reused_but_the_accounts_are_counted_at_once():
    services.store_yearly_values()
    measurements = YearMeasurements(2026)
    income = Indicator.objects.get(code="finances.produits")
    assert measurements.reuse_stored()
    with CaptureQueriesContext(connection) as queries:
        measurements.for_indicator(Indicator.objects.get(code="rcp.dossiers"))
        assert len(queries) == 1
        measurements.for_indicator(income)
        assert len(queries) > 1


def test_target_met_on_a_part_of_the_boards_is_provisional(clock):
    clock.move_to(care_factories.local_datetime(2027, 6, 1, 9).timestamp())
    set_target("rcp.dossiers", 10)
    observatory_factories.record_extract(
        [(observatory_factories.create_board(), date(2026, 3, 3), 12)], date(2026, 2, 1), date(2026, 3, 31)
    )
    assert get_figure("rcp.dossiers").outcome == "atteinte, provisoire"
    assert get_tables("evaluation")[0]["title"].endswith("(bilan provisoire)")


def test_self_evaluation_gives_each_target_its_result_and_its_curve():
    for code, target in (("pps.remis", 100), ("essais.inclusions", 500)):
        set_target(code, target)
        (
            observatory_factories.create_indicator_value(code, 2025, 110),
            observatory_factories.create_indicator_value(code, 2026, 120),
        )
    targets, curves = get_tables("evaluation")
    assert normalise_spaces(targets["title"]) == "Objectifs de 2026 : 1 cible atteinte sur 2"
    assert targets["rows"][0] == [
        "Patients inclus dans un essai clinique",
        "500",
        "120",
        "110",
        "non atteinte",
    ]
    assert [curve["target"]["text"] for curve in curves["curves"]] == ["100", "500"]
    curve = curves["curves"][0]
    assert normalise_spaces(curve["caption"]) == "+9,1 % en un an"
    assert [(point["number"], point["is_comparable"]) for point in curve["points"][1:]] == [("120", True)]


def test_project_has_its_results_and_only_the_steps_done_by_the_end_of_the_year():
    project = Project.objects.create(
        kind="projet", title="Télé-RCP", summary="Équiper.", results="Huit salles.", public=True
    )
    project.phases.create(name="lancement", on=date(2025, 3, 1))
    project.steps.create(title="Guide", done_on=date(2025, 6, 1))
    project.steps.create(title="Bilan", done_on=date(2026, 6, 1))
    (table,) = get_project_tables(ReportingYear(2025))
    assert (table.title, dict(table.rows)["Résultats"]) == ("Télé-RCP", "Huit salles.")
    assert [normalise_spaces(line) for line in dict(table.rows)["Livrables"].splitlines()] == [
        "Guide : fait en juin 2025.",
        "Bilan : à faire.",
    ]


def test_pdf_and_word_copy_hold_the_same_picture_table_and_curve():
    add_picture(Chapter.objects.get(topic="information"))
    (
        observatory_factories.create_indicator_value("site.visites", 2025, 900),
        observatory_factories.create_indicator_value("site.visites", 2026, 1100),
    )
    document = rendering.build_document(EditionContent("rapport", 2026).serialize(), "Essai")
    words = normalise_spaces(parse_pdf(render_pdf(document)).words)
    assert "Le congrès Journée régionale Métier Présents Médecins & internes 104 Hors équipe D’année" in words
    content = render_docx(document)
    word = docx.Document(BytesIO(content))
    descriptions = [normalise_spaces(shape._inline.docPr.get("descr")) for shape in word.inline_shapes]
    assert descriptions == ["Logo", "Une salle pleine", "Visites du site : 900 en 2025, 1 100 en 2026"]
    styles = [(paragraph.style.name, paragraph.text) for paragraph in word.paragraphs]
    contents = [text.partition("\t")[0] for style, text in styles if style == "toc 1"]
    assert "Auto-évaluation" in contents
    assert contents == [text for style, text in styles if style == "Heading 1"]
    table = next(table for table in word.tables if table.cell(0, 0).text == "Métier")
    assert table.cell(1, 0).text == "Médecins & internes"
    assert table.columns[0].width > table.columns[1].width
    assert {word.styles[name].font.name for name, _ in styles} == {"Arial", None}
    assert not any("Theme" in word.styles[name].element.xml for name, _ in styles)
    assert b"PAGEREF _Toc0" in ZipFile(BytesIO(content)).read("word/document.xml")


def test_private_picture_is_not_printed():
    image = add_picture(Chapter.objects.get(topic="information"))
    CollectionViewRestriction.objects.create(collection=image.collection, restriction_type="login")
    assert [table["display"] for table in get_tables("information")] == ["chapter_table"]


def test_published_report_keeps_its_picture_when_the_image_is_deleted():
    image = add_picture(Chapter.objects.get(topic="information"))
    edition = publish_without_pdf()
    image.delete()
    assert 'alt="Une salle pleine"' in Client().get(f"/observatoire/rapports/{edition.pk}/").text
    assert [table["display"] for table in get_tables("information")] == ["chapter_table"]


def test_tables_of_an_edition_come_on_request_with_their_terms():
    observatory_factories.create_indicator_value("annonce.acces", 2026, 30, 40)
    url = f"/observatoire/rapports/{publish_without_pdf().pk}/"
    assert 'href="?tableaux=1"' in Client().get(url).text
    assert "30 sur 40" in get_page_text(Client(), f"{url}?tableaux=1")


def test_annex_has_neither_definitions_nor_incomparable_cells():
    observatory_factories.create_indicator_value("annonce.acces", 2026, 30, 40)
    content = EditionContent("rapport", 2026).serialize()
    figure = rendering.get_figures_by_code(content)["annonce.acces"]
    figure["change"] = "non comparable"
    blocks = rendering.build_document(content, "Version 1").blocks
    cells = {cell for block in blocks if block.kind == "table" for row in block.rows for cell in row}
    assert figure["label"] in cells
    assert cells.isdisjoint({"non comparable", figure["definition"]})


def test_table_is_saved_with_its_chapter_and_not_overwritten_from_an_older_page(manager_client):
    chapter = Chapter.objects.get(topic="information")
    opened = read_form(manager_client.get(chapter.get_backoffice_url())) | {"illustrations-count": 0}
    data = {"text": build_rich_text_data(""), "illustrations": streamfield([("table", TABLE)])}
    for _ in range(2):
        assert (
            manager_client.post(chapter.get_backoffice_url(), opened | nested_form_data(data)).status_code
            == 302
        )
    assert (
        manager_client.post(
            chapter.get_backoffice_url(), opened | {"text": build_rich_text_data("Le mien.")}
        ).status_code
        == 302
    )
    assert get_tables("information")[0]["rows"] == [["Médecins & internes", "104"], ["Hors équipe", ""]]
    other = nested_form_data({"illustrations": streamfield([("table", TABLE | {"caption": "Un autre"})])})
    conflict = manager_client.post(chapter.get_backoffice_url(), opened | other)
    manager_client.post(chapter.get_backoffice_url(), answer_conflicts(conflict, "both") | other)
    chapter.refresh_from_db()
    assert len(chapter.illustrations) == 2


def test_malformed_illustrations_are_a_bad_request(manager_client):
    chapter = Chapter.objects.get(topic="information")
    for count in ("x", "3"):
        data = {"text": build_rich_text_data(""), "illustrations-count": count}
        assert manager_client.post(chapter.get_backoffice_url(), data).status_code == 400


def test_manager_may_add_and_choose_a_picture(manager_client):
    image = add_picture(Chapter.objects.get(topic="information"))
    assert image.title in manager_client.get(reverse("wagtailimages_chooser:choose")).text
    assert manager_client.get(reverse("wagtailimages_chooser:create")).status_code == 200


def test_past_value_is_drawn_as_soon_as_it_is_typed(manager_client):
    url = reverse("indicator:valeur", args=[Indicator.objects.get(code="pps.remis").pk])
    manager_client.post(
        url, {"year": 2023, "quarter": 0, "first": 90, "status": "connu", "source": "Archives"}
    )
    assert [point["number"] for point in get_curve(get_figure("pps.remis"))["points"]] == ["90"]


def test_validated_version_draws_the_past_years_as_they_are_now(manager_client):
    set_target("pps.remis", 100)
    (
        observatory_factories.create_indicator_value("pps.remis", 2023, 90),
        observatory_factories.create_indicator_value("pps.remis", 2026, 120),
    )
    url = reverse("edition:freeze", args=["tableau", 2026])
    page = manager_client.get(url)
    for _ in range(2):  # The first attempt says that a figure changed.
        assert not Edition.objects.exists()
        version = page.context["form"]["displayed_version"].value()
        page = manager_client.post(url, {"displayed_version": version, "accepted": "on"})
    tables = [table for chapter in Edition.objects.get().content["chapters"] for table in chapter["tables"]]
    curves = [curve for table in tables for curve in table.get("curves", ())]
    assert [[point["number"] for point in curve["points"]] for curve in curves] == [["90", "120"]]

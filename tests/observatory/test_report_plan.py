"""Tests of the plan of the yearly report, and of what its first draft covers."""

from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import timezone
from django.utils.html import escape

from association.governance.models import Body, Seat
from care.models import CareService, DccDeployment, Trial
from cms.core.rich_text import html_to_text
from observatory.indicators.services import set_target, snapshot_year_end_values
from observatory.indicators.sources.care_offer import get_trial_tables
from observatory.indicators.sources.year import ReportingYear
from observatory.models import (
    Annex,
    Chapter,
    FinanceLine,
    Highlight,
    Indicator,
    IndicatorValue,
    ObservatoryPage,
)
from observatory.reports import rendering
from observatory.reports.content import EditionContent
from observatory.reports.drafts import draft_report
from observatory.reports.services.reports import (
    open_report,
    place_chapter,
    save_chapter,
    set_chapter_included,
)
from tests.association.governance import factories as governance_factories
from tests.care import factories as care_factories
from tests.care.helpers import normalise_spaces
from tests.care.trials.factories import create_trial
from tests.observatory import factories as observatory_factories
from tests.observatory.helpers import get_figure, get_page_text

pytestmark = pytest.mark.usefixtures("site", "indicators")


def follow_only(*prefixes):
    """Take the other indicators out of use, because a report computes all those that are."""
    Indicator.objects.exclude(code__regex=f"^({'|'.join(prefixes)})").update(in_use=False)


def get_chapter(topic, year=2026):
    return Chapter.objects.get(report__year=year, topic=topic)


def add_chapter(report, title, after=None):
    chapter = Chapter(report=report)
    place_chapter(chapter=chapter, title=title, after=after)
    return chapter


def get_titles(year):
    return [chapter.title for chapter in EditionContent("rapport", year).chapters]


def get_printed_chapter(topic):
    chapters = EditionContent("rapport", 2026).serialize()["chapters"]
    return next(chapter for chapter in chapters if chapter["key"] == topic)


def get_printed_text(topic):
    return normalise_spaces(html_to_text(get_printed_chapter(topic)["text"]))


def test_document_follows_the_plan_and_its_annex_starts_a_page():
    follow_only("pps")
    report = observatory_factories.create_report(2026)
    save_chapter(chapter=add_chapter(report, "Les patients"), text="<p>Ils relisent nos pages.</p>")
    blocks = rendering.build_document(EditionContent("rapport", 2026).serialize(), "Essai").blocks
    texts = [str(block.parts) for block in blocks if block.kind == "rich_text"]
    assert ("Les patients" in texts[0], "Mot de la présidence" in texts[1]) == (True, True)
    kinds = [block.kind for block in blocks]
    annex = kinds[kinds.index("signatures") + 1 :]
    assert (annex[:2], annex.count("heading")) == (["page_break", "heading"], 1)


def test_figure_of_a_chapter_left_out_is_printed_only_if_it_is_quoted_and_keeps_its_coverage():
    follow_only("pps", "cancers")
    observatory_factories.create_report(2026, "[[pps.remis]] programmes.")
    observatory_factories.create_indicator_value("pps.remis", 2026, 100, quarter=1)
    set_chapter_included(chapter=get_chapter("organisation"), is_included=False)
    content = EditionContent("rapport", 2026).serialize()
    assert "organisation" not in [chapter["key"] for chapter in content["chapters"]]
    assert "cancers.incidence" not in rendering.get_figures_by_code(content)
    assert "1 trimestre sur 4" in normalise_spaces(rendering.get_coverage_table(content)["rows"][0][1])


def test_empty_chapter_and_missing_required_chapter_are_warnings():
    follow_only("pps")
    add_chapter(observatory_factories.create_report(2026), "Les patients")
    set_chapter_included(chapter=get_chapter("evaluation"), is_included=False)
    problems = EditionContent("rapport", 2026).get_problems()
    assert [(normalise_spaces(problem.text), problem.is_blocking) for problem in problems[:2]] == [
        ("Le texte manque.", False),
        ("Le chapitre « Auto-évaluation » est retiré : il est obligatoire.", False),
    ]


def test_chapter_is_added_given_a_highlight_left_out_and_put_back(manager_client):
    follow_only("pps")
    report = open_report(year=2026)
    response = manager_client.post(reverse("report:add_chapter", args=[report.pk]), {"title": "Les patients"})
    chapter = report.chapters.first()
    assert response.url == chapter.get_backoffice_url()
    url = reverse("report:new_highlight", query={"annee": 2026})
    highlight = {"title": "Une rencontre", "topic": chapter.topic}
    assert "n’a pas ce chapitre" in manager_client.post(url, highlight | {"on": "04/05/2025"}).text
    manager_client.post(url, highlight | {"on": "04/05/2026"})
    assert Highlight.objects.get().title == get_printed_chapter(chapter.topic)["highlights"][0]["title"]

    url = reverse("report:arrange_chapter", args=[chapter.pk])
    manager_client.post(url, {"retirer": ""})
    assert "Les patients Retiré du rapport" in get_page_text(manager_client, report.get_backoffice_url())
    manager_client.post(url, {"title": "Les usagers", "after": get_chapter("mot").pk})
    assert get_titles(2026)[:2] == ["Mot de la présidence", "Les usagers"]


def test_first_draft_covers_the_shared_record_as_it_was_deployed_by_the_end_of_the_year():
    follow_only("dcc")
    for stage, day, accounts in (
        ("en-service", None, 30),
        ("en-service", date(2026, 5, 4), 20),
        ("en-service", date(2027, 1, 2), 400),
        ("formation", None, 2),
        ("refuse", None, 500),
    ):
        facility = care_factories.create_facility()
        DccDeployment.objects.create(organisation=facility, stage=stage, in_use_on=day, accounts=accounts)
    draft_report(year=2026)
    assert "en service dans 2 établissements" in get_printed_text("dcc")
    assert "52 comptes" in get_printed_text("dcc")
    assert [day for _, day in get_printed_chapter("dcc")["tables"][0]["rows"]] == ["4 mai"]
    assert get_figure("dcc.comptes").before == ""


def test_year_end_records_nothing_for_an_empty_deployment_list(clock):
    clock.move_to(care_factories.local_datetime(2028, 1, 2, 9).timestamp())
    snapshot_year_end_values()
    assert not IndicatorValue.objects.filter(indicator__code__startswith="dcc.").exists()


def test_first_draft_counts_the_published_services_of_the_year():
    follow_only("annuaires")
    services = [care_factories.create_entry(CareService) for _ in range(4)]
    care_factories.create_entry(CareService, validated_on=None)
    CareService.objects.update(opened_on=date(2026, 3, 1))
    CareService.objects.filter(pk=services[0].pk).update(opened_on=date(2027, 1, 2))
    CareService.objects.filter(pk=services[1].pk).update(closed_on=date(2026, 6, 1))
    draft_report(year=2026)
    assert "réunissent 2 adresses" in get_printed_text("annuaires")


@pytest.mark.parametrize(
    ("is_published", "roles"), [(True, ["présidence", "membre"]), (False, ["présidence"])]
)
def test_first_draft_names_the_officers_and_the_members_of_a_published_executive_board(is_published, roles):
    follow_only("instances")
    governance_factories.create_bodies()
    Body.objects.update(published=is_published)
    body = Body.objects.get(kind=Body.Kind.EXECUTIVE_BOARD)
    Seat.objects.update(office="")
    for label, office in (("Membre", ""), ("Tête", Seat.Office.PRESIDENT)):
        governance_factories.create_mandate(governance_factories.create_seat(body, label, office=office))
    draft_report(year=2026)
    table = get_printed_chapter("instances")["tables"][0]
    assert normalise_spaces(table["title"]) == "Le bureau au 31 décembre 2026"
    assert [role for _, role in table["rows"]] == roles


def test_first_draft_counts_the_published_trials_that_recruit():
    follow_only("essais")
    assert get_figure("essais.ouverts").text == ""
    facility = care_factories.create_facility()
    create_trial(organs=["thorax", "digestif"], facility=facility)
    create_trial(facility=facility)
    create_trial(facility=facility, status="closed")
    create_trial(facility=facility, state="to-confirm")
    draft_report(year=2026)
    assert "recense 2 essais cliniques ouverts" in get_printed_text("essais")
    rows = get_printed_chapter("essais")["tables"][0]["rows"]
    assert [normalise_spaces(" ".join(row)) for row in rows] == ["Thorax 2 essais", "Digestif 1 essai"]
    assert get_figure("essais.ouverts").before == ""


def test_trials_of_a_past_year_are_those_of_its_end(clock):
    follow_only("essais")
    open_report(year=2027)
    facility = care_factories.create_facility()
    create_trial(organs=["thorax"], facility=facility)
    clock.move_to(care_factories.local_datetime(2028, 1, 2, 9).timestamp())
    snapshot_year_end_values()
    Trial.objects.update(state="hidden")
    create_trial(organs=["digestif"], facility=facility)
    create_trial(organs=["digestif"], facility=facility)
    snapshot_year_end_values()
    [table] = get_trial_tables(ReportingYear(2027))
    assert [normalise_spaces(" ".join(row)) for row in table.rows] == ["Thorax 1 essai"]
    assert get_figure("essais.ouverts", 2027).text == "1"


def test_first_draft_claims_neither_targets_nor_a_page_of_trials_that_do_not_exist():
    follow_only("essais", "rcp.quorum")
    create_trial(facility=care_factories.create_facility())
    draft_report(year=2026)
    assert "cibles" not in get_chapter("evaluation").text
    assert get_printed_text("essais").endswith("dans la région.")
    set_target(indicator=Indicator.objects.get(code="rcp.quorum"), year=2027, number=Decimal(90))
    draft_report(year=2027)
    assert "des cibles en 2027" in get_chapter("evaluation", 2027).text


ACCOUNTS_SENTENCE = "Le détail des comptes figure en annexe."


def list_printed_texts():
    chapters = EditionContent("rapport", 2026).serialize()["chapters"]
    return {chapter["key"]: chapter["text"] for chapter in chapters if chapter["text"]}


def test_first_draft_of_an_empty_site_claims_no_annex_and_no_work():
    follow_only("finances", "formations.entreprises")
    observatory_factories.create_indicator_value("formations.entreprises", 2026, 300, 1000)
    FinanceLine.objects.create(report=open_report(year=2026), kind="subvention", label="ARS")
    draft_report(year=2026)
    texts = list_printed_texts()
    assert texts.keys() == {"mot", "expertise", "independance"}
    assert "annexe" not in texts["independance"]


def test_claim_that_no_longer_holds_leaves_the_proposal_and_is_a_remark_in_a_written_text():
    follow_only("pps")
    report = open_report(year=2026)
    FinanceLine.objects.create(report=report, kind="subvention", label="ARS", actual=1000)
    draft_report(year=2026)
    assert ACCOUNTS_SENTENCE in list_printed_texts()["finances"]
    FinanceLine.objects.update(actual=None)
    assert "finances" not in list_printed_texts()
    assert ACCOUNTS_SENTENCE not in get_remarks()
    report.chapters.update(written_at=timezone.now())
    assert ACCOUNTS_SENTENCE in list_printed_texts()["finances"]
    assert ACCOUNTS_SENTENCE in get_remarks()


def test_axes_are_numbered_only_if_all_four_are_printed():
    follow_only("pps")
    report = open_report(year=2026)
    report.chapters.filter(topic__in=("organisation", "expertise", "information")).update(text="<p>Oui.</p>")
    assert get_printed_chapter("expertise")["title"] == "Expertise et projets"
    report.chapters.filter(topic="qualite").update(text="<p>Oui.</p>")
    assert get_printed_chapter("expertise")["title"].startswith("Axe 3")


def test_annex_omits_what_is_unknown_unless_the_edition_was_validated_with_it():
    follow_only("pps", "membres", "cancers")
    open_report(year=2026)
    observatory_factories.create_indicator_value("pps.remis", 2026, 100)
    content = EditionContent("rapport", 2026).serialize()
    assert "reseau" not in [chapter["key"] for chapter in content["chapters"]]
    assert "membres.nombre" in rendering.get_figures_by_code(content)
    chapter = get_printed_chapter("organisation")
    table = rendering.get_figure_table(chapter, content)
    assert (table["headings"], "Non disponible" in table["note"]) == (["Indicateur", "2026"], False)
    del chapter["omits_unknown"]
    table = rendering.get_figure_table(chapter, content)
    assert (table["headings"][2:], "Non disponible" in table["note"]) == (["2025", "Évolution"], True)


def test_missing_count_names_the_board_that_lacks_its_column():
    for title, first_presentations in (("RCP sein", 12), ("RCP urologie", None)):
        meeting = (observatory_factories.create_board(title), date(2026, 1, 8), 20, first_presentations)
        observatory_factories.record_extract(
            [meeting], date(2026, 1, 1), date(2026, 12, 31), ("cases", "first_presentations")
        )
    assert "manque pour 1 RCP (RCP urologie," in normalise_spaces(
        get_figure("rcp.premieres").explain_missing()
    )


def test_editor_says_why_a_figure_is_missing_and_leads_to_its_form(manager_client):
    follow_only("rcp.nombre")
    observatory_factories.create_board()
    draft_report(year=2025)
    page = manager_client.get(get_chapter("annuaires", 2025).get_backoffice_url()).text
    assert "L’annuaire est compté au 31 décembre 2025" in normalise_spaces(page)
    chapter_url = get_chapter("annuaires", 2025).get_backoffice_url()
    query = {"annee": 2025, "next": chapter_url}
    url = reverse("indicator:valeur", args=[Indicator.objects.get(code="rcp.nombre").pk], query=query)
    assert escape(url) in page
    assert manager_client.get(url).context["form"]["year"].value() == 2025
    data = {"year": 2025, "quarter": 0, "first": "12", "status": IndicatorValue.Status.KNOWN, "source": "3C"}
    assert manager_client.post(url, data).url == chapter_url


def get_remarks():
    problems = EditionContent("rapport", 2026).get_problems()
    assert not any(problem.is_blocking for problem in problems)
    return normalise_spaces(" ".join(problem.text for problem in problems))


def test_chapter_that_will_not_be_printed_is_a_warning():
    follow_only("pps")
    open_report(year=2026)
    title = normalise_spaces(str(get_chapter("annuaires")))
    assert title in get_remarks().partition("ne seront pas imprimés")[2]
    Highlight.objects.create(year=2026, topic="annuaires", title="Ouverture", on=date(2026, 5, 4))
    assert title not in get_remarks()


def test_old_data_on_trials_is_a_warning():
    follow_only("essais")
    open_report(year=2026)
    create_trial()
    assert "1 essai" not in get_remarks()
    Trial.objects.update(checked_on=date(2026, 1, 5), register_updated_on=None)
    assert "1 essai à revérifier" in get_remarks()
    Trial.objects.update(register_updated_on=date(2026, 1, 5))
    assert "plus d’un mois pour 1 essai" in get_remarks()


def test_annex_to_download_from_an_offline_page_is_a_warning():
    follow_only("pps")
    Annex.objects.create(report=open_report(year=2026), title="Comptes annuels")
    assert "pas encore en ligne" not in get_remarks()
    ObservatoryPage.objects.get().unpublish()
    assert "pas encore en ligne" in get_remarks()


def test_legend_explains_only_what_occurs():
    follow_only("pps")
    open_report(year=2026)
    content = EditionContent("rapport", 2026).serialize()
    assert content["legend"] == rendering.LEGEND
    observatory_factories.create_indicator_value("pps.remis", 2026, 3)
    content = EditionContent("rapport", 2026).serialize()
    assert content["legend"].endswith(rendering.MASKED_LEGEND)
    rendering.get_figures_by_code(content)["pps.remis"]["change"] = "rupture de série"
    assert rendering.build_legend(content).endswith(rendering.BREAK_LEGEND)

"""Tests of report texts tied to their figures, and of freezing, publishing and correcting editions."""

import re
from io import BytesIO

import docx
from django.test import Client
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.core.rich_text import html_to_text
from observatory.models import Chapter, Edition, FinanceLine, Highlight, Indicator, Report
from observatory.reports.content import EditionContent, get_changes_since
from observatory.reports.services.editions import (
    freeze_edition,
    set_published,
)
from steering.models import Project
from tests import factories
from tests.care.helpers import find_growing_pages, normalise_spaces
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.forms.helpers import read_form
from tests.observatory import factories as observatory_factories
from tests.observatory.helpers import build_rich_text_data, get_page_text
from tests.training import factories as training_factories


def test_owner_edits_only_own_chapter_without_overwriting_others(
    manager_client, small_report, create_staff_user
):
    chapter, other, *_ = small_report.chapters.all()
    owner = create_staff_user(Role.TRAINING_MANAGER, email="louis@x.invalid")
    client = Client()
    data = {
        "text": build_rich_text_data(""),
        "owner": owner.pk,
        "due_on": "01/03/2027",
        "illustrations-count": 0,
    }
    manager_client.post(chapter.get_backoffice_url(), data)
    client.force_login(owner)
    assert client.get(other.get_backoffice_url()).status_code == 302
    chapter.refresh_from_db()
    opened = data | read_form(manager_client.get(chapter.get_backoffice_url()))
    client.post(
        chapter.get_backoffice_url(),
        data | {"text": build_rich_text_data("Le sien."), "owner": ""},
    )
    conflict = manager_client.post(
        chapter.get_backoffice_url(), opened | {"text": build_rich_text_data("Le mien.")}
    )
    assert f"Version enregistrée par {owner}" in conflict.text
    assert manager_client.post(chapter.get_backoffice_url(), opened).status_code == 302
    manager_client.post(
        f"{chapter.get_backoffice_url()}?reprendre=1", opened | {"text": build_rich_text_data("L’an passé.")}
    )
    chapter.refresh_from_db()
    assert (html_to_text(chapter.text), chapter.owner) == ("Le sien.", owner)
    following = Chapter.objects.create(report=Report.objects.create(year=2027), topic=chapter.topic)
    assert "Texte de l’année précédente Le sien." in get_page_text(
        manager_client, following.get_backoffice_url()
    )


def test_highlight_is_added_once_to_its_chapter_and_can_be_removed(manager_client, small_report):
    for _ in range(2):
        manager_client.post(
            reverse("report:new_highlight"),
            {"title": "Le congrès", "topic": "information", "on": "04/05/2026"},
        )
    chapters = EditionContent("rapport", 2026).serialize()["chapters"]
    assert [(chapter["key"], item["title"]) for chapter in chapters for item in chapter["highlights"]] == [
        ("information", "Le congrès")
    ]
    manager_client.post(reverse("report:highlight", args=[Highlight.objects.get().pk]), {"retirer": ""})
    assert not Highlight.objects.exists()


def test_first_draft_has_texts_names_and_charts_in_pdf_and_word(manager_client, indicators):
    factories.create_member()
    factories.create_group_role(factories.create_working_group(name="Thorax"))
    for title, is_public in (("Télé-RCP", True), ("Confidentiel", False)):
        project = Project.objects.create(kind="projet", title=title, summary="Équiper.", public=is_public)
        project.phases.create(name="lancement", on=factories.today())
    Indicator.objects.exclude(code__startswith="membres.").update(in_use=False)
    manager_client.post(reverse("report:add"), {"year": factories.today().year})
    report = Report.objects.get()
    report.chapters.filter(topic="evaluation").update(
        text="<h3>Forces</h3><ul><li>Le <b>quorum</b></li></ul>"
    )
    url = reverse("report:draft", args=[report.pk])
    words = parse_pdf(manager_client.get(url).content).words
    assert all(text in words for text in ("Le réseau compte", "Thorax", "Télé-RCP", "Date et signature"))
    assert not any(text in words for text in ("[[", "Confidentiel"))
    word = docx.Document(BytesIO(manager_client.get(url, {"word": 1}).content))
    styles = {paragraph.text: paragraph.style.name for paragraph in word.paragraphs}
    assert [styles[text] for text in ("Auto-évaluation", "Forces", "Le quorum")] == [
        "Heading 1",
        "Heading 2",
        "List Bullet",
    ]
    assert len(word.inline_shapes) >= 2


def test_web_edition_has_signature_bars_and_legend(site, small_report):
    training_factories.get_president_pk()
    FinanceLine.objects.create(report=small_report, kind="charge", label="Personnel", actual=1200)
    edition = freeze_edition(kind="rapport", year=2026, accepted=True)
    set_published(edition=edition, published=True)
    html = normalise_spaces(Client().get(f"/observatoire/rapports/{edition.pk}/").text)
    assert html.count("Dr Anne Martin, présidence du réseau") == 1
    assert "Personnel : 1 200.</desc>" in html
    assert "Un tiret signale une valeur inconnue" in html


def test_private_indicator_is_absent_from_edition(site, small_report):
    observatory_factories.create_indicator_value("pps.remis", 2026, 98_765)
    Indicator.objects.filter(code="pps.remis").update(public=False)
    assert all(
        "765" not in str(EditionContent(kind, 2026).serialize()["chapters"]) for kind in Edition.Kind.values
    )


def test_corrected_edition_stays_as_it_was_and_leads_to_its_correction(manager_client, published_edition):
    first = published_edition
    observatory_factories.create_indicator_value("pps.remis", 2025, 200)
    changes = get_changes_since(first, EditionContent("rapport", 2026))
    assert [after for label, _, after in changes if label.endswith("année précédente")] == ["200"]
    observatory_factories.create_indicator_value("pps.remis", 2026, 69)
    second = Edition.objects.create(kind="rapport", year=2026, number=2, content=first.content, reason="PPS")
    page = get_page_text(manager_client, first.get_backoffice_url())
    assert "remis 96 69" in page
    assert "Envoyer" in page
    set_published(edition=second, published=True)
    manager_client.post(
        reverse("report:detacher", args=[Report.objects.get().pk]),
        {"annex": first.content["annexes"][0]["key"]},
    )
    old = f"/observatoire/rapports/{first.pk}/"
    assert "Corrigé depuis Lire la version 2" in get_page_text(Client(), old)
    assert ";2026;96;" in Client().get(f"{old}csv/").text
    assert Client().get(f"{old}annexe-1/").getvalue() == b"%PDF-1.4 comptes"


def test_page_of_an_edition_counts_its_deliveries_in_a_fixed_number_of_queries(
    manager_client, published_edition
):
    def add_deliveries():
        for fields in (
            {},
            {"address": "a@x.invalid"},
            {"is_queued": True},
            {"delivered_on": factories.today()},
        ):
            published_edition.deliveries.create(
                to="member", organisation=factories.OrganisationFactory(), **fields
            )

    edition = published_edition
    manager_client.post(reverse("edition:envoyer", args=[edition.pk]), {"authorities": "ars@x.invalid"})
    Client().post(
        reverse("report_request", args=[edition.pk]), {"email": "presse@x.invalid", "name": "La Dépêche"}
    )
    assert find_growing_pages(manager_client, [edition.get_backoffice_url()], add_deliveries) == []
    page = get_page_text(manager_client, edition.get_backoffice_url())
    assert re.search(r"Envois de la version 1 : 2 remis sur (9|10)", page)
    assert "La Dépêche presse@x.invalid" in page


def test_withdrawn_edition_says_so_and_serves_no_file(manager_client, published_edition):
    manager_client.post(reverse("edition:retirer", args=[published_edition.pk]))
    url = f"/observatoire/rapports/{published_edition.pk}/"
    withdrawn = Client().get(url)
    assert (withdrawn.status_code, Client().get(f"{url}pdf/").status_code) == (404, 404)
    assert "le réseau a retiré le document" in withdrawn.text

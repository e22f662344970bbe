"""Tests of report texts tied to their figures, and of freezing, publishing and correcting editions."""

import json
from io import BytesIO
from types import SimpleNamespace

import docx
import pytest
from django.core.management import CommandError, call_command
from django.test import Client
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.rich_text import html_to_text
from cms.mail.models import Message
from observatory.models import Edition, FinanceLine, Highlight, Indicator, Report
from observatory.reports import rules
from observatory.reports.content import EditionContent
from observatory.reports.services.deliveries import (
    get_pending_member_recipients,
    queue_pending_edition_emails,
    send_edition,
    update_edition_deliveries,
)
from observatory.reports.services.editions import (
    approve_edition,
    freeze_edition,
    get_integrity_error,
    set_published,
)
from observatory.reports.services.reports import open_report, remind_chapter_owners
from steering.models import Project
from tests import factories
from tests.association.governance import vote_helpers
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.forms.helpers import read_form
from tests.observatory import factories as observatory_factories
from tests.observatory.test_activity import get_emails, get_page_text
from tests.observatory.test_assessments import normalise_spaces
from tests.queries import count_page_queries
from tests.training import factories as training_factories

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


def build_rich_text_data(text):
    """Return what the rich text editor posts for a paragraph."""
    return json.dumps({"blocks": [{"key": "a", "type": "unstyled", "text": text}], "entityMap": {}})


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


def test_freezing_rejects_errors_warnings_and_stale_or_unchanged_content(site):
    report = observatory_factories.create_report(2026, "[[pps.remis]] programmes, en hausse.")
    with pytest.raises(BusinessRuleError, match="n’existe pas"):
        freeze_edition(kind="rapport", year=2026, accepted=True)
    observatory_factories.create_indicator_value("pps.remis", 2025, 100)
    observatory_factories.create_indicator_value("pps.remis", 2026, 96)
    with pytest.raises(BusinessRuleError, match="signalé"):
        freeze_edition(kind="rapport", year=2026)
    report.chapters.update(text="[[pps.remis]] programmes.", written_at=factories.now())
    with pytest.raises(BusinessRuleError, match="vient de changer"):
        freeze_edition(kind="rapport", year=2026, displayed_version="avant")
    edition = freeze_edition(kind="rapport", year=2026)
    with edition.file.open("rb") as file:
        pdf = parse_pdf(file.read())
    assert pdf.tagged
    assert "96 programmes." in pdf.words
    with pytest.raises(BusinessRuleError, match="Rien n’a changé"):
        freeze_edition(kind="rapport", year=2026)
    assert Client().get(f"/observatoire/rapports/{edition.pk}/pdf/").status_code == 404


def test_correction_after_freezing_proposes_new_edition(manager_client):
    observatory_factories.create_report(2026)
    observatory_factories.create_indicator_value("pps.remis", 2026, 96)
    first = freeze_edition(kind="rapport", year=2026, accepted=True)
    manager_client.post(reverse("edition:publier", args=[first.pk]))
    observatory_factories.create_indicator_value("pps.remis", 2026, 69)
    assert "remis 96 69" in get_page_text(manager_client, first.get_backoffice_url())
    with pytest.raises(BusinessRuleError, match="corrections apportées"):
        freeze_edition(kind="rapport", year=2026, accepted=True)
    set_published(
        edition=freeze_edition(kind="rapport", year=2026, accepted=True, reason="Les PPS."), published=True
    )
    old = f"/observatoire/rapports/{first.pk}/"
    assert "Corrigé depuis Lire la version 2" in get_page_text(Client(), old)
    assert ";2026;96;" in Client().get(f"{old}csv/").text
    manager_client.post(
        reverse("report:detacher", args=[Report.objects.get().pk]),
        {"annex": first.content["annexes"][0]["key"]},
    )
    assert Client().get(f"{old}annexe-1/").getvalue() == b"%PDF-1.4 comptes"


def test_command_detects_tampered_edition(site):
    edition = observatory_factories.create_published_report(2026)
    call_command("verify_editions")
    Edition.objects.update(content=edition.content | {"title": "Autre"})
    with pytest.raises(CommandError, match="1 of 1"):
        call_command("verify_editions")
    Edition.objects.update(content=edition.content)
    edition.file.storage.delete(edition.file.name)
    assert get_integrity_error(edition) == "a file is missing"


def test_private_indicator_is_absent_from_edition(site):
    observatory_factories.create_report(2026)
    observatory_factories.create_indicator_value("pps.remis", 2026, 98_765)
    Indicator.objects.filter(code="pps.remis").update(public=False)
    assert all(
        "765" not in str(EditionContent(kind, 2026).serialize()["chapters"]) for kind in Edition.Kind.values
    )


def test_each_member_is_sent_report_once_with_proof(manager_client):
    *_, without_email = (
        factories.create_member(factories.OrganisationFactory(email=item)).organisation
        for item in ("a@x.invalid", "b@x.invalid", "")
    )
    edition = observatory_factories.create_published_report(2026)
    for _ in range(2):
        manager_client.post(
            reverse("edition:envoyer", args=[edition.pk]), {"members": "on", "authorities": "ars@x.invalid"}
        )
        queue_pending_edition_emails(edition.pk)
    by_address = {item.address: item for item in get_emails("edition")}
    assert (len(get_emails("edition")), set(by_address)) == (
        3,
        {"a@x.invalid", "b@x.invalid", "ars@x.invalid"},
    )
    Message.objects.update(state="accepted", settled_at=factories.now())
    update_edition_deliveries()
    Message.objects.all().delete()
    assert "Envois de la version 1 : 3 remis sur 4" in get_page_text(
        manager_client, edition.get_backoffice_url()
    )
    without_email.email = "c@x.invalid"
    without_email.save()
    send_edition(edition=edition, members=True)
    update_edition_deliveries()
    assert [item.address for item in get_emails("edition")] == ["c@x.invalid"]
    manager_client.post(reverse("edition:retirer", args=[edition.pk]))
    withdrawn = Client().get(f"/observatoire/rapports/{edition.pk}/")
    assert withdrawn.status_code == 404
    assert "le réseau a retiré le document" in withdrawn.text


def test_sending_lets_other_processes_write_between_two_emails(site, monkeypatch):
    edition = observatory_factories.create_published_report(2026)
    send_edition(edition=edition, members=False, authorities=["ars@x.invalid", "inca@x.invalid"])
    queued_at_each_pause = []
    monkeypatch.setattr("cms.core.pacing.connection", SimpleNamespace(vendor="sqlite", in_atomic_block=False))
    monkeypatch.setattr(
        "cms.core.pacing.time",
        SimpleNamespace(sleep=lambda _: queued_at_each_pause.append(Message.objects.count())),
    )
    queue_pending_edition_emails(edition.pk)
    assert queued_at_each_pause == [1, 2]


def test_address_that_serves_two_members_gets_one_email_that_proves_both_deliveries(manager_client):
    for _ in range(2):
        factories.create_member(factories.OrganisationFactory(email="direction@x.invalid"))
    edition = observatory_factories.create_published_report(2026)
    send_edition(edition=edition, members=True)
    queue_pending_edition_emails(edition.pk)
    [email] = get_emails("edition")
    assert [delivery.message for delivery in edition.deliveries.all()] == [email, email]


def test_repeated_report_request_is_emailed_once_and_logged(manager_client):
    edition = observatory_factories.create_published_report(2026)
    for _ in range(2):
        Client().post(
            reverse("report_request", args=[edition.pk]), {"email": "presse@x.invalid", "name": "La Dépêche"}
        )
    assert f"/observatoire/rapports/{edition.pk}/" in Message.objects.get(kind="observatory.requested").text
    assert "La Dépêche" not in get_emails("requested")[0].text
    assert "La Dépêche presse@x.invalid" in get_page_text(manager_client, edition.get_backoffice_url())


def test_owner_edits_only_own_chapter_without_overwriting_others(manager_client, create_staff_user, clock):
    chapter, other, *_ = observatory_factories.create_report(2026).chapters.all()
    owner = create_staff_user(Role.TRAINING_MANAGER, email="louis@x.invalid")
    client = Client()
    data = {
        "text": build_rich_text_data(""),
        "owner": owner.pk,
        "due_on": "01/03/2027",
        "illustrations-count": 0,
    }
    manager_client.post(chapter.get_backoffice_url(), data)
    for _ in range(2):
        remind_chapter_owners()
    assert [email.address for email in get_emails("chapter")] == ["louis@x.invalid"] * 2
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
    next_report = open_report(year=2027)
    assert "Texte de l’année précédente Le sien." in get_page_text(
        manager_client, next_report.chapters.first().get_backoffice_url()
    )
    assert (next_report.chapters.first().owner, next_report.finances.get().actual) == (owner, None)


def test_highlight_is_added_once_to_its_chapter_and_can_be_removed(manager_client):
    observatory_factories.create_report(2026)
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


def test_edition_query_count_is_independent_of_member_count(manager_client):
    edition = observatory_factories.create_published_report(2026)

    def asked(more):
        for _ in range(more):
            factories.create_member()
        send_edition(edition=edition, members=True)
        return [
            count_page_queries(manager_client, url)
            for url in (edition.get_backoffice_url(), reverse("report:index"))
        ]

    assert asked(2) == asked(6)


def test_wording_conveys_sign_and_hardcoded_number_is_flagged():
    text = (
        "En baisse de [[rcp.dossiers.evolution]], soit [[rcp.dossiers.evolution]], en 2026 : 9 377 "
        "programmes."
    )
    assert rules.fill_placeholders(text, FIGURES).startswith(
        "En baisse de 4,0 % (48 000 contre 50 000), soit −4,0 %"
    )
    assert rules.find_hardcoded_numbers(text) == ["9 377"]


def test_edition_shows_corrected_past_year_and_is_not_superseded_by_draft(manager_client):
    observatory_factories.create_report(2026)
    for year, number in ((2025, 100), (2026, 110)):
        observatory_factories.create_indicator_value("pps.remis", year, number)
    first = freeze_edition(kind="rapport", year=2026, accepted=True)
    set_published(edition=first, published=True)
    observatory_factories.create_indicator_value("pps.remis", 2025, 200)
    freeze_edition(kind="rapport", year=2026, accepted=True, reason="2025")
    page = get_page_text(manager_client, first.get_backoffice_url())
    assert "remis, année précédente 100 200" in page
    assert "Envoyer" in page


def test_report_is_resent_only_if_delivery_failed(site):
    member = factories.create_member(factories.OrganisationFactory(email="a@x.invalid")).organisation
    edition = observatory_factories.create_published_report(2026)
    send_edition(edition=edition, members=True)
    type(member).objects.update(email="b@x.invalid")
    assert not get_pending_member_recipients(edition)
    queue_pending_edition_emails(edition.pk)
    Message.objects.update(state="cancelled")
    assert get_pending_member_recipients(edition)[member.pk].address == "b@x.invalid"


@pytest.mark.search_index
def test_search_finds_current_edition(site, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        edition = observatory_factories.create_published_report(2026)
    assert (
        f"/observatoire/rapports/{edition.pk}/"
        in Client().get("/recherche/", {"q": "rapport d’activité"}).text
    )


def test_partial_figure_is_marked_and_a_complete_one_is_not():
    figures = {"membres": FIGURES["membres"] | {"limit": "3 sur 4"}}
    filled = rules.fill_placeholders("<p><b>[[membres]]</b> membres, après [[membres.avant]].</p>", figures)
    assert filled == "<p><b>180*</b> membres, après 150.</p>"


def test_first_draft_has_texts_names_and_charts_in_pdf_and_word(manager_client):
    factories.create_member()
    factories.create_group_role(factories.create_working_group(name="Thorax"))
    for title, is_public in (("Télé-RCP", True), ("Confidentiel", False)):
        project = Project.objects.create(kind="projet", title=title, summary="Équiper.", public=is_public)
        project.phases.create(name="lancement", on=factories.today())
    for _ in range(2):
        manager_client.post(reverse("report:add"), {"year": factories.today().year})
    report = Report.objects.get()
    assert "Le texte proposé n’a pas été relu" in get_page_text(manager_client, report.get_backoffice_url())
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


def test_approval_is_printed_in_the_pdf_only_before_publication(site):
    observatory_factories.create_report(2026)
    edition = freeze_edition(kind="rapport", year=2026, accepted=True)
    approve_edition(
        edition=edition, resolution=vote_helpers.create_resolution(vote_helpers.create_open_assembly())
    )
    edition.refresh_from_db()
    set_published(edition=edition, published=True)
    approve_edition(edition=edition, resolution=None)
    stored = Edition.objects.get()
    with stored.file.open("rb") as file:
        assert normalise_spaces(edition.approval) in parse_pdf(file.read()).words
    assert (stored.sha256, get_integrity_error(stored)) == (edition.sha256, "")


def test_web_edition_has_signature_bars_and_legend(site):
    training_factories.get_president_pk()
    FinanceLine.objects.create(
        report=observatory_factories.create_report(2026), kind="charge", label="Personnel", actual=1200
    )
    edition = freeze_edition(kind="rapport", year=2026, accepted=True)
    set_published(edition=edition, published=True)
    html = normalise_spaces(Client().get(f"/observatoire/rapports/{edition.pk}/").text)
    assert html.count("Dr Anne Martin, présidence du réseau") == 1
    assert "Personnel : 1 200.</desc>" in html
    assert "Un tiret signale une valeur inconnue" in html


def test_main_button_of_report_follows_its_latest_edition(manager_client):
    url = observatory_factories.create_report(2026).get_backoffice_url()

    def get_main_button():
        return manager_client.get(url).context["primary_action"]["label"]

    edition = freeze_edition(kind="rapport", year=2026, accepted=True)
    assert get_main_button() == "Publier"
    set_published(edition=edition, published=True)
    assert get_main_button() == "Envoyer"
    send_edition(edition=edition, members=False, authorities=["ars@x.invalid"])
    assert get_main_button() == "Lire la version validée (PDF)"


def test_dashboard_lists_its_own_editions(manager_client):
    observatory_factories.create_report(2026)
    edition = freeze_edition(kind="tableau", year=2026, accepted=True)
    page = manager_client.post(reverse("edition:publier", args=[edition.pk]), follow=True)
    assert reverse("edition:envoyer", args=[edition.pk]) in page.text


def test_corrected_edition_is_neither_sent_nor_published_again(site):
    first = observatory_factories.create_published_report(2026)
    observatory_factories.create_indicator_value("pps.remis", 2026, 69)
    second = freeze_edition(kind="rapport", year=2026, reason="Les PPS.", accepted=True)
    set_published(edition=second, published=True)
    with pytest.raises(BusinessRuleError, match="plus récente"):
        send_edition(edition=first, members=False, authorities=["ars@x.invalid"])
    set_published(edition=first, published=False)
    with pytest.raises(BusinessRuleError, match="plus récente"):
        set_published(edition=first, published=True)

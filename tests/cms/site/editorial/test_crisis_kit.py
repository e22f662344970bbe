"""Tests of starting and ending a crisis: page, banner and other apps change atomically."""

import json

import pytest
from django.db import IntegrityError, transaction

from cms.core.errors import BusinessRuleError
from cms.core.french import french_time
from cms.core.models import AuditEntry
from cms.site.editorial import crisis_kit
from cms.site.editorial.banner import get_crisis_banner
from cms.site.editorial.crisis_kit import Announcement, CrisisPart
from cms.site.editorial.models import Crisis, CrisisPage
from cms.site.editorial.services import end_crisis, start_crisis, update_crisis
from tests.cms.site.editorial.factories import create_crisis_page, create_prepared_crisis
from tests.factories import UserFactory
from tests.public_site import add_news, restrict_to_signed_in
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


class EmailPart(CrisisPart):
    """A fake newsletter plugged into the crisis kit, which records its calls or raises `failure`."""

    def __init__(self):
        self.done = []
        self.failure = None

    def describe_announcement(self, crisis, announcement):
        return ["La lettre de crise part à 412 abonnés."]

    def describe_end(self, crisis):
        return ["La lettre de crise s’arrête."]

    def announce(self, crisis, announcement, user):
        if self.failure:
            raise self.failure
        self.done.append(announcement.title)

    def switch_off(self, crisis):
        if self.failure:
            raise self.failure
        self.done.append("off")


@pytest.fixture
def email_part(monkeypatch):
    monkeypatch.setattr(crisis_kit, "_parts", list(crisis_kit._parts))
    return crisis_kit.register_kit_part(EmailPart())


@shared_fixture
def crisis(site):
    return create_prepared_crisis(create_crisis_page(site, 1, live=False))


def test_start_publishes_page_shows_banner_and_calls_other_apps(client, crisis, email_part):
    user = UserFactory()
    assert client.get(crisis.page.get_url()).status_code == 404
    start_crisis(crisis=crisis, user=user)
    for path in ("/", "/le-reseau/missions/", "/compte/login/", "/nulle-part/"):
        page = client.get(path).text
        assert "Les soins continuent." in page
        assert 'href="/epidemie/"' in page
    assert "Consigne 0" in client.get("/epidemie/").text
    assert email_part.done == ["Épidémie"]
    entry = AuditEntry.objects.get(action="editorial.switch_on")
    assert entry.user == user


def test_end_removes_banner_and_keeps_page_with_notice(client, crisis, email_part):
    start_crisis(crisis=crisis, user=None)
    assert "n’est plus mise à jour" not in client.get("/epidemie/").text
    end_crisis(crisis=crisis, user=None)
    assert "Les soins continuent." not in client.get("/").text
    page = client.get("/epidemie/").text
    assert "Cette page n’est plus mise à jour depuis le" in page
    assert "Consigne 0" in page
    assert email_part.done == ["Épidémie", "off"]


@pytest.mark.parametrize("failure", [BusinessRuleError("Pas de lettre."), RuntimeError("panne")])
def test_failed_start_is_rolled_back(client, crisis, email_part, failure):
    email_part.failure = failure
    with pytest.raises(type(failure)):
        start_crisis(crisis=crisis, user=None)
    crisis.refresh_from_db()
    assert crisis.state == Crisis.State.PREPARED
    assert get_crisis_banner() is None
    assert client.get("/epidemie/").status_code == 404
    assert not AuditEntry.objects.filter(action="editorial.switch_on").exists()


def test_failed_end_is_rolled_back(crisis, email_part):
    start_crisis(crisis=crisis, user=None)
    email_part.failure = RuntimeError("panne")
    with pytest.raises(RuntimeError):
        end_crisis(crisis=crisis, user=None)
    assert get_crisis_banner().title == "Épidémie"


def test_restart_on_same_page_removes_notice(client, crisis):
    start_crisis(crisis=crisis, user=None)
    end_crisis(crisis=crisis, user=None)
    second_crisis = create_prepared_crisis(crisis.page)
    assert "n’est plus mise à jour" in client.get("/epidemie/").text
    start_crisis(crisis=second_crisis, user=None)
    assert "n’est plus mise à jour" not in client.get("/epidemie/").text


def test_database_enforces_single_active_crisis(site, crisis):
    start_crisis(crisis=crisis, user=None)
    crisis.refresh_from_db()
    with pytest.raises(IntegrityError), transaction.atomic():
        Crisis.objects.create(title="Autre", state="on", begun_at=crisis.begun_at)


def test_restricted_page_is_rejected(site, crisis):
    restrict_to_signed_in(crisis.page)
    with pytest.raises(BusinessRuleError, match="ne peut pas être lue par tous"):
        start_crisis(crisis=crisis, user=None)
    assert get_crisis_banner() is None


def test_banner_survives_page_deletion(client, crisis):
    start_crisis(crisis=crisis, user=None)
    crisis.page.delete()
    page = client.get("/").text
    assert "Les soins continuent." in page
    assert "Lire toutes les informations" not in page


def test_banner_can_be_retrieved_for_a_past_time(crisis):
    start_crisis(crisis=crisis, user=None)
    during = Crisis.objects.get().begun_at
    end_crisis(crisis=crisis, user=None)
    assert get_crisis_banner(during).title == "Épidémie"
    assert get_crisis_banner() is None


WRITTEN = {"title": "Panne informatique", "message": "Les soins continuent.", "text": "null"}


def rich_text_payload(text):
    """Return the value that the rich text editor submits."""
    block = {
        "key": "a",
        "text": text,
        "type": "unstyled",
        "depth": 0,
        "inlineStyleRanges": [],
        "entityRanges": [],
    }
    return json.dumps({"blocks": [block], "entityMap": {}})


def test_crisis_is_started_updated_and_ended_in_admin(officer_client, client, site):
    """One communication officer writes, previews and publishes, without anybody's approval."""
    assert "/admin/crisis/annoncer/" in officer_client.get("/admin/").text
    form_data = WRITTEN | {"text": rich_text_payload("Venez aux heures prévues.")}
    response = officer_client.post("/admin/crisis/annoncer/", form_data)
    preview_html = response.text
    form_data = dict(response.context["sent"])
    for expected in (
        "Une page « Panne informatique » est créée et publiée",
        "Un bandeau s’affiche",
        "tous les 15 jours",
        "Venez aux heures prévues.",
        "Aucun e-mail ne sera envoyé",
        "Publier maintenant",
    ):
        assert expected in preview_html.replace("\u00a0", " "), expected
    assert get_crisis_banner() is None, "nothing is written before the last button"
    assert (
        "Prévisualiser" in officer_client.post("/admin/crisis/annoncer/", form_data | {"correct": "1"}).text
    )

    officer_client.post("/admin/crisis/annoncer/", form_data | {"seen": "1"})
    crisis = Crisis.objects.get()
    page = client.get("/panne-informatique/").text
    assert page.index("Publié le") < page.index("Venez aux heures prévues.")
    assert french_time(crisis.updated_at) in client.get("/le-reseau/missions/").text
    assert officer_client.get("/admin/crisis/annoncer/").url == f"/admin/crisis/mettre-a-jour/{crisis.pk}/"

    form = officer_client.get(f"/admin/crisis/mettre-a-jour/{crisis.pk}/").context["form"]
    assert form.initial["message"] == "Les soins continuent."
    update_data = {
        "title": "Panne informatique",
        "message": "Tout est rétabli.",
        "text": rich_text_payload("Merci."),
        "seen": crisis.version,
    }
    officer_client.post(f"/admin/crisis/mettre-a-jour/{crisis.pk}/", update_data)
    page = client.get("/panne-informatique/").text
    assert "Mis à jour le" in page
    assert "Venez aux heures prévues." not in page
    assert "Les soins continuent." not in page
    assert get_crisis_banner().text == "Tout est rétabli."

    assert "n’est plus" in officer_client.get(f"/admin/crisis/terminer/{crisis.pk}/").text
    officer_client.post(f"/admin/crisis/terminer/{crisis.pk}/")
    assert get_crisis_banner() is None


def test_crisis_update_does_not_publish_colleagues_draft(site, crisis):
    crisis = start_crisis(crisis=crisis, user=None)
    page = CrisisPage.objects.get()
    page.introduction = "Chapeau à relire."
    page.save_revision()
    announcement = Announcement("Épidémie", "Du nouveau.", "<p>Masques obligatoires.</p>")
    update_crisis(crisis=crisis, announcement=announcement, seen_version=crisis.version, user=None)
    page.refresh_from_db()
    draft = page.get_latest_revision_as_object()
    assert (page.introduction, page.text) == ("Ce qui change.", "<p>Masques obligatoires.</p>")
    assert (draft.introduction, draft.text) == ("Chapeau à relire.", "<p>Masques obligatoires.</p>")


def test_business_rule_error_is_displayed(officer_client, crisis, email_part):
    email_part.failure = BusinessRuleError("La lettre de crise n’est pas écrite.")
    response = officer_client.post(f"/admin/crisis/declencher/{crisis.pk}/", WRITTEN | {"seen": "1"})
    assert "La lettre de crise n’est pas écrite." in response.text
    assert get_crisis_banner() is None


def test_prepared_crisis_prefills_start_form_and_title_is_then_locked(officer_client, site):
    fields = {
        "title": "Canicule",
        "message": "Buvez.",
        "page": create_crisis_page(site, live=False).pk,
        "remind_every": 7,
    }
    officer_client.post("/admin/crisis/new/", fields)
    crisis = Crisis.objects.get()
    assert crisis.remind_every == 7
    form = officer_client.get(f"/admin/crisis/declencher/{crisis.pk}/").context["form"]
    assert form.initial["title"] == "Canicule"
    start_crisis(crisis=crisis, user=None)
    edit_form = officer_client.get(f"/admin/crisis/edit/{crisis.pk}/").context["form"]
    assert "title" not in edit_form.fields, "what everybody reads changes by « Mettre à jour »"


def test_crisis_list_query_count_is_constant(editor_client, site):
    page = create_crisis_page(site)
    create_prepared_crisis(page)
    baseline_queries = count_page_queries(editor_client, "/admin/crisis/")
    create_prepared_crisis(page)
    assert count_page_queries(editor_client, "/admin/crisis/") == baseline_queries


def test_banner_adds_at_most_one_query(client, site, crisis):
    add_news(site, 2)
    before = count_page_queries(client, "/")
    start_crisis(crisis=crisis, user=None)
    assert count_page_queries(client, "/") <= min(before + 1, MAX_PUBLIC_PAGE_QUERIES)


def test_ended_crisis_cannot_be_edited(crisis, editor_client):
    start_crisis(crisis=crisis, user=None)
    end_crisis(crisis=crisis, user=None)
    data = {"title": "Réécrite", "message": "Autre chose.", "page": crisis.page_id}
    response = editor_client.post(f"/admin/crisis/edit/{crisis.pk}/", data)
    assert "elle n’est plus modifiable" in response.text

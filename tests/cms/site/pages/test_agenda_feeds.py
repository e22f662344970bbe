"""Tests of the agenda's RSS and JSON feeds."""

import json
from dataclasses import replace
from datetime import datetime, timedelta
from xml.etree import ElementTree

import pytest
from django.utils import timezone

from cms.site.pages import agenda
from cms.site.pages.agenda import registry
from cms.site.pages.models import Theme
from tests.cms.site.pages.test_agenda import index as index
from tests.public_site import PARIS, add_event, restrict_to_signed_in

FILES = pytest.mark.parametrize("file", ["flux.rss", "flux.json"])


def rss(client, query=""):
    response = client.get(f"/agenda/flux.rss{query}")
    assert response.status_code == 200
    assert response.headers["Content-Type"] == "application/rss+xml; charset=utf-8"
    return ElementTree.fromstring(response.content).find("channel")


def feed(client, query=""):
    response = client.get(f"/agenda/flux.json{query}")
    assert response.headers["Content-Type"] == "application/feed+json"
    return json.loads(response.content)


def titles(client, query=""):
    return [item["title"] for item in feed(client, query)["items"]]


def test_page_advertises_and_links_feeds(client, index):
    page = client.get("/agenda/?public=patients").text
    assert '<link rel="alternate" type="application/rss+xml"' in page
    assert '<link rel="alternate" type="application/feed+json"' in page
    assert 'href="/agenda/flux.rss?public=patients"' in page
    assert 'href="/agenda/flux.json?public=patients"' in page


def test_rss_gives_title_date_place_and_organizer(client, index):
    event = add_event(
        index,
        "Journée régionale",
        starts_at=datetime(2031, 7, 1, 9, 0, tzinfo=PARIS),
        ends_at=datetime(2031, 7, 1, 17, 30, tzinfo=PARIS),
        place="Salle des fêtes, Albi",
        organiser="Ligue d’essai",
        summary="Une journée pour se parler.",
    )
    channel = rss(client)
    assert channel.findtext("title") == "Réseau d’essai – Agenda"
    assert channel.findtext("language") == "fr"
    item = channel.find("item")
    assert item.findtext("title") == "Journée régionale"
    assert item.findtext("link").startswith("http")
    assert item.findtext("link").endswith(event.url)
    assert item.findtext("description") == (
        "Mardi 1er juillet 2031, de 9 h à 17 h 30 · Salle des fêtes, Albi · "
        "organisé par Ligue d’essai\n"
        "Une journée pour se parler."
    )
    assert item.find("guid").get("isPermaLink") == "false"
    assert item.find("pubDate") is not None


def test_json_feed_item_keeps_id_when_url_changes(client, index):
    event = add_event(index)
    before = feed(client)
    assert before["version"] == "https://jsonfeed.org/version/1.1"
    assert before["feed_url"].endswith("/agenda/flux.json")
    event.slug = "autre-adresse"
    event.save_revision().publish()
    after = feed(client)["items"][0]
    assert after["id"] == before["items"][0]["id"]
    assert after["url"].endswith("/agenda/autre-adresse/")


def test_feed_omits_past_events_and_labels_cancelled_ones(client, index):
    add_event(index, "Hier", days=-1)
    add_event(index, "Demain", days=1, cancelled=True)
    assert titles(client) == ["Annulé : Demain"]
    assert titles(client, "?quand=passes") == ["Annulé : Demain"]


def test_feed_is_ordered_by_latest_announcement(client, index):
    add_event(index, "Dans deux ans", days=700)
    for number in range(30):
        add_event(index, f"Bientôt {number}", days=2)
    add_event(index, "Dans un an", days=365)
    feed_titles = titles(client)
    assert feed_titles[0] == "Dans un an"
    assert len(feed_titles) == 30
    assert "Dans deux ans" not in feed_titles


def test_feed_accepts_page_filters(client, index):
    add_event(index, "Pour les soignants", audience="professionals")
    themed = add_event(index, "Pour tous")
    themed.themes.add(Theme.objects.get(slug="thorax"))
    themed.save_revision().publish()
    assert titles(client, "?public=patients") == titles(client, "?theme=thorax") == ["Pour tous"]


def test_feed_includes_other_apps_entries_without_update_date(client, index, monkeypatch):
    monkeypatch.setattr(registry, "_sources", dict(registry._sources))
    add_event(index, "Événement")
    now = timezone.now() + timedelta(days=1)
    training = agenda.AgendaEntry(
        uid="f1@essai",
        title="Formation\x0b",
        starts_at=now,
        ends_at=now,
        url="/formations/1/",
        kind="Formation",
    )
    agenda.register(
        agenda.AgendaSource("essai", lambda search, request: [replace(training)], lambda after: None)
    )
    item = feed(client)["items"][1]
    assert [rss_item.findtext("title") for rss_item in rss(client).findall("item")] == [
        "Événement",
        "Formation",
    ]
    assert (item["title"], item["tags"], "date_published" in item) == ("Formation", ["Formation"], False)
    assert item["url"].endswith("/formations/1/")


@FILES
def test_feed_omits_private_events_and_restricted_agenda_has_none(client, index, file):
    event = add_event(index, "Réservé")
    restrict_to_signed_in(event)
    assert "Réservé" not in client.get(f"/agenda/{file}").text
    restrict_to_signed_in(index)
    assert client.get(f"/agenda/{file}").status_code == 404


@FILES
def test_feed_refuses_unknown_filters_and_tolerates_the_rest(client, index, file):
    add_event(index)
    for query in ["public=x", "theme=" + "é" * 5000, "theme=%00"]:
        assert client.get(f"/agenda/{file}?{query}").status_code == 404, query
    for query in ["categorie=%00", "quand=%00"]:
        assert "Journée régionale" in client.get(f"/agenda/{file}?{query}").text, query

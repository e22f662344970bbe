"""Tests of the news archive, related news and news feeds."""

import json
from xml.etree import ElementTree

from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from cms.site.pages.models import NewsCategory, NewsPage
from cms.site.pages.syndication.news_archive import NewsArchive, NewsCount
from tests.public_site import add_news, publish, restrict_to_signed_in
from tests.shared_fixtures import shared_fixture


@shared_fixture
def life():
    return NewsCategory.objects.get(slug="vie-du-reseau")


@shared_fixture
def research():
    return NewsCategory.objects.get(slug="recherche-et-innovation")


def test_a_new_site_has_categories(db):
    assert 5 <= NewsCategory.objects.count() <= 6


def test_news_filter_by_category_and_year(client, site, life, research):
    add_news(site, 1, year=2025, category=life)
    add_news(site, 1, year=2026, category=life)
    add_news(site, 1, year=2026, category=research)
    page = client.get("/actualites/?annee=2026&categorie=vie-du-reseau").text
    assert "Nouvelle 1" in page
    assert "Nouvelle 0" not in page
    assert "Nouvelle 2" not in page
    assert "Vie du réseau <span" in page
    # Clearing the year keeps the category, and changing the category keeps the year.
    assert 'href="/actualites/?categorie=vie-du-reseau"' in page
    assert "?categorie=recherche-et-innovation&amp;annee=2026" in page


def test_empty_category_and_year_shows_message(client, site, life, research):
    add_news(site, 1, year=2025, category=life)
    add_news(site, 1, year=2026, category=research)
    page = client.get("/actualites/?annee=2026&categorie=vie-du-reseau").text
    assert "Aucune actualité trouvée" in page
    assert "Voir toutes les actualités" in page


def test_unknown_filter_shows_no_news_but_odd_paging_does(client, site, life):
    add_news(site, 1, category=life)
    for query in [
        "categorie=inconnue",
        "categorie=" + "é" * 9000,
        "categorie=%00",
        "annee=1789",
        "annee=x",
        "annee=٣",
        "annee=²",
    ]:
        assert client.get(f"/actualites/?{query}").status_code == 404, query
    for query in ["page=999", "page=zéro"]:
        assert "Nouvelle 0" in client.get(f"/actualites/?{query}").text, query


@given(
    st.lists(
        st.tuples(st.integers(2023, 2026), st.sampled_from([None, "a", "b"]), st.integers(1, 50)), max_size=6
    ),
    st.sampled_from(["", "2024", "1789", "x"]),
    st.sampled_from(["", "a", "z"]),
)
def test_counts_of_the_archive_add_up(rows, year, category):
    year = year if year in [str(row[0]) for row in rows] else ""
    category = category if category and category in [row[1] for row in rows] else ""
    rows = [
        NewsCount(row_year, slug, slug.upper() if slug else None, count) for row_year, slug, count in rows
    ]
    total = sum(row.count for row in rows)
    archive = NewsArchive(rows, year, category)
    assert 0 <= archive.count <= total
    assert NewsArchive(rows).count == total
    assert sum(choice.count for choice in NewsArchive(rows).years()) == total
    for choice in archive.categories():
        assert NewsArchive(rows, year, choice.value).count == choice.count


# Feeds


def rss(client, path="/actualites/flux.rss"):
    response = client.get(path)
    assert response.status_code == 200
    assert response.headers["Content-Type"] == "application/rss+xml; charset=utf-8"
    return ElementTree.fromstring(response.content)


def test_page_advertises_feeds(client, site):
    page = client.get("/actualites/").text
    assert '<link rel="alternate" type="application/rss+xml"' in page
    assert '/actualites/flux.rss">' in page
    assert '<link rel="alternate" type="application/feed+json"' in page


def test_rss_lists_latest_news_with_absolute_urls(client, site, life):
    add_news(site, 2, category=life)
    channel = rss(client).find("channel")
    assert channel.findtext("title") == "Réseau d’essai – Actualités"
    assert channel.findtext("language") == "fr"
    items = channel.findall("item")
    assert [item.findtext("title") for item in items] == ["Nouvelle 1", "Nouvelle 0"]
    for item in items:
        assert item.findtext("link").startswith("http")
        assert item.findtext("guid") == item.findtext("link")
        assert item.findtext("category") == "Vie du réseau"
        assert "Jan 2026 12:00:00 +0100" in item.findtext("pubDate")


def test_control_character_does_not_break_feed(client, site, life):
    life.name = "Vie\x1fdu réseau"
    life.save()
    site.news.search_description = "Nos\x0cnouvelles"
    site.news.title = "Actua\x02lités"
    site.news.save_revision().publish()
    news = NewsPage(
        title="Un\x0btitre", slug="signe", summary="Une phrase\x0bune autre\ufffe 😀", category=life
    )
    publish(site.news, news)
    channel = rss(client).find("channel")
    assert channel.findtext("description") == "Nos nouvelles"
    assert channel.findtext("item/title") == "Un titre"
    assert channel.findtext("item/description") == "Une phrase une autre  😀"
    assert channel.findtext("item/category") == "Vie du réseau"


def test_json_feed_lists_latest_news_with_absolute_urls(client, site, life):
    add_news(site, 2, category=life)
    response = client.get("/actualites/flux.json")
    assert response.headers["Content-Type"] == "application/feed+json"
    feed = json.loads(response.content)
    assert feed["version"] == "https://jsonfeed.org/version/1.1"
    assert feed["feed_url"].startswith("http")
    assert [item["title"] for item in feed["items"]] == ["Nouvelle 1", "Nouvelle 0"]
    assert feed["items"][0]["url"] == feed["items"][0]["id"]
    assert feed["items"][0]["tags"] == ["Vie du réseau"]
    assert feed["items"][0]["date_published"] == "2026-01-02T12:00:00+01:00"


def test_restricted_index_has_no_feed(client, site):
    restrict_to_signed_in(site.news)
    for file in ["flux.rss", "flux.json"]:
        assert client.get(f"/actualites/{file}").status_code == 404, file


def test_feed_tolerates_unknown_category(client, site, life):
    add_news(site, 1, category=life)
    for category in ["inconnue", "%00", "é" * 9000]:
        assert len(rss(client, f"/actualites/flux.rss?categorie={category}").findall("channel/item")) <= 1, (
            category
        )


# Category administration


def test_the_editor_in_chief_adds_a_category(editor_client):
    data = {"name": "Appels à projets", "order": 70}
    assert editor_client.post(reverse("news_categories:add"), data).status_code == 302
    assert NewsCategory.objects.get(slug="appels-a-projets").name == "Appels à projets"
    assert "Appels à projets" in editor_client.get(reverse("news_categories:index")).text

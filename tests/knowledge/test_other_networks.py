"""Tests of fetching other networks' publications and importing them with attribution."""

import json
from datetime import date
from html import escape
from urllib.parse import urlsplit

import pytest
from bs4 import BeautifulSoup
from django.test import Client
from django.urls import reverse
from hypothesis import example, given
from hypothesis import strategies as st
from wagtail.rich_text import expand_db_html

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from cms.site.editorial.links import external_links
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.models import GuidelinePage, OtherNetwork, SharedItem
from knowledge.other_networks import feeds
from knowledge.other_networks.html_cleaning import sanitize_imported_html
from knowledge.other_networks.maillage_api import parse_api_response
from knowledge.other_networks.services import fetch_due_networks, import_as_draft
from tests.knowledge.factories import create_published_guideline
from tests.public_site import add_news, create_document

RSS = """<?xml version="1.0" encoding="iso-8859-1"?>
<rss version="2.0" xmlns:atom="http://www.w3.org/2005/Atom"><channel><title>Voisins</title>
<atom:link rel="self" href="https://voisins.invalid/flux"/>
<item><title>Journée d’étude</title><link>/journee</link>
<description>&lt;p&gt;Le 3 mars,&lt;/p&gt;&lt;p&gt;à Dijon.&lt;/p&gt;</description>
<pubDate>Mon, 05 Jan 2026 10:00:00 +0100</pubDate></item>
<item><title>Un piège</title><link>javascript:alert(1)</link></item></channel></rss>""".replace(
    "’", "&#8217;"
)
ATOM = """<feed xmlns="http://www.w3.org/2005/Atom"><entry><title>Journée d’étude</title>
<link rel="replies" href="/avis"/><link href="/journee"/><updated>2026-01-05T10:00:00Z</updated>
<summary type="html">&lt;p&gt;Le 3 mars,&lt;/p&gt;&lt;p&gt;à Dijon.&lt;/p&gt;</summary></entry></feed>"""
JSON = """{"version": "https://jsonfeed.org/version/1.1", "items": [{"id": "1", "url": "/journee",
"title": "Journée d’étude", "content_html": "<p>Le 3 mars,</p><p>à Dijon.</p>",
"date_published": "2026-01-05T10:00:00Z"}, "autre chose"]}"""


@pytest.fixture
def other_sites(monkeypatch, settings):
    """Fake remote sites as {URL: content}. Any other URL does not exist."""
    settings.CHECK_EXTERNAL_LINKS = True
    sites = {}

    def fetch_content(url, max_bytes):
        if url not in sites:
            raise external_links.UnreachableURLError("La page n’existe plus (réponse 404).")
        return external_links.Download(url, sites[url])

    monkeypatch.setattr(external_links, "fetch_content", fetch_content)
    return sites


@pytest.fixture
def other_maillage(monkeypatch, settings):
    """Serve the test site as if it belonged to another network."""
    settings.CHECK_EXTERNAL_LINKS = True

    def fetch_content(url, max_bytes):
        parts = urlsplit(url)
        response = Client().get(f"{parts.path}?{parts.query}")
        assert response.status_code == 200, response.content
        return external_links.Download(url, response.getvalue())

    monkeypatch.setattr(external_links, "fetch_content", fetch_content)


def follow(url="https://voisins.invalid/"):
    return OtherNetwork.objects.create(name="Réseau voisin", url=url)


@pytest.mark.parametrize("feed", [RSS.encode("iso-8859-1"), ATOM.encode(), JSON.encode()])
def test_feed_entries_are_parsed(feed):
    (item,) = feeds.parse_feed(feed, "https://voisins.invalid/flux")
    assert (item.title, item.summary) == ("Journée d’étude", "Le 3 mars, à Dijon.")
    assert (item.url, item.published_on) == ("https://voisins.invalid/journee", date(2026, 1, 5))


def test_plain_titles_and_summaries_are_not_read_as_html():
    text = "Plaquettes <LLN ou >ULN"
    url = "https://voisins.invalid/a"
    entry = {"title": text, "summary": text, "url": url, "meta": {"html_url": url}}
    content = json.dumps({"version": "https://jsonfeed.org/version/1.1", "items": [entry]}).encode()
    elements = f'<title>{escape(text)}</title><link href="{url}"/><summary>{escape(text)}</summary>'
    atom = f'<feed xmlns="http://www.w3.org/2005/Atom"><entry>{elements}</entry></feed>'
    items = [
        *feeds.parse_feed(content, url),
        *feeds.parse_feed(atom.encode(), url),
        *parse_api_response(SharedItem.Kind.NEWS, content, url),
    ]
    assert [(item.title, item.summary) for item in items] == [(text, text)] * 3


@pytest.mark.parametrize(
    ("before", "item"),
    [
        ("\n\n", "<title>Journée d’étude</title><link>/journee</link>"),
        ("", "<title>Journée&nbsp;d’étude</title><link>/journee</link>"),
        ("", "<title>Journée d’étude</title><guid>https://voisins.invalid/journee</guid>"),
        ("", "<media:title>Photo</media:title><title>Journée d’étude</title><link>/journee</link>"),
    ],
)
def test_untidy_feed_is_read(before, item):
    feed = (
        f'{before}<?xml version="1.0"?><rss version="2.0" xmlns:media="http://search.yahoo.com/mrss/"><channel>'
        f"<item>{item}<pubDate>Mon, 05 Jan 2026 00:30:00 +0100</pubDate></item></channel></rss>"
    )
    (item,) = feeds.parse_feed(feed.encode(), "https://voisins.invalid/flux")
    assert (item.title, item.url) == ("Journée d’étude", "https://voisins.invalid/journee")
    assert item.published_on == date(2026, 1, 5)


@given(
    st.binary() | st.text().map(str.encode) | st.text().map(lambda text: RSS.replace("Le 3", text).encode())
)
def test_parser_tolerates_any_remote_response(content):
    feeds.parse_feed(content, "https://voisins.invalid/")
    feeds.discover_feed_url(content, "https://voisins.invalid/")
    sanitize_imported_html(content.decode("utf-8", "replace"), "https://voisins.invalid/")


HOSTILE = [
    "<!--",
    "-->",
    '"',
    "'",
    "<",
    ">",
    "</a>",
    'linktype="x"',
    "<form/action=x>",
    "&{",
    "}",
    "<embed/>",
]


@example(["<!--", '"', 'linktype="x"', ">", "</a>", "<form/action=x>", "-->"])
@given(st.lists(st.sampled_from(HOSTILE)))
def test_hostile_markup_yields_only_plain_links_and_paragraphs(pieces):
    payload = "".join(pieces)
    text = sanitize_imported_html(
        f'<a href="http://a/?{escape(payload)}">{payload}</a><p>{payload}</p>', "https://voisins.invalid/"
    )
    tags = BeautifulSoup(expand_db_html(text), "html.parser").find_all()
    assert {(tag.name, *tag.attrs) for tag in tags} <= {("a", "href"), ("p",)}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_feed_declaring_xml_entities_is_rejected(encoding):
    bomb = '<!DOCTYPE rss [<!ENTITY a "aaaa"><!ENTITY b "&a;&a;">]><rss><channel/></rss>'
    assert feeds.parse_feed(bomb.encode(encoding), "https://voisins.invalid/") is None


def test_feed_with_oversized_namespace_is_rejected():
    bomb = f'<rss xmlns="{"n" * 1000}"><channel/></rss>'
    assert feeds.parse_feed(bomb.encode(), "https://voisins.invalid/") is None


def test_imported_html_is_sanitized_like_pasted_text():
    html = (
        '<h2 onclick="x()">Bilan</h2><script>vol()</script><p style="color:red">Voir <a href="/a">ici</a>, '
        '<a linktype="page" id="3">là</a>, <a href="javascript:x()">non</a><img src="https://x.invalid/"></p>'
    )
    sanitized = sanitize_imported_html(html, "https://voisins.invalid/texte/")
    assert "<h2" in sanitized and 'href="https://voisins.invalid/a"' in sanitized
    assert not any(
        fragment in sanitized for fragment in ("onclick", "script", "style", "vol", "img", "linktype", "x()")
    )


def test_site_is_fetched_through_its_advertised_feed(db, other_sites):
    network = follow()
    other_sites[network.url] = b'<link rel="alternate" type="application/rss+xml" href="/flux">'
    other_sites["https://voisins.invalid/flux"] = RSS.encode("iso-8859-1")
    assert (fetch_due_networks(), fetch_due_networks()) == (1, 0)
    item = network.items.get()
    assert (item.title, item.credit, item.is_seen) == ("Journée d’étude", "Source : Réseau voisin", False)


def test_unreadable_site_reports_the_reason(db, other_sites, settings):
    missing = follow("https://perdu.invalid/")
    without_feed = follow("https://muet.invalid/")
    other_sites[without_feed.url] = b"<!DOCTYPE html><p>Bonjour</p>"
    settings.CHECK_EXTERNAL_LINKS = False
    assert fetch_due_networks() == 0
    settings.CHECK_EXTERNAL_LINKS = True
    assert fetch_due_networks() == 2
    problems = dict(OtherNetwork.objects.values_list("pk", "last_error"))
    assert "n’existe plus" in problems[missing.pk] and "RSS" in problems[without_feed.pk]


def test_content_of_another_maillage_site_is_imported_with_attribution(
    site, other_maillage, editor_client, create_staff_user
):
    """News, guidelines and documents are fetched. A later withdrawal is reported on the dashboard."""
    status = create_published_guideline(site)
    create_document("Livret d’accueil")
    add_news(site, 1)
    network = follow("http://testserver/")
    fetch_due_networks()
    kinds = set(network.items.values_list("kind", flat=True))
    assert kinds == set(SharedItem.Kind)

    assert "Nouveautés des autres réseaux" in editor_client.get("/admin/").text
    item = network.items.get(kind="guideline")
    import_url = reverse("shareditem:reprendre", args=[item.pk])
    assert "Le texte est copié" in editor_client.get(import_url).text
    response = editor_client.post(import_url)
    item.refresh_from_db()
    assert response["Location"] == reverse("wagtailadmin_pages:edit", args=[item.page_id])
    page = GuidelinePage.objects.get(pk=item.page_id)
    assert not page.live and page.source_url == item.url and page.derivation == "adopted"
    text = str(page.body)
    assert "Faire le bilan." in text and item.credit in text and item.licence in text
    with pytest.raises(BusinessRuleError, match="déjà reprise dans une page"):
        import_as_draft(item=item, user=create_staff_user(Role.EDITOR_IN_CHIEF))

    GuidelineLifecycle.objects.filter(pk=status.pk).update(state="withdrawn", withdrawn_on="2026-01-05")
    OtherNetwork.objects.update(due_at="2026-01-05T00:00Z")
    fetch_due_networks()
    item.refresh_from_db()
    assert not item.is_seen
    assert "a retiré ce référentiel" in editor_client.get("/admin/").text


def test_adding_network_needs_only_name_and_domain(editor_client):
    editor_client.post(reverse("othernetwork:add"), {"name": "Voisins", "url": "voisins.invalid"})
    network = OtherNetwork.objects.get()
    assert network.url == "https://voisins.invalid"
    detail_page = editor_client.get(reverse("othernetwork:inspect", args=[network.pk])).text
    assert "La lecture des autres sites est désactivée" in detail_page


def test_text_oversized_after_link_expansion_is_not_stored():
    base = f"https://ailleurs.invalid/{'a' * 400}/"
    assert sanitize_imported_html("<a>x</a>" * 100, base).count(base) == 100
    assert sanitize_imported_html("<a>x</a>" * 2_000, base) == ""


def test_link_left_open_over_many_paragraphs_is_refused_before_it_is_multiplied(monkeypatch):
    monkeypatch.delattr("knowledge.other_networks.html_cleaning.sanitize_element")
    text = f'<p><b><a href="http://a/{"&" * 1900}"><span><span>' + "<p>x" * 100
    assert sanitize_imported_html(text, "https://voisins.invalid/") == ""


def test_guideline_is_not_imported_while_its_module_is_off(create_staff_user, disable_modules):
    item = follow().items.create(kind=SharedItem.Kind.GUIDELINE, url="https://voisins.invalid/a", title="A")
    disable_modules(Module.GUIDELINES)
    with pytest.raises(BusinessRuleError, match="activez le module"):
        import_as_draft(item=item, user=create_staff_user(Role.EDITOR_IN_CHIEF))

"""Tests of link previews, structured data, the XML sitemap and the language versions of a page."""

import json
import re
from datetime import timedelta
from io import BytesIO

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone
from PIL import Image

from cms.site.pages.models import EventIndexPage, NetworkSettings, StandardPage
from cms.site.search import indexing, registry
from tests.public_site import add_event, add_news, add_page, create_image, restrict_to_signed_in


def get_property(html, name):
    return re.search(f'property="og:{name}" content="([^"]+)"', html)[1]


def get_structured_data(client, url):
    return json.loads(re.search(r'ld\+json">(.*?)</script>', client.get(url).text)[1])


@pytest.mark.search_index
def test_indexable_pages_have_a_preview_and_a_line_in_the_sitemap(client, full_site):
    for source in registry.get_sources():
        indexing.refresh_all(source)
    paths = set(re.findall("<loc>https?://[^/]+(.*?)</loc>", client.get("/sitemap.xml").text))
    for section in ("formations", "adherents", "groupes", "rcp"):
        assert any(re.match(f"/{section}.*/.", path) for path in paths), section
    assert not any(path.startswith(("/personnes/", "/documents/")) for path in paths)
    one_path_per_section = {path.rstrip("/").rpartition("/")[0]: path for path in sorted(paths)}
    for path in one_path_per_section.values():
        html = client.get(path).text
        assert get_property(html, "url").endswith(path)
        assert get_property(html, "image").startswith("http")
        assert get_property(html, "title") != "Accueil"


def test_page_without_picture_is_shared_with_the_network_card(client, site):
    url = get_property(client.get(site.missions.url).text, "image")
    NetworkSettings.objects.update(accent="#1f4e9c", logo=create_image(), logo_has_name=False)
    new_url = get_property(client.get(site.missions.url).text, "image")
    assert new_url != url
    card = Image.open(BytesIO(client.get(new_url).content))
    assert (card.size, card.getpixel((0, 0))) == ((1200, 630), (0x1F, 0x4E, 0x9C))
    NetworkSettings.objects.update(logo_has_name=True)
    logo_url = get_property(client.get(site.missions.url).text, "image")
    assert logo_url != new_url
    start_of_name = Image.open(BytesIO(client.get(logo_url).content)).crop((0, 0, 200, 400))
    assert start_of_name.getcolors() == [(200 * 400, (255, 255, 255))]


def test_page_is_shared_with_the_first_picture_of_its_text(client, site):
    page = add_page(
        site.home, StandardPage(title="Congrès", slug="c", body=[("picture", {"image": create_image()})])
    )
    assert "frame-1200x630" in get_property(client.get(page.url).text, "image")


def test_news_item_has_escaped_structured_data(client, site):
    item = add_news(site, 1, search_description="L’an </script> & après")
    data = get_structured_data(client, item.url)
    assert (data["@type"], data["datePublished"]) == ("NewsArticle", "2026-01-01")
    assert data["description"] == item.search_description


def test_cancelled_event_says_so_to_search_engines(client, site):
    agenda = add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    event = add_event(agenda, place="Albi", cancelled=True)
    data = get_structured_data(client, event.url)
    assert (data["eventStatus"], data["location"]["name"]) == ("https://schema.org/EventCancelled", "Albi")


def add_version(site, language, **fields):
    fields.setdefault("original", site.missions)
    return add_page(site.home, StandardPage(title=language, slug=language, language=language, **fields))


def get_version_links(client, page):
    return re.findall(r'<a [^>]*hreflang="(\w+)">([^<]+)', client.get(page.url).text)


def test_public_versions_link_to_each_other(client, site):
    english = add_version(site, "en")
    easy = add_version(site, "falc")
    add_version(site, "es", live=False)
    restrict_to_signed_in(add_version(site, "de"))
    assert get_version_links(client, site.missions) == [("en", "English"), ("fr", "Version facile à lire")]
    assert get_version_links(client, english) == [("fr", "Français"), ("fr", "Version facile à lire")]
    assert get_version_links(client, easy) == [("fr", "Version complète"), ("en", "English")]
    assert re.search('<main[^>]* lang="en"', client.get(english.url).text)
    assert '<link rel="alternate" hreflang="en"' in client.get(site.missions.url).text


def test_version_says_that_its_original_changed_later(site, client):
    english = add_version(site, "en")
    english.last_published_at = timezone.now()
    english.save()
    assert "plus ancienne" not in client.get(english.url).text
    site.missions.last_published_at = english.last_published_at + timedelta(days=2)
    site.missions.save()
    assert "Cette version est plus ancienne" in client.get(english.url).text
    assert "plus ancienne" not in client.get(site.missions.url).text


def test_translation_of_a_translation_joins_the_original(site):
    assert add_version(site, "es", original=add_version(site, "en")).original_id == site.missions.pk


def test_version_needs_a_language(site):
    with pytest.raises(ValidationError, match="Indiquez la langue"):
        add_version(site, "fr")

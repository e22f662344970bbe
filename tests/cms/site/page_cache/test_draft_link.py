"""Tests of a shared draft beside the cached copy of its published page."""

from urllib.parse import urlsplit

from django.test import Client

from cms.site.pages.editing.draft_links import DraftLink
from cms.site.pages.models import StandardPage
from tests.public_site import publish


def test_draft_and_cached_page_never_replace_each_other(site, settings):
    page = publish(site.about, StandardPage(title="Texte publié", slug="texte"))
    page.refresh_from_db()
    page.title = "Texte en préparation"
    page.save_revision()
    # A preview is requested at the page's full URL, which is the key of the cache.
    url = urlsplit(page.full_url)
    settings.ALLOWED_HOSTS = [url.hostname]
    client = Client(HTTP_HOST=url.netloc)
    assert "Texte publié" in client.get(page.url).text
    assert "Texte en préparation" in client.get(DraftLink(page).path).text
    assert "Texte en préparation" not in client.get(page.url).text

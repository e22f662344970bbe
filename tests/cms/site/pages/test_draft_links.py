"""Tests of the private link that shows a draft to somebody without an account."""

from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse

from cms.site.pages.editing.draft_links import LINK_LIFETIME, DraftLink
from cms.site.pages.models import StandardPage
from tests.clock import advance_clock
from tests.public_site import add_news, add_page, build_file_block, create_image


@pytest.fixture
def draft(site):
    body = [build_file_block(create_image())]
    page = add_page(site.home, StandardPage(title="Communiqué", slug="communique", live=False, body=body))
    page.save_revision()
    return page


def test_link_shows_latest_draft_and_its_picture(client, draft):
    path = DraftLink(draft).path
    draft.title = "Communiqué corrigé"
    draft.save_revision()

    response = client.get(path)

    assert "Communiqué corrigé" in response.text
    assert "ce texte n’est pas publié" in response.text
    assert "noindex" in response["X-Robots-Tag"]
    assert int(response["Content-Length"]) == len(response.content)
    source = BeautifulSoup(response.text, "html.parser").main.find("img")["src"]
    assert client.get(source).getvalue()
    assert client.get(source.partition("?")[0]).status_code == 404


def test_link_never_shows_the_draft_that_follows_a_publication(client, draft):
    path = DraftLink(draft).path
    advance_clock(timedelta(minutes=1))
    draft.save_revision().publish()
    draft.refresh_from_db()
    draft.title = "Suite confidentielle"
    draft.save_revision()
    assert client.get(path)["Location"] == draft.url

    draft.unpublish()
    assert client.get(path).status_code == 404


def test_draft_has_no_sharing_buttons(client, site):
    news = add_news(site, 1)
    assert "Sur LinkedIn" in client.get(news.url).text
    advance_clock(timedelta(minutes=1))
    news.save_revision()
    draft = client.get(DraftLink(news).path).text
    assert "ce texte n’est pas publié" in draft
    assert "Sur LinkedIn" not in draft


def test_link_expires(draft):
    token = DraftLink(draft).token
    advance_clock(LINK_LIFETIME - timedelta(minutes=1))
    assert DraftLink.load(token)
    advance_clock(timedelta(minutes=2))
    assert DraftLink.load(token) is None


def test_editor_ends_the_links_given_so_far(officer_client, draft):
    token = DraftLink(draft).token
    advance_clock(timedelta(seconds=1))
    officer_client.post(reverse("share_draft", args=[draft.pk]))
    advance_clock(timedelta(seconds=1))
    assert DraftLink.load(token) is None
    assert DraftLink.load(DraftLink(draft).token)

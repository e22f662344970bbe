"""Tests that a restricted page cannot be read through its aliases."""

import pytest
from wagtail.models import Page

from cms.site.pages.layout.navigation import get_public_page_ids
from cms.site.pages.models import NewsPage, StandardPage
from cms.site.search import indexing
from cms.site.search.page_source import PAGE_SEARCH_SOURCE
from cms.site.traffic.buffer_reading import count_lines
from cms.site.traffic.models import PageVisits
from tests.public_site import publish, restrict_to_signed_in
from tests.shared_fixtures import shared_fixture


@shared_fixture
def aliased(site):
    """Return the site with a page, an alias of it, an alias of that alias, and an aliased news item."""
    page = publish(site.about, StandardPage(title="Le vanadium", slug="vanadium", introduction="Secret."))
    second = page.create_alias(parent=site.home, update_slug="autre-vanadium")
    third = second.create_alias(parent=site.home, update_slug="encore-vanadium")
    news = publish(site.news, NewsPage(title="Le zirconium", slug="zirconium", summary="Secret."))
    other_news = news.create_alias(parent=site.news, update_slug="autre-zirconium")
    site.aliases = [second, third, other_news]
    site.sources = [page, news]
    indexing.refresh_all(PAGE_SEARCH_SOURCE)
    return site


def read_public_site(client):
    """Return the content of the public listings, feeds, searches and API, by URL."""
    urls = [
        "/",
        "/actualites/",
        "/actualites/flux.rss",
        "/actualites/flux.json",
        "/recherche/?q=vanadium&type=",
        "/recherche/?q=zirconium",
        "/recherche/suggestions/?q=vanad",
        "/recherche/suggestions/?q=zirco",
        "/api/v2/pages/?limit=50",
        "/api/v2/pages/?search=vanadium",
        "/sitemap.xml",
    ]
    return {url: client.get(url).text for url in urls}


def get_leaking_urls(client):
    """Return the URLs that reveal an alias or its content."""
    markers = ("Le vanadium", "Le zirconium", "autre-", "encore-")
    return {
        url for url, text in read_public_site(client).items() if any(marker in text for marker in markers)
    }


@pytest.mark.search_index
def test_public_page_is_served_at_all_aliases(client, aliased):
    assert len(get_leaking_urls(client)) == 11
    for page in aliased.aliases:
        assert client.get(page.get_url()).status_code == 200


@pytest.mark.parametrize("where", ["the page", "the section it is in"])
@pytest.mark.search_index
def test_page_restricted_later_is_hidden_everywhere(
    client, aliased, where, django_capture_on_commit_callbacks
):
    with django_capture_on_commit_callbacks(execute=True):
        for page in aliased.sources:
            restrict_to_signed_in(page if where == "the page" else page.get_parent())
    assert not get_leaking_urls(client)
    for page in aliased.aliases:
        assert client.get(page.get_url()).status_code == 302, page.slug
        assert client.get(f"/api/v2/pages/{page.pk}/").status_code == 404
        assert client.get("/api/v2/pages/find/", {"html_path": page.get_url()}).status_code == 404


@pytest.mark.search_index
def test_alias_descendants_inherit_restriction(client, aliased, django_capture_on_commit_callbacks):
    home = Page.objects.get(pk=aliased.home.pk).specific
    section = aliased.about.create_alias(parent=home, update_slug="autre-reseau", recursive=True)
    child = section.get_children().get(slug="missions").specific
    assert client.get(child.get_url()).status_code == 200
    with django_capture_on_commit_callbacks(execute=True):
        restrict_to_signed_in(aliased.about)
    assert client.get(child.get_url()).status_code == 302
    assert "Ce que nous faisons" not in client.get("/recherche/?q=missions").text
    assert "autre-reseau" not in client.get("/sitemap.xml").text


@pytest.mark.search_index
def test_lifting_restriction_restores_aliases(client, aliased, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        restrictions = [restrict_to_signed_in(page) for page in aliased.sources]
    assert not get_leaking_urls(client)
    with django_capture_on_commit_callbacks(execute=True):
        for restriction in restrictions:
            restriction.delete()
    assert len(get_leaking_urls(client)) == 11


def test_restricted_alias_visits_are_not_counted(aliased):
    restrict_to_signed_in(aliased.sources[0])
    count_lines([f"p {page.pk} 2026-03-02".encode() for page in (*aliased.aliases, aliased.home)])
    counted = set(PageVisits.objects.values_list("page", flat=True))
    assert counted == {aliased.aliases[2].pk, aliased.home.pk}


def test_alias_cycle_terminates(client, aliased):
    second, third, _ = aliased.aliases
    Page.objects.filter(pk=second.pk).update(alias_of=third)
    restrict_to_signed_in(second)
    assert client.get(third.get_url()).status_code == 302
    assert "encore-vanadium" not in client.get("/sitemap.xml").text


def test_resolving_aliases_takes_one_query(aliased, django_assert_num_queries):
    restrict_to_signed_in(aliased.sources[0])
    second, third, _ = aliased.aliases
    with django_assert_num_queries(1):
        assert third.get_view_restrictions().get().page_id == aliased.sources[0].pk
    with django_assert_num_queries(1):
        assert get_public_page_ids([second, third, aliased.home]) == {aliased.home.pk}

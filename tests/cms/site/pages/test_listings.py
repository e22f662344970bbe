"""Tests of the back-office lists of news and events."""

from unittest.mock import patch

from django.urls import reverse
from wagtail.models import Site

from cms.site.pages.models import EventIndexPage, NewsPage
from tests.public_site import add_event, add_news, add_page, make_site
from tests.shared_fixtures import shared_fixture


@shared_fixture
def site():
    return make_site()


def get_titles(response):
    return [page.title for page in response.context["object_list"]]


def test_news_list_links_to_the_form_of_a_new_item(officer_client, site):
    add_news(site, 1)
    response = officer_client.get(reverse("news:index"))
    assert get_titles(response) == ["Nouvelle 0"]
    assert reverse("wagtailadmin_pages:add", args=["pages", "newspage", site.news.pk]) in response.text
    assert "Écrire une actualité" in response.text


def test_news_list_shows_drafts_then_the_latest_news(officer_client, site):
    site.news.add_child(instance=NewsPage(title="Brouillon", slug="brouillon", live=False))
    add_news(site, 2)
    assert get_titles(officer_client.get(reverse("news:index"))) == ["Brouillon", "Nouvelle 2", "Nouvelle 1"]


def test_add_button_creates_the_missing_agenda_and_opens_the_editor(officer_client, site):
    url = officer_client.get(reverse("events:index")).context["add_url"]
    assert "missing-section.js" in officer_client.get(url).text
    assert not EventIndexPage.objects.exists()
    for _ in range(2):
        editor_url, _status = officer_client.post(url, follow=True).redirect_chain[-1]
    agenda = EventIndexPage.objects.not_live().get()
    assert editor_url == reverse("wagtailadmin_pages:add", args=["pages", "eventpage", agenda.pk])


def test_event_search_ignores_accents_and_can_be_sorted_by_date(officer_client, site):
    agenda = add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    for title, days in (("Journée B", 20), ("Journée A", 10), ("Congrès", 5)):
        add_event(agenda, title, days)
    response = officer_client.get(reverse("events:index"), {"q": "journee", "ordering": "starts_at"})
    assert get_titles(response) == ["Journée A", "Journée B"]


def test_pages_link_opens_the_children_of_the_home_page(officer_client, site):
    assert officer_client.get(reverse("site_pages")).url == reverse(
        "wagtailadmin_explore", args=[site.home.pk]
    )


def test_news_are_filtered_by_status_and_category(officer_client, site):
    site.news.add_child(instance=NewsPage(title="Brouillon", slug="brouillon", live=False))
    add_news(site, 1)
    response = officer_client.get(reverse("news:index"), {"live": "false"})
    assert list(response.context["filters"].filters) == ["live", "category"]
    assert get_titles(response) == ["Brouillon"]


def test_lists_of_pages_read_the_addresses_of_the_sites_once(officer_client, site):
    add_news(site, 6)
    for url in (reverse("news:index"), reverse("wagtailadmin_explore", args=[site.news.pk])):
        with patch.object(Site, "get_site_root_paths", wraps=Site.get_site_root_paths) as read:
            assert len(get_titles(officer_client.get(url))) == 6
        assert read.call_count < 6

"""Tests that listed people can be found by name but not harvested."""

import pytest

from association.people.services.public_profiles import set_public_profile
from cms.site.search import indexing
from cms.site.search.registry import get_source
from tests import factories
from tests.public_site import add_news

PER_PAGE = 12


@pytest.fixture
def people(site, reindex):
    """Fifteen people who agreed to be listed."""
    user = factories.UserFactory()
    for number in range(15):
        person = factories.create_person(first_name="Iris", last_name=f"Canari{'abcdefghijklmno'[number]}")
        set_public_profile(person=person, published=True, user=user)
    reindex()


def get_result_titles(response):
    return [result["entry"].title for result in response.context["results"]]


def test_a_name_finds_the_person(client, people):
    assert len(get_result_titles(client.get("/recherche/?q=canaric"))) == 1
    assert len(get_result_titles(client.get("/recherche/?q=iris"))) == PER_PAGE


def test_empty_query_lists_nobody(client, people):
    for query in ["type=personnes", "type=personnes&page=2", "public=patients"]:
        response = client.get(f"/recherche/?{query}")
        assert response.status_code == 200, query
        assert "Canari" not in response.text, query


def test_person_filter_without_query_asks_for_one(client, people):
    assert (
        "Pour trouver une personne, écrivez au moins un mot" in client.get("/recherche/?type=personnes").text
    )
    assert "Pour trouver une personne" not in client.get("/recherche/?type=pages").text
    assert "Pour trouver une personne" not in client.get("/recherche/?q=iris&type=personnes").text


def test_people_are_not_suggested(client, people):
    assert client.get("/recherche/suggestions/?q=canari").json() == {"suggestions": []}


def test_people_are_hidden_once_search_rate_limit_is_reached(client, people, set_rate_limit):
    set_rate_limit("person_search", "1/h/key")
    assert len(get_result_titles(client.get("/recherche/?q=iris"))) == PER_PAGE
    throttled = client.get("/recherche/?q=iris")
    assert throttled.status_code == 200
    assert "Canari" not in throttled.text
    assert "la recherche de personnes est temporairement suspendue" in throttled.text
    assert "Aucun résultat pour" not in throttled.text
    # Other content is still found, and other visitors still find people.
    assert get_result_titles(client.get("/recherche/?q=missions")) == ["Missions"]
    assert len(get_result_titles(client.get("/recherche/?q=iris", REMOTE_ADDR="198.51.100.7"))) == PER_PAGE


def test_page_and_news_searches_are_not_throttled(client, site, reindex, set_rate_limit):
    set_rate_limit("person_search", "1/h/key")
    add_news(site, 2)
    reindex()
    for _ in range(2):
        assert "Nouvelle 1" in get_result_titles(client.get("/recherche/?q=nouvelle"))
    assert "temporairement suspendue" not in client.get("/recherche/?q=nouvelle").text


def test_people_kinds_are_personal_and_refresh_changes_nothing(people):
    """The `personal` flag is on the kind, not on each entry, so no entry needs rewriting."""
    assert all(kind.personal for kind in get_source("people").kinds)
    assert indexing.refresh_all(get_source("people")).total() == 0

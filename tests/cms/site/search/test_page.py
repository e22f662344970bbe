"""Tests of the search page: facets, suggestions, query counts and invalid input."""

import pytest

from cms.site.pages.audiences import Audience
from cms.site.pages.models import Theme
from cms.site.search.models import SearchEntry
from tests.cms.site.search.helpers import GUIDELINES, NEWS_SEARCH_KIND, search_titles
from tests.public_site import add_news
from tests.queries import count_page_queries
from tests.shared_fixtures import shared_fixture

#: It counts the pins, the synonyms and the list of entries, which are cached unless a test never commits.
MAX_QUERIES = 9


@shared_fixture
def themes():
    lung, breast = Theme.objects.order_by("pk")[:2]
    return lung, breast


@pytest.fixture
def library(site, search_source, themes):
    lung, breast = themes
    search_source.put("Traitement A", kind=GUIDELINES, audience=Audience.PROFESSIONALS, themes=(lung.pk,))
    search_source.put("Traitement B", audience=Audience.PATIENTS, themes=(lung.pk, breast.pk))
    search_source.put("Traitement C", audience=Audience.EVERYONE)
    search_source.put("Traitement D", kind=NEWS_SEARCH_KIND, themes=(breast.pk,))
    search_source.store()
    return search_source


def get_facet_counts(response, facet):
    return {choice.label: choice.count for choice in getattr(response.context["search_results"], facet)}


@pytest.mark.both_databases
def test_facets_show_result_counts(client, library, themes):
    response = client.get("/recherche/?q=traitement")
    assert get_facet_counts(response, "kinds") == {"Référentiels": 1, "Pages": 2, "Actualités": 1}
    assert get_facet_counts(response, "audiences") == {
        "Tous": 4,
        "Patients et proches": 3,
        "Professionnels de santé": 3,
    }
    assert get_facet_counts(response, "themes") == {themes[0].name: 2, themes[1].name: 2}


def test_each_facet_filters_results(library, themes):
    def letters(**query):
        return "".join(sorted(title[-1] for title in search_titles(q="traitement", **query)))

    assert letters() == "ABCD"
    assert letters(type="pages") == "BC"
    assert letters(type=["pages", "actualites"]) == "BCD"
    assert letters(public="patients") == "BCD"
    assert letters(public="professionals", type="referentiels") == "A"
    assert letters(theme=themes[1].slug) == "BD"
    assert letters(theme=[theme.slug for theme in themes]) == "ABD"


def test_selected_facet_keeps_counts_of_other_values(client, library):
    response = client.get("/recherche/?q=traitement&type=pages")
    assert get_facet_counts(response, "kinds") == {"Référentiels": 1, "Pages": 2, "Actualités": 1}
    assert 'value="pages" checked' in response.text


def test_facet_without_query_lists_all_its_entries(library):
    assert search_titles(type="referentiels") == ["Traitement A"]


def test_empty_filtered_results_offer_to_clear_filters(client, library):
    page = client.get("/recherche/?q=traitement&type=referentiels&public=patients").text
    assert "Aucun résultat avec ces filtres" in page
    assert "Chercher sans les filtres" in page
    assert 'href="?q=traitement"' in page


def test_no_results_page_offers_help(client, library):
    page = client.get("/recherche/?q=xylophone").text
    assert "Aucun résultat pour «&nbsp;xylophone&nbsp;»" in page
    assert "Vérifiez l’orthographe" in page
    assert '<a href="/actualites/">Actualités</a>' in page
    assert 'href="tel:+33536490000"' in page


def test_empty_query_shows_starting_points(client, library):
    page = client.get("/recherche/").text
    assert "Par où commencer" in page
    assert '<meta name="robots" content="noindex, follow">' in page


def test_every_page_header_has_search_field(client, site):
    for path in ("/", "/le-reseau/", "/nulle-part/", "/compte/login/"):
        assert 'role="search" aria-label="Sur tout le site"' in client.get(path).text


def test_pagination_keeps_query(client, search_source):
    for number in range(30):
        search_source.put(f"Fiche {number:02}")
    search_source.store()
    page = client.get("/recherche/?q=fiche&type=pages&page=2")
    assert "30 résultats" in page.text
    assert "Page 2 sur 3" in page.text
    assert "q=fiche&amp;type=pages&amp;page=3" in page.text
    assert '<ol class="results" start="13">' in page.text


HOSTILE = [
    "q=" + "a" * 10_000,
    "q=" + "cancer " * 1_500,
    "q=%00",
    "q=cancer%00sein",
    "q=%FF%FE",
    "q=%F0%9F%8E%97",
    "q=%E2%80%AEcancer",
    "q=e%CC%81te%CC%81",
    "q=%E4%B8%AD%E6%96%87",
    "q='%22%3B--",
    "q=%22cancer",
    "q=cancer%26%7C%21%3A*%28%29%3C-%3E",
    "q=AND+OR+NOT+NEAR",
    "q=%25%5F%5C",
    "q=<script>alert(1)</script>",
    "q={{7*7}}",
    "q=le",
    "type=inconnu",
    "q=traitement&type=inconnu&type=pages&type=pages",
    "q=traitement&public=tous",
    "q=traitement&theme=inconnu&theme=%00",
    "q=traitement&page=9999",
    "q=traitement&page=-1",
    "q=traitement&page=z%C3%A9ro",
    "q=traitement&page=" + "9" * 5000,
    "q=a&q=b&q[]=c",
]


@pytest.mark.both_databases
def test_any_query_gets_a_clear_page(client, library):
    for query in HOSTILE:
        for path in ("/recherche/", "/recherche/suggestions/"):
            response = client.get(f"{path}?{query}")
            is_unknown = path == "/recherche/" and ("type=inconnu" in query or "public=tous" in query)
            assert response.status_code == (404 if is_unknown else 200), query
            assert "<script>alert" not in response.text, query
            assert len(response.content) < 40_000, query


def test_long_query_is_truncated_with_notice(client, library):
    page = client.get("/recherche/", {"q": "traitement " * 50}).text
    assert "seul le début a été pris en compte" in page


#: The queries that each address takes beyond the budget. A word that the site lacks is looked up as a prefix.
#: A typo is also looked up by its sound and by its letters, and the postings of its correction are then read.
SPELLING_QUERIES = {
    "/recherche/": 0,
    "/recherche/?q=traitement": 0,
    "/recherche/?q=traitment": 4,
    "/recherche/?q=traitement+xylophone": 1,
    "/recherche/?q=xylophone": 0,
    "/recherche/?type=pages": 0,
    "/recherche/?q=traitment+missions&public=patients": 4,
}


@pytest.mark.parametrize("address", SPELLING_QUERIES)
def test_search_meets_query_budget_for_any_result_count(client, library, themes, address):
    budget = MAX_QUERIES + SPELLING_QUERIES[address]
    initial_count = count_page_queries(client, address)
    for number in range(20):
        library.put(f"Traitement {number}", "Un texte.", themes=(themes[0].pk,))
    library.store()
    assert max(initial_count, count_page_queries(client, address)) <= budget


@pytest.mark.both_databases
def test_suggestions_match_title_prefix(client, site, reindex):
    add_news(site, 3)
    reindex()
    suggestions = client.get("/recherche/suggestions/?q=menti").json()["suggestions"]
    assert suggestions == [{"title": "Mentions légales", "kind": "Pages", "url": "/mentions-legales/"}]
    assert client.get("/recherche/suggestions/?q=le res").json()["suggestions"][0]["title"] == "Le réseau"
    assert client.get("/recherche/suggestions/?q=m").json() == {"suggestions": []}


def test_suggestions_are_limited_to_six_and_two_queries(client, search_source):
    for number in range(80):
        search_source.put(f"Fiche {number:02}")
    search_source.store()
    assert len(client.get("/recherche/suggestions/?q=fi").json()["suggestions"]) == 6
    assert count_page_queries(client, "/recherche/suggestions/?q=fi") <= 2


def test_entry_of_unregistered_kind_is_hidden(client, search_source):
    search_source.put("Fiche")
    search_source.store()
    SearchEntry.objects.update(kind="disparu")
    assert client.get("/recherche/?q=fiche").status_code == 200
    assert client.get("/recherche/suggestions/?q=fiche").json() == {"suggestions": []}


@pytest.mark.both_databases
def test_title_is_found_in_any_unicode_normalization(site, search_source):
    search_source.put("Te\u0301le\u0301radio\u00adlogie")
    search_source.store()
    assert (
        search_titles(q="Téléradiologie")
        == search_titles(q="Te\u0301le\u0301radiologie")
        == ["Téléradiologie"]
    )

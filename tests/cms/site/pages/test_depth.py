"""Tests of page routing and query counts at any depth of the page tree."""

import pytest

from cms.site.pages.models import StandardPage
from tests.missing_attributes import collect_missing_attributes
from tests.public_site import add_page, publish
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries, get_query_budget

#: Query budget of the sample pages that contain every block. Each type of object that blocks refer to
#: (images, renditions, videos, documents, pages, places) costs one query, however many objects there are.
EVERY_BLOCK = 2 * MAX_PUBLIC_PAGE_QUERIES
WITH_EVERY_BLOCK = (
    "/ressources/tout/",
    "/ressources/le-moins/",
    "/ressources/trop/",
    "/actualites/nouvelle-14/",
    "/actualites/nouvelle-15/",
    "/agenda/evenement-9/",
    "/agenda/evenement-10/",
    "/le-reseau/equipe/",
    "/nous-ecrire/",
    "/referentiels/referentiel-0/",
    "/referentiels/referentiel-0/versions/1/",
    "/lettres/numero/",
    "/campagne/",
    "/congres/",
)
#: Feeds and other machine-readable URLs. The sample site has more than one page of news and events.
FILES = (
    "/agenda/agenda.ics",
    "/agenda/flux.rss",
    "/agenda/flux.json",
    "/actualites/flux.rss",
    "/actualites/flux.json",
    "/sitemap.xml",
)
#: The home page gets one more query because it collects news from each app.
BUDGETS = dict.fromkeys(WITH_EVERY_BLOCK, EVERY_BLOCK) | {"/": MAX_PUBLIC_PAGE_QUERIES + 1}


@pytest.fixture
def site(site):
    """Add a second top-level section to the site."""
    section = StandardPage(title="Ressources", slug="ressources", show_in_menus=True)
    site.resources = publish(site.home, section)
    return site


@pytest.mark.search_index
def test_every_page_type_meets_query_budget_at_depth(client, full_site):
    """The site has many rows of each model, so N+1 queries exceed the budget or trip tests/guards.py."""
    site = full_site
    with collect_missing_attributes() as missing:
        query_counts = {path: count_page_queries(client, path) for path in (*site.paths, *FILES)}
    assert missing == set()
    over_budget = [
        f"{path}: {count}"
        for path, count in query_counts.items()
        if count > BUDGETS.get(path, get_query_budget(path))
    ]
    assert not over_budget, "\n".join(over_budget)


def test_routing_query_count_is_independent_of_depth(client, site):
    """Wagtail's default routing costs two queries per level."""
    deep = site.resources
    for number in range(3):
        deep = add_page(deep, StandardPage(title=f"Niveau {number}", slug=f"niveau-{number}"))
    assert count_page_queries(client, deep.url) == count_page_queries(client, site.resources.url)


def test_page_in_unpublished_section_keeps_url(client, site):
    """As in Wagtail, only the requested page has to be live, not its ancestors."""
    page = add_page(site.resources, StandardPage(title="Sous la rubrique", slug="dessous"))
    site.resources.unpublish()
    assert client.get(site.resources.url).status_code == 404
    assert "Sous la rubrique" in client.get(page.url).text


def test_valid_slugs_in_wrong_path_return_404(client, site):
    for path in ["/ressources/" * 2, "/missions/", "/le-reseau/missions/x/", "/x" * 300 + "/"]:
        assert client.get(path).status_code == 404, path


def test_moved_page_is_served_at_new_url_only(client, site):
    old_url = site.missions.url
    site.missions.refresh_from_db()
    site.missions.move(site.resources, pos="last-child")
    assert client.get("/ressources/missions/").status_code == 200
    assert old_url == "/le-reseau/missions/"
    assert client.get(old_url, follow=False).status_code in (301, 404)

"""Tests of the public group pages, which name only people who consented."""

from datetime import date

import pytest

from association.groups.models import Action, GroupsPage, StatusPeriod
from association.people.services.public_profiles import set_public_profile
from tests import factories
from tests.association.groups.factories import Role, create_group, create_professional, create_role
from tests.public_site import add_page, make_site
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries
from tests.shared_fixtures import shared_fixture


@shared_fixture
def site():
    public_site = make_site()
    public_site.groups = add_page(
        public_site.home, GroupsPage(title="Groupes de travail", slug="groupes", show_in_menus=True)
    )
    return public_site


def shown(last_name, published=True, show_groups=True, **fields):
    """Create a person with the given public profile consents."""
    person = factories.create_person(last_name=last_name, first_name="Anne", **fields)
    set_public_profile(person=person, user=None, published=published, show_groups=show_groups)
    return person


def test_groups_are_listed_by_kind_with_their_number_of_professionals(client, site):
    thorax = create_group(mission="Améliorer la prise en charge des cancers du poumon.")
    for _ in range(2):
        create_role(thorax)
    create_role(thorax, role=Role.GUEST)
    create_group("Soins de support", kind="transversal")
    page = client.get("/groupes/").text
    positions = [
        page.index(text)
        for text in ("Groupes de spécialité", ">Thorax<", "Groupes transversaux", ">Soins de support<")
    ]
    assert positions == sorted(positions)
    assert "<strong>2</strong> professionnels" in page
    assert "se constitue" in page
    assert '<svg class="chart' not in page


def test_overall_figures_appear_with_fifty_professionals(client, site):
    thorax = create_group()
    for _ in range(50):
        create_role(thorax, create_professional(profession="10", specialty="SM11"))
    page = client.get("/groupes/").text
    assert "50 professionnels, toutes disciplines" in page
    assert "Spécialités chirurgicales" in page


def test_group_page_names_only_members_who_consented(client, site):
    thorax = create_group()
    create_role(thorax, shown("Roux"), Role.LEAD)
    create_role(thorax, shown("Blanc"))
    create_role(thorax, shown("Sansgroupe", show_groups=False))
    create_role(thorax, factories.create_person(last_name="Muet"))
    page = client.get("/groupes/thorax/").text
    assert page.index("Animateur</h3>") < page.index("Anne Roux") < page.index("Anne Blanc")
    assert "Sansgroupe" not in page and "Muet" not in page
    assert "4 professionnels" in page
    assert "et 2 autres" in page


def test_group_page_shows_only_public_actions(client, site):
    thorax = create_group()
    Action.objects.create(
        group=thorax, text="Fiche dépistage", is_public=True, done_on=date(2025, 3, 1),
        link="https://exemple.invalid/fiche",
    )  # fmt: skip
    Action.objects.create(group=thorax, text="Arbre décisionnel", is_public=True, due_on=date(2027, 1, 1))
    Action.objects.create(group=thorax, text="Note interne")
    page = client.get("/groupes/thorax/").text
    assert 'href="https://exemple.invalid/fiche"' in page
    assert "prévu en janvier 2027" in page
    assert "Note interne" not in page


def test_suspended_group_shows_notice_without_reason(client, site):
    sarcome = create_group("Sarcome", until=date(2025, 1, 1))
    StatusPeriod.objects.create(
        group=sarcome, start_on=date(2025, 1, 1), status="suspended", reason="Désaccord entre animateurs"
    )
    assert "en pause" in client.get("/groupes/").text
    page = client.get("/groupes/sarcome/").text
    assert "Ce groupe fait une pause" in page
    assert "Désaccord" not in page


def test_a_closed_or_hidden_group_has_no_page(client, site):
    create_group("Thyroïde", until=date(2024, 1, 1))
    create_group("Interne", is_published=False)
    for slug in ("thyroide", "interne", "inconnu"):
        assert client.get(f"/groupes/{slug}/").status_code == 404
    page = client.get("/groupes/").text
    assert "Thyroïde" not in page
    assert "Interne" not in page


@pytest.mark.parametrize("address", ["/groupes/", "/groupes/thorax/"])
def test_query_count_is_constant(client, site, address):
    query_counts = []
    thorax = create_group()
    for number in (1, 2):
        for rank in range(number):
            other = create_group(f"Groupe {number} {rank}")
            for working_group in (thorax, other):
                create_role(working_group, shown(f"Martin {number} {rank}"))
        query_counts.append(count_page_queries(client, address))
    assert query_counts[0] == query_counts[1] <= MAX_PUBLIC_PAGE_QUERIES

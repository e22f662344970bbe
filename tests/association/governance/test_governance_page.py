"""The public page of the governing bodies: members and whom they represent, with no private data."""

from datetime import date

import pytest

from association.governance.models import Body, GovernancePage, Seat
from association.people.services.public_profiles import set_public_profile
from cms.site.search import index_rebuild
from tests import factories
from tests.association.governance.factories import (
    create_bodies,
    create_college,
    create_mandate,
    create_member,
    create_seat,
)
from tests.public_site import add_page, make_site
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries
from tests.shared_fixtures import shared_fixture

ELECTED = date(2024, 4, 1)


@shared_fixture
def site():
    public_site = make_site()
    public_site.governance = add_page(public_site.home, GovernancePage(title="Instances", slug="instances"))
    return public_site


@shared_fixture
def board(site):
    body = create_bodies()[Body.Kind.BOARD]
    Body.objects.filter(pk=body.pk).update(mission="Il arrête les orientations du réseau.")
    return body


def sits(board, last_name, organisation=None, **fields):
    person = factories.create_person(
        first_name="Anne", last_name=last_name, email=f"{last_name.lower()}@essais.invalid"
    )
    create_mandate(
        create_seat(board, f"Siège de {last_name}", **fields),
        person,
        organisation=organisation,
        start_on=ELECTED,
    )
    return person


def test_each_body_shows_purpose_and_president(client, board):
    sits(board, "Petit", office="treasurer")
    sits(board, "Roux", office="president")
    Body.objects.filter(kind="executive").update(published=False)
    page = client.get("/instances/").text
    assert "Il arrête les orientations du réseau." in page and "2 sièges" in page
    assert page.index("Présidence") < page.index("Anne Roux") < page.index("Anne Petit")
    assert "tous les adhérents y siègent" in page
    assert ">Bureau<" not in page
    assert client.get("/instances/bureau/").status_code == 404


def test_board_is_listed_by_college_with_names_and_organisations_only(client, board):
    hospitals = create_college("Hôpitaux", order=1)
    clinic = create_member(hospitals, "Clinique")
    public_person = sits(board, "Roux", clinic, college=hospitals)
    set_public_profile(person=public_person, user=None, published=True)
    sits(board, "Blanc")
    create_seat(board, "Vide", hospitals)
    replaced_mandate = Seat.objects.get(label="Siège de Blanc").mandates.get()
    create_mandate(
        replaced_mandate.seat,
        factories.create_person(last_name="Noir", first_name="Zoé"),
        start_on=date(2025, 1, 1),
        replace=True,
    )
    page = client.get("/instances/conseil-d-administration/").text
    assert (
        page.index("Hôpitaux")
        < page.index("Anne Roux")
        < page.index("Siège à pourvoir")
        < page.index("Zoé Noir")
    )
    assert f'href="/adherents/{clinic.slug}/"' in page
    assert f'href="/personnes/{public_person.public_profile.slug}/"' in page
    for private in ("Blanc", "essais.invalid", "lien avec"):
        assert private not in page


def test_assembly_page_counts_members_by_college_without_naming_people(client, board):
    create_member(create_college("Hôpitaux"), "Clinique")
    page = client.get("/instances/assemblee-generale/").text
    assert 'href="/adherents/?college=hôpitaux"' in page and "<strong>1</strong>" in page
    assert "Alix" not in page


@pytest.mark.search_index
def test_body_is_found_by_site_search(client, board):
    index_rebuild.rebuild()
    page = client.get("/recherche/?q=orientations").text
    assert 'href="/instances/conseil-d-administration/"' in page


def test_page_with_many_seats_stays_within_query_budget(client, board):
    hospitals = create_college("Hôpitaux")
    for rank in range(MAX_PUBLIC_PAGE_QUERIES):
        sits(board, f"Martin-{rank}", create_member(hospitals, f"Clinique {rank}"), college=hospitals)
    for path in ("", "conseil-d-administration/", "assemblee-generale/"):
        assert count_page_queries(client, f"/instances/{path}") <= MAX_PUBLIC_PAGE_QUERIES

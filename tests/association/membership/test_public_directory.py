"""Tests of the public member directory: all current members, and only their public data."""

import re
from datetime import date
from functools import partial

import pytest

from association.membership.directory.maps import render_svg_map
from association.membership.services import memberships
from association.organisations import registers
from association.organisations.models import (
    Organisation,
    OrganisationContact,
    Region,
    TerritorySettings,
)
from tests import factories
from tests.association.membership.rows import create_membership
from tests.public_site import add_member, make_site, make_territory
from tests.queries import count_page_queries, get_query_budget
from tests.shared_fixtures import shared_fixture

CANCER_WORDS = ("cancer_status", "authorised", "associated", "Autorisé", "Associé", "Non renseigné")


@shared_fixture
def site():
    return make_site()


@shared_fixture
def colleges():
    public = factories.CollegeFactory(name="Établissements publics", slug="publics", order=1)
    users = factories.CollegeFactory(name="Usagers", slug="usagers", order=2)
    return public, users


def test_non_members_are_not_shown(client, site):
    make_territory()
    add_member("Hôpital resté", latitude=43.6, longitude=1.44)
    suspended = factories.create_member(
        factories.OrganisationFactory(name="Suspendu", display_name="Suspendu")
    )
    memberships.suspend(membership=suspended, on=date(2024, 5, 1), reason="Motif confidentiel")
    Organisation.objects.exclude(name="Hôpital resté").update(latitude=44, longitude=2)
    pages = [client.get(f"/adherents/{path}").text for path in ("", "carte/lieux/", "?q=a")]
    for non_member in Organisation.objects.exclude(name="Hôpital resté"):
        assert all(non_member.name not in page for page in pages)
        assert client.get(f"/adherents/{non_member.slug}/").status_code == 404
        assert client.get(f"/adherents/{non_member.slug}/dessin/").status_code == 404
    assert all("confidentiel" not in page for page in pages)
    assert client.get("/adherents/carte/dessin/").text.count("<circle") == 1


def test_private_member_data_is_not_shown(client, site, colleges):
    make_territory()
    organisation = add_member(
        "Clinique discrète",
        colleges[0],
        cancer_status=Organisation.CancerStatus.AUTHORISED,
        notes="Note interne",
        email="interne@exemple.invalid",
        latitude=43.6,
        longitude=1.44,
    )
    contact = partial(OrganisationContact.objects.create, organisation=organisation)
    contact(label="Accueil", phone="0536490001", public=True)
    contact(label="Ligne directe", email="direct@exemple.invalid", public=False)
    page = client.get(f"/adherents/{organisation.slug}/")
    assert "Accueil" in page.text
    assert "+33536490001" in page.text
    pages = [
        client.get(path).text
        for path in ("/", "/adherents/", f"/adherents/{organisation.slug}/", "/adherents/carte/lieux/")
    ]
    for secret in (*CANCER_WORDS, "Note interne", "interne@", "Ligne directe", "direct@"):
        assert all(secret not in text for text in pages), secret


def test_member_page_shows_details(client, site, colleges):
    haute_garonne, _ = make_territory()
    hospital = add_member(
        "CHU d’essai",
        colleges[0],
        haute_garonne,
        street="1 place Claude-Essai",
        phone="0561000000",
        website="https://chu.exemple.invalid/",
        latitude=43.6,
        longitude=1.44,
        source=registers.FINESS_REGISTER_NAME,
    )
    factories.OrganisationFactory(
        name="Site de Foix", display_name="Site de Foix", kind="site", parent=hospital, city="Foix"
    )
    factories.OrganisationFactory(
        name="Site fermé", display_name="Site fermé", kind="site", parent=hospital, closed_on=date(2020, 1, 1)
    )
    page = client.get(f"/adherents/{hospital.slug}/").text
    for expected in (
        "CHU d’essai",
        "Établissements publics",
        "1 place Claude-Essai<br>31000 Toulouse",
        "Haute-Garonne (31)",
        "15 mars 2024",
        "05 61 00 00 00",
        "chu.exemple.invalid",
        "Site de Foix",
        "IGN, Admin Express",
        registers.FINESS_REGISTER_NAME,
    ):
        assert expected in page, expected
    assert "Site fermé" not in page
    assert '<a href="/adherents/">Adhérents</a>' in page


def test_staff_source_notes_are_not_public(client, site, colleges):
    note = "Mme Roux, au téléphone : FINESS à vérifier"
    organisation = add_member("Clinique d’essai", colleges[0], make_territory()[0], source=note)
    assert (
        "Mme Roux" not in client.get(f"/adherents/{organisation.slug}/").text + client.get("/adherents/").text
    )


def test_filters_apply_to_both_list_and_map(client, site, colleges):
    haute_garonne, gard = make_territory()
    public, users = colleges
    position = {"latitude": 43.6, "longitude": 1.44}
    add_member("Alpha", public, haute_garonne, **position)
    add_member("Bravo", users, haute_garonne, **position)
    add_member("Charlie", public, gard, type_code="chu", **position)
    for query, expected in {
        "college=publics&departement=30": {"Charlie"},
        "q=bravo&college=usagers": {"Bravo"},
    }.items():
        listed = client.get(f"/adherents/?{query}").text
        points = client.get(f"/adherents/carte/lieux/?{query}").json()["points"]
        assert {name for name in ("Alpha", "Bravo", "Charlie") if f">{name}</a>" in listed} == expected, query
        assert {place["name"] for place in points} == expected, query
    for path in ("/adherents/", "/adherents/carte/lieux/"):
        response = client.get(path, {"college": "supprime"})
        assert (response.status_code, "Alpha" in response.text) == (404, False)
        assert "Le filtre « Collège » demande une valeur qui n’existe pas" in response.text


def test_pagination_links_keep_search_query(client, site, monkeypatch):
    monkeypatch.setattr("association.membership.directory.models.PER_PAGE", 1)
    college = factories.CollegeFactory()
    for name in ("Hôpital A", "Hôpital B"):
        create_membership(college=college, display_name=name)
    page = client.get("/adherents/?q=hopital&page=2").text
    assert "Hôpital B" in page
    assert 'href="?q=hopital&amp;page=1"' in page


def outlines_address(client):
    """Return the URL from which the directory's map loads its outlines."""
    return re.search(r'data-outlines="([^"]+)"', client.get("/adherents/").text)[1]


def test_region_change_bypasses_cached_map(client, site):
    make_territory()
    former_url = outlines_address(client)
    assert "max-age=31536000" in client.get(former_url)["Cache-Control"]
    TerritorySettings.objects.update(region=Region.objects.get(name="Bretagne"))
    new_url = outlines_address(client)
    assert new_url != former_url
    west, north = client.get(new_url).json()["coordinates"][0][0][0]
    assert west < -1 and north > 47
    # Neither the response at the former URL nor the SVG drawing is cacheable.
    for path in (former_url, "/adherents/carte/dessin/"):
        assert "max-age" not in client.get(path).get("Cache-Control", "")


@pytest.mark.parametrize("region", ["Guadeloupe", "Martinique", "Guyane", "La Réunion", "Mayotte", "Corse"])
def test_every_region_fills_its_map(db, region):
    TerritorySettings.objects.create(region=Region.objects.get(name=region))
    drawing = render_svg_map([])
    height = int(re.search(r'viewBox="0 0 640 (\d+)"', drawing)[1])
    numbers = [
        int(digits) for path in re.findall(r'd="([^"]+)"', drawing) for digits in re.findall(r"-?\d+", path)
    ]
    xs = numbers[::2]
    ys = numbers[1::2]
    assert min(numbers) >= 0 and max(xs) <= 640 and max(ys) <= height <= 640
    assert max(max(xs) - min(xs), max(ys) - min(ys)) > 600


def test_the_home_page_counts_the_members(client, site, colleges):
    public, users = colleges
    for name in ("A", "B", "C"):
        add_member(name, public)
    add_member("D", users)
    page = client.get("/").text
    assert "4 adhérents" in page
    assert 'href="/adherents/#carte"' in page


def test_page_query_counts_are_constant(client, site, colleges):
    haute_garonne, _ = make_territory()
    location = {"department": haute_garonne, "latitude": 43.6, "longitude": 1.44}
    paths = ["/adherents/?q=hopital", "/adherents/carte/lieux/", "/adherents/hopital-0/", "/"]
    members = []
    counts = []
    for _ in range(2):
        for college in colleges:
            members.append(add_member(f"Hôpital {len(members)}", college, type_code="chu", **location))
            factories.OrganisationFactory(kind="site", parent=members[0], **location)
        counts.append({path: count_page_queries(client, path) for path in paths})
    assert counts[0] == counts[1]
    assert [path for path in paths if counts[0][path] > get_query_budget(path)] == []

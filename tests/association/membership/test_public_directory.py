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
    Partnership,
    Region,
    TerritorySettings,
)
from cms.site.pages.models import NetworkSettings
from tests import factories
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


def test_directory_without_members_shows_empty_message(client, site):
    page = client.get("/adherents/").text
    assert "Aucun adhérent" in page
    assert "Pas encore d’adhérent" in page


def test_members_are_listed_by_college(client, site, colleges):
    public, users = colleges
    add_member("Ligue de Nîmes", users)
    add_member("Hôpital de Nîmes", public)
    page = client.get("/adherents/").text
    assert "2 adhérents" in page
    positions = [
        page.index(text) for text in ("Établissements publics</h3>", "Hôpital de Nîmes", "Usagers</h3>")
    ]
    assert positions == sorted(positions) and positions[-1] < page.index("Ligue de Nîmes")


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


def test_map_credits_the_public_register_that_a_member_comes_from(client, site, colleges):
    register = registers.EUROSTAT_REGISTER_NAME
    department, _ = make_territory()
    add_member("Clinique d’essai", colleges[0], department, source=register, latitude=43.6, longitude=1.44)
    assert "Eurostat" in client.get("/adherents/").text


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
        "college=publics": {"Alpha", "Charlie"},
        "departement=31": {"Alpha", "Bravo"},
        "college=publics&departement=30": {"Charlie"},
        "type=chu": {"Charlie"},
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


def test_a_member_is_found_by_the_department_or_the_name_of_a_site(client, site):
    haute_garonne, gard = make_territory()
    parent = add_member("Groupe hospitalier", department=haute_garonne)
    factories.OrganisationFactory(
        display_name="Site de l’Étang",
        kind="site",
        parent=parent,
        department=gard,
        latitude=44,
        longitude=4.3,
    )
    for query in ("departement=30", "q=etang"):
        assert "Groupe hospitalier" in client.get(f"/adherents/?{query}").text, query
    places = client.get("/adherents/carte/lieux/?departement=30").json()["points"]
    place = next(place for place in places if place["name"] == "Site de l’Étang")
    assert place["url"] == f"/adherents/{parent.slug}/"


def test_search_without_results_links_to_all_members(client, site):
    add_member("Hôpital")
    page = client.get("/adherents/?q=introuvable").text
    assert "Aucun résultat" in page
    assert "Voir tous les adhérents" in page


def test_pagination_links_keep_search_query(client, site):
    college = factories.CollegeFactory()
    for number in range(31):
        add_member(f"Hôpital {number:02}", college)
    page = client.get("/adherents/?q=hopital&page=2").text
    assert "Hôpital 30" in page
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


def test_member_without_coordinates_is_placed_in_its_town(client, site):
    make_territory()
    clinic = add_member("Clinique de Nîmes", postcode="30000", city="Nîmes")
    nowhere = add_member("Clinique de nulle part", city="Nulle-Part")
    (place,) = client.get("/adherents/carte/lieux/").json()["points"]
    assert (place["name"], round(place["lat"], 1), round(place["lon"], 1)) == ("Clinique de Nîmes", 43.8, 4.3)
    assert "Le point est au centre de la commune." in client.get(f"/adherents/{clinic.slug}/").text
    assert "dessin/" not in client.get(f"/adherents/{nowhere.slug}/").text


def test_map_size_matches_space_reserved_in_pages(client, site):
    """Otherwise the list would shift when the map loads."""
    make_territory()
    size = 'width="640" height="520"'
    assert f'carte/dessin/" alt="" {size}>' in client.get("/adherents/").text
    assert client.get("/adherents/carte/dessin/").text.startswith(
        f'<svg xmlns="http://www.w3.org/2000/svg" {size}'
    )


def test_map_uses_network_colour(client, site):
    add_member("Hôpital", latitude=43.6, longitude=1.44)
    network = NetworkSettings.current()
    network.accent = "#8b1e3f"
    network.save()
    assert 'fill="#8b1e3f"' in client.get("/adherents/carte/dessin/").text


def test_before_a_region_is_chosen_the_map_is_empty(client, site):
    add_member("Hôpital", latitude=43.6, longitude=1.44)
    assert client.get("/adherents/carte/contours/").json()["coordinates"] == []
    assert "<svg" in client.get("/adherents/carte/dessin/").text
    assert client.get("/adherents/").status_code == 200


def test_the_home_page_counts_the_members(client, site, colleges):
    public, users = colleges
    for name in ("A", "B", "C"):
        add_member(name, public)
    add_member("D", users)
    page = client.get("/").text
    assert "4 adhérents" in page
    assert 'href="/adherents/#carte"' in page


def test_partners_are_listed_separately(client, site):
    partner = factories.OrganisationFactory(name="Registre voisin", display_name="Registre voisin")
    former_partner = factories.OrganisationFactory(name="Ancien allié", display_name="Ancien allié")
    kind = Partnership.Kind.RESEARCH
    Partnership.objects.create(organisation=partner, kind=kind, start_on=date(2020, 1, 1), subject="Données")
    Partnership.objects.create(
        organisation=former_partner, kind=kind, start_on=date(2020, 1, 1), end_on=date(2021, 1, 1)
    )
    page = client.get("/adherents/partenaires/").text
    assert "Registre voisin" in page
    assert "Ancien allié" not in page
    assert "Registre voisin" not in client.get("/adherents/").text


def test_partners_page_without_partners_shows_empty_message(client, site):
    assert "Pas encore de partenaire" in client.get("/adherents/partenaires/").text


@pytest.mark.parametrize(
    "path", ["/adherents/", "/adherents/carte/lieux/", "/adherents/?q=hopital", "/adherents/hopital-0/", "/"]
)
def test_page_query_counts_are_constant(client, site, colleges, path):
    haute_garonne, _ = make_territory()
    location = {"department": haute_garonne, "latitude": 43.6, "longitude": 1.44}
    members = []

    def grow(count):
        for _ in range(count):
            number = len(members)
            members.append(add_member(f"Hôpital {number}", colleges[number % 2], type_code="chu", **location))
            factories.OrganisationFactory(kind="site", parent=members[0], **location)

    grow(2)
    with_two = count_page_queries(client, path)
    grow(18)
    assert count_page_queries(client, path) == with_two <= get_query_budget(path)

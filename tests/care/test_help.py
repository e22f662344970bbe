"""The « Trouver de l’aide » page and its outputs: leaflets, open data, embedded list and change feed."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse

from association.organisations.towns import suggest_towns
from care.care_services.needs import NEEDS_BY_CODE
from care.care_services.search import ServiceSearch
from care.entries.services import changes
from care.models import CareService, DirectorySettings, HelpPage
from care.sharing import leaflets
from cms.backoffice.roles import Role
from cms.site.pages.models import NetworkSettings
from cms.site.search.stemming import get_stem
from cms.site.search.synonyms import SynonymTable, get_default_table, get_lay_terms
from newsletter.issues.issue_content import SECTION_BUILDERS
from tests.care import factories as care_factories
from tests.care.factories import MENDE
from tests.care.helpers import find_growing_pages
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("clock", "site")]
MARVEJOLS = {"city": "Marvejols", "postcode": "48100", "department_id": "48"}
NEW = {"place": "Salle 2", "professional_phone": "05 36 49 00 77"}


def search_titles(client, query):
    return re.findall(r'<h3><a href="/aide/[^"]+">([^<]+)', client.get(f"/aide/?{query}").text)


def read_leaflet(client, name):
    return parse_pdf(client.get(reverse("care_leaflet", args=[name])).content)


def get_public_outputs(client, service):
    """Return {URL: text} for every public output."""
    slug = service.organisation.slug if service.organisation else ""
    paths = [
        "/aide/?pour=parler", "/aide/?type=domicile", "/aide/carte/lieux/", f"/aide/{service.slug}/",
        "/aide/nouveautes/", "/recherche/?q=psychologue",
        *map(reverse, ("care_csv", "care_json", "care_feed")),
        *([reverse("care_embedded", args=[slug]), f"/etablissements/{slug}/"] if slug else []),
    ]  # fmt: skip
    responses = {path: client.get(path) for path in paths}
    assert {response.status_code for response in responses.values()} == {200}
    leaflets = ["departement-48", "theme-parler", *([f"affiche-{slug}"] if slug else [])]
    texts = {path: get_html(response) for path, response in responses.items()}
    return texts | {name: read_leaflet(client, name).words for name in leaflets}


def test_results_are_sorted_nearby_first_with_open_and_free_ones_ahead_then_by_distance(client):
    care_factories.create_service("Loin et gratuit")
    care_factories.create_service("Payant ici", care_factories.create_facility(**MENDE), price="payant")
    care_factories.create_service("Gratuit à côté", care_factories.create_facility(**MARVEJOLS))
    care_factories.create_service("Réservé ici", care_factories.create_facility(**MENDE), open_to_all=False)
    care_factories.create_service(
        "Diététicienne", care_factories.create_facility(**MENDE), care="dietetique-nutrition"
    )
    pause = {"suspended_from": "2027-02-01", "suspension_reason": "Congé"}
    care_factories.create_service("Suspendu ici", care_factories.create_facility(**MENDE), **pause)
    care_factories.create_draft_service("Pas validé", care_factories.create_facility(**MENDE))
    assert search_titles(client, "pour=parler&commune=mende") == [
        "Gratuit à côté", "Payant ici", "Réservé ici", "Loin et gratuit", "Suspendu ici",
    ]  # fmt: skip
    assert re.search(r"à&nbsp;1\d&nbsp;km", get_html(client.get("/aide/?pour=parler&commune=48000")))
    assert search_titles(client, "pour=parler&departement=48&gratuit=oui")[0] == "Gratuit à côté"
    assert "Loin et gratuit" not in search_titles(client, "pour=parler&commune=lozere")
    assert len(search_titles(client, "page=x&commune=x")) == 6


def test_help_page_shows_emergency_numbers_and_no_advice_whatever_is_chosen(client):
    care_factories.create_service(care="activite-physique")
    for code in ("", "palliatifs"):
        page = client.get("/aide/", {"pour": code} if code else {}).text
        assert page.index('href="tel:15"') < page.index('href="tel:3114"') < page.index("<h1"), code
        assert page.count('href="tel:3114"') == 1 and 'class="alert' not in page[page.index("<main") :], code


def test_every_need_is_offered_and_typed_words_go_to_the_site_search(client):
    care_factories.create_service()
    page = client.get("/aide/").text
    assert sorted(re.findall(r'href="/aide/\?pour=([\w-]+)"', page)) == sorted(NEEDS_BY_CODE)
    assert re.search(r'<form class="help-form" method="get" action="/recherche/"', page)


def test_empty_result_gives_the_number_of_the_network_and_of_cancer_info(client):
    for contacts, numbers in [
        ({"phone": "", "helpline_number": ""}, []),
        ({"phone": "0536490001", "helpline_number": ""}, ["+33536490001"]),
        ({"phone": "0536490001", "helpline_number": "0536490002"}, ["+33536490002"]),
    ]:
        NetworkSettings.objects.update_or_create(defaults=contacts)
        page = client.get("/aide/?pour=reeducation").text
        assert re.findall(r'class="button" href="tel:([^"]+)"', page) == [*numbers, "0805123124"], contacts


def test_site_search_does_not_map_mourir_to_palliative_care():
    for table in (SynonymTable(get_default_table()), get_lay_terms()):
        assert not list(table.find([get_stem("mourir")]))


@pytest.mark.search_index
def test_site_search_always_shows_emergency_numbers_and_links_to_help(
    client, django_capture_on_commit_callbacks
):
    page = client.get("/recherche/?q=je+crache+du+sang").text
    assert 'href="tel:15"' in page and 'href="tel:3114"' in page
    with django_capture_on_commit_callbacks(execute=True):
        HelpPage.objects.get().save_revision().publish()
    for words, need in [
        ("foulard", "image"),
        ("fin de vie à domicile", "palliatifs"),
        ("mon mari veut mourir à la maison", "palliatifs"),
        ("avoir un enfant après un cancer", "fertilite"),
    ]:
        assert f'result__title"><a href="/aide/?pour={need}"' in client.get("/recherche/", {"q": words}).text


def test_heading_names_what_was_chosen_in_patients_words(client):
    for query, heading in [
        ("pour=palliatifs&commune=Marvejols", "depuis Marvejols"),
        ("commune=Marvejols&gratuit=oui", "depuis Marvejols (gratuit)"),
        ("type=recours&localisation=thorax", "(Poumon, thorax)"),
    ]:
        assert f'"directory__query">{heading}<' in client.get(f"/aide/?{query}").text
    choices = re.findall(r"<option[^>]*>([^<]+)", client.get("/aide/?type=recours").text)
    assert {"Sein", "Poumon, thorax", "Sarcome"} <= set(choices) and "Sénologie" not in choices


def test_list_says_when_every_service_is_far(client):
    def is_far(query):
        return "loin de chez vous" in client.get(f"/aide/?pour=parler&{query}").text

    care_factories.create_service("Loin")
    assert is_far("commune=Mende") and not is_far("commune=Toulouse")
    care_factories.create_service("À domicile", towns_served="48")
    assert not is_far("commune=Mende")


def test_distant_fertility_centre_is_to_be_called_now_and_shows_its_waiting_time(client):
    care_factories.create_service("Loin", kind="fertilite", waiting_time="48 heures")
    page = client.get("/aide/?pour=fertilite&commune=Mende").text
    assert "dès maintenant" in page
    assert "<strong>48 heures" in page


def test_coverage_map_shows_the_chosen_care_and_accounts_for_every_inhabitant(staff_client):
    care_factories.create_service("Centre", care_factories.create_facility(**MENDE), "fertilite")
    care_factories.create_service("HAD", kind="domicile", towns_served="48")
    manager = staff_client(Role.DIRECTORY_MANAGER)
    default, at_home = (
        manager.get(reverse("care_coverage"), {"soin": code}).context["map"] for code in ("?", "domicile")
    )
    assert default["measure"].code == "fertilite" and default["places"].count("M") == 1
    assert len({sum(zone["population"] for zone in drawn["zones"]) for drawn in (default, at_home)}) == 1
    assert [label["name"] for label in at_home["departments"] if not label["share"]] == ["Lozère"]


def test_home_care_search_matches_town_and_hides_unauthorised_chemo(client):
    trained = {"kind": "domicile", "chemo_trained_on": "2026-01-05"}
    care_factories.create_service("Formée", towns_served="48", **trained)
    care_factories.create_service(
        "Autorisée", towns_served="Mende (48000), 12", chemo_authorised_on="2026-06-01", **trained
    )
    assert search_titles(client, "type=domicile&commune=Marvejols") == ["Formée"]
    assert search_titles(client, "pour=chimio-domicile&commune=Mende") == ["Autorisée"]
    assert "autorisation attendue" not in client.get("/aide/?type=domicile").text
    client.force_login(care_factories.create_secretary(care_factories.create_facility()))
    assert search_titles(client, "pour=chimio-domicile&commune=Mende") == ["Autorisée", "Formée"]
    assert "formée, autorisation attendue" in client.get("/aide/?type=domicile").text


def test_open_data_has_date_licence_and_field_descriptions(client):
    service = care_factories.create_service(
        organisation=care_factories.create_facility("Hôpital des Essais", **MENDE), summary="=1+1"
    )
    care_factories.create_board(organisation=care_factories.create_facility(latitude=43.1, longitude=-0.059))
    payload = client.get(reverse("care_json")).json()
    assert (payload["date"], payload["licence"]["name"]) == ("2027-03-01", "Licence Ouverte 2.0")
    first, board = payload["services"]
    assert list(first) == list(board) == list(payload["fields"])
    assert (first["id"], first["city"], board["x-kind"]) == (service.reference, "Mende", "rcp")
    csv_response = client.get(reverse("care_csv"))
    assert "2027-03-01.csv" in csv_response["Content-Disposition"] and ";'=1+1;" in csv_response.text
    assert ";43.1;-0.059;" in csv_response.text
    assert 'itemtype="https://schema.org/MedicalClinic"' in client.get(f"/aide/{service.slug}/").text


def test_only_embedded_list_can_be_framed_and_it_is_anonymous(client, admin_client):
    service = care_factories.create_service(referral="Pour les professionnels")
    care_factories.create_service("D’un autre")
    response = admin_client.get(reverse("care_embedded", args=[service.organisation.slug]))
    assert "frame-ancestors *" in response["Content-Security-Policy"] and "X-Frame-Options" not in response
    assert not client.get(response.request["PATH_INFO"]).cookies
    assert not re.search("<script|professionnels|D’un autre", response.text)
    assert "frame-ancestors 'self'" in client.get("/aide/")["Content-Security-Policy"]


def test_changes_appear_in_page_feed_and_newsletter(client, clock):
    old = care_factories.create_service("Ancien")
    board = care_factories.create_board()
    changes.propose(entry=old, values={"hours": "Lundi"}, checked=True)
    clock.shift(timedelta(days=60))
    care_factories.create_draft_service("Neuf")
    changes.propose(entry=board, values=NEW, checked=True)
    changes.propose(entry=care_factories.create_private_practice(), values={"hours": "Lundi"}, checked=True)
    changes.propose(entry=care_factories.create_service("Attend"), values={"hours": "Lundi"}, checked=False)
    care_factories.validate_changes()
    section = SECTION_BUILDERS["directories"](
        {"title": "Annuaires", "weeks": 5}, care_factories.local_datetime(2027, 5, 1)
    )
    assert sorted((item.title.split(" – ")[0], item.overline) for item in section.items) == [
        ("Neuf", "Nouveau"),
        ("RCP digestive", "Modifié : lieu"),
    ]
    assert "Ancien" not in client.get("/aide/nouveautes/").text
    assert "Ancien" in client.get("/aide/nouveautes/?depuis=2027-03-01").text
    assert client.get(reverse("care_feed")).text.count("<item>") == 3


def test_poster_fits_one_page_and_adds_services_facility_lacks(client):
    long_name = "Anticonstitutionnellement pluridisciplinaire " * 4
    hospital = care_factories.create_facility(long_name[:150], **MENDE, phone="04 65 71 00 01")
    care_factories.create_service("Notre psychologue", hospital, open_to_all=False)
    other = care_factories.create_facility(long_name[1:150], **MARVEJOLS, phone="04 65 71 00 02")
    care_ids = care_factories.get_care_type_ids(
        *{code for need in NEEDS_BY_CODE.values() for code in need.care_types} - {"soins-palliatifs"}
    )
    for care in care_ids:
        care_factories.create_service(
            f"{care} {long_name}"[:120], other, care_types=[care], price="rembourse"
        )
    care_factories.create_service(long_name[1:120], other, "information")
    care_factories.create_service(
        "Chez eux seulement", care_factories.create_facility(**MENDE), care="douleur", open_to_all=False
    )
    poster = read_leaflet(client, f"affiche-{hospital.slug}")
    page = poster.words
    assert poster.tagged and poster.pages == 1
    assert (
        "Notre psychologue" in page and "Soulager une douleur" in page and "À jour le 1er mars 2027" in page
    )
    assert "Chez eux" not in page and read_leaflet(client, "departement-48").pages == 1
    assert not any(map(leaflets.build_leaflet, ("affiche-nulle-part", "departement-75", "theme-urgence")))
    assert client.get(reverse("care_leaflet", args=["autre"])).status_code == 404


def test_board_held_in_dcc_links_to_dcc(client):
    DirectorySettings.objects.create(dcc_url="https://dcc.invalid/")
    for uses_dcc in (True, False):
        care_factories.create_board(schedule="5e jeudi, 8 h", uses_dcc=uses_dcc)
    assert client.get("/rcp/trouver/?localisation=digestif").text.count("dcc.invalid") == 1


def test_query_count_is_independent_of_service_count(client):
    def add_services():
        for organisation in (hospital, None):
            added = care_factories.create_service(f"Autre {CareService.objects.count()}", organisation)
            changes.propose(entry=added, values={"hours": "Lundi"}, checked=True)

    hospital = care_factories.create_facility(**MENDE)
    service = care_factories.create_service(organisation=hospital)
    paths = [
        "/aide/?pour=parler&commune=Mende", "/aide/carte/lieux/", f"/aide/{service.slug}/",
        "/aide/depliants/", "/aide/nouveautes/", reverse("care_csv"), reverse("care_feed"),
        reverse("care_embedded", args=[hospital.slug]),
    ]  # fmt: skip
    assert find_growing_pages(client, paths, add_services) == []


def test_query_count_of_the_staff_list_is_independent_of_service_count(staff_client):
    def add_service():
        changes.propose(entry=care_factories.create_service(), values={"hours": "Lundi"}, checked=False)

    paths = [reverse("careservice:index"), reverse("wagtailadmin_home")]
    assert find_growing_pages(staff_client(Role.DIRECTORY_MANAGER), paths, add_service) == []


def test_misspelt_town_offers_suggestions():
    for typed, name in (("mande", "Mende"), ("a coté de mende", "Mende"), ("barjac", "Barjac")):
        assert (name, "48000") in [(town.name, town.postcode) for town in suggest_towns(typed, ["30", "48"])]


def test_coordination_service_is_found_by_the_town_that_it_serves():
    def find(**query):
        return [result.service.title for result in ServiceSearch(query).get_results()]

    next_door = care_factories.create_facility(**MENDE)
    care_factories.create_entry(CareService, title="Lozère", kind="dac", towns_served="48")
    care_factories.create_entry(
        CareService, next_door, title="Sud", kind="dac", towns_served="Millau (12100)"
    )
    assert [find(type="dac", commune=town) for town in ("Mende", "Millau", "Rodez")] == [
        ["Lozère"],
        ["Sud"],
        [],
    ]
    assert find(pour="coordination", commune="Mende") == ["Lozère"]

"""Public pages of the care directories, and the data they must not expose."""

import re
from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError

from association.groups.models import WorkingGroup
from association.organisations.models import CancerActivity
from care.backoffice import error_reports_panel
from care.boards.public.search import BoardSearch
from care.boards.services import sessions
from care.entries.services import changes
from care.facilities.directory import FacilitySearch
from care.models import AssociatedSite, DeclaredActivity, ErrorReport
from cms.site.search import index_rebuild
from cms.site.search.models import SearchEntry
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import local_datetime
from tests.care.helpers import find_growing_pages
from tests.cms.backoffice.helpers import get_html
from tests.queries import count_page_queries, get_query_budget

pytestmark = pytest.mark.usefixtures("site")
FINDER = "/rcp/trouver/?localisation=digestif"
RODEZ = {"city": "Rodez", "postcode": "12000", "department_id": "12"}


def test_finder_orders_boards_by_next_open_submission_deadline(client, clock):
    care_factories.create_board("RCP A", cutoff_hours=48)
    care_factories.create_board("RCP B", schedule="vendredi 12 h 30", cutoff_hours=24)
    clock.move_to(local_datetime(2027, 6, 2, 9).timestamp())
    response = client.get(FINDER)
    assert [offer.board.title for offer in response.context["offers"]] == ["RCP B", "RCP A"]
    assert "Inscription jusqu’à demain 12 h 30" in get_html(response)
    assert "Jeudi 3 juin : inscriptions closes, prochaine le 10" in get_html(response)
    assert "no-store" in response["Cache-Control"]


def test_finder_shows_replacement_board(client, clock):
    board = care_factories.create_board(organisation=care_factories.create_facility(**RODEZ))
    other = care_factories.create_board("RCP voisine", schedule="mardi 8 h")
    sessions.cancel_sessions(session=care_factories.get_session(board, 2027, 3, 4), substitute_board=other)
    near = client.get(f"{FINDER}&departement=12")
    assert len(near.context["offers"]) == 1 and "dossiers redirigés vers" in get_html(near)


def test_finder_stays_within_its_query_budget_with_guidance_and_a_second_search(client):
    tumour_site = care_factories.create_board().sites.get()
    for name in ("Foie", "Pancréas"):
        group = WorkingGroup.objects.create(
            name=name, slug=name[:4].lower(), tumour_site=tumour_site, referral_guidance=f"Avis {name}."
        )
        group.periods.create(status="active", start_on=care_factories.LONG_AGO)
    ended = WorkingGroup.objects.create(
        name="Clos", slug="clos", tumour_site=tumour_site, referral_guidance="Périmé."
    )
    ended.periods.create(status="active", start_on=care_factories.LONG_AGO, end_on=date(2025, 1, 1))
    url = f"{FINDER}&departement=48"
    response = client.get(url)
    assert (
        response.context["elsewhere"] and "Avis Foie." in response.text and "Avis Pancréas." in response.text
    )
    assert "Périmé." not in response.text
    assert [site.count for site in response.context["search"].sites] == [1]
    assert count_page_queries(client, url) <= get_query_budget(url)


def test_referral_guidance_requires_a_tumour_site():
    with pytest.raises(ValidationError, match="Choisissez la localisation"):
        WorkingGroup(referral_guidance="Centre expert d’abord.").clean()


def test_finder_shows_the_dedicated_board_after_the_first_board_of_the_organ(client):
    def get_titles():
        page = client.get("/rcp/trouver/?localisation=digestif&situation=personne-agee").text
        return re.findall(r"<h3><a [^>]+>([^<]+)", page)

    care_factories.create_entry(title="Gériatrie", sites=["polyvalente"], dedicated_to="personne-agee")
    care_factories.create_entry(title="Côlon", sites=["digestif"])
    care_factories.create_entry(title="Foie", sites=["digestif"])
    assert get_titles() == ["Côlon", "Gériatrie", "Foie"]


def test_no_link_leads_a_child_to_the_boards_for_adults(client):
    care_factories.create_entry(title="Adultes", sites=["urologie"])
    closed = care_factories.create_entry(
        sites=["urologie"], kind="pediatrique", closed_on=care_factories.days_from_today(0)
    )
    url = "/rcp/trouver/?localisation=urologie&situation=enfant&commune=Rodez"
    pages = [client.get(url).text, client.get(f"/rcp/{closed.slug}/").text]
    care_factories.create_entry(title="Enfants", sites=["pediatrie"])
    for page in (*pages, client.get(url).text):
        links = re.findall(r'href="([^"]*localisation=urologie[^"]*)">([^<]*)', page)
        assert links and {label for link, label in links if "situation=" not in link} <= {"Toutes"}
        assert "Adultes" not in page


@pytest.mark.search_index
def test_restricted_fields_are_absent_from_public_output(client):
    secrets = {
        "professional_phone": "05 36 49 77 77",
        "professional_email": "direct@secret.invalid",
        "notes": "NOTE-INTERNE",
    }
    hospital = care_factories.create_facility(None, "ME026", cancer_status="authorised")
    associated_facility = care_factories.create_facility()
    factories.create_member(hospital)
    centre = care_factories.create_centre(hospital)
    doctor = factories.create_person(last_name="Discrète")
    board = care_factories.create_board(
        organisation=hospital,
        centre=centre.pk,
        coordinator=doctor.pk,
        video_url="https://visio.secret.invalid/",
        **secrets,
    )
    association = {
        "title": "Chimio",
        "organisation": associated_facility.pk,
        "partner": hospital.pk,
        "agreed_on": "2025-01-06",
    }
    changes.create_entry(model=AssociatedSite, values=association | secrets, checked=True)
    care_factories.validate_changes()
    thorax = CancerActivity.objects.get(code="ME026")
    declared = DeclaredActivity.objects.create(organisation=hospital, activity=thorax, year=2026, count=38)
    assert declared.threshold_status == "Sous le seuil de 40"
    index_rebuild.rebuild()
    paths = [
        "/rcp/", FINDER, f"/rcp/{board.slug}/", "/rcp/carte/lieux/", "/rcp/carte/dessin/", "/etablissements/",
        "/etablissements/carte/lieux/", "/etablissements/centres-de-coordination/",
        f"/adherents/{hospital.slug}/",
        *(f"/etablissements/{facility.slug}/" for facility in (hospital, associated_facility, centre)),
        f"/annuaires/agendas/rcp/{board.slug}.ics", f"/annuaires/agendas/3c/{centre.slug}.ics",
        "/annuaires/agendas/localisation/digestif.ics", f"/annuaires/erreur/fiche/{board.slug}/",
        "/recherche/?q=digestive", "/api/v2/pages/?type=care.BoardsPage&fields=*", "/sitemap.xml",
    ]  # fmt: skip
    forbidden = ("49 77 77", "497777", "secret.invalid", "NOTE-INTERNE", "Discrète", "seuil", ">38<")
    self_declared = factories.UserFactory()
    factories.create_affiliation(factories.create_person(user=self_declared, to_confirm="identity"))
    for reader in (None, self_declared):
        if reader:
            client.force_login(reader)
        for path in paths:
            response = client.get(path)
            assert response.status_code == 200, path
            assert not [word for word in forbidden if word in get_html(response).replace("\r\n ", "")], path
    assert board.slug in get_html(client.get("/recherche/?q=digestive"))
    assert not [word for word in forbidden if word in str(list(SearchEntry.objects.values()))]
    confirmed_user = factories.UserFactory()
    factories.create_affiliation(factories.create_person(user=confirmed_user))
    client.force_login(confirmed_user)
    for path in (f"/rcp/{board.slug}/", f"/etablissements/{associated_facility.slug}/"):
        response = client.get(path)
        assert "05 36 49 77 77" in get_html(response) and "NOTE-INTERNE" not in get_html(response)
        assert "no-store" in response["Cache-Control"]


def test_stale_board_is_flagged_and_closed_board_links_to_others(client, clock):
    board = care_factories.create_board()
    clock.shift(timedelta(days=366))
    assert "à vérifier" in get_html(client.get("/rcp/"))
    changes.propose(entry=board, values={"closed_on": "2028-03-01"}, checked=True)
    care_factories.validate_changes()
    page = get_html(client.get(f"/rcp/{board.slug}/"))
    assert "n’existe plus" in page and "trouver/?localisation=digestif" in page


def test_dashboard_shows_three_error_reports_and_counts_the_rest(django_assert_num_queries):
    board = care_factories.create_board()
    ErrorReport.objects.bulk_create(ErrorReport(entry=board, topic="hours", message="!") for _ in range(5))
    with django_assert_num_queries(2) as queries:
        panel = error_reports_panel(None)
    assert (panel.count, len(panel.lines)) == (5, 3)
    assert queries[1]["sql"].endswith("LIMIT 3")


def test_facility_shows_the_operation_and_the_ages_that_it_is_licensed_for(client):
    def get_tags(query):
        page = client.get(f"/etablissements/?{query}").text
        return dict(re.findall(r'>(\w+)</a>(?: <span class="tag tag--teal">([^<]+)</span>)?</p>', page))

    care_factories.create_facility("Tous", "PTS05", "ME030", "ME037")
    care_factories.create_facility("Chimio", "PTS05", "ME044")
    care_factories.create_facility("Enfants", "ME037")
    assert get_tags("organe=pancreas") == {"Tous": "Adultes et enfants", "Chimio": ""}
    assert get_tags("age=enfants&traitement=chirurgie") == {
        "Tous": "Adultes et enfants",
        "Enfants": "Moins de 18 ans seulement",
    }
    page = client.get("/etablissements/?organe=pancreas").text
    assert "opérer&nbsp;: <strong>Pancréas</strong>" in page and "(sein" not in page
    for query in ("traitement=medicaments", "age=enfants"):
        assert "Autorisé pour opérer" not in client.get(f"/etablissements/?organe=pancreas&{query}").text
    assert '"directory__query">depuis Rodez<' in client.get("/etablissements/?commune=Rodez").text


def test_board_page_says_when_registration_closed_before_today(client, site, clock):
    board = care_factories.create_board(schedule="mardi 8 h", cutoff_hours=48)
    assert client.get(f"/rcp/{board.slug}/").text.count("Inscriptions closes") == 1


def find_offers(**query):
    return BoardSearch({"localisation": "digestif"} | query).get_offers()


def test_finder_orders_boards_by_distance_from_a_town_to_their_nearest_organiser():
    def create_board(title, **place):
        return care_factories.create_entry(
            organisation=care_factories.create_facility(**place), title=title, sites=["digestif"]
        )

    create_board("Toulouse")
    create_board("Rodez", **RODEZ)
    create_board("Sans adresse", city="", postcode="")
    neighbour = care_factories.create_facility(**care_factories.MENDE)
    create_board("Partagée").co_organisers.add(neighbour)
    offers = find_offers(commune="Marvejols")
    assert [offer.board.title for offer in offers] == ["Partagée", "Rodez", "Toulouse", "Sans adresse"]
    assert offers[0].nearest_organiser == neighbour


def test_finder_gives_the_last_working_day_before_a_weekend_deadline(clock):
    clock.move_to(local_datetime(2027, 6, 2, 9).timestamp())
    for schedule in ("2e mardi, 18 h", "2e jeudi, 18 h"):
        care_factories.create_board(schedule=schedule, cutoff_hours=48)
    assert [offer.last_day_to_call for offer in find_offers()] == [date(2027, 6, 4), None]


def test_facilities_are_listed_by_distance_from_a_town():
    care_factories.create_facility("Loin", "ME030")
    care_factories.create_facility("Près", "ME030", **RODEZ)
    rows = FacilitySearch({"organe": "sein", "commune": "rodez"}).facilities()
    assert [str(row.organisation) for row in rows] == ["Près", "Loin"]


def test_error_reported_by_a_visitor_is_recorded(client):
    board = care_factories.create_entry()
    client.post(f"/annuaires/erreur/fiche/{board.slug}/", {"topic": "hours", "message": "C’est à 18 h."})
    assert board.error_reports.get().message == "C’est à 18 h."


def test_query_count_is_independent_of_board_count(client):
    def add_board():
        other = care_factories.create_facility(None, "ME030")
        care_factories.create_centre(other)
        return care_factories.create_board(organisation=other, centre=centre.pk, schedule="5e lundi 8 h")

    centre = care_factories.create_centre(care_factories.create_facility(None, "ME025"))
    paths = [
        f"{FINDER}&commune=Marvejols",
        "/rcp/",
        "/rcp/carte/lieux/",
        "/etablissements/",
        f"/etablissements/{centre.slug}/",
        "/etablissements/centres-de-coordination/",
        f"/annuaires/agendas/3c/{centre.slug}.ics",
    ]
    assert find_growing_pages(client, paths, add_board) == []

"""The public finder of trials, and the lists under boards."""

import pytest

from association.organisations.models import TumourSite
from care.models import Trial
from care.trials.finder import TrialSearch, get_nearby_trials
from cms.backoffice.roles import Role
from tests.care import factories as care_factories
from tests.care.trials.factories import create_trial
from tests.public_site import make_territory
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("region")
RODEZ = ("12000", "Rodez")


@shared_fixture
def region():
    make_territory()


def find(**query):
    search = TrialSearch(query)
    return [result.trial.title for result in search.load_results(search.get_ranks())]


def test_open_trials_come_first_then_the_nearest_and_only_published_ones():
    create_trial("Loin")
    create_trial("Près", town=RODEZ)
    create_trial("Fermé", town=RODEZ, status="closed")
    create_trial("Bientôt", town=RODEZ, status="soon")
    create_trial("À confirmer", state=Trial.State.TO_CONFIRM)
    create_trial("Retiré", state=Trial.State.HIDDEN)
    create_trial("Déménagé", facility=care_factories.create_facility(closed_on=care_factories.LONG_AGO))
    assert find(commune="Rodez") == ["Près", "Loin", "Bientôt", "Fermé"]
    assert find(commune="Rodez", distance="60") == ["Près", "Bientôt", "Fermé"]


def test_staff_are_told_why_a_trial_at_a_closed_facility_is_not_listed(staff_client):
    facility = care_factories.create_facility(closed_on=care_factories.LONG_AGO)
    manager = staff_client(Role.DIRECTORY_MANAGER)
    warning = "l’établissement a fermé"
    assert warning in manager.get(create_trial("Déménagé", facility=facility).get_backoffice_url()).text
    assert warning not in manager.get(create_trial("Ouvert").get_backoffice_url()).text


def test_organ_includes_trials_for_any_solid_tumour_except_in_haematology():
    create_trial("Poumon")
    create_trial("Solides", ["polyvalente"])
    create_trial("Sang", ["hematologie"], for_children=True, for_adults=False, phase="I/II")
    assert find(localisation="thorax") == ["Poumon", "Solides"]
    assert find(public="adulte") == ["Solides", "Poumon"]
    for query in (
        {"localisation": "hematologie"},
        {"localisation": "pediatrie"},
        {"public": "enfant"},
        {"phase": "II"},
    ):
        assert find(**query) == ["Sang"]
    assert find(phase="III") == []


def test_word_of_the_title_comes_before_inclusion_then_exclusion():
    create_trial("EGFR")
    create_trial("Inclus", criteria="Mutation EGFR")
    create_trial("Exclu", criteria="Exclusion criteria:\nEGFR mutation")
    create_trial("Rein", criteria="eGFR > 30")
    assert find(mots="egfr") == ["EGFR", "Inclus", "Exclu"]
    assert find(mots="β") == []


def test_nearby_trials_are_open_public_and_for_that_organ_and_age():
    create_trial("Près", town=RODEZ)
    create_trial("Loin")
    create_trial("Bientôt", status="soon")
    create_trial("Sein", ["senologie"])
    create_trial("Enfants", for_children=True, for_adults=False)
    create_trial("À confirmer", state=Trial.State.TO_CONFIRM)
    thorax = list(TumourSite.objects.filter(code="thorax"))
    for for_children, titles in ((False, ["Près", "Loin"]), (True, ["Enfants"])):
        nearby = get_nearby_trials(thorax, origin=(44.35, 2.57), for_children=for_children)
        assert [result.site.trial.title for result in nearby.first] == titles


def test_pages_lead_to_the_trials_and_a_search_is_never_cached(client, site):
    board = care_factories.create_board(site="thorax")
    trial = create_trial("Essai du poumon", criteria="Exclusion criteria:\nALK fusion")
    hidden = create_trial(state=Trial.State.HIDDEN)
    for url in (
        f"/rcp/{board.slug}/",
        "/rcp/trouver/?localisation=thorax",
        "/aide/?pour=essai",
    ):
        assert f"/aide/essais/{trial.pk}/" in client.get(url, follow=True).text
    assert "Essai du poumon" not in client.get("/rcp/trouver/?localisation=thorax&situation=enfant").text
    response = client.get("/aide/essais/?mots=ALK")
    assert "Critère d’exclusion" in response.text
    assert "no-store" in response["Cache-Control"]
    assert client.get(f"/aide/essais/{hidden.pk}/").status_code == 404


@pytest.mark.search_index
def test_site_search_finds_a_marker_and_marks_a_closed_trial(
    client, site, django_capture_on_commit_callbacks
):
    with django_capture_on_commit_callbacks(execute=True):
        create_trial("Exemplinib", criteria="Mutation EGFR", status="closed")
    text = client.get("/recherche/?q=essai+EGFR").text
    assert "Exemplinib" in text
    assert "Fermé" in text

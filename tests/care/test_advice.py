"""What the finders recommend: general boards, the patients of a board, and known closures."""

from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone
from icalendar import Calendar

from association.organisations.models import Department, TumourSite
from association.organisations.towns import TownSearch, suggest_towns
from association.people.models import Person
from care.backoffice import missing_sections_panel
from care.boards.public.search import BoardSearch
from care.calendar_source import get_board_events
from care.cancer_sites import get_care_offer
from care.care_services.search import ServiceSearch
from care.entries.services import changes
from care.entries.status import get_entry_status, get_unpublished_reasons
from care.models import BoardCode, BoardsPage, CareService, Trial, TumorBoard
from care.search import board_entries
from care.sharing import open_data
from cms.core.french import french_date
from tests.care import factories as care_factories
from tests.care.factories import MENDE, create_entry, create_facility, days_from_today
from tests.care.trials.factories import create_trial
from tests.cms.imports.helpers import run_import

pytestmark = pytest.mark.usefixtures("site")


def find(**query):
    return [offer.board for offer in BoardSearch(query).get_offers()]


def test_general_board_is_offered_for_every_organ_unless_it_is_reserved():
    general = create_entry(organisation=create_facility(**MENDE), sites=["polyvalente"])
    digestive = create_entry(sites=["digestif"])
    create_entry(sites=["polyvalente"], dedicated_to="personne-agee")
    create_entry(sites=["polyvalente"], kind="pediatrique")
    assert find(localisation="digestif", commune="Mende") == [general, digestive]
    assert find(localisation="dermatologie") == [general]
    assert find(localisation="dermatologie", situation="personne-agee") == [general]
    assert find(localisation="pediatrie") == []
    assert {site.code for site in BoardSearch({}).other_sites} == {
        "aja", "pediatrie", "cancers-rares", "moleculaire",
    }  # fmt: skip
    assert get_care_offer(TumourSite.objects.get(code="digestif"), "").board_count == 2
    assert "Sein" in next(board_entries([general.pk])).keywords


def test_general_service_is_offered_for_every_organ():
    service = create_entry(CareService, kind="recours", sites=["polyvalente"])
    results = ServiceSearch({"type": "recours", "localisation": "thorax"}).get_results()
    assert [result.service for result in results] == [service]


def test_imported_boards_get_their_patients_from_their_name_and_never_from_their_code():
    create_facility("Hôpital Exemple")
    line = {"Établissement": "Hôpital Exemple", "Commune": "Toulouse", "Rythme": "jeudi 17 h"}
    run_import(
        "boards",
        line | {"Nom": "RCP AJA", "Localisations": "AJA", "Code officiel": ""},
        line | {"Nom": "RCP oncogériatrie", "Localisations": "Polyvalente", "Code officiel": ""},
        line | {"Nom": "RCP digestive", "Localisations": "Digestif", "Code officiel": "429"},
    )
    assert dict(TumorBoard.objects.values_list("title", "code__code")) == {
        "RCP AJA": "221", "RCP oncogériatrie": "220", "RCP digestive": "429",
    }  # fmt: skip
    care_factories.validate_changes()
    TumorBoard.objects.filter(title="RCP digestive").update(validated_on=days_from_today(0))
    assert find(situation="enfant") == []
    assert [board.title for board in find(situation="personne-agee")] == ["RCP oncogériatrie"]
    assert [board.title for board in find(situation="jeune-adulte")] == ["RCP AJA"]


def test_upgrade_gives_each_board_its_patients():
    expected = {}
    for title, sites, code, dedication in [
        ("RCP du jeudi", ["digestif"], "220", "personne-agee"),
        ("RCP oncogériatrie", ["polyvalente"], "221", "personne-agee"),
        ("RCP du jeudi", ["neurologie"], "429", "enfant"),
        ("RCP AJA", ["aja"], "429", "jeune-adulte"),
        ("RCP sarcomes", ["sarcome"], "216", "cancer-rare"),
        ("RCP sarcomes adultes et enfants", ["sarcome"], "209", ""),
        ("RCP polyvalente et oncogériatrie", ["polyvalente"], "221", ""),
        ("RCP polyvalente", ["polyvalente"], "221", ""),
    ]:
        board = create_entry(title=title, sites=sites, code=BoardCode.objects.get(code=code))
        expected[board.pk] = dedication
    import_module("care.migrations.0014_dedications_twins_and_closures").dedicate_boards(apps, None)
    assert dict(TumorBoard.objects.values_list("pk", "dedicated_to")) == expected


def test_board_whose_closure_awaits_the_authority_comes_last_with_no_session():
    closing = care_factories.create_board("Fermée", create_facility(**MENDE))
    other = care_factories.create_board("Ouverte")
    changes.propose(entry=closing, values={"closed_on": str(days_from_today(-7))}, checked=True)
    changes.propose(entry=other, values={"closed_on": str(days_from_today(-7))}, checked=False)
    first, last = BoardSearch({"localisation": "digestif", "commune": "Mende"}).get_offers()
    assert (first.board, last.board, last.session, last.takes_cases) == (other, closing, None, False)
    assert first.session and first.board.change_notice.startswith("Modification en cours")
    assert french_date(days_from_today(-7)) in last.board.change_notice


def test_every_list_shows_a_known_closure(client):
    facility = create_facility(None, "ME025")
    board = care_factories.create_board(organisation=facility)
    service = care_factories.create_service("Psychologue", facility)
    for entry in (board, service):
        changes.propose(entry=entry, values={"closed_on": str(days_from_today(40))}, checked=True)
    for path, count in [
        ("/rcp/", 1),
        ("/rcp/trouver/?localisation=digestif", 1),
        (f"/rcp/{board.slug}/", 1),
        ("/aide/?pour=parler", 1),
        (f"/aide/{service.slug}/", 1),
        (f"/etablissements/{facility.slug}/", 2),
        (f"/annuaires/liste/{facility.slug}/", 1),
        ("/annuaires/offre-de-soins.csv", 2),
    ]:
        assert client.get(path).text.count("Fermeture annoncée") == count, path


def test_calendars_cancel_the_sessions_after_a_known_closure(client):
    board = care_factories.create_board()
    person = Person.objects.create(first_name="Test", last_name="Exemple")
    board.followers.add(person)
    closing_date = days_from_today(20)
    changes.propose(entry=board, values={"closed_on": str(closing_date)}, checked=True)
    content = client.get(f"/annuaires/agendas/rcp/{board.slug}.ics").content
    events = Calendar.from_ical(content).walk("VEVENT")
    outcomes = {(event.start.date() >= closing_date, event.get("STATUS") == "CANCELLED") for event in events}
    assert outcomes == {(False, False), (True, True)}
    assert "Fermeture annoncée" in events[-1]["DESCRIPTION"]
    assert events[-1]["SEQUENCE"] and TumorBoard.objects.get().updated_at > board.updated_at
    assert max(event.starts_at.date() for event in get_board_events(person, timezone.now())) < closing_date


def test_doubtful_town_is_a_question_that_offers_the_likely_ones():
    assert {"82400", "26000"} <= {town.postcode for town in suggest_towns("Valence", ["82"])}
    assert "Aix-en-Provence" in [town.name for town in suggest_towns("Aix", ["30"])]
    assert TownSearch({"commune": "Vienne"}, [Department(code="86", name="Vienne")]).town is None


def test_status_is_not_published_without_a_public_page():
    board = create_entry()
    assert (get_entry_status(board), missing_sections_panel(None).count) == ("Publiée", 0)
    BoardsPage.objects.get().unpublish()
    board = TumorBoard.objects.with_public_page().get()
    assert get_entry_status(board) == "Validée, rubrique non publique"
    assert "Trouver une RCP" in get_unpublished_reasons(board)[0]
    assert missing_sections_panel(None).lines == [("Trouver une RCP", board.get_backoffice_url())]
    trial = create_trial()
    assert trial.publication == "Publié"
    apps.get_model(Trial.PAGE_MODEL).objects.get().unpublish()
    assert Trial.objects.get().publication == "Confirmé, rubrique non publique"


def test_open_data_has_a_row_for_each_site_of_a_public_trial():
    trial = create_trial(facility=create_facility("Hôpital Exemple"), nct_number="NCT90000001")
    create_trial(status="closed")
    create_trial(state=Trial.State.HIDDEN)
    closed, row = open_data.get_rows("https://x.invalid/aide/", None)
    assert (row["x-kind"], row["organization_name"]) == ("essais", "Hôpital Exemple")
    assert (row["status"], closed["status"]) == ("active", "inactive")
    assert row["url"] == f"https://x.invalid/aide/essais/{trial.pk}/"
    assert "Numéro de l’essai : NCT90000001" in row["x-details"]
    assert open_data.get_rows(None, "https://x.invalid/rcp/") == []

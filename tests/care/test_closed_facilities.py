"""The closure or suspension of a facility applies at once to everything that depends on it."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from care import confirmed_parts
from care.entries import batch_documents
from care.entries.services import batches
from care.entries.services.confirmations import get_unconfirmed_entries
from care.entries.status import get_entry_status
from care.facilities.directory import FacilitySearch
from care.gaps import DirectoryGaps
from care.models import AssociatedSite, CareService, TumorBoard
from care.sharing import open_data
from care.sharing.news import changes_since
from cms.mail.models import Message
from cms.site.search import index_rebuild
from cms.site.search.models import SearchEntry
from tests.care import factories as care_factories
from tests.care.factories import get_days_held, reload_entry
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import count_states, run_import, stage_rows

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("clock")]
TODAY = date(2027, 3, 1)
CLOSED = {"closed_on": TODAY}
SUSPENDED = {"suspended_from": TODAY, "suspended_until": date(2027, 3, 15)}


@pytest.fixture
def hospital():
    return care_factories.create_facility("Hôpital du Lac", "ME042")


@pytest.fixture
def update(django_capture_on_commit_callbacks):
    def update(organisation, **values):
        for name, value in values.items():
            setattr(organisation, name, value)
        with django_capture_on_commit_callbacks(execute=True):
            organisation.save()

    return update


@pytest.fixture
def associated_site(hospital):
    return AssociatedSite.objects.create(
        directory="associatedsite",
        slug="chimio",
        title="Chimiothérapie",
        organisation=care_factories.create_facility("Petit hôpital"),
        partner=hospital,
        validated_on=care_factories.LONG_AGO,
    )


@pytest.mark.parametrize(("days_ahead", "is_closed"), [(-1, True), (0, True), (1, False)])
def test_entries_close_with_their_facility_in_python_and_in_sql(
    hospital, associated_site, update, days_ahead, is_closed
):
    entries = [
        care_factories.create_entry(organisation=hospital),
        care_factories.create_entry(CareService, hospital),
        associated_site,
    ]
    professional = care_factories.create_private_practice()
    update(hospital, closed_on=TODAY + timedelta(days=days_ahead))
    for entry in entries:
        assert reload_entry(entry).is_closed is is_closed
        assert type(entry).objects.public().filter(pk=entry.pk).exists() is not is_closed
    assert professional in CareService.objects.public()


@pytest.mark.parametrize(("state", "march"), [(CLOSED, []), (SUSPENDED, [18, 25])])
def test_sessions_follow_the_facility_without_waiting_for_the_daily_job(hospital, update, state, march):
    board = care_factories.create_board(organisation=hospital)
    update(hospital, **state)
    assert get_days_held(board, 2027, 3) == march
    update(hospital, **dict.fromkeys(state))
    assert get_days_held(board, 2027, 3) == [4, 11, 18, 25]


def test_backdated_closure_in_an_import_pauses_sessions(hospital, django_capture_on_commit_callbacks):
    board = care_factories.create_board(organisation=hospital)
    with django_capture_on_commit_callbacks(execute=True):
        run_import(
            "organisations", {"Référence": hospital.reference, "Nom": hospital.name, "Fermé le": "04/01/2027"}
        )
    assert not board.sessions.held().exists()


def test_closed_facility_is_absent_from_public_pages_and_calendars(client, site, hospital, update):
    board = care_factories.create_board("RCP du Lac", hospital)
    shared = care_factories.create_board("RCP partagée")
    shared.co_organisers.add(hospital)
    centre = care_factories.create_centre(hospital, shared.organisation)
    update(hospital, **CLOSED)
    for path in (
        "/rcp/",
        "/rcp/carte/lieux/",
        f"/rcp/{shared.slug}/",
        "/etablissements/centres-de-coordination/",
        f"/etablissements/{centre.slug}/",
    ):
        assert "du Lac" not in get_html(client.get(path)), path
    assert "n’existe plus depuis le 1" in get_html(client.get(f"/rcp/{board.slug}/"))
    assert "Autorisé pour" not in get_html(client.get(f"/etablissements/{hospital.slug}/"))
    calendar = client.get(reverse("care_calendar", args=["rcp", board.slug])).text
    assert calendar.count("STATUS:CANCELLED") == calendar.count("BEGIN:VEVENT") > 0


def test_suspended_facility_is_announced_wherever_it_is_listed(client, site, hospital, update):
    board = care_factories.create_board(organisation=hospital)
    service = care_factories.create_service(organisation=hospital)
    update(hospital, **SUSPENDED)
    for path in (
        f"/rcp/{board.slug}/",
        "/rcp/trouver/?localisation=digestif",
        f"/aide/{service.slug}/",
        "/aide/?pour=parler",
        f"/etablissements/{hospital.slug}/",
        reverse("care_embedded", args=[hospital.slug]),
    ):
        assert "reprise le 15 mars 2027" in get_html(client.get(path)), path
    assert "Activité suspendue" in get_html(client.get("/etablissements/"))
    assert {row["status"] for row in open_data.get_rows("/aide/", "/rcp/")} == {"temporarily closed"}
    assert "Suspension" in confirmed_parts.describe_boards(hospital)[0]


@pytest.mark.parametrize(
    ("state", "status", "news"), [(CLOSED, "Fermée", "Fermeture"), (SUSPENDED, "Suspendue", "Suspension")]
)
def test_inactive_facility_needs_no_confirmation_and_is_in_change_feed(hospital, update, state, status, news):
    board = care_factories.create_board(organisation=hospital)
    TumorBoard.objects.update(validated_on=care_factories.LONG_AGO)
    assert get_unconfirmed_entries(TumorBoard.objects.all(), 11) == [board]
    update(hospital, **state)
    assert get_unconfirmed_entries(TumorBoard.objects.all(), 11) == []
    assert get_entry_status(reload_entry(board)) == status
    assert [event.description for event in changes_since(TODAY)] == [news]


def test_closed_facility_boards_leave_yearly_confirmation_and_gap_report(hospital, update):
    care_factories.create_board(organisation=hospital)
    update(hospital, **CLOSED)
    assert confirmed_parts.describe_boards(hospital) == DirectoryGaps().boards == []


@pytest.mark.parametrize("state", [CLOSED, SUSPENDED])
def test_associated_site_is_not_listed_while_its_partner_is_inactive(
    hospital, associated_site, update, state
):
    assert any(facility.partners for facility in FacilitySearch({}).facilities())
    update(hospital, **state)
    assert not any(facility.partners for facility in FacilitySearch({}).facilities())


@pytest.mark.search_index
def test_site_search_drops_the_board_and_the_associated_site_of_a_closed_facility(
    site, hospital, associated_site, update
):
    care_factories.create_board(organisation=hospital)
    index_rebuild.rebuild()
    results = SearchEntry.objects.filter(source__in=("boards", "facilities"))
    assert results.count() == 3
    update(hospital, **CLOSED)
    assert not results.exists()


def test_batch_sent_before_the_closure_warns_the_authority_and_publishes_nothing(hospital, update):
    care_factories.create_draft_board(organisation=hospital)
    care_factories.create_secretary(hospital)
    batch = batches.make_batch()
    update(hospital, **CLOSED)
    assert (
        "ne sera pas publiée"
        in batch_documents.get_table_rows(batch, batch_documents.get_batch_lines(batch))[0][0]
    )
    batches.record_answer(batch=batch, refusal_reasons_by_change_id={}, signatory="A. Durand, ARS")
    assert not TumorBoard.objects.public() and not Message.objects.filter(kind="care.published")


def test_import_refuses_a_board_of_a_closed_facility(hospital, update):
    update(hospital, **CLOSED)
    row = {"Nom": "RCP", "Établissement": hospital.name, "Commune": "Toulouse", "Rythme": "jeudi 8 h"}
    assert count_states(stage_rows("boards", row)) == {"refused": 1}

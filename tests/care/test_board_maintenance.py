"""Maintenance of tumour boards: edits in Mon espace, yearly confirmation, reminders and gap reports."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, connection, transaction
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from association.membership.confirmations.request_kinds import ConfirmationLink
from association.membership.confirmations.services import confirmations as yearly
from association.merging.services.merging import merge
from association.organisations.models import Organisation, TreatmentLicence
from association.privacy.services.former_contacts import get_former_contacts
from care.entries.services import changes, confirmations
from care.gaps import DirectoryGaps
from care.models import BoardCode, CentreAttachment, DirectoryContact, TumorBoard
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from cms.mail.models import Message
from cms.site.page_cache.sql_statements import get_written_table
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import local_datetime, reload_entry
from tests.care.helpers import find_growing_pages, freeze_on_first_of_march
from tests.cms.backoffice.helpers import get_edit_data, get_html
from tests.cms.forms.helpers import read_form
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("clock", "db")


@shared_fixture
def board():
    hospital = care_factories.create_facility("Hôpital des Essais")
    with freeze_on_first_of_march():
        return care_factories.create_board(
            organisation=hospital, centre=care_factories.create_centre(hospital).pk
        )


@pytest.fixture
def maryse(client, board):
    client.force_login(care_factories.create_secretary(board.centre))
    return client


def send(client, url, **typed):
    return client.post(url, get_edit_data(client, url, **typed))


def titles(gap):
    return [str(record) for record, _ in gap.rows]


def find_gap(beginning):
    return next(candidate for candidate in DirectoryGaps().all() if candidate.title.startswith(beginning))


def test_secretary_declares_board_owned_by_3c_and_checked_by_network(maryse, board, staff_client):
    form_data = {
        "title": "RCP sein",
        "organisation": board.organisation_id,
        "schedule": "1er et 3e mardi 17h30",
        "sites": care_factories.get_tumour_site_ids("senologie"),
    }
    url = reverse("espace_board_new")
    data = get_edit_data(maryse, url, **form_data)
    assert "présent en radiothérapie" in get_html(maryse.post(url, data | {"quorum_radiotherapie": ""}))
    maryse.post(url, data | {"quorum_radiologie": "1 written"})
    new_board = TumorBoard.objects.get(title="RCP sein")
    assert (new_board.centre, care_factories.get_days_held(new_board, 2027, 3)) == (board.centre, [2, 16])
    assert new_board.code == BoardCode.objects.get(code="211")
    staff = staff_client(Role.DIRECTORY_MANAGER)
    send(staff, reverse("tumorboard:verifier", args=[new_board.pk]))
    assert new_board.changes.get().state == "checked"


def test_stale_form_does_not_revert_colleague_request(maryse, board):
    url = reverse("espace_board_change", args=[board.pk])
    stale = read_form(maryse.get(url)) | {"cost": "Gratuit"}
    changes.propose(entry=board, values={"place": "Salle B"}, checked=False)
    maryse.post(url, stale)
    assert {change.after for change in board.changes.filter(state="proposed")} == {"Salle B", "Gratuit"}


def test_phone_of_old_board_without_quorum_can_be_edited(maryse, board):
    TumorBoard.objects.update(quorum=[])
    send(maryse, reverse("espace_board_change", args=[board.pk]), phone="05 36 49 00 02")
    assert board.changes.get().field == "phone"


def test_secretary_edits_own_3c_data_only_and_not_after_leaving(maryse, board):
    other = care_factories.create_board(schedule="5e jeudi, 8 h")
    for name in ("espace_board", "espace_board_change"):
        assert maryse.get(reverse(name, args=[other.pk])).status_code == 404
    cancel = reverse("espace_board_session", args=[board.pk, "annuler"])
    maryse.post(cancel, {"session": other.sessions.first().pk})
    maryse.post(reverse("espace_boards_confirm"), {"rcp": [other.pk, "x"]})
    assert not other.sessions.filter(is_manual=True).exists() and not other.confirmations.exists()
    url = reverse("espace_board_change", args=[board.pk])
    data = get_edit_data(maryse, url)
    assert (
        "organisation"
        in maryse.post(url, data | {"organisation": other.organisation_id}).context["form"].errors
    )
    maryse.post(url, data | {"notes": "Écrit par elle", "centre": other.organisation_id})
    assert reload_entry(board).notes == "" and not board.changes.exists()
    DirectoryContact.objects.update(end_on=factories.today())
    assert maryse.get(url).status_code == 404


def test_staff_cancel_session_on_behalf_of_secretary(board, staff_client):
    staff = staff_client(Role.DIRECTORY_MANAGER)
    staff.post(
        reverse("tumorboard:annuler", args=[board.pk]),
        {"session": care_factories.get_session(board, 2027, 3, 11).pk},
    )
    assert care_factories.get_days_held(board, 2027, 3) == [4, 18, 25]


def test_contact_added_by_staff_is_notified(board, staff_client):
    staff = staff_client(Role.DIRECTORY_MANAGER)
    person = factories.create_person(email="neuve@3c.invalid")
    send(staff, reverse("directorycontact:add"), person=person.pk, organisation=board.centre_id)
    assert "/espace/rcp/" in Message.objects.get(address="neuve@3c.invalid").text


def test_staff_edit_does_not_confirm_board(maryse, board, clock):
    maryse.post(reverse("espace_boards_confirm"), {"rcp": board.pk})
    confirmations.publish_confirmations()
    clock.shift(timedelta(days=30))
    changes.propose(entry=board, values={"place": "Salle B"}, checked=True)
    confirmations.publish_confirmations()
    assert (reload_entry(board).confirmed_on, reload_entry(board).changed_on) == (
        date(2027, 3, 1),
        date(2027, 3, 31),
    )


def test_yearly_confirmations_invalidate_the_page_cache_only_once(board, client):
    boards = [board, care_factories.create_entry()]
    for tumour_board in boards:
        factories.create_member(tumour_board.organisation)
        factories.create_representative(organisation=tumour_board.organisation)
    campaign = yearly.open_campaign(year=2027, deadline=date(2027, 4, 1))
    links = [
        ConfirmationLink(tumour_board, tumour_board.organisation.representatives.get().person).path
        for tumour_board in campaign.confirmations.all()
    ]
    assert "tous les jeudis, 17 h 30" in "".join(get_html(client.get(link)) for link in links)
    with CaptureQueriesContext(connection) as queries:
        for link in links:
            client.post(link, {"exact": "oui"})
        confirmations.publish_confirmations()
        confirmations.publish_confirmations()
    never_shown = (None, "membership_confirmation", "care_entryconfirmation")
    assert sum(get_written_table(query["sql"]) not in never_shown for query in queries) == 1
    assert {reload_entry(tumour_board).confirmed_on for tumour_board in boards} == {date(2027, 3, 1)}


def test_facility_has_one_3c_at_a_time_even_after_merge(board):
    second = CentreAttachment(
        facility=board.organisation, centre=care_factories.create_centre(), end_on=date(2030, 1, 1)
    )
    with pytest.raises(ValidationError, match="déjà rattaché"):
        second.full_clean()
    twin = care_factories.create_facility()
    care_factories.create_centre(twin)
    with pytest.raises(BusinessRuleError, match="rattach"):
        merge(
            model="organisations.Organisation",
            survivor_id=board.organisation_id,
            absorbed_id=twin.pk,
            user=None,
        )
    board.organisation.centre_attachments.update(end_on=second.start_on)
    second.full_clean()


@pytest.mark.postgresql
def test_database_constraint_rejects_second_3c(board):
    with pytest.raises(IntegrityError), transaction.atomic():
        CentreAttachment.objects.create(
            facility=board.organisation, centre=care_factories.create_centre(), end_on=date(2030, 1, 1)
        )


def test_merging_3c_records_keeps_boards(board):
    survivor = care_factories.create_centre()
    board.co_organisers.add(survivor, board.centre)
    merge(model="organisations.Organisation", survivor_id=survivor.pk, absorbed_id=board.centre_id, user=None)
    assert (reload_entry(board).centre, list(board.co_organisers.all())) == (survivor, [survivor])


def test_report_lists_authorised_facilities_without_board():
    first = care_factories.create_facility(None, "ME025")
    others = Organisation.objects.bulk_create(Organisation(name=f"CH {n}", slug=f"ch-{n}") for n in range(81))
    activity = first.licences.get().activity
    TreatmentLicence.objects.bulk_create(
        TreatmentLicence(organisation=other_facility, activity=activity) for other_facility in others
    )
    care_factories.create_board(organisation=first).co_organisers.set(others[:78])
    care_factories.create_draft_board(organisation=others[78])
    care_factories.create_facility(cancer_status="associated")
    assert sorted(titles(find_gap("Établissements autorisés sans RCP"))) == ["CH 78", "CH 79", "CH 80"]


def test_board_gaps_are_reported_and_exported(board, staff_client):
    care_factories.create_draft_board(
        "RCP du jeudi", board.organisation, quorum="oncologie", uses_dcc=True, charter_signed_on="2026-01-05"
    )
    care_factories.create_board(
        "RCP sein", site="senologie", code="211", kind="recours", recourse_until="2027-01-01", uses_dcc=True
    )
    twin = "RCP du jeudi – Hôpital des Essais"
    assert titles(find_gap("RCP sans quorum")) == titles(find_gap("Doublons possibles de RCP")) == [twin]
    assert titles(find_gap("RCP hors")) == [str(board)]
    assert titles(find_gap("Localisations")) == ["Digestif"]
    assert len(find_gap("RCP sans charte").rows) == 2 and len(find_gap("Statuts de recours").rows) == 1
    staff = staff_client(Role.DIRECTORY_MANAGER)
    assert "1 sur 2 (50 %)" in get_html(staff.get(reverse("care_gaps")))
    assert f"RCP sans quorum complet;{twin}" in get_html(staff.get(reverse("care_gaps"), {"export": "csv"}))


def test_secretary_requests_previews_and_withdraws_schedule_change(maryse, board):
    url = reverse("espace_board_change", args=[board.pk])
    page = maryse.get(send(maryse, url, schedule="mardi 8h", schedule_starts_on="2027-09-01").url)
    assert "mardi 7 septembre, mardi 14 septembre" in get_html(page)
    data = {"demande": board.changes.get().pk}
    url = reverse("espace_board_cancel_change", args=[board.pk])
    assert [maryse.post(url, data).status_code for _ in range(2)] == [302, 302]
    assert not board.changes.exists()


def test_board_with_pending_correction_is_not_confirmed(maryse, board):
    changes.propose(entry=board, values={"place": "Salle B"}, checked=False)
    maryse.post(reverse("espace_boards_confirm"), {"rcp": board.pk})
    assert not board.confirmations.exists()


def test_coordinator_of_active_board_is_not_a_former_contact(board):
    doctor = factories.create_person()
    changes.propose(entry=board, values={"coordinator": doctor.pk}, checked=True)
    assert doctor not in get_former_contacts(local_datetime(2031, 1, 1))
    TumorBoard.objects.update(closed_on=date(2028, 1, 1))
    assert doctor in get_former_contacts(local_datetime(2031, 1, 1))


def test_merge_obstacle_names_the_module_that_is_off(disable_modules):
    survivor = care_factories.create_facility()
    absorbed = care_factories.create_facility()
    for facility in (survivor, absorbed):
        care_factories.create_centre(facility)
    disable_modules(Module.DIRECTORIES)
    with pytest.raises(BusinessRuleError, match=r"rattachements\. .*activez le module .+Annuaires de soins"):
        merge(model="organisations.Organisation", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)


def test_next_batch_is_previewed(staff_client):
    care_factories.create_entry(validated_on=None).changes.create(state="checked", label="Ouverture")
    preview = get_html(staff_client(Role.DIRECTORY_MANAGER).get(reverse("validationbatch:add")))
    assert preview.count(": Ouverture") == 1


def test_form_that_only_respells_its_values_requests_no_change(maryse, board):
    TumorBoard.objects.update(access="Par le DCC\nou par fax", phone="05 36 49 00 01")
    url = reverse("espace_board_change", args=[board.pk])
    assert send(maryse, url, access="Par le DCC\r\nou par fax", phone="0536490001").status_code == 302
    assert not board.changes.exists()


def test_rhythm_without_dates_is_published_as_text_only_on_request(board, staff_client):
    staff = staff_client(Role.DIRECTORY_MANAGER)
    url = reverse("tumorboard:modifier", args=[board.pk])
    data = get_edit_data(staff, url, schedule="variable")
    assert "n’est pas reconnu" in get_html(staff.post(url, data))
    staff.post(url, data | {"accepts_text_schedule": True})
    assert reload_entry(board).schedule == "variable (dates auprès du secrétariat)"
    assert not board.sessions.exists()


def test_participants_are_notified_once_of_a_moved_session_and_remembered(maryse, board):
    move, cancel = (
        reverse("espace_board_session", args=[board.pk, slug]) for slug in ("deplacer", "annuler")
    )
    session = care_factories.get_session(board, 2027, 3, 11)
    data = get_edit_data(maryse, move, session=session.pk, day="2027-03-12", hour="08:00")
    assert "n’est pas valide" in get_html(maryse.post(move, data | {"participants": "eva@chu"}))
    maryse.post(
        move, data | {"participants": "Durand, Éva <Eva@chu.invalid>; hugo@ch.invalid, eva@chu.invalid"}
    )
    addresses = Message.objects.filter(kind="care.sessions_changed").values_list("address", flat=True)
    assert sorted(addresses) == ["eva@chu.invalid", "hugo@ch.invalid"]
    data = get_edit_data(maryse, cancel)
    for day, answers in ((18, {"notify": ""}), (25, {})):
        maryse.post(cancel, data | answers | {"session": care_factories.get_session(board, 2027, 3, day).pk})
    assert addresses.all().count() == 4


def test_lists_of_boards_make_a_fixed_number_of_queries(maryse, board, staff_client):
    def add_board():
        new_board = care_factories.create_board(schedule="5e jeudi, 8 h", centre=board.centre_id)
        new_board.changes.create(field="place", state="proposed")

    assert find_growing_pages(maryse, [reverse("espace_boards")], add_board) == []
    paths = [reverse("tumorboard:index"), reverse("care_gaps")]
    assert find_growing_pages(staff_client(Role.DIRECTORY_MANAGER), paths, add_board) == []

"""Which entries are public, and which boards and requests a user of Mon espace may see."""

from datetime import timedelta

import pytest
from dateutil.relativedelta import relativedelta

from association.organisations.models import OrganisationType, TumourSite
from care.boards.forms import get_allowed_organisers
from care.boards.querysets import get_managed_organisation_ids
from care.confirmed_parts import get_organisation_boards, get_organisation_services
from care.coverage.services import get_requesting_organisations, needs_followed_by
from care.entries.professionals import is_professional
from care.espace_menu import can_manage_boards
from care.models import BoardSession, CareService, DirectoryContact, RegionalNeed, TumorBoard
from cms.backoffice.roles import Role
from tests import factories
from tests.care.factories import (
    LONG_AGO,
    create_centre,
    create_entry,
    create_facility,
    create_unlisted_entries,
    days_from_today,
)
from tests.routes import make_request

pytestmark = pytest.mark.django_db


def account(**fields):
    """Create a person who has an account."""
    return factories.create_person(user=factories.UserFactory(verified=False), **fields)


def contact(person, organisation=None, start_on=LONG_AGO, **fields):
    """Make a person the directory contact of an organisation, and return the organisation."""
    organisation = organisation or create_facility()
    DirectoryContact.objects.create(person=person, organisation=organisation, start_on=start_on, **fields)
    return organisation


def test_entry_is_public_from_its_validation_until_it_or_its_facility_closes():
    listed = {
        create_entry(),
        create_entry(closed_on=days_from_today(1)),
        create_entry(organisation=create_facility(closed_on=days_from_today(1))),
    }
    draft, closed = create_unlisted_entries()
    orphaned = create_entry(organisation=create_facility(closed_on=days_from_today(0)))
    boards = TumorBoard.objects
    assert set(boards.public()) == listed
    assert set(boards.validated()) == {*listed, closed, orphaned}
    assert set(boards.running()) == {*listed, draft}
    assert set(boards.running(days_from_today(-1))) == {*listed, draft, closed, orphaned}
    assert set(boards.with_closed_facility()) == {orphaned}


def test_only_public_entry_without_pending_change_is_confirmable():
    settled = create_entry()
    pending = create_entry()
    settled.changes.create(field="place", state="accepted")
    pending.changes.create(field="place", state="proposed")
    create_unlisted_entries()
    assert set(TumorBoard.objects.confirmable()) == {settled}


def test_user_manages_the_organisations_of_which_they_are_contact_or_representative_today():
    person = account()
    departed = account(departed_on=days_from_today(0))
    managed = [
        contact(person, start_on=days_from_today(0)),
        contact(person, end_on=days_from_today(1)),
        factories.create_representative(person).organisation,
    ]
    contact(person, start_on=days_from_today(1))
    contact(person, end_on=days_from_today(0))
    contact(departed)
    contact(account(), contact(person, end_on=days_from_today(0)))
    assert {row["pk"] for row in get_managed_organisation_ids(person.user)} == {row.pk for row in managed}
    assert not get_managed_organisation_ids(departed.user)


def test_user_sees_the_boards_of_their_organisation_its_sites_and_3c_and_those_they_coordinate():
    person = account()
    departed = account(departed_on=days_from_today(0))
    hospital = contact(person)
    held = {
        create_entry(organisation=hospital, validated_on=None),
        create_entry(organisation=create_facility(kind="site", parent=hospital)),
        create_entry(centre=hospital),
    }
    coordinated = create_entry(coordinator=person)
    shared = create_entry()
    shared.co_organisers.add(hospital)
    create_entry(coordinator=account()).co_organisers.add(create_facility())
    create_entry(coordinator=departed)
    assert set(TumorBoard.objects.visible_to(person.user)) == {*held, coordinated}
    assert not TumorBoard.objects.visible_to(departed.user)
    assert set(TumorBoard.objects.involving(hospital)) == {*held, shared}


def test_boards_menu_is_offered_to_contacts_coordinators_and_representatives_of_a_3c_or_an_organiser():
    managers = [account() for _ in range(4)]
    contact(managers[0])
    create_entry(coordinator=managers[1])
    factories.create_representative(managers[2], create_centre())
    factories.create_representative(managers[3], create_entry().organisation)
    others = [account(), account(), account(departed_on=days_from_today(0))]
    contact(others[0], end_on=days_from_today(0))
    factories.create_representative(others[1])
    create_entry(coordinator=others[2])
    assert [
        person for person in managers + others if can_manage_boards(make_request(person.user))
    ] == managers


def test_board_may_be_added_for_own_authorised_facilities_own_3c_and_its_open_facilities():
    person = account()
    hospital = contact(person, create_facility(None, "ME042"))
    hospital_site = create_facility(None, "ME042", kind="site", parent=hospital)
    attached = create_facility()
    left = create_facility()
    own_attached = contact(person)
    own_centre = contact(person, create_centre(attached, left, create_facility(closed_on=days_from_today(0))))
    left.centre_attachments.update(end_on=days_from_today(0))
    create_centre(own_attached, create_facility(None, "ME042"))
    contact(person, create_facility(type=OrganisationType.objects.get(code="association-patients")))
    assert set(get_allowed_organisers(person.user)) == {
        hospital,
        hospital_site,
        own_centre,
        attached,
        own_attached,
    }


def test_board_is_left_to_the_yearly_form_for_three_months_or_thirteen_once_answered():
    def board_asked(months, days=0, **fields):
        board = create_entry()
        requested_on = days_from_today(0) - relativedelta(months=months) + timedelta(days=days)
        board.reviews.create(year=requested_on.year, requested_on=requested_on, **fields)
        return board

    outside = {create_entry(), board_asked(3), board_asked(13, answered_on=days_from_today(0))}
    board_asked(3, days=1)
    board_asked(13, days=1, answered_on=days_from_today(0))
    assert set(TumorBoard.objects.outside_yearly_form()) == outside


def test_only_planned_session_that_is_not_suspended_is_held():
    board = create_entry()
    times = dict.fromkeys(("starts_at", "ends_at", "closes_at"), factories.now())
    held = board.sessions.create(**times)
    for reason in ({"state": "cancelled"}, {"state": "holiday"}, {"is_suspended": True}):
        board.sessions.create(**times, **reason)
    assert list(BoardSession.objects.held()) == [held]


def test_member_confirms_the_public_entries_of_its_organisation_and_of_its_sites():
    hospital = create_facility()
    places = (hospital, create_facility(kind="site", parent=hospital))
    for model, get_entries in (
        (TumorBoard, get_organisation_boards),
        (CareService, get_organisation_services),
    ):
        own = {create_entry(model, place) for place in places}
        create_entry(model)
        create_unlisted_entries(model, hospital)
        assert set(get_entries(hospital)) == own


def test_contact_follows_every_request_of_the_facility_and_coordinator_only_their_own():
    """A 3C's secretary can name herself coordinator, so that role must not expose the facility's requests."""
    person = account()
    departed = account(departed_on=days_from_today(0))
    managed = contact(person)
    coordinated = create_entry(coordinator=person).organisation
    unlisted, _ = create_unlisted_entries(coordinator=person)
    create_entry(coordinator=departed)
    create_entry(coordinator=account())
    assert set(get_requesting_organisations(person.user)) == {managed, coordinated}
    assert not get_requesting_organisations(departed.user)

    def need(organisation, user=None):
        return RegionalNeed.objects.create(topic="dcc", organisation=organisation, requested_by=user)

    followed = {need(managed), need(coordinated, person.user)}
    need(coordinated)
    need(unlisted.organisation, person.user)
    assert set(needs_followed_by(person.user)) == followed


def test_professional_is_a_verified_person_who_works_in_care_or_a_directory_manager(create_staff_user):
    professionals = [account(), account(), account()]
    professionals[0].professions.add(professionals[0].professions.model.objects.first())
    factories.create_affiliation(professionals[1])
    contact(professionals[2])
    former = account()
    unverified = account(to_confirm="identity")
    departed = account(departed_on=days_from_today(0))
    factories.create_affiliation(former, end_on=days_from_today(0))
    contact(former, end_on=days_from_today(0))
    for person in (unverified, departed):
        factories.create_affiliation(person)
    accepted = [*(person.user for person in professionals), create_staff_user(Role.DIRECTORY_MANAGER)]
    refused = [None, former.user, unverified.user, departed.user, create_staff_user(Role.ACCOUNTANT)]
    assert [user for user in accepted + refused if is_professional(make_request(user))] == accepted


def test_directory_manager_without_a_required_second_factor_is_not_a_professional(
    create_staff_user, monkeypatch
):
    monkeypatch.setattr("care.entries.professionals.can_use_roles", lambda request: False)
    assert not is_professional(make_request(create_staff_user(Role.DIRECTORY_MANAGER)))


def test_general_board_takes_every_organ_unless_it_is_for_some_patients():
    def find(*codes):
        return set(TumorBoard.objects.for_tumour_sites(*TumourSite.objects.filter(code__in=codes)))

    hospital = create_facility()
    general = create_entry(organisation=hospital, sites=["polyvalente"])
    young = create_entry(organisation=hospital, sites=["aja"])
    create_entry(organisation=hospital, sites=["polyvalente", "pediatrie"])
    for reserved in ({"dedicated_to": "personne-agee"}, {"kind": "rares"}):
        create_entry(organisation=hospital, sites=["polyvalente"], **reserved)
    assert list(TumorBoard.objects.general()) == [general]
    assert (find("aja"), find("aja", "thorax")) == ({young}, {young, general})


def test_entry_announces_its_pending_critical_changes_and_a_closure_once_checked():
    hospital = create_facility()
    expected = {}
    for field, state, announced in (
        ("closed_on", "checked", (True, "2030-01-01")),
        ("closed_on", "proposed", (True, None)),
        ("closed_on", "accepted", (False, None)),
        ("cost", "checked", (False, None)),
    ):
        board = create_entry(organisation=hospital)
        board.changes.create(field=field, state=state, value="2030-01-01")
        expected[board] = announced
    boards = TumorBoard.objects.with_announced_changes()
    assert {board: (board.is_changing, board.announced_closure) for board in boards} == expected

"""What the events of life do to the directories."""

import pytest

from association.involvements.events import EventKind
from association.life_events.services import Choice
from association.life_events.undoing import cancel_event
from care.backoffice import vacant_coordinations_panel
from care.entries.services import batches
from care.models import CentreAttachment, DirectoryContact, DirectorySettings, TrialSite, TumorBoard
from cms.backoffice.roles import Role
from tests import factories
from tests.association.life_events.helpers import enter_event
from tests.care import factories as care
from tests.care.trials.factories import create_trial
from tests.effects import record_effects


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.NETWORK_ADMINISTRATOR)


@pytest.fixture
def clinic(db):
    return create_member()


def create_member():
    facility = care.create_facility()
    factories.create_member(facility)
    return facility


def test_coordinator_who_leaves_loses_the_board_at_once_even_under_strict_settings(clinic):
    DirectorySettings.objects.update_or_create(defaults={"requires_authority_approval": True})
    doctor = factories.create_person(user=factories.UserFactory())
    elsewhere = care.create_facility()
    for facility in (clinic, elsewhere):
        factories.create_affiliation(doctor, facility)
    left, kept = (care.create_board(organisation=at, coordinator=doctor.pk) for at in (clinic, elsewhere))

    event = enter_event(EventKind.POST_END, doctor, organisation=clinic)

    assert list(TumorBoard.objects.visible_to(doctor.user)) == [kept]
    assert vacant_coordinations_panel(None).lines == [(str(left), left.get_backoffice_url())]
    assert cancel_event(event=event, user=None) == []
    assert care.reload_entry(left).coordinator == doctor
    assert vacant_coordinations_panel(None).count == 0


def test_board_of_a_dead_coordinator_passes_and_leaves_their_calendar(user):
    doctor = factories.create_person()
    successor = factories.create_person()
    board = care.create_board(coordinator=doctor.pk)
    board.followers.add(doctor)

    event = enter_event(EventKind.DEATH, doctor, user=user, choose={"board": Choice("pass", successor)})

    assert (care.reload_entry(board).coordinator, board.followers.count()) == (successor, 0)
    assert cancel_event(event=event, user=user) == []
    assert (care.reload_entry(board).coordinator, board.followers.count()) == (doctor, 1)


@pytest.mark.parametrize("works_at_the_centre", [False, True])
def test_secretary_of_a_3c_loses_her_access_with_her_post_at_one_of_its_facilities(
    clinic, works_at_the_centre
):
    centre = care.create_centre(clinic)
    secretary = care.create_secretary(centre).person
    factories.create_affiliation(secretary, clinic)
    if works_at_the_centre:
        factories.create_affiliation(secretary, centre)
    enter_event(EventKind.POST_END, secretary, organisation=clinic)
    assert DirectoryContact.objects.active().exists() is works_at_the_centre


def test_access_passes_to_the_successor_who_is_told(clinic, user):
    secretary = care.create_secretary(clinic).person
    successor = factories.create_person(email="suite@3c.invalid")
    choose = {"directory_contact": Choice("pass", successor)}

    with record_effects() as effects:
        event = enter_event(EventKind.RETIREMENT, secretary, user=user, choose=choose)

    assert DirectoryContact.objects.active().get().person == successor
    assert effects.emails == [("care.contact_welcome", "suite@3c.invalid")]
    assert cancel_event(event=event, user=user) == []
    assert DirectoryContact.objects.active().get().person == secretary


def absorb(clinic, user, **options):
    absorber = create_member()
    fields = {"new_organisation": absorber, "details": {"close": True}}
    return absorber, enter_event(EventKind.ABSORPTION, clinic, user=user, **fields, **options)


def get_holders():
    return {
        CentreAttachment.objects.active().get().facility,
        DirectoryContact.objects.active().get().organisation,
        TrialSite.objects.get().organisation,
    }


def test_absorber_takes_over_the_3c_the_secretary_and_the_trials(clinic, user):
    care.create_centre(clinic)
    care.create_secretary(clinic)
    create_trial(facility=clinic)
    board = care.create_board(organisation=clinic)

    absorber, event = absorb(clinic, user)

    assert get_holders() == {absorber}
    assert cancel_event(event=event, user=user) == []
    assert get_holders() == {clinic}
    assert not board.changes.exists()


def test_board_passes_once_validated_and_its_past_stays_with_the_absorbed(clinic, user):
    board = care.create_board(organisation=clinic)
    absorber, _ = absorb(clinic, user)
    care.validate_changes()
    assert TumorBoard.objects.public().get().organisation == absorber
    assert board.former_values.get().organisation == clinic


def test_request_that_the_authority_has_is_not_undone(clinic, user):
    care.create_service(organisation=clinic)
    _, event = absorb(clinic, user)
    batches.make_batch()
    (step,) = cancel_event(event=event, user=user)
    assert "soumise à l’autorité" in step.refusal


def test_activity_of_an_absorbed_facility_may_close(clinic, user):
    care.create_centre(clinic)
    create_trial(facility=clinic)
    board = care.create_board(organisation=clinic)
    absorb(clinic, user, choose=dict.fromkeys(["board", "trial", "centre_attachment"], "end"))
    assert (board.changes.get().field, TrialSite.objects.get().status) == ("closed_on", "closed")
    assert not CentreAttachment.objects.active().exists()


def test_leaving_the_association_closes_no_entry(clinic, user):
    board = care.create_board(organisation=clinic)
    enter_event(EventKind.LEAVING, clinic, user=user, details={"cause": "resignation"})
    assert list(TumorBoard.objects.public()) == [board]
    assert not board.changes.exists()


@pytest.mark.parametrize("kind", [EventKind.DEATH, EventKind.EMAIL])
def test_list_of_participants_loses_a_dead_persons_address_and_follows_a_new_one(clinic, kind):
    doctor = factories.create_person(email="anne@chu.invalid")
    board = care.create_board(organisation=clinic)
    listed = ["Anne@chu.invalid", "marianne@chu.invalid"]
    TumorBoard.objects.update(participant_emails="\n".join(listed))
    details = {"former": "anne@chu.invalid", "address": "a@clinique.invalid"}
    event = enter_event(kind, doctor, details=details if kind == EventKind.EMAIL else {})
    board.refresh_from_db()
    replacement = [details["address"]] if kind == EventKind.EMAIL else []
    assert board.participant_emails.split() == [*replacement, "marianne@chu.invalid"]
    cancel_event(event=event, user=None)
    board.refresh_from_db()
    assert board.participant_emails.split() == listed

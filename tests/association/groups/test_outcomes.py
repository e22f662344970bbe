"""What the events of life do to roles, invitations and actions."""

from datetime import timedelta

import pytest

from association.groups.models import Action, GroupRole, Invitee
from association.groups.services import meetings
from association.groups.services.roles import roles
from association.involvements.events import EventKind
from association.life_events.services import Choice, apply_due_events
from association.life_events.undoing import cancel_event
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.helpers import create_planned_meeting, in_days
from tests.association.life_events.helpers import enter_event
from tests.clock import advance_clock
from tests.effects import record_effects


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def get_terms(person):
    roles = GroupRole.objects.filter(person=person).order_by("start_on")
    return [(role.role, role.organisation, role.end_on) for role in roles]


def name_hospital(workspace):
    GroupRole.objects.update(organisation=workspace.hospital)


@pytest.mark.parametrize("names_employer", [True, False])
def test_role_follows_the_new_employer_from_that_day_without_an_email(workspace, names_employer):
    hospital = workspace.hospital
    if names_employer:
        name_hospital(workspace)
    clinic = factories.OrganisationFactory()
    for days in (2, 30):
        create_planned_meeting(workspace.group, days=days)
    terms = get_terms(workspace.marc)
    employers = Invitee.objects.filter(person=workspace.marc).order_by("meeting__starts_at")
    employers = employers.values_list("organisation", flat=True)

    with record_effects() as effects:
        event = enter_event(
            EventKind.EMPLOYER, workspace.marc, on=in_days(10), organisation=hospital, new_organisation=clinic
        )
        advance_clock(timedelta(days=10))
        apply_due_events()

    split = [("member", hospital, event.on), ("member", clinic, None)]
    assert get_terms(workspace.marc) == (split if names_employer else terms)
    assert list(employers.all()) == [hospital.pk, clinic.pk]
    assert effects.emails == []
    assert cancel_event(event=event, user=None) == []
    assert get_terms(workspace.marc) == terms
    assert list(employers.all()) == [hospital.pk, hospital.pk]


def test_role_for_another_organisation_is_left_alone(workspace, user):
    other = factories.OrganisationFactory()
    GroupRole.objects.update(organisation=other)
    event = enter_event(EventKind.POST_END, workspace.marc, user=user, organisation=workspace.hospital)
    assert not event.steps.filter(involvement="group").exists()


def test_role_passes_with_its_invitations_and_comes_back_with_the_answer(workspace, user):
    name_hospital(workspace)
    meeting = create_planned_meeting(workspace.group)
    meetings.answer(invitee=meeting.invitees.get(person=workspace.marc), answer="no")
    fields = {"user": user, "organisation": workspace.hospital, "successor": workspace.paul}
    passed = [
        ("groups.added", "paul@essais.invalid"),
        ("groups.convocation", "paul@essais.invalid"),
        ("groups.invitation_withdrawn", "marc@essais.invalid"),
    ]

    with record_effects() as effects:
        event = enter_event(EventKind.POST_END, workspace.marc, **fields)
    assert get_terms(workspace.paul) == [("member", workspace.hospital, None)]
    assert effects.emails == passed

    with record_effects() as effects:
        assert cancel_event(event=event, user=user) == []
    assert get_terms(workspace.paul) == []
    assert meeting.invitees.get(person=workspace.marc).answer == "no"
    assert effects.emails == [
        ("groups.convocation", "marc@essais.invalid"),
        ("groups.invitation_withdrawn", "paul@essais.invalid"),
    ]

    with record_effects() as effects:
        enter_event(EventKind.POST_END, workspace.marc, **fields)
    assert effects.emails == passed


def test_death_ends_roles_and_invitations_in_silence_and_frees_actions(workspace):
    create_planned_meeting(workspace.group)
    meetings.invite(meeting=create_planned_meeting(workspace.other), person=workspace.marc)
    action = Action.objects.create(group=workspace.group, text="Relire", owner=workspace.marc)
    invitations = Invitee.objects.filter(person=workspace.marc)

    with record_effects() as effects:
        event = enter_event(EventKind.DEATH, workspace.marc)

    assert get_terms(workspace.marc) == [("member", None, in_days(0))]
    assert (invitations.count(), Action.objects.get().owner, effects.emails) == (0, None, [])
    assert cancel_event(event=event, user=None) == []
    assert (invitations.count(), Action.objects.get().owner) == (2, action.owner)


def test_action_passes_only_to_a_member(workspace, user):
    Action.objects.create(group=workspace.group, text="Relire", owner=workspace.marc)

    def retire(successor):
        choose = {"group_action": Choice("pass", successor)}
        enter_event(EventKind.RETIREMENT, workspace.marc, user=user, choose=choose)

    with pytest.raises(BusinessRuleError, match="pas membre"):
        retire(workspace.paul)
    retire(workspace.anne)
    assert Action.objects.get().owner == workspace.anne


def test_role_goes_on_for_the_absorber(workspace, user):
    name_hospital(workspace)
    absorber = factories.OrganisationFactory()
    factories.create_member(absorber)
    event = enter_event(EventKind.ABSORPTION, workspace.hospital, user=user, new_organisation=absorber)
    assert get_terms(workspace.marc) == [
        ("member", workspace.hospital, in_days(0)),
        ("member", absorber, None),
    ]
    assert cancel_event(event=event, user=user) == []
    assert get_terms(workspace.marc) == [("member", workspace.hospital, None)]


def test_member_who_leaves_before_a_planned_move_does_not_come_back(workspace):
    name_hospital(workspace)
    employers = {"organisation": workspace.hospital, "new_organisation": factories.OrganisationFactory()}
    enter_event(EventKind.EMPLOYER, workspace.marc, on=in_days(10), **employers)

    roles.end(row=workspace.member, on=in_days(1))

    assert not GroupRole.objects.active(in_days(10)).filter(person=workspace.marc).exists()

"""Tests of who may open a group and its meetings, and of the status and members of groups on a day."""

import pytest

from association.groups.models import GroupMeeting, GroupRole, Invitee, WorkingGroup
from association.people.models import Person, PersonEmail
from association.people.services.new_people import STAFF_ENTRY_SOURCE, create_person
from tests import factories
from tests.association.groups.factories import Role, create_invitee, create_meeting, create_role
from tests.association.row_factories import (
    build_period,
    create_person_with_account,
    days_from_today,
    for_each_period,
    get_annotations,
)

pytestmark = pytest.mark.django_db


def test_every_role_but_guest_opens_a_group_and_only_a_lead_leads_it():
    anne = create_person_with_account()
    groups = {name: create_role(person=anne, role=name).group for name in Role}
    create_role(groups[Role.MEMBER], create_person_with_account(), Role.LEAD)
    create_role(groups[Role.GUEST], create_person_with_account())
    assert set(WorkingGroup.objects.visible_to(anne.user)) == set(groups.values()) - {groups[Role.GUEST]}
    assert set(WorkingGroup.objects.led_by(anne.user)) == {groups[Role.LEAD]}


@pytest.mark.parametrize(
    ("model", "changes"),
    [
        (GroupRole, {"source": GroupRole.FROM_REQUEST}),
        (PersonEmail, {"source": STAFF_ENTRY_SOURCE}),
        (Person, {"to_confirm": ""}),
    ],
)
def test_lead_sees_only_an_unconfirmed_address_that_a_lead_typed(model, changes):
    create_role_of_newcomer()
    assert GroupRole.objects.with_typed_email().get().typed_email == "zoe@chu.invalid"
    model.objects.update(**changes)
    assert GroupRole.objects.with_typed_email().get().typed_email is None


def test_lead_no_longer_sees_the_address_of_a_newcomer_who_signed_in():
    create_role_of_newcomer()
    Person.objects.update(user=factories.UserFactory())
    assert GroupRole.objects.with_typed_email().get().typed_email is None


def test_typed_address_is_that_of_the_holder_of_the_role():
    role = create_role(create_role_of_newcomer().group, source=GroupRole.FROM_LEAD)
    assert GroupRole.objects.with_typed_email().get(pk=role.pk).typed_email is None


def create_role_of_newcomer() -> GroupRole:
    person = create_person(
        last_name="Faure",
        email="zoe@chu.invalid",
        source=Person.NAMED_BY_LEAD,
        to_confirm=Person.ToConfirm.IDENTITY,
    )
    return create_role(person=person, source=GroupRole.FROM_LEAD)


def test_role_opens_a_group_from_its_first_to_its_last_day():
    anne = create_person_with_account()
    current = for_each_period(lambda **dates: create_role(person=anne, role=Role.LEAD, **dates).group)
    assert set(WorkingGroup.objects.visible_to(anne.user)) == current
    assert set(WorkingGroup.objects.led_by(anne.user)) == current
    assert not WorkingGroup.objects.visible_to(anne.user, days_from_today(-91))


def test_user_sees_the_meetings_of_own_groups_and_those_of_own_invitations():
    anne = create_person_with_account()
    own = create_meeting(create_role(person=anne).group, days_from_today(5))
    other_group = create_role(person=anne, role=Role.GUEST).group
    invited, not_sent, for_another = (create_meeting(other_group, days_from_today(5)) for _ in range(3))
    create_invitee(invited, anne, role=Role.GUEST)
    create_invitee(not_sent, anne, role=Role.GUEST, invited=False)
    create_invitee(for_another, create_person_with_account(), role=Role.GUEST)
    assert set(GroupMeeting.objects.visible_to(anne.user)) == {own, invited}


def test_members_invitation_needs_a_role_on_the_day_of_the_meeting_that_has_not_ended():
    group = factories.create_working_group()
    past = create_meeting(group, days_from_today(-5))
    upcoming = create_meeting(group, days_from_today(5))

    def invite(to, start=-90, end=None, group=group, **fields):
        return create_invitee(to, create_role(group, **build_period(start, end), **fields).person)

    valid = {invite(upcoming, start=5), invite(upcoming, end=6), invite(past, end=1)}
    invite(upcoming, start=6)
    invite(upcoming, end=5)
    invite(upcoming, role=Role.GUEST)
    invite(upcoming, group=factories.create_working_group())
    left_today = invite(past, end=0)
    assert set(Invitee.objects.still_valid()) == valid
    assert set(Invitee.objects.still_valid(days_from_today(-1))) == valid | {left_today}


def test_status_of_a_group_is_that_of_its_period_on_the_day():
    suspended, closed, future = (factories.WorkingGroupFactory() for _ in range(3))
    suspended.periods.create(**build_period(end=0))
    suspended.periods.create(status="suspended", **build_period(0))
    closed.periods.create(**build_period(end=0))
    future.periods.create(**build_period(1))
    groups = WorkingGroup.objects
    assert get_annotations(groups.with_status().with_last_status(), "status", "last_status") == {
        suspended: ("suspended", "suspended"),
        closed: (None, None),
        future: (None, "active"),
    }
    assert set(groups.running()) == {suspended}
    assert set(groups.running(days_from_today(-1))) == set(groups.started()) == {suspended, closed}
    assert set(groups.started(days_from_today(1))) == {suspended, closed, future}


def test_group_counts_each_current_member_once_and_names_its_current_leads():
    group = factories.create_working_group()
    other = create_role().group
    leads = for_each_period(lambda **dates: create_role(group, role=Role.LEAD, **dates))
    create_role(group, create_role(group).person, Role.EXPERT)
    create_role(group, role=Role.GUEST)
    groups = WorkingGroup.objects.with_member_count().with_leads()
    assert {row: (row.member_count, set(row.leads)) for row in groups} == {
        group: (3, leads),
        other: (1, set()),
    }


def test_role_is_held_for_its_own_organisation_or_else_the_main_current_workplace():
    association = factories.OrganisationFactory()
    anne = factories.create_person()
    factories.create_affiliation(anne, main=True, **build_period(-5, 0))
    hospital = factories.create_affiliation(anne).organisation
    expected = {
        create_role(person=anne, organisation=association): association.pk,
        create_role(person=anne): hospital.pk,
        create_role(): None,
    }
    assert (
        get_annotations(GroupRole.objects.with_represented_organisation(), "represented_organisation_id")
        == expected
    )

"""Tests of the effect of merging duplicate records on group roles and invitations."""

from datetime import date, timedelta

import pytest

from association.groups.models import Action, GroupMeeting, GroupRole, Invitee
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.privacy.services.erasure import erase_person
from tests import factories
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

JANUARY = date(2024, 1, 1)
MAY = date(2024, 5, 1)


@shared_fixture
def twice():
    return factories.create_person(last_name="Martin"), factories.create_person(last_name="Martin")


def absorb(survivor, absorbed):
    return merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)


def meeting(group, **fields):
    start = factories.now() - timedelta(days=30)
    return GroupMeeting.objects.create(
        group=group, title="Réunion", starts_at=start, ends_at=start + timedelta(hours=2), **fields
    )


def roles():
    return list(GroupRole.objects.order_by("pk").values())


def test_merge_combines_overlapping_roles_and_undo_restores_them(thorax, twice):
    survivor, absorbed = twice
    factories.create_group_role(thorax, survivor, start_on=MAY)
    factories.create_group_role(thorax, absorbed, start_on=JANUARY, end_on=date(2024, 9, 1), decision="Élue")
    factories.create_group_role(thorax, absorbed, "expert", start_on=JANUARY)
    before = roles()
    merge_record = absorb(survivor, absorbed)
    member = GroupRole.objects.get(role="member")
    assert (member.person, member.start_on, member.end_on, member.decision) == (
        survivor,
        JANUARY,
        None,
        "Élue",
    )
    assert GroupRole.objects.get(role="expert").person == survivor
    undo(merge=merge_record, user=None)
    restored = [row | {"updated_at": None} for row in roles()]
    assert restored == [row | {"updated_at": None} for row in before]


def test_merge_keeps_consecutive_roles_separate(thorax, twice):
    survivor, absorbed = twice
    factories.create_group_role(thorax, survivor, start_on=MAY)
    factories.create_group_role(thorax, absorbed, start_on=JANUARY, end_on=MAY)
    absorb(survivor, absorbed)
    assert GroupRole.objects.filter(person=survivor).count() == 2


def test_merge_keeps_one_invitation_and_preserves_attendance(thorax, twice):
    survivor, absorbed = twice
    held = meeting(thorax, state="held")
    Invitee.objects.create(meeting=held, person=survivor, role="member", presence="absent")
    Invitee.objects.create(meeting=held, person=absorbed, role="member", presence="on_site", answer="on_site")
    other = Invitee.objects.create(meeting=meeting(thorax), person=absorbed, role="guest")
    action = Action.objects.create(group=thorax, text="Écrire", owner=absorbed, due_on=MAY)
    absorb(survivor, absorbed)
    row = held.invitees.get()
    assert (row.person, row.presence, row.answer) == (survivor, "on_site", "on_site")
    for record in (other, action):
        record.refresh_from_db()
    assert (other.person, action.owner) == (survivor, survivor)


def test_organisation_merge_moves_its_group_roles(thorax):
    survivor = factories.OrganisationFactory()
    absorbed = factories.OrganisationFactory()
    row = factories.create_group_role(thorax, organisation=absorbed)
    absorb(survivor, absorbed)
    row.refresh_from_db()
    assert row.organisation == survivor


def test_erasure_ends_roles_and_keeps_past_attendance(thorax):
    person = factories.create_person(last_name="Martin")
    current_role = factories.create_group_role(
        thorax, person, "lead", start_on=JANUARY, decision="Élection de Martin"
    )
    factories.create_group_role(thorax, person, start_on=date(2090, 1, 1))
    held = meeting(thorax, state="held")
    planned = meeting(thorax, state="convened")
    for group_meeting in (held, planned):
        Invitee.objects.create(meeting=group_meeting, person=person, role="lead", presence="on_site")
    erase_person(person=person)
    remaining_role = GroupRole.objects.get()
    assert (remaining_role.pk, remaining_role.end_on, remaining_role.decision) == (
        current_role.pk,
        factories.today(),
        "",
    )
    assert "effacée" in str(remaining_role.person)
    assert (held.invitees.count(), planned.invitees.count()) == (1, 0)

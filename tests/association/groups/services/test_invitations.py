"""Tests that the list of a convened meeting follows the members of its group."""

from association.groups.models import Invitee
from association.groups.services import invitations
from tests import factories
from tests.association.groups.factories import create_invitee, create_role
from tests.association.groups.helpers import create_planned_meeting, in_days, move_to_past
from tests.effects import record_effects


def test_newcomer_is_invited_leaver_is_uninvited_and_guest_stays(group, meeting, marc):
    create_invitee(meeting, factories.create_person(email="invite@chu.invalid"), role="guest")
    create_role(group, factories.create_person(email="zoe@chu.invalid"), "expert")
    marc.group_roles.update(end_on=in_days(1))
    with record_effects() as effects:
        invitations.sync_invitations(group=group)
    assert sorted(meeting.invitees.values_list("role", flat=True)) == ["expert", "guest", "lead"]
    assert effects.actions == ["groups.withdraw_invitation", "groups.invite"]
    assert effects.emails == [
        ("groups.convocation", "zoe@chu.invalid"),
        ("groups.invitation_withdrawn", "marc@chu.invalid"),
    ]


def test_new_role_is_copied_without_an_email(meeting, marc):
    marc.group_roles.update(role="expert")
    with record_effects() as effects:
        invitations.sync_meeting_invitations(meeting=meeting)
    assert (marc.group_invitations.get().role, effects.actions, effects.emails) == ("expert", [], [])


def test_invitation_to_a_past_meeting_is_withdrawn_silently(meeting, anne, marc):
    with record_effects() as effects:
        invitations.withdraw_invitations(
            meeting=move_to_past(meeting), invitees=[marc.group_invitations.get()]
        )
    assert meeting.invitees.get().person == anne
    assert (effects.actions, effects.emails) == (["groups.withdraw_invitation"], [])


def test_only_coming_meetings_follow_the_organisation_of_an_invitee(workspace):
    past = move_to_past(create_planned_meeting(workspace.group, days=2))
    coming = create_planned_meeting(workspace.group)
    Invitee.objects.update(organisation=None)
    with record_effects() as effects:
        invitations.update_organisations(invitees=Invitee.objects.all())
    assert {row.organisation for row in past.invitees.all()} == {None}
    assert {row.organisation for row in coming.invitees.all()} == {workspace.hospital}
    assert (effects.actions, effects.emails) == ([], [])

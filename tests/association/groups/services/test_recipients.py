"""Tests of whom a meeting invites, and in which role."""

from association.groups.services import recipients
from tests import factories
from tests.association.groups.factories import create_invitee, create_role
from tests.association.groups.helpers import in_days


def test_members_of_the_group_come_first_then_the_guests(meeting, anne, marc):
    outsider = create_role().person
    create_role()
    assert recipients.build_invitee(meeting, outsider).role == "guest"
    create_invitee(meeting, outsider, role="guest")
    marc.group_invitations.update(role="guest")
    assert [row.person for row in recipients.get_invitees_to_convene(meeting)] == [anne, marc, outsider]


def test_invitee_stands_for_the_workplace_of_the_day_of_the_meeting(meeting, marc):
    factories.create_affiliation(marc, main=True, end_on=in_days(1))
    assert recipients.build_invitee(meeting, marc).organisation is None
    post = factories.create_affiliation(marc)
    assert recipients.build_invitee(meeting, marc).organisation == post.organisation

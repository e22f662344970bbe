"""Tests of the link, the organiser and the documents in the e-mails about a meeting."""

from association.groups.services.meeting_emails import (
    MeetingAnswerLink,
    get_group_organiser,
    get_invitee_email_context,
)
from tests import factories
from tests.association.groups.factories import create_invitee, create_meeting, create_role
from tests.association.groups.helpers import in_days


def test_link_ends_a_day_after_the_meeting(group, marc):
    yesterday, _ = (create_invitee(create_meeting(group, in_days(days)), marc) for days in (-1, -3))
    assert list(MeetingAnswerLink.get_queryset()) == [yesterday]


def test_replies_go_to_the_creator_while_a_member_or_on_the_staff_and_else_to_the_lead(meeting, marc):
    def get_address(creator):
        meeting.created_by = creator
        return get_group_organiser(meeting).email

    stranger = create_role(person=factories.create_person(user=factories.UserFactory())).person.user
    staff = factories.UserFactory(is_superuser=True)
    assert [get_address(user) for user in (None, stranger)] == ["anne@chu.invalid"] * 2
    assert get_address(staff) == staff.email
    assert get_address(marc.user) != "anne@chu.invalid"
    marc.user.is_active = False
    assert get_address(marc.user) == "anne@chu.invalid"


def test_guest_gets_no_link_to_the_documents(group, meeting, marc):
    documents = [group.documents.create(title="Note", file="groups/a.pdf", meeting=meeting)]
    invitees = marc.group_invitations.get(), create_invitee(meeting, factories.create_person(), role="guest")
    assert [len(get_invitee_email_context(meeting, row, documents)["documents"]) for row in invitees] == [
        1,
        0,
    ]

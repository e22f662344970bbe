"""Tests that a person who leaves a group loses its invitations, e-mails and minutes."""

from datetime import timedelta

import pytest
from icalendar import Calendar

from association.groups.espace.pages import get_accessible_meetings
from association.groups.models import GroupMeeting, GroupRole, Invitee
from association.groups.services import groups, meetings
from association.groups.services.meeting_emails import MeetingAnswerLink
from association.groups.services.roles import roles
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.groups.helpers import (
    create_planned_meeting,
    get_group_emails,
    in_days,
    move_to_past,
    publish_meeting_minutes,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def meeting_url(meeting):
    return f"/espace/groupes/{meeting.group.slug}/reunions/{meeting.pk}/"


def invitation(meeting, person):
    return Invitee.objects.get(meeting=meeting, person=person)


def over_since(row, day):
    """End a role directly in the database, without withdrawing invitations."""
    GroupRole.objects.filter(pk=row.pk).update(end_on=day)


def test_leaving_member_is_uninvited_and_notified(workspace):
    before = create_planned_meeting(workspace.group, days=2)
    after = create_planned_meeting(workspace.group, days=30, title="Réunion d’été")
    roles.end(row=workspace.member, on=in_days(10))
    assert Invitee.objects.filter(meeting=before, person=workspace.marc).exists()
    assert not Invitee.objects.filter(meeting=after, person=workspace.marc).exists()
    assert Invitee.objects.filter(meeting=after, person=workspace.anne).exists()
    (message,) = get_group_emails(workspace.marc, "invitation_withdrawn")
    assert "Réunion d’été" in message.text
    calendar = Calendar.from_ical(bytes(message.attachments.get().content))
    assert calendar["METHOD"] == "CANCEL"
    assert AuditEntry.objects.for_instance(after).filter(action="groups.withdraw_invitation").count() == 1
    meetings.remind(meeting=after)
    meetings.change(meeting=after, place="Salle Neuve")
    meetings.cancel(meeting=after, reason="Grève")
    assert not get_group_emails(workspace.marc, "meeting_reminder")
    assert not get_group_emails(workspace.marc, "meeting_changed")
    assert not get_group_emails(workspace.marc, "meeting_cancelled")


def test_member_with_another_role_stays_invited(workspace):
    meeting = create_planned_meeting(workspace.group)
    factories.create_group_role(workspace.group, workspace.marc, "expert")
    roles.end(row=workspace.member, on=in_days(1))
    assert Invitee.objects.filter(meeting=meeting, person=workspace.marc).exists()
    assert not get_group_emails(workspace.marc, "invitation_withdrawn")


def test_role_correction_uninvites_and_group_closure_cancels_meeting(workspace):
    meeting = create_planned_meeting(workspace.group)
    roles.correct(
        row=workspace.member, role="member", start_on=workspace.member.start_on, end_on=in_days(5),
        organisation=None, decision="",
    )  # fmt: skip
    assert list(meeting.invitees.values_list("person", flat=True)) == [workspace.anne.pk]
    groups.close(group=workspace.group, on=in_days(5))
    meeting.refresh_from_db()
    assert meeting.state == "cancelled"
    assert get_group_emails(workspace.anne, "meeting_cancelled")


def test_answer_link_of_former_member_is_invalid(client, workspace):
    meeting = create_planned_meeting(workspace.group)
    invitee = invitation(meeting, workspace.marc)
    over_since(workspace.member, in_days(0))
    link = MeetingAnswerLink(invitee).path
    assert client.get(link).status_code == 404
    assert client.post(link, {"answer": "on_site"}).status_code == 404
    with pytest.raises(BusinessRuleError, match="retirée"):
        meetings.answer(invitee=invitee, answer="on_site")
    client.force_login(workspace.marc.user)
    assert client.post(f"{meeting_url(meeting)}repondre/", {"answer": "on_site"}).status_code == 404
    assert "Réunion de printemps" not in get_html(client.get("/espace/"))


def test_former_member_gets_no_reminder_or_cancellation_notice(workspace):
    meeting = create_planned_meeting(workspace.group)
    over_since(workspace.member, in_days(0))
    meetings.remind(meeting=meeting)
    meetings.cancel(meeting=meeting, reason="Grève")
    assert not get_group_emails(workspace.marc, "meeting_reminder")
    assert not get_group_emails(workspace.marc, "meeting_cancelled")
    assert get_group_emails(workspace.anne, "meeting_reminder")


def test_former_member_loses_access_to_attended_meeting_but_stays_in_its_attendance(workspace):
    meeting = publish_meeting_minutes(create_planned_meeting(workspace.group))
    roles.end(row=workspace.member, on=in_days(0))
    assert not get_accessible_meetings(workspace.marc.user)
    assert invitation(meeting, workspace.marc).presence == "on_site"


def test_guest_without_role_can_access_meeting_and_minutes(client, workspace):
    draft = create_planned_meeting(workspace.group, convened=False)
    meetings.invite(meeting=draft, person=workspace.paul)
    meetings.convene(meeting=draft)
    roles.end(row=workspace.member, on=in_days(1))
    client.force_login(workspace.paul.user)
    assert client.get(meeting_url(draft)).status_code == 200
    assert client.get(MeetingAnswerLink(invitation(draft, workspace.paul)).path).status_code == 200
    draft.refresh_from_db()
    meeting = publish_meeting_minutes(draft)
    assert client.get(f"/espace/groupes/comptes-rendus/{meeting.pk}/").getvalue().startswith(b"%PDF-")


def test_future_member_can_view_meeting_they_are_invited_to(workspace):
    factories.create_group_role(workspace.group, workspace.paul, start_on=in_days(5))
    meeting = create_planned_meeting(workspace.group)
    assert list(get_accessible_meetings(workspace.paul.user)) == [meeting]


def test_moving_meeting_past_role_end_notifies_that_member(workspace):
    workspace.member.end_on = in_days(20)
    workspace.member.save()
    meeting = create_planned_meeting(workspace.group)
    assert meeting.invitees.filter(person=workspace.marc).exists()
    result = meetings.change(
        meeting=meeting,
        starts_at=meeting.starts_at + timedelta(days=20),
        ends_at=meeting.ends_at + timedelta(days=20),
    )
    assert result.queued_count == 2
    assert not get_group_emails(workspace.marc, "meeting_changed")
    assert len(get_group_emails(workspace.marc, "invitation_withdrawn")) == 1
    assert list(meeting.invitees.values_list("person", flat=True)) == [workspace.anne.pk]


def test_leaving_keeps_invitation_once_meeting_has_started(workspace):
    meeting = move_to_past(create_planned_meeting(workspace.group))
    roles.end(row=workspace.member, on=in_days(-30))
    assert GroupMeeting.objects.get(pk=meeting.pk).invitees.filter(person=workspace.marc).exists()
    assert not get_group_emails(workspace.marc, "invitation_withdrawn")

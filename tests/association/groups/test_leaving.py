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
from tests.association.groups.doing import in_days, messages_to, moved_back, planned, published
from tests.cms.backoffice.forms import shown

pytestmark = pytest.mark.django_db


def meeting_url(meeting):
    return f"/espace/groupes/{meeting.group.slug}/reunions/{meeting.pk}/"


def invitation(meeting, person):
    return Invitee.objects.get(meeting=meeting, person=person)


def over_since(row, day):
    """End a role directly in the database, as an import does, without withdrawing invitations."""
    GroupRole.objects.filter(pk=row.pk).update(end_on=day)


def test_leaving_member_is_uninvited_and_notified(room):
    before = planned(room.group, days=2)
    after = planned(room.group, days=30, title="Réunion d’été")
    roles.end(row=room.member, on=in_days(10))
    assert Invitee.objects.filter(meeting=before, person=room.marc).exists()
    assert not Invitee.objects.filter(meeting=after, person=room.marc).exists()
    assert Invitee.objects.filter(meeting=after, person=room.anne).exists()
    (message,) = messages_to(room.marc, "invitation_withdrawn")
    assert "Réunion d’été" in message.text
    calendar = Calendar.from_ical(bytes(message.attachments.get().content))
    assert calendar["METHOD"] == "CANCEL"
    assert AuditEntry.objects.for_instance(after).filter(action="groups.withdraw_invitation").count() == 1
    meetings.remind(meeting=after)
    meetings.change(meeting=after, place="Salle Neuve")
    meetings.cancel(meeting=after, reason="Grève")
    assert not messages_to(room.marc, "meeting_reminder")
    assert not messages_to(room.marc, "meeting_changed")
    assert not messages_to(room.marc, "meeting_cancelled")


def test_member_with_another_role_stays_invited(room):
    meeting = planned(room.group)
    factories.group_role(room.group, room.marc, "expert")
    roles.end(row=room.member, on=in_days(1))
    assert Invitee.objects.filter(meeting=meeting, person=room.marc).exists()
    assert not messages_to(room.marc, "invitation_withdrawn")


def test_role_correction_uninvites_and_group_closure_cancels_meeting(room):
    meeting = planned(room.group)
    roles.correct(
        row=room.member, role="member", start_on=room.member.start_on, end_on=in_days(5),
        organisation=None, decision="",
    )  # fmt: skip
    assert list(meeting.invitees.values_list("person", flat=True)) == [room.anne.pk]
    groups.close(group=room.group, on=in_days(5))
    meeting.refresh_from_db()
    assert meeting.state == "cancelled"
    assert messages_to(room.anne, "meeting_cancelled")


def test_answer_link_of_former_member_is_invalid(client, room):
    meeting = planned(room.group)
    invitee = invitation(meeting, room.marc)
    over_since(room.member, in_days(0))
    link = MeetingAnswerLink(invitee).path
    assert client.get(link).status_code == 404
    assert client.post(link, {"answer": "on_site"}).status_code == 404
    with pytest.raises(BusinessRuleError, match="retirée"):
        meetings.answer(invitee=invitee, answer="on_site")
    client.force_login(room.marc.user)
    assert client.post(f"{meeting_url(meeting)}repondre/", {"answer": "on_site"}).status_code == 404
    assert "Réunion de printemps" not in shown(client.get("/espace/"))


def test_former_member_gets_no_reminder_or_cancellation_notice(room):
    meeting = planned(room.group)
    over_since(room.member, in_days(0))
    meetings.remind(meeting=meeting)
    meetings.cancel(meeting=meeting, reason="Grève")
    assert not messages_to(room.marc, "meeting_reminder")
    assert not messages_to(room.marc, "meeting_cancelled")
    assert messages_to(room.anne, "meeting_reminder")


def test_former_member_loses_access_to_attended_meeting_but_stays_in_its_attendance(room):
    meeting = published(planned(room.group))
    roles.end(row=room.member, on=in_days(0))
    assert not get_accessible_meetings(room.marc.user)
    assert invitation(meeting, room.marc).presence == "on_site"


def test_guest_without_role_can_access_meeting_and_minutes(client, room):
    draft = planned(room.group, convened=False)
    meetings.invite(meeting=draft, person=room.paul)
    meetings.convene(meeting=draft)
    roles.end(row=room.member, on=in_days(1))
    client.force_login(room.paul.user)
    assert client.get(meeting_url(draft)).status_code == 200
    assert client.get(MeetingAnswerLink(invitation(draft, room.paul)).path).status_code == 200
    draft.refresh_from_db()
    meeting = published(draft)
    assert client.get(f"/espace/groupes/comptes-rendus/{meeting.pk}/").getvalue().startswith(b"%PDF-")


def test_future_member_can_view_meeting_they_are_invited_to(room):
    factories.group_role(room.group, room.paul, start_on=in_days(5))
    meeting = planned(room.group)
    assert list(get_accessible_meetings(room.paul.user)) == [meeting]


def test_moving_meeting_past_role_end_notifies_that_member(room):
    room.member.end_on = in_days(20)
    room.member.save()
    meeting = planned(room.group)
    assert meeting.invitees.filter(person=room.marc).exists()
    result = meetings.change(
        meeting=meeting,
        starts_at=meeting.starts_at + timedelta(days=20),
        ends_at=meeting.ends_at + timedelta(days=20),
    )
    assert result.queued_count == 2
    assert not messages_to(room.marc, "meeting_changed")
    assert len(messages_to(room.marc, "invitation_withdrawn")) == 1
    assert list(meeting.invitees.values_list("person", flat=True)) == [room.anne.pk]


def test_leaving_keeps_invitation_once_meeting_has_started(room):
    meeting = moved_back(planned(room.group))
    roles.end(row=room.member, on=in_days(-30))
    assert GroupMeeting.objects.get(pk=meeting.pk).invitees.filter(person=room.marc).exists()
    assert not messages_to(room.marc, "invitation_withdrawn")

"""Common steps of the tests of group meetings."""

from datetime import timedelta

from django.utils import timezone

from association.groups.file_links import GroupFileLink
from association.groups.models import GroupMeeting, JoinRequest
from association.groups.services import meetings
from association.groups.services.attendance import take_attendance
from association.groups.services.join_requests import JoinDecisionLink
from association.groups.services.minutes import publish_minutes
from cms.mail.models import Message
from tests import factories


def in_days(number):
    return timezone.localdate() + timedelta(days=number)


def create_planned_meeting(group, *, days=10, convened=True, **fields):
    """Create a meeting `days` days from now at the current time of day, convened by default."""
    values = {"title": "Réunion de printemps", "place": "Salle des Essais"} | fields
    meeting = factories.create_group_meeting(group, in_days=days, **values)
    if convened:
        meetings.convene(meeting=meeting)
    return GroupMeeting.objects.select_related("group").get(pk=meeting.pk)


def create_convened_meeting(*last_names, **values):
    """Create a group with members of these names and return a meeting convened for it."""
    group = factories.create_working_group()
    for name in last_names:
        factories.create_group_role(
            group, factories.create_person(last_name=name, email=f"{name.lower()}@chu.invalid")
        )
    return create_planned_meeting(group, **values)


def move_to_past(meeting, days=20):
    """Move a meeting `days` days into the past."""
    for name in ("starts_at", "ends_at"):
        setattr(meeting, name, getattr(meeting, name) - timedelta(days=days))
    meeting.save()
    return meeting


def mark_all_attended(meeting):
    """Move a meeting into the past and record all invitees as present."""
    presences = dict.fromkeys(meeting.invitees.values_list("pk", flat=True), "on_site")
    return take_attendance(meeting=move_to_past(meeting), presences=presences)


def create_held_meeting(*last_names, **values):
    """Create a meeting of a new group that all members attended."""
    return mark_all_attended(create_convened_meeting(*last_names, **values))


def publish_meeting_minutes(meeting):
    """Publish the minutes of a meeting."""
    return publish_minutes(meeting=mark_all_attended(meeting))


def get_group_emails(person, kind=""):
    """Return the group e-mails sent to a person, oldest first."""
    messages = Message.objects.filter(address=person.preferred_email, kind__startswith=f"groups.{kind}")
    return list(messages.order_by("pk"))


def make_join_decision_link():
    """Return the link to the first request to join a group, for the lead of that group."""
    join_request = JoinRequest.objects.earliest("pk")
    return JoinDecisionLink(join_request, join_request.group.roles.filter(role="lead").earliest("pk").person)


def make_minutes_link():
    """Return the link to the first published minutes, for a member of their group."""
    meeting = GroupMeeting.objects.exclude(minutes_version=0).earliest("pk")
    role = meeting.group.roles.active().excluding_guests().earliest("pk")
    return GroupFileLink(meeting.group, role.person, meeting)

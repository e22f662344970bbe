"""The meetings of working groups in « Mon agenda »."""

from datetime import datetime

from association.groups.models import GroupMeeting, Invitee
from association.meetings.emails import get_calendar_event
from association.people.models import Person
from association.people.personal_calendar.sources import register_calendar_source
from cms.mail.calendar import CalendarEvent


@register_calendar_source
def get_group_events(person: Person, since: datetime) -> list[CalendarEvent]:
    """Return the meetings to which the person has a valid invitation."""
    invitations = Invitee.objects.still_valid().filter(person=person)
    meetings = GroupMeeting.objects.filter(
        pk__in=invitations.values("meeting"),
        state__in=(GroupMeeting.State.CONVENED, GroupMeeting.State.HELD),
        ends_at__gt=since,
    )
    return [get_calendar_event(meeting) for meeting in meetings.select_related("group")]

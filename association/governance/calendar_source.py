"""The meetings of governing bodies in « Mon agenda »."""

from datetime import datetime

from association.governance.models import Meeting, Participant
from association.meetings.emails import get_calendar_event
from association.people.models import Person
from association.people.personal_calendar.sources import register_calendar_source
from cms.mail.calendar import CalendarEvent


@register_calendar_source
def get_governance_events(person: Person, since: datetime) -> list[CalendarEvent]:
    """Return the meetings to which the person is convened. A written consultation is not an event."""
    participants = Participant.objects.filter(meeting__ends_at__gt=since).convening(person)
    meetings = (
        Meeting.objects.filter(pk__in=participants.values("meeting"), is_consultation=False)
        .exclude(state__in=(Meeting.State.DRAFT, Meeting.State.CANCELLED))
        .select_related("body")
        .prefetch_related("items")
    )
    return [get_calendar_event(meeting) for meeting in meetings]

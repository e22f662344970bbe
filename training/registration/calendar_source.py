"""Courses and events in « Mon agenda »."""

from datetime import datetime

from association.people.models import Person
from association.people.personal_calendar.sources import register_calendar_source
from cms.mail.calendar import CalendarEvent
from training.catalogue.models import Course, CourseSession
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.invitations import build_day_events


@register_calendar_source
def get_training_events(person: Person, since: datetime) -> list[CalendarEvent]:
    """Return each day of the sessions in which the person has a confirmed seat."""
    registrations = Registration.objects.filter(
        person=person,
        state__in=(State.CONFIRMED, State.ATTENDED, State.ABSENT),
        session__in=CourseSession.objects.not_cancelled().filter(ends_at__gt=since),
    )
    programmes = Course.objects.filter(pk__in=registrations.values("session__course")).signed_programmes()
    events = []
    registrations = registrations.select_related("session__course", "ticket_type")
    for registration in registrations.prefetch_related("session__slots"):
        course = registration.session.course
        programme = programmes.get(course.pk)
        title = programme.title if programme else course.title
        events += build_day_events(registration, title)
    return [event for event in events if event.ends_at > since]

"""The registry of the apps that put events in a person's calendar."""

from collections.abc import Callable, Iterable
from datetime import datetime

from association.people.models import Person
from cms.core.modules import is_available
from cms.mail.calendar import CalendarEvent

#: A source returns a person's events that end after a time, in a constant number of queries. It leaves out
#: drafts and cancelled events: a subscribed calendar removes whatever is no longer in its feed.
CalendarSource = Callable[[Person, datetime], Iterable[CalendarEvent]]

_sources: list[CalendarSource] = []


def register_calendar_source(source: CalendarSource) -> CalendarSource:
    """Register the decorated function. Its events must contain no personal link."""
    _sources.append(source)
    return source


def has_calendar_sources() -> bool:
    """Return whether a module that has dates is on."""
    return any(is_available(source) for source in _sources)


def get_personal_events(person: Person, since: datetime) -> list[CalendarEvent]:
    """Return a person's events that end after a time, soonest first. Whoever has died or left has none."""
    if person.has_departed():
        return []
    events: list[CalendarEvent] = []
    for source in filter(is_available, _sources):
        events.extend(source(person, since))
    return sorted(events, key=lambda event: (event.starts_at, event.uid))

"""The conversion of agenda entries to the events that cms.mail.calendar writes."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from urllib.parse import urljoin

from django.conf import settings
from django.utils import timezone

from cms.mail.calendar import CalendarEvent
from cms.site.pages.agenda.registry import AgendaEntry

#: SEQUENCE is the number of minutes from this time to the last change, so it increases and stays small.
SEQUENCE_EPOCH = datetime(2020, 1, 1, tzinfo=UTC)


def to_calendar_events(entries: Iterable[AgendaEntry]) -> list[CalendarEvent]:
    """Return one calendar event for each sitting of the entries."""
    return [_to_calendar_event(sitting) for entry in entries for sitting in entry.split_by_sitting()]


def _to_calendar_event(entry: AgendaEntry) -> CalendarEvent:
    changed_at = entry.changed_at or timezone.now()
    return CalendarEvent(
        uid=entry.uid,
        summary=entry.title,
        starts_at=entry.starts_at,
        # One entry with a wrong end must not take a whole feed down.
        ends_at=max(entry.starts_at, entry.ends_at, key=datetime.timestamp),
        place=entry.place,
        description=entry.summary,
        url=urljoin(f"{settings.SITE_URL}/", entry.url) if entry.url else "",
        all_day=entry.all_day,
        sequence=max(0, (changed_at - SEQUENCE_EPOCH) // timedelta(minutes=1)),
        cancelled=entry.cancelled,
        changed_at=changed_at,
    )

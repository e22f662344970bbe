"""Calendar events to attach to an e-mail (.ics files, RFC 5545 and RFC 5546)."""

from __future__ import annotations

from datetime import UTC, datetime
from email.utils import parseaddr
from typing import TYPE_CHECKING

from django.conf import settings
from django.utils import timezone

from cms.mail import identity
from cms.mail.services import AttachmentFile

if TYPE_CHECKING:
    from icalendar import vCalAddress


def make_calendar_attachment(
    *,
    uid: str,
    summary: str,
    start: datetime,
    end: datetime,
    place: str = "",
    description: str = "",
    url: str = "",
    sequence: int = 0,
    cancelled: bool = False,
) -> AttachmentFile:
    """Return an .ics attachment that contains one event.

    Args:
        uid: An identifier that never changes for a given event.
        sequence: A number that increases with each change, so that calendars replace their copy.

    Raises:
        ValueError: `start` or `end` is naive, or `end` is before `start`.
    """
    from icalendar import Calendar, Event

    from cms.mail.ical_text import ICalText

    if timezone.is_naive(start) or timezone.is_naive(end) or end < start:
        raise ValueError("an appointment runs from one aware time to a later one")
    method = "CANCEL" if cancelled else "PUBLISH"
    calendar = Calendar()
    calendar.add("prodid", "-//Maillage//FR")
    calendar.add("version", "2.0")
    calendar.add("method", method)
    event = Event()
    event.add("uid", uid)
    event.add("dtstamp", timezone.now().astimezone(UTC))
    event.add("dtstart", start.astimezone(UTC))
    event.add("dtend", end.astimezone(UTC))
    event.add("summary", ICalText(summary))
    event.add("organizer", _make_organizer())
    event.add("sequence", sequence)
    event.add("status", "CANCELLED" if cancelled else "CONFIRMED")
    for name, value in (("location", ICalText(place)), ("description", ICalText(description)), ("url", url)):
        if value:
            event.add(name, value)
    calendar.add_component(event)
    # Without the method parameter, Outlook treats the file as an ordinary attachment (RFC 6047 §2.4).
    return AttachmentFile(
        "rendez-vous.ics", f"text/calendar; method={method}; charset=utf-8", calendar.to_ical()
    )


def _make_organizer() -> vCalAddress:
    """Return the ORGANIZER property, which the PUBLISH and CANCEL methods require (RFC 5546 §3.2)."""
    from icalendar import vCalAddress, vText

    organizer = vCalAddress(f"mailto:{parseaddr(settings.DEFAULT_FROM_EMAIL)[1]}")
    organizer.params["cn"] = vText(identity.get_current_identity().name)
    return organizer

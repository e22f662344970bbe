"""Read the replies that calendars send to a meeting request (RFC 5546 §3.2.3 and §3.2.7)."""

from dataclasses import dataclass
from datetime import datetime
from email import policy
from email.message import Message
from itertools import takewhile
from typing import cast

from django.utils import timezone

from cms.core.cleaners import canonical_email

#: Anybody can write to the mailbox, so no more than this is read of any part.
MAX_PART_BYTES = 100_000
MAX_SUBJECT_LENGTH = 2_000


@dataclass(frozen=True, kw_only=True)
class CalendarReply:
    """What one attendee says of one event. It has no organiser, because Exchange leaves that out.

    Attributes:
        status: The attendee's PARTSTAT, in capitals.
        starts_at: The start of the event, which in a counter-proposal is the one proposed.
    """

    is_counter_proposal: bool
    uid: str
    sequence: int
    attendee: str
    status: str
    comment: str
    sent_at: datetime
    starts_at: datetime | None


def get_part_text(email: Message, *content_types: str) -> str:
    """Return the text of the first part of one of these types, or "". Attached e-mails are not read."""
    for part in takewhile(lambda part: part.get_content_type() != "message/rfc822", email.walk()):
        if part.get_content_type() in content_types:
            content = cast(bytes, part.get_payload(decode=True))[:MAX_PART_BYTES]
            try:
                return content.decode(part.get_content_charset("utf-8"), "replace")
            except LookupError:
                return content.decode("utf-8", "replace")
    return ""


def get_subject(email: Message) -> str:
    """Return the decoded subject of an e-mail, or ""."""
    raw = next((value for name, value in email.raw_items() if name.lower() == "subject"), "")
    return str(policy.default.header_fetch_parse("Subject", raw[:MAX_SUBJECT_LENGTH]))


def parse_reply(email: Message) -> CalendarReply | None:
    """Return the REPLY or COUNTER of an e-mail, or None unless it has one event and one attendee."""
    text = get_part_text(email, "text/calendar", "application/ics")
    if not text:
        return None
    try:
        return _parse_calendar(text)
    except ValueError, KeyError, TypeError:
        return None


def _parse_calendar(text: str) -> CalendarReply | None:
    from icalendar import Calendar, vCalAddress

    # The library may take a string for the path of a file, but never bytes.
    calendar = Calendar.from_ical(text.encode())
    method = str(calendar["method"]).upper()
    [event] = calendar.walk("VEVENT")
    attendee = event["attendee"]
    if method not in ("REPLY", "COUNTER") or not isinstance(attendee, vCalAddress):
        return None
    # Exchange writes a COMMENT, often blank. Google writes a parameter.
    comment = event.get("comment") or attendee.params.get("x-response-comment", "")
    now = timezone.now()
    stamped_at = _get_aware_time(event.get("dtstamp")) or now
    return CalendarReply(
        is_counter_proposal=method == "COUNTER",
        uid=str(event["uid"]),
        sequence=int(event.get("sequence", 0)),
        attendee=canonical_email(attendee.lower().removeprefix("mailto:")),
        status=str(attendee.params.get("partstat", "")).upper(),
        comment=str(comment).strip(),
        sent_at=min(stamped_at, now),
        starts_at=_get_aware_time(event.get("dtstart")),
    )


def _get_aware_time(value: object) -> datetime | None:
    moment = getattr(value, "dt", None)
    return moment if isinstance(moment, datetime) and timezone.is_aware(moment) else None

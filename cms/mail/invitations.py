"""Meeting requests sent by e-mail (RFC 6047): pass an Invitation to `queue_email()`.

The outbox remembers what each mailbox was last sent about an event. An update thus keeps its ORGANIZER and
never lowers its SEQUENCE, and a reply can be checked against it (calendar_replies.py). That memory lasts as
long as sent e-mails are kept.

A shared mailbox keeps a meeting while anybody who uses it is invited. After a change of address, the former
mailbox keeps its outdated event, because it may have become somebody else's. Without a mailbox for replies, a
calendar still answers the first ORGANIZER after that person has left.
"""

from dataclasses import dataclass, replace
from datetime import datetime
from email.utils import parseaddr
from typing import NamedTuple, cast

from django.conf import settings
from django.db.models import Model, QuerySet

from cms.core.cleaners import canonical_email
from cms.mail.calendar import CalendarEvent, CalendarUser, ParticipationStatus, build_meeting_request
from cms.mail.identity import get_current_identity
from cms.mail.models import Message, State, get_reference
from cms.mail.rules import to_envelope_address
from cms.security.keys import make_stable_hash


@dataclass(frozen=True, kw_only=True)
class Invitation:
    """An event to add to, update in or remove from the calendar of an e-mail's recipient.

    Attributes:
        organiser: The person who reads the replies.
        status: The answer that the recipient has given, if it still stands.
        record: The row that takes the recipient's answer, if a reply can give it.
        sets_reply_to: False if the organiser must not see the e-mail's links, which a direct reply quotes.
    """

    event: CalendarEvent
    organiser: CalendarUser
    attendee_name: str = ""
    status: ParticipationStatus = ParticipationStatus.NEEDS_ACTION
    record: Model | None = None
    sets_reply_to: bool = True


class MeetingRequest(NamedTuple):
    """The calendar part of one e-mail, and the values of Message.invitation_key and Message.invitation."""

    content_type: str
    content: bytes
    key: str
    details: dict[str, object]


def get_network_organiser(email: str = "") -> CalendarUser:
    """Return the network as an organiser, at the given address or else at its contact address."""
    identity = get_current_identity()
    return CalendarUser(identity.name, email or identity.email or _get_site_address())


def make_invitation_key(uid: str, address: str) -> str:
    """Return the secret that identifies the invitation of one mailbox to one event."""
    return make_stable_hash("invitation", f"{uid} {canonical_email(address)}")


def get_invitation_messages(key: str) -> QuerySet[Message]:
    """Return the e-mails that carried one event to one mailbox, latest first."""
    return Message.objects.filter(invitation_key=key).defer("text", "html").order_by("-pk")


def is_up_to_date(event: CalendarEvent, address: str) -> bool:
    """Return whether a mailbox was last sent an event with its present time, place, link and status."""
    latest = get_invitation_messages(make_invitation_key(event.uid, address)).first()
    if latest is None or latest.state in (State.REJECTED, State.CANCELLED):
        return False
    return bool(latest.invitation["digest"] == _make_digest(event))


def get_announced_times(uid: str, address: str) -> tuple[datetime, datetime] | None:
    """Return the start and the end that a mailbox was last sent for an event, or None if they are unknown.

    An e-mail that was cancelled or refused told nothing.
    """
    messages = get_invitation_messages(make_invitation_key(uid, address))
    told = messages.exclude(state__in=(State.REJECTED, State.CANCELLED))
    details = told.values_list("invitation", flat=True).first() or {}
    if "starts_at" not in details:
        return None
    return datetime.fromisoformat(details["starts_at"]), datetime.fromisoformat(details["ends_at"])


def prepare_meeting_request(invitation: Invitation, address: str) -> MeetingRequest:
    """Write an invitation for an address, as an update of whatever it was sent about the same event."""
    event = invitation.event
    key = make_invitation_key(event.uid, address)
    previous = get_invitation_messages(key).values_list("invitation", flat=True).first() or {}
    sequence = _get_next_sequence(event, previous)
    organiser = CalendarUser(*previous.get("organiser", ("", "")))
    if not to_envelope_address(organiser.email):  # This is the first e-mail, or the organiser was erased.
        organiser = _choose_organiser(invitation.organiser, address, key)
    content = build_meeting_request(
        replace(event, sequence=sequence),
        organiser=organiser,
        attendee=CalendarUser(invitation.attendee_name, address),
        status=invitation.status,
    )
    details = {
        "uid": event.uid,
        "method": event.method,
        "sequence": sequence,
        "event_sequence": event.sequence,
        "digest": _make_digest(event),
        "starts_at": event.starts_at.isoformat(),
        "ends_at": event.ends_at.isoformat(),
        "organiser": list(organiser),
        "forward_to": invitation.organiser.email,
        "record": get_reference(invitation.record) if invitation.record else "",
    }
    # Without the method parameter, Outlook treats the file as an ordinary attachment (RFC 6047 §2.4).
    return MeetingRequest(f"text/calendar; method={event.method}; charset=utf-8", content, key, details)


def _get_next_sequence(event: CalendarEvent, previous: dict) -> int:
    """Return the SEQUENCE for one mailbox. It exceeds the event's for somebody who left and returned."""
    if not previous:
        return event.sequence
    sequence: int = previous["sequence"]
    if previous["digest"] != _make_digest(event) or previous["event_sequence"] != event.sequence:
        sequence += 1
    return max(sequence, event.sequence)


def _choose_organiser(organiser: CalendarUser, address: str, key: str) -> CalendarUser:
    """Return the ORGANIZER of a new invitation, to whose address calendars send their replies."""
    if settings.NEWSLETTER_BOUNCE_MAILBOX:
        mailbox = cast(str, to_envelope_address(settings.NEWSLETTER_BOUNCE_ADDRESS))
        local_part, _, domain = mailbox.rpartition("@")
        return CalendarUser(organiser.name, f"{local_part}+agenda.{key}@{domain}")
    if canonical_email(organiser.email) == address:
        # A calendar does not add a request that names its owner as the organiser.
        return get_network_organiser(_get_site_address())
    return organiser


def _get_site_address() -> str:
    return parseaddr(settings.DEFAULT_FROM_EMAIL)[1]


def _make_digest(event: CalendarEvent) -> str:
    if event.cancelled:
        return ""
    values = (event.starts_at.timestamp(), event.ends_at.timestamp(), event.place, event.url)
    return make_stable_hash("invitation.event", repr(values))

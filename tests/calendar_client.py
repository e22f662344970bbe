"""A strict calendar client, which applies meeting requests and answers them (RFC 5546 and RFC 6047)."""

from dataclasses import dataclass
from datetime import datetime
from email import message_from_bytes, policy
from email.message import EmailMessage

from django.utils import timezone
from icalendar import Calendar, Event

from cms.mail import bounces
from cms.mail.message_queue import compose_message
from cms.mail.models import Message, State


@dataclass(frozen=True)
class Appointment:
    uid: str
    summary: str
    starts_at: datetime
    ends_at: datetime
    place: str
    url: str
    description: str
    sequence: int
    organiser: str
    status: str
    cancelled: bool

    @property
    def significant_values(self):
        return self.starts_at, self.ends_at, self.place, self.cancelled


class CalendarClient:
    """The calendar of one mailbox. It fails on anything that a real client might ignore or duplicate."""

    def __init__(self, address):
        self.address = address
        self.by_uid = {}

    @classmethod
    def from_outbox(cls, address):
        """Return the calendar that results from all the e-mails queued for an address."""
        client = cls(address)
        messages = Message.objects.filter(address=address)
        for message in messages.exclude(state__in=(State.CANCELLED, State.REJECTED)).order_by("pk"):
            client.receive(compose_message(message))
        return client

    @property
    def events(self):
        """The appointments that are not cancelled, soonest first."""
        events = [event for event in self.by_uid.values() if not event.cancelled]
        return sorted(events, key=lambda event: event.starts_at)

    def receive(self, email):
        """Apply an e-mail, raw or parsed. As in Outlook, only a calendar among its alternatives counts."""
        if isinstance(email, bytes):
            email = message_from_bytes(email)
        parts = [
            part
            for parent in email.walk()
            if parent.get_content_type() == "multipart/alternative"
            for part in parent.get_payload()
            if part.get_content_type() == "text/calendar"
        ]
        if not parts:
            return
        [part] = parts
        calendar = Calendar.from_ical(part.get_payload(decode=True))
        assert part.get_param("method") == calendar["method"]
        event = self._read(calendar)
        if known := self.by_uid.get(event.uid):
            assert event.organiser == known.organiser, "the organiser changed"
            assert event.sequence >= known.sequence, "the sequence went down"
            if event.significant_values != known.significant_values and not (
                event.cancelled and known.cancelled
            ):
                assert event.sequence > known.sequence, "a change needs a higher sequence"
        self.by_uid[event.uid] = event

    def _read(self, calendar):
        [event] = calendar.walk("VEVENT")
        assert (calendar["method"], event["status"]) in (("REQUEST", "CONFIRMED"), ("CANCEL", "CANCELLED"))
        assert event["attendee"] == f"mailto:{self.address}"
        assert event["organizer"] != event["attendee"]
        assert "dtstamp" in event
        return Appointment(
            uid=str(event["uid"]),
            summary=str(event["summary"]),
            starts_at=event["dtstart"].dt,
            ends_at=event["dtend"].dt,
            place=str(event.get("location", "")),
            url=str(event.get("url", "")),
            description=str(event.get("description", "")),
            sequence=int(event["sequence"]),
            organiser=event["organizer"].removeprefix("mailto:"),
            status=event["attendee"].params["partstat"],
            cancelled=calendar["method"] == "CANCEL",
        )

    def reply(self, appointment, status, *, method="REPLY", comment="", sent_at=None):
        """Return the raw e-mail that answers an appointment with a status such as "ACCEPTED"."""
        event = Event()
        event.add("uid", appointment.uid)
        event.add("sequence", appointment.sequence)
        event.add("dtstamp", sent_at or timezone.now())
        event.add("dtstart", appointment.starts_at)
        event.add("attendee", f"mailto:{self.address}", parameters={"partstat": status})
        if comment:
            event.add("comment", comment)
        calendar = Calendar()
        calendar.add("method", method)
        calendar.add_component(event)
        email = EmailMessage(policy.SMTP)
        email["From"] = self.address
        email["To"] = appointment.organiser
        email["Subject"] = appointment.summary
        email.set_content(comment)
        email.add_alternative(calendar.to_ical().decode(), subtype="calendar", params={"method": method})
        return email.as_bytes()


def use_mailbox(settings):
    settings.NEWSLETTER_BOUNCE_ADDRESS = "retours@reseau.invalid"
    settings.NEWSLETTER_BOUNCE_MAILBOX = "imap://retours@reseau.invalid/INBOX"


def send_reply(address, status, **options):
    """Answer the only appointment of an address, and have the site read the answer."""
    client = CalendarClient.from_outbox(address)
    [appointment] = client.events
    assert bounces.record_reply(client.reply(appointment, status, **options))


def get_forwards():
    return Message.objects.filter(kind="outbox.invitation_reply")

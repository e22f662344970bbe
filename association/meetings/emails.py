"""The content that all e-mails about a meeting share, and the result of sending them to the invitees."""

from dataclasses import dataclass, field

from association.meetings.models import BaseMeeting
from association.meetings.schedule import Slot, format_meeting_place, format_meeting_time
from cms.core.absolute_urls import get_original_host
from cms.core.french import french_date
from cms.mail.calendar import CalendarEvent, CalendarUser
from cms.mail.counts import describe_email_count
from cms.mail.invitations import get_announced_times, get_network_organiser


def get_email_context(meeting: BaseMeeting) -> dict:
    """Return the template variables that say when and where a meeting is held."""
    return {
        "meeting": meeting,
        "day": french_date(meeting.day, "j F Y"),
        "when": format_meeting_time(meeting),
        "where": format_meeting_place(meeting),
    }


def get_outdated_slot(meeting: BaseMeeting, address: str, *, default: Slot | None = None) -> Slot | None:
    """Return the date that a mailbox last heard for a meeting, or None if that date still holds.

    Args:
        default: The date before the change under way, for a mailbox of which the outbox remembers none.
    """
    times = get_announced_times(get_calendar_event(meeting).uid, address)
    heard = Slot(*times) if times else default
    return None if heard == Slot(meeting.starts_at, meeting.ends_at) else heard


def get_outdated_context(meeting: BaseMeeting, address: str, *, default: Slot | None = None) -> dict:
    """Return the template variables that name the date that a mailbox last heard, if it is outdated."""
    heard = get_outdated_slot(meeting, address, default=default)
    if heard is None:
        return {}
    return {
        "heard_day": french_date(heard.starts_at, "j F Y"),
        "heard_short_day": french_date(heard.starts_at, "j F"),
        "heard_when": format_meeting_time(heard),
    }


def get_organiser(meeting: BaseMeeting) -> CalendarUser:
    """Return who reads the replies about a meeting: whoever set it up, or else the network."""
    user = meeting.created_by
    if user is None or not user.is_active:
        return get_network_organiser()
    return CalendarUser(user.get_full_name(), user.email)


def get_calendar_event(meeting: BaseMeeting, *, withdrawn: bool = False) -> CalendarEvent:
    """Return a meeting as an event. Its UID never changes, so that calendars replace the former one.

    Args:
        withdrawn: Remove the meeting from the recipient's calendar, although it is not cancelled.
    """
    return CalendarEvent(
        uid=f"{meeting.calendar_uid_prefix}-{meeting.pk}@{get_original_host()}",
        summary=meeting.calendar_summary,
        starts_at=meeting.starts_at,
        ends_at=meeting.ends_at,
        place=meeting.place or meeting.link,
        description=meeting.calendar_description,
        url=meeting.link,
        sequence=meeting.sequence,
        cancelled=withdrawn or meeting.state == meeting.State.CANCELLED,
        changed_at=meeting.updated_at,
    )


@dataclass
class NotificationResult:
    """The result of e-mailing the invitees of a meeting. `queued_count` is the number of e-mails queued."""

    meeting: BaseMeeting
    queued_count: int = 0
    #: The people who have no e-mail address and must be contacted another way.
    without_email: list = field(default_factory=list)

    def __bool__(self) -> bool:
        """Return whether there was anybody to notify, by e-mail or another way."""
        return bool(self.queued_count or self.without_email)

    def __add__(self, other: NotificationResult) -> NotificationResult:
        return NotificationResult(
            self.meeting, self.queued_count + other.queued_count, self.without_email + other.without_email
        )

    def __str__(self) -> str:
        text = describe_email_count(self.queued_count)
        if self.without_email:
            names = ", ".join(str(person) for person in self.without_email)
            text += f" ; sans adresse e-mail, à prévenir autrement : {names}"
        return text

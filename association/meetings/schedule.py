"""The date, times and place of a meeting: conversion from and to form values, and French formatting."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta
from typing import TYPE_CHECKING, NamedTuple

from django.core.exceptions import ValidationError
from django.utils import timezone

from cms.core.dated import today
from cms.core.french import format_time_zone_note, french_date, french_time

if TYPE_CHECKING:
    from association.meetings.models import BaseMeeting


#: A meeting that ends after midnight lasts at most this long. A longer one is a mistyped hour.
MAX_OVERNIGHT_DURATION = timedelta(hours=10)


class Slot(NamedTuple):
    """A date and times proposed for a meeting."""

    starts_at: datetime
    ends_at: datetime

    @property
    def key(self) -> str:
        """What names the slot in the answers to a poll: its start and its end, in Unix time."""
        return f"{self.starts_at.timestamp():.0f}-{self.ends_at.timestamp():.0f}"


def format_long_date(moment: date | datetime) -> str:
    """Format a date in French with its weekday: « jeudi 12 mars 2026 », « dimanche 1er mars 2026 »."""
    return french_date(moment, "l j F Y")


def make_slot(day: date, begins: time, ends: time) -> Slot:
    """Return the start and end of a meeting from the hours typed in a form.

    An evening meeting may end after midnight, within MAX_OVERNIGHT_DURATION.

    Raises:
        ValidationError: The meeting would end before it starts.
    """
    slot = make_datetime_range(day, begins, ends)
    duration = slot.ends_at - slot.starts_at
    if duration <= timedelta(0) or (ends <= begins and duration > MAX_OVERNIGHT_DURATION):
        raise ValidationError(
            f"Une réunion qui commence à {french_time(slot.starts_at)} ne peut pas finir à "
            f"{french_time(slot.ends_at)} : vérifiez ces heures."
        )
    return slot


def make_datetime_range(day: date, begins: time, ends: time) -> Slot:
    """Return the start and the end of a meeting as aware local datetimes.

    An end time that is not after the start time is on the next day.
    """
    end_day = day if ends > begins else day + timedelta(days=1)
    return Slot(_make_local_datetime(day, begins), _make_local_datetime(end_day, ends))


def _make_local_datetime(day: date, hour: time) -> datetime:
    """Combine a date and a time into an aware local datetime.

    The round trip through UTC turns 02:30, on the night when daylight saving time skips it, into 03:30. The
    value that is compared is then the one that is saved.
    """
    return timezone.localtime(timezone.make_aware(datetime.combine(day, hour)).astimezone(UTC))


def format_meeting_time(meeting: BaseMeeting | Slot) -> str:
    """Format the date and times of a meeting, followed by the time zone if it can be attended remotely."""
    return format_date_and_hours(meeting) + format_time_zone_note(getattr(meeting, "is_remote", False))


def format_date_and_hours(meeting: BaseMeeting | Slot) -> str:
    """Format the date and times of a meeting in French: « jeudi 12 mars 2026, de 18 h à 20 h »."""
    start = meeting.starts_at
    end = meeting.ends_at
    if getattr(meeting, "is_consultation", False):  # Training sessions and events are formatted here too.
        if getattr(meeting, "closed_at", None):  # It may have closed before its deadline.
            return f"vote clos le {format_long_date(end)}"
        return f"jusqu’au {format_long_date(end)} inclus"
    if timezone.localdate(start) == timezone.localdate(end):
        return f"{format_long_date(start)}, de {french_time(start)} à {french_time(end)}"
    return (
        f"du {format_long_date(start)}, {french_time(start)}, au {format_long_date(end)}, {french_time(end)}"
    )


def format_meeting_place(meeting: BaseMeeting) -> str:
    """Format a meeting's place: « Salle Garonne », « Salle Garonne, ou à distance » or « À distance »."""
    if meeting.is_consultation:
        return "Consultation écrite"
    if meeting.mode == "remote":
        return "À distance"
    place = meeting.place or "Lieu à préciser"
    return place if meeting.mode == "on_site" else f"{place}, ou à distance"


def choose_deadline(needed_on: date) -> date:
    """Return the default deadline of an answer: in a week, or the eve of the day when it is needed."""
    return max(today(), min(today() + timedelta(weeks=1), needed_on - timedelta(days=1)))

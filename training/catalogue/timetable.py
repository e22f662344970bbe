"""Formatting of a session's days, hours and venues, shared by pages, e-mails, calendars and documents."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from decimal import Decimal
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from association.meetings.schedule import format_date_and_hours, format_meeting_time
from cms.core.french import format_list, french_date

if TYPE_CHECKING:
    from training.catalogue.models.slots import SessionSlot
    from training.catalogue.models.venues import Venue


#: Two half-days of the same day with a longer break, such as a morning and an evening, are listed separately.
MAX_BREAK_DURATION = timedelta(hours=3)


@dataclass(frozen=True)
class Sitting:
    """Consecutive half-days (`slots`) of a session, held on the same day at the same venue."""

    slots: tuple
    #: Whether the reader has a remote ticket or an on-site one. None if they may attend either way.
    attends_remotely: bool | None = None

    @property
    def day(self) -> date:
        return self.slots[0].day

    @property
    def starts_at(self) -> datetime:
        return self.slots[0].starts_at

    @property
    def ends_at(self) -> datetime:
        return self.slots[-1].ends_at

    @property
    def venue(self) -> Venue:
        return self.slots[0].venue

    @property
    def place(self) -> str:
        return self.venue.describe_location(self.attends_remotely)

    @property
    def is_spent_in_room(self) -> bool:
        """Whether it is hybrid and the reader has an on-site ticket, so that they need no link."""
        return self.attends_remotely is False and self.venue.modality == self.venue.Modality.HYBRID

    @property
    def is_remote(self) -> bool:
        return self.venue.is_remote and not self.is_spent_in_room

    @property
    def trainers(self) -> list[str]:
        """The names of the trainers explicitly assigned to its half-days."""
        return list(dict.fromkeys(str(trainer) for slot in self.slots for trainer in slot.trainers.all()))

    def is_continued_by(self, slot: SessionSlot) -> bool:
        near = self.day == slot.day and slot.starts_at - self.ends_at <= MAX_BREAK_DURATION
        return near and self.place == slot.venue.location_display


class Timetable(NamedTuple):
    """The schedule of a session, as French text.

    Attributes:
        days: One line per sitting.
        place: The venue common to all sittings. Empty if each line gives its own.
    """

    days: list[str]
    place: str

    @property
    def lines(self) -> list[str]:
        return [*self.days, self.place] if self.place else self.days


def group_into_sittings(slots: Iterable[SessionSlot]) -> list[Sitting]:
    """Group half-days by day and venue, in chronological order."""
    sittings: list[Sitting] = []
    for slot in sorted(slots, key=lambda slot: (slot.day, slot.start)):
        if sittings and sittings[-1].is_continued_by(slot):
            sittings[-1] = Sitting((*sittings[-1].slots, slot))
        else:
            sittings.append(Sitting((slot,)))
    return sittings


def count_hours(slots: Iterable) -> Decimal:
    """Return the total length of some half-days in hours, rounded to the quarter of an hour."""
    seconds = sum(int((slot.ends_at - slot.starts_at).total_seconds()) for slot in slots)
    return (Decimal(seconds) / 900).to_integral_value() / 4


def get_attended_timetable(
    slots: Iterable, attended: Collection, attends_remotely: bool | None = None
) -> Timetable:
    """Return the timetable of the half-days that a person attended. No line spans a half-day they missed.

    Args:
        slots: All the half-days of the session.
        attended: Those among them that the person attended.
        attends_remotely: See `Sitting`.
    """
    runs = groupby(sorted(slots, key=lambda slot: slot.starts_at), key=lambda slot: slot in attended)
    sittings = [sitting for present, run in runs if present for sitting in group_into_sittings(run)]
    return build_timetable(
        [replace(sitting, attends_remotely=attends_remotely) for sitting in sittings],
        with_time_zone=False,
    )


def build_timetable(
    sittings: Sequence[Sitting], *, allowed_names: Collection[str] | None = None, with_time_zone: bool = True
) -> Timetable:
    """Build a timetable with lines such as « jeudi 12 mars 2026, de 9 h à 17 h ».

    Args:
        allowed_names: The only trainer names that may be displayed. None allows all of them.
        with_time_zone: Whether a remote sitting names the time zone.
    """
    place = get_common_place(sittings)
    days = []
    for sitting in sittings:
        line = format_meeting_time(sitting) if with_time_zone else format_date_and_hours(sitting)
        if trainers := _get_displayed_trainers(sitting, allowed_names):
            line += f", avec {format_list(trainers)}"
        days.append(line if place else f"{line} : {sitting.place}")
    return Timetable(days, place)


def _get_displayed_trainers(sitting: Sitting, allowed_names: Collection[str] | None) -> list[str]:
    """Return the trainer names to display. No query is made if no name is allowed."""
    if allowed_names is None:
        return sitting.trainers
    return [name for name in sitting.trainers if name in allowed_names] if allowed_names else []


def get_common_place(sittings: Iterable[Sitting]) -> str:
    """Return the venue shared by all the sittings, or an empty string if they differ."""
    places = {sitting.place for sitting in sittings}
    return places.pop() if len(places) == 1 else ""


def format_sitting_days(sittings: Iterable[Sitting]) -> str:
    """Format the days, as in « 28 et 29 janvier 2027 » or « 28 janvier et 4 février 2027 »."""
    days = list(dict.fromkeys(sitting.day for sitting in sittings))
    years = len({day.year for day in days})
    labels = []
    for _, month in groupby(days, key=lambda day: (day.year, day.month)):
        *first, last = month
        labels += [str(day.day) for day in first]
        labels.append(french_date(last, "j F Y" if years > 1 else "j F"))
    text = format_list(labels)
    return text if years > 1 else f"{text} {days[0].year}"


def format_towns(sittings: Iterable[Sitting]) -> str:
    """List the towns, as in « Albi, Rodez ». A sitting without a town shows its modality instead."""
    names = [sitting.venue.city or sitting.venue.get_modality_display() for sitting in sittings]
    return ", ".join(dict.fromkeys(names))

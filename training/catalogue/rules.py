"""The business rules of the catalogue. They use neither the database nor the clock."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from html.parser import HTMLParser
from typing import NamedTuple

from django.db.models import TextChoices

from cms.core.rich_text import flatten_scripts

# Half-days, the unit in which attendance is recorded and signed.

#: A longer slot must be split into two half-days, because attendance is signed for each half-day.
MAX_SLOT_DURATION = timedelta(hours=5)
LUNCH_BREAK = time(12, 30), time(13, 30)


class Slot(NamedTuple):
    day: date
    start: time
    end: time


def get_slot_duration(slot: Slot) -> timedelta:
    """Return the duration of a slot, which is negative if it ends before it starts."""
    return datetime.combine(slot.day, slot.end) - datetime.combine(slot.day, slot.start)


def split_into_slots(period: Slot) -> list[Slot]:
    """Split the hours of one day into valid half-days. A long day that spans lunch stops for it."""
    if (duration := get_slot_duration(period)) <= MAX_SLOT_DURATION:
        return [period]
    pause, resume = LUNCH_BREAK
    if not (period.start < pause and resume < period.end):
        middle = datetime.combine(period.day, period.start) + duration / 2
        pause = resume = middle.time().replace(second=0, microsecond=0)
    return split_into_slots(period._replace(end=pause)) + split_into_slots(period._replace(start=resume))


def merge_into_periods(slots: Iterable[Slot]) -> list[Slot]:
    """Return the hours of each day, from the start of its first slot to the end of its last."""
    periods: dict[date, Slot] = {}
    for slot in sorted(slots):
        periods[slot.day] = periods.get(slot.day, slot)._replace(end=slot.end)
    return list(periods.values())


def is_within(periods: Sequence[Slot], start: time, end: time | None, day_rank: int | None = None) -> bool:
    """Return whether some hours fit in the day of that rank, counted from 1, or else in any of the days."""
    days = periods[day_rank - 1 : day_rank] if day_rank else periods
    return any(period.start <= start and (end or start) <= period.end for period in days)


def get_slots_error(slots: Sequence[Slot]) -> str:
    """Return a French error message for the slots of a session, or an empty string if they are valid.

    Each slot must end after it starts and last at most five hours. Slots must not overlap.
    """
    for slot in slots:
        if get_slot_duration(slot) <= timedelta(0):
            return f"Le créneau du {slot.day:%d/%m/%Y} finit avant de commencer."
        if get_slot_duration(slot) > MAX_SLOT_DURATION:
            return (
                f"Le {slot.day:%d/%m/%Y}, ce créneau dure plus de cinq heures : divisez-le en deux "
                "demi-journées, chacune avec son émargement."
            )
    ordered = sorted(slots)
    for before, after in zip(ordered, ordered[1:], strict=False):
        if before.day == after.day and after.start < before.end:
            return f"Deux créneaux du {after.day:%d/%m/%Y} se chevauchent."
    return ""


# Conversion of a course programme to plain text, for documents.


def as_text(html: str) -> str:
    """Convert rich text to plain text. List items start with a dash."""
    reader = _TextExtractor()
    reader.feed(flatten_scripts(html))
    reader.close()
    text = "".join(reader.parts)
    return re.sub(r"\n{3,}", "\n\n", text).strip()


class _TextExtractor(HTMLParser):
    BREAKS = {"p": "\n\n", "h3": "\n\n", "ul": "\n\n", "ol": "\n\n", "li": "\n– ", "br": "\n"}

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.parts: list[str] = []

    def handle_starttag(self, tag: str, attributes: list[tuple[str, str | None]]) -> None:
        self.parts.append(self.BREAKS.get(tag, ""))

    def handle_data(self, data: str) -> None:
        self.parts.append(data)


# The status of a session, computed from its dates and seats.

#: A session has « Quelques places » when the seats left are at most a fifth of its capacity, or at most
#: three.
FEW_SEATS_DIVISOR = 5
MIN_FEW_SEATS_THRESHOLD = 3


class SessionStatus(TextChoices):
    """The status of a session. The labels are those displayed in the back office."""

    CANCELLED = "cancelled", "Annulée"
    UNDATED = "undated", "Date à fixer"
    PAST = "past", "Passée"
    UNDER_WAY = "under_way", "En cours"
    CLOSED = "closed", "Inscriptions closes"
    OPENS_LATER = "opens_later", "Pas encore ouverte"
    FULL = "full", "Complète"
    FEW_PLACES = "few_places", "Quelques places"
    OPEN = "open", "Ouverte"

    @property
    def accepts_registrations(self) -> bool:
        """Whether people can register, if only on the waiting list."""
        return self in (SessionStatus.OPEN, SessionStatus.FEW_PLACES, SessionStatus.FULL)


@dataclass(frozen=True)
class SessionStatusInputs:
    """The values that determine a session's status. Datetimes are timezone-aware.

    Attributes:
        closes_at: When registration closes (exclusive). None means when the session starts.
        capacity: The number of seats. None means unlimited.
        seats_left: None means unlimited. Tickets may limit a session that has no capacity.
    """

    starts_at: datetime | None
    ends_at: datetime | None
    opens_at: datetime | None = None
    closes_at: datetime | None = None
    capacity: int | None = None
    seats_left: int | None = None
    cancelled: bool = False


def places_left(capacity: int | None, taken: int) -> int | None:
    """Return the number of free seats, never negative, or None if the capacity is unlimited."""
    return None if capacity is None else max(0, capacity - taken)


def format_seats(taken: int, capacity: int | None) -> str:
    """Return « 12 / 20 », or « 12 » if the capacity is unlimited."""
    return str(taken) if capacity is None else f"{taken} / {capacity}"


def get_session_status(facts: SessionStatusInputs, now: datetime) -> SessionStatus:
    """Return the status of a session at a given time. Cancellation comes first, then dates, then seats."""
    if facts.cancelled:
        return SessionStatus.CANCELLED
    if facts.starts_at is None or facts.ends_at is None:
        return SessionStatus.UNDATED
    if now >= facts.ends_at:
        return SessionStatus.PAST
    if now >= facts.starts_at:
        return SessionStatus.UNDER_WAY
    if facts.closes_at and now >= facts.closes_at:
        return SessionStatus.CLOSED
    if facts.opens_at and now < facts.opens_at:
        return SessionStatus.OPENS_LATER
    left = facts.seats_left
    if left is None:
        return SessionStatus.OPEN
    if left == 0:
        return SessionStatus.FULL
    few_seats = max(MIN_FEW_SEATS_THRESHOLD, (facts.capacity or 0) // FEW_SEATS_DIVISOR)
    return SessionStatus.FEW_PLACES if left <= few_seats else SessionStatus.OPEN

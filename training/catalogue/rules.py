"""The business rules of the catalogue. They use neither the database nor the clock."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from html import escape
from html.parser import HTMLParser
from typing import NamedTuple

from django.db.models import TextChoices

from cms.core.rich_text import flatten_scripts

# Comparison of a record with a spreadsheet row.


def get_changed_values(current: Mapping[str, object], imported: Mapping[str, object]) -> dict[str, list]:
    """Return {field name: [current value, imported value]} for the values that differ.

    Both arguments hold JSON-serialisable values, in the format of staged import rows.
    """
    return {
        name: [current[name], new]
        for name, new in imported.items()
        if not _is_same_value(name, new, current[name])
    }


def _is_same_value(name: str, new: object, current: object) -> bool:
    """Compare two values, ignoring the non-breaking spaces and blank lines that a cell does not preserve."""
    if not (isinstance(new, str) and isinstance(current, str)):
        return new == current
    if name == "code":
        return new.casefold() == current.casefold()
    return _split_words(new) == _split_words(current)


def _split_words(text: str) -> list[list[str]]:
    return [words for line in text.splitlines() if (words := line.split())]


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


# Conversion of a course programme between rich text and a spreadsheet cell. A cell is plain text, so its
# content is always escaped. Headings, lists and links, which a cell cannot hold, are lost only if the text
# itself is changed.

PARAGRAPH_BREAK_PATTERN = re.compile(r"\n[^\S\n]*\n\s*")
#: Matches any tag that text_to_html() does not produce, and that therefore comes from the rich text editor.
FORMATTING_TAG_PATTERN = re.compile(r"<(?!/?(?:p|br)\b)", re.IGNORECASE)


def text_to_html(text: str) -> str:
    """Convert plain text to HTML. A blank line separates paragraphs, and line breaks are preserved."""
    paragraphs = PARAGRAPH_BREAK_PATTERN.split(text.strip()) if text.strip() else []
    return "".join(f"<p>{'<br/>'.join(map(escape, paragraph.splitlines()))}</p>" for paragraph in paragraphs)


def as_text(html: str) -> str:
    """Convert rich text to the plain text that text_to_html() reads. List items start with a dash."""
    reader = _TextExtractor()
    reader.feed(flatten_scripts(html))
    reader.close()
    text = "".join(reader.parts)
    return re.sub(r"\n{3,}", "\n\n", text).strip()


def is_formatted(html: str) -> bool:
    """Return whether rich text contains markup other than paragraphs and line breaks."""
    return bool(FORMATTING_TAG_PATTERN.search(html))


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
FEW_SEATS_DIVISOR, MIN_FEW_SEATS_THRESHOLD = 5, 3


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
        taken: The number of seats taken.
    """

    starts_at: datetime | None
    ends_at: datetime | None
    opens_at: datetime | None = None
    closes_at: datetime | None = None
    capacity: int | None = None
    taken: int = 0
    cancelled: bool = False


def places_left(capacity: int | None, taken: int) -> int | None:
    """Return the number of free seats, never negative, or None if the capacity is unlimited."""
    return None if capacity is None else max(0, capacity - taken)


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
    left = places_left(facts.capacity, facts.taken)
    if facts.capacity is None or left is None:
        return SessionStatus.OPEN
    if left == 0:
        return SessionStatus.FULL
    return (
        SessionStatus.FEW_PLACES
        if left <= max(MIN_FEW_SEATS_THRESHOLD, facts.capacity // FEW_SEATS_DIVISOR)
        else SessionStatus.OPEN
    )

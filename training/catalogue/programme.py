"""The programme of a course as a timetable: its rows and its parallel workshops, by day."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time
from typing import TYPE_CHECKING

from cms.core.french import french_date, french_time
from training.catalogue.rules import as_text

if TYPE_CHECKING:
    from training.catalogue.models import Course, ProgrammeItem
    from training.registration.models import Option


@dataclass
class ProgrammeRow:
    """A talk or a break or, if it has `workshops`, the heading of those that start together."""

    start: time | None
    end: time | None
    title: str
    speakers: str = ""
    room: str = ""
    workshops: list[Option] = field(default_factory=list)

    @property
    def start_display(self) -> str:
        return _format_hour(self.start)

    @property
    def end_display(self) -> str:
        return _format_hour(self.end)

    @property
    def is_bare(self) -> bool:
        """Whether it has only hours and a title, as a break does."""
        return not (self.speakers or self.room or self.workshops)


@dataclass
class ProgrammeDay:
    """The rows of one day. The label is empty for a course of one day."""

    label: str
    rows: list[ProgrammeRow]


def build_programme(
    items: Iterable[ProgrammeItem], workshops: Iterable[Option], days: Sequence[date] = ()
) -> list[ProgrammeDay]:
    """Merge the rows and the workshops of a course in chronological order.

    Workshops go under the bare row of their day that starts at the same time, or else get a row of their own.
    In a course of several days, those without a day take such a row on any day, or else are listed apart.

    Args:
        days: The dates of the session, to name the days. Without them, the days are numbered.
    """
    rows_by_day: dict[int, list[ProgrammeRow]] = defaultdict(list)
    for item in sorted(items, key=lambda item: (item.day or 1, item.start)):
        rows_by_day[item.day or 1].append(
            ProgrammeRow(item.start, item.end, item.title, item.speakers, item.room)
        )
    unplaced = []
    for group in _group_workshops(workshops):
        day = group.workshops[0].day
        ranks = [day] if day else sorted(rows_by_day)
        rows = [row for rank in ranks for row in rows_by_day[rank]]
        heading = next((row for row in rows if row.is_bare and row.start == group.start), None)
        if heading:
            heading.workshops = group.workshops
            heading.end = heading.end or group.end
        elif day:
            rows_by_day[day].append(group)
        else:
            unplaced.append(group)
    if max(rows_by_day, default=1) == 1 and len(days) <= 1:
        rows = _sort_rows(rows_by_day[1] + unplaced)
        return [ProgrammeDay("", rows)] if rows else []
    programme = [
        ProgrammeDay(_name_day(rank, days), _sort_rows(rows_by_day[rank])) for rank in sorted(rows_by_day)
    ]
    return [*programme, ProgrammeDay("Ateliers", unplaced)] if unplaced else programme


def format_programme(course: Course) -> str:
    """Return the programme as plain text for documents: its own text, then a line for each of its rows."""
    lines = [as_text(course.programme).strip()]
    for day in build_programme(course.programme_items.all(), ()):
        lines.append(day.label)
        lines += [f"{row.start_display} : {row.title}" for row in day.rows]
    return "\n".join(line for line in lines if line)


def _group_workshops(workshops: Iterable[Option]) -> list[ProgrammeRow]:
    """Return a row for the workshops of each question that have the same day and hours."""
    groups: dict[tuple, ProgrammeRow] = {}
    for workshop in workshops:
        key = (workshop.question_id, workshop.day, workshop.start, workshop.end)
        row = ProgrammeRow(workshop.start, workshop.end, workshop.question.label)
        groups.setdefault(key, row).workshops.append(workshop)
    return list(groups.values())


def _sort_rows(rows: Iterable[ProgrammeRow]) -> list[ProgrammeRow]:
    return sorted(rows, key=lambda row: row.start or time.max)


def _name_day(rank: int, days: Sequence[date]) -> str:
    return french_date(days[rank - 1], "l j F") if rank <= len(days) else f"Jour {rank}"


def _format_hour(hour: time | None) -> str:
    return french_time(datetime.combine(date.min, hour)) if hour else ""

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

    A workshop has no day of its own. It goes under the first bare row that starts at the same time. Without
    such a row, the workshops of a course of several days are listed apart.

    Args:
        days: The dates of the session, to name the days. Without them, the days are numbered.
    """
    rows_by_day: dict[int, list[ProgrammeRow]] = defaultdict(list)
    for item in sorted(items, key=lambda item: (item.day or 1, item.start)):
        rows_by_day[item.day or 1].append(
            ProgrammeRow(item.start, item.end, item.title, item.speakers, item.room)
        )
    rows = [row for day_rows in rows_by_day.values() for row in day_rows]
    unplaced = []
    for group in _group_workshops(workshops):
        heading = next((row for row in rows if row.is_bare and row.start == group.start), None)
        if heading:
            heading.workshops = group.workshops
            heading.end = heading.end or group.end
        else:
            unplaced.append(group)
    if max(rows_by_day, default=1) == 1 and len(days) <= 1:
        rows = sorted(rows + unplaced, key=lambda row: row.start or time.max)
        return [ProgrammeDay("", rows)] if rows else []
    programme = [ProgrammeDay(_name_day(rank, days), rows) for rank, rows in rows_by_day.items()]
    return [*programme, ProgrammeDay("Ateliers", unplaced)] if unplaced else programme


def format_programme(course: Course) -> str:
    """Return the programme as plain text for documents: its own text, then a line for each of its rows."""
    lines = [as_text(course.programme).strip()]
    for day in build_programme(course.programme_items.all(), ()):
        lines.append(day.label)
        lines += [f"{row.start_display} : {row.title}" for row in day.rows]
    return "\n".join(line for line in lines if line)


def _group_workshops(workshops: Iterable[Option]) -> list[ProgrammeRow]:
    """Return a row for the workshops of each question that have the same hours."""
    groups: dict[tuple, ProgrammeRow] = {}
    for workshop in workshops:
        key = (workshop.question_id, workshop.start, workshop.end)
        row = ProgrammeRow(workshop.start, workshop.end, workshop.question.label)
        groups.setdefault(key, row).workshops.append(workshop)
    return list(groups.values())


def _name_day(rank: int, days: Sequence[date]) -> str:
    return french_date(days[rank - 1], "l j F") if rank <= len(days) else f"Jour {rank}"


def _format_hour(hour: time | None) -> str:
    return french_time(datetime.combine(date.min, hour)) if hour else ""

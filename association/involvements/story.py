"""What the involvements tell of one record to one user: its five lines, its thread, and what it holds.

One light query for each involvement gives the keys and the dates of its rows. Only the rows that are shown
are then loaded, so the number of queries depends on their kinds, and not on the size of the record.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime
from functools import cached_property
from typing import TYPE_CHECKING, Any, NamedTuple

from django.db.models import BooleanField, ExpressionWrapper, Model, QuerySet
from django.urls import reverse
from django.utils import timezone

from association.involvements.presence import find_absent_codes
from association.involvements.registry import (
    Action,
    Involvement,
    Line,
    Reading,
    Sentence,
    Topic,
    get_involvements,
)
from association.involvements.resending import ROW_PARAMETER, find_resend, get_row_key
from cms.core.dated import get_last_day, today

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

#: The time of a row that has only a date. It comes before the other rows of its day.
NO_TIME = datetime.min.replace(tzinfo=UTC)


class Event(NamedTuple):
    """The start or the end of a row, before the row is loaded. Its fields are in the order of the thread."""

    day: date
    moment: datetime
    is_start: bool
    key: Any
    code: str


@dataclass(frozen=True)
class Entry:
    """One entry of the thread."""

    day: date
    involvement: Involvement
    row: Model
    sentence: Sentence


@dataclass(frozen=True)
class Holding:
    """The current rows of one involvement, and what the user may do beside them."""

    involvement: Involvement
    sentences: list[Sentence]
    actions: list[Action]
    #: The number of current rows beyond `Involvement.max_held`.
    unlisted_count: int = 0


class Story:
    """The involvements of a person or an organisation that a user may read."""

    def __init__(self, record: Model, user: User) -> None:
        self.reading = Reading(record, user)
        self.involvements = {
            involvement.code: involvement
            for involvement in get_involvements()
            if involvement.get_paths(self.reading) and involvement.is_readable(self.reading)
        }
        self._dates: dict[str, list[dict[str, Any]]] = {}
        self._loaded: dict[str, dict[Any, Model]] = {}
        self._parts: dict[str, dict[Event, Model]] = {}

    def count_by_topic(self) -> dict[Topic, int]:
        """Return the number of entries of the thread under each topic that has any."""
        counts = Counter(self.involvements[event.code].topic for event in self._events)
        return {topic: counts[topic] for topic in Topic if counts[topic]}

    def get_events(self, topic: Topic | None = None) -> list[Event]:
        """Return the events of the thread, newest first. What has not happened yet is left out."""
        if topic is None:
            return [event for event in self._events if (event.code, event.key) not in self._repeats]
        return [event for event in self._events if self.involvements[event.code].topic == topic]

    def get_entries(self, events: Iterable[Event]) -> list[Entry]:
        """Return the entries of some events, such as one page of `get_events()`."""
        events = list(events)
        keys = defaultdict(set)
        for event in events:
            keys[event.code].add(event.key)
        rows = {code: self._load(self.involvements[code], keys[code]) for code in keys}
        entries = []
        for event in events:
            involvement = self.involvements[event.code]
            row = self._get_parts(involvement).get(event) or rows[event.code].get(event.key)
            if row is None:
                continue  # A colleague has just deleted it.
            describe = involvement.describe if event.is_start else involvement.describe_end
            entries.append(Entry(event.day, involvement, row, describe(row, self.reading)))
        return entries

    def get_lines(self) -> dict[Line, list[str]]:
        """Return the items of each line. A line of which the user may read nothing is left out."""
        items: dict[Line, list[str]] = defaultdict(list)
        for involvement in self.involvements.values():
            if line := involvement.get_line(self.reading):
                rows = self.get_current_rows(involvement)
                items[line] += involvement.summarise(rows, self.reading)
        return {line: items[line] for line in Line if line in items}

    def get_refused_lines(self) -> set[Line]:
        """Return the lines to which an involvement belongs for which the user lacks the permission."""
        lines = {
            involvement.get_line(self.reading)
            for involvement in get_involvements()
            if involvement.get_paths(self.reading)
            and involvement.code not in self.involvements
            and not any(map(self.reading.user.has_perm, involvement.permissions))
        }
        return {line for line in lines if line}

    def get_holdings(self) -> list[Holding]:
        """Return what the record holds today, or will hold, in the order of the topics."""
        holdings = []
        for involvement in sorted(self.involvements.values(), key=_get_topic_rank):
            keys = self._get_current_keys(involvement)
            rows: Iterable[Model]
            if involvement.max_held and len(keys) > involvement.max_held:
                rows = self._select(involvement, keys)[: involvement.max_held]
            else:
                rows = self._load(involvement, keys).values()
            latest = {part.pk: part for part in self._get_parts(involvement).values()} if keys else {}
            sentences = [self._describe_held(involvement, latest.get(row.pk, row)) for row in rows]
            actions = involvement.get_actions(self.reading)
            if sentences or actions:
                holdings.append(Holding(involvement, sentences, actions, len(keys) - len(sentences)))
        return holdings

    def _describe_held(self, involvement: Involvement, row: Model) -> Sentence:
        """Return the sentence of a current row, with « Renvoyer » if its e-mail can be sent again."""
        sentence = involvement.describe(row, self.reading)
        resend = find_resend(involvement) if self.reading.is_person else None
        if resend is None or not (resend.is_allowed(self.reading.user) and resend.is_awaited(row)):
            return sentence
        query = {ROW_PARAMETER: get_row_key(involvement, row)}
        url = reverse("person:resend", args=[self.reading.record.pk], query=query)
        return replace(sentence, actions=[*sentence.actions, Action("Renvoyer", url)])

    def get_current_rows(self, involvement: Involvement) -> list[Model]:
        """Return the current rows of an involvement, in the order of its `prepare()`."""
        return list(self._load(involvement, self._get_current_keys(involvement)).values())

    def _get_current_keys(self, involvement: Involvement) -> set[Any]:
        if involvement.code in self._absent_codes or involvement.get_current_filter() is None:
            return set()
        return {dates["pk"] for dates in self._get_dates(involvement) if dates["is_current_row"]}

    @cached_property
    def _repeats(self) -> set[tuple[str, Any]]:
        return {
            (code, dates["pk"])
            for code, involvement in self.involvements.items()
            if involvement.start
            for dates in self._get_dates(involvement)
            if dates.get("is_repeat")
        }

    @cached_property
    def _absent_codes(self) -> set[str]:
        return find_absent_codes(self.reading)

    def _get_dates(self, involvement: Involvement) -> list[dict[str, Any]]:
        """Read an involvement once, and only when needed: some are neither in a line nor in the thread."""
        if involvement.code not in self._dates:
            self._dates[involvement.code] = self._read_dates(involvement)
        return self._dates[involvement.code]

    def _read_dates(self, involvement: Involvement) -> list[dict[str, Any]]:
        """Return the key and the dates of each row that the user may read, and whether it is current."""
        if involvement.code in self._absent_codes:
            return []
        is_current = involvement.get_current_filter()
        if is_current is None and not involvement.start:
            return []
        rows = involvement.filter_by_record(involvement.get_rows(), self.reading)
        rows = involvement.filter_readable(rows, self.reading.user)
        columns = [name for name in (involvement.start, involvement.end, involvement.recorded_at) if name]
        flags = {}
        if is_current is not None:
            flags["is_current_row"] = ExpressionWrapper(is_current, output_field=BooleanField())
        if is_repeat := involvement.get_repeat_filter():
            flags["is_repeat"] = ExpressionWrapper(is_repeat, output_field=BooleanField())
        return list(rows.order_by().values("pk", *columns, **flags))

    @cached_property
    def _events(self) -> list[Event]:
        last_day = today()
        events = {
            event
            for involvement in self.involvements.values()
            if involvement.start
            for event in self._list_events(involvement)
            if event.day < last_day or (event.is_start and event.day == last_day)
        }
        return sorted(events, reverse=True)

    def _list_events(self, involvement: Involvement) -> list[Event]:
        parts = self._get_parts(involvement)
        split_keys = {event.key for event in parts}
        whole = [dates for dates in self._get_dates(involvement) if dates["pk"] not in split_keys]
        return [*_iter_events(involvement, whole), *parts]

    def _get_parts(self, involvement: Involvement) -> dict[Event, Model]:
        """Return each of `Involvement.get_parts()` under its start and under its end."""
        code = involvement.code
        if code not in self._parts:
            parts = involvement.get_parts(self.reading) if self._get_dates(involvement) else []
            self._parts[code] = {
                Event(day, NO_TIME, is_start, part.pk, code): part
                for part in parts
                for day, is_start in ((part.start_on, True), (part.last_day, False))
                if day
            }
        return self._parts[code]

    def _load(self, involvement: Involvement, keys: set[Any]) -> dict[Any, Model]:
        """Return these rows by key. Those that a line will ask for come with them, in the same query."""
        loaded = self._loaded.get(involvement.code, {})
        if not keys <= loaded.keys():
            line_keys = self._get_current_keys(involvement) if involvement.get_line(self.reading) else set()
            loaded = {row.pk: row for row in self._select(involvement, keys | line_keys)}
            self._loaded[involvement.code] = loaded
        return {key: row for key, row in loaded.items() if key in keys}

    def _select(self, involvement: Involvement, keys: set[Any]) -> QuerySet:
        return involvement.prepare(involvement.get_rows().filter(pk__in=keys), self.reading)


def _get_topic_rank(involvement: Involvement) -> int:
    return list(Topic).index(involvement.topic)


def _iter_events(involvement: Involvement, rows: Iterable[dict[str, Any]]) -> Iterator[Event]:
    zone = timezone.get_current_timezone()
    for row in rows:
        start = row[involvement.start]
        if isinstance(start, datetime):
            yield Event(start.astimezone(zone).date(), start, True, row["pk"], involvement.code)
        elif start:
            moment = row.get(involvement.recorded_at) or NO_TIME
            yield Event(start, moment, True, row["pk"], involvement.code)
        if end := row.get(involvement.end):
            yield Event(get_last_day(end), NO_TIME, False, row["pk"], involvement.code)

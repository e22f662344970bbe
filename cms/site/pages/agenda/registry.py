"""The registry through which apps add their dates to the agenda.

An app registers a source in its agenda_source.py, which is imported when Django starts:

    agenda.register(AgendaSource("trainings", entries=upcoming_trainings, next_change=next_end))

A source must only return public entries.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Self

from django.core.exceptions import ImproperlyConfigured
from django.http import HttpRequest
from django.utils import timezone
from wagtail.images.models import Image

from cms.core.modules import is_available

#: The default limit on the entries read from a source and listed. A longer agenda would be unusable.
MAX_AGENDA_ENTRIES = 200


@dataclass(frozen=True)
class AgendaEntry:
    """One item of the agenda, such as an event or a training session.

    Attributes:
        uid: The iCalendar UID. It must never change.
        starts_at: An aware datetime.
        ends_at: An aware datetime. For an all-day entry, the first and last days are both included.
        url: The URL of the entry's page, relative to the site root.
        kind: The label shown beside the date (« Événement », « Formation »…).
        organiser: The external organiser. Empty means the network.
        is_remote: Whether somebody may attend from elsewhere at a set time, which then names its time zone.
        sittings: The separate time slots, if there are several, each with starts_at, ends_at and place. The
            entry's own place is then their common place, or empty.
        changed_at: The time of the last change (aware), for calendar clients.
    """

    uid: str
    title: str
    starts_at: datetime
    ends_at: datetime
    url: str
    kind: str = "Événement"
    summary: str = ""
    place: str = ""
    audience: str = "everyone"
    organiser: str = ""
    all_day: bool = False
    is_remote: bool = False
    sittings: tuple = ()
    cancelled: bool = False
    changed_at: datetime | None = None
    image: Image | None = None

    @property
    def first_day(self) -> date:
        return timezone.localdate(self.starts_at)

    @property
    def last_day(self) -> date:
        return timezone.localdate(self.ends_at)

    @property
    def is_multi_day(self) -> bool:
        return self.last_day > self.first_day

    def split_by_sitting(self) -> list[Self]:
        """Return one entry per sitting, or else this entry, so that calendars leave the nights free."""
        if not self.sittings:
            return [self]
        return [
            replace(
                self,
                uid=f"{index}-{self.uid}" if index else self.uid,
                starts_at=sitting.starts_at,
                ends_at=sitting.ends_at,
                place=sitting.place,
                sittings=(),
            )
            for index, sitting in enumerate(self.sittings)
        ]


@dataclass(frozen=True)
class AgendaQuery:
    """The criteria that select agenda entries.

    Attributes:
        now: The aware datetime that separates upcoming and ongoing entries from finished ones.
        past: Select the finished entries instead, latest first.
        audiences: The Audience values to include. Empty means all of them.
        theme: The primary key of a Theme to filter by, or None.
        with_training: False leaves out the training sessions, and keeps the events.
    """

    now: datetime
    past: bool = False
    audiences: tuple[str, ...] = ()
    theme: int | None = None
    limit: int = MAX_AGENDA_ENTRIES
    with_training: bool = True


@dataclass(frozen=True)
class AgendaSource:
    """One app's provider of agenda entries.

    Attributes:
        entries: Takes the query and the request (or None), and returns the matching public entries.
        next_change: Takes a time and returns when the next entry ends, or None. Cached pages expire then.
    """

    code: str
    entries: Callable[[AgendaQuery, object], Iterable[AgendaEntry]]
    next_change: Callable[[datetime], datetime | None]


_sources: dict[str, AgendaSource] = {}


def register(source: AgendaSource) -> None:
    """Add a source to the agenda.

    Raises:
        ImproperlyConfigured: Another source has the same code.
    """
    if source.code in _sources:
        raise ImproperlyConfigured(f"Two sources of the agenda are called {source.code}.")
    _sources[source.code] = source


def get_entries(search: AgendaQuery, request: HttpRequest | None = None) -> list[AgendaEntry]:
    """Merge the entries of all sources: soonest first, or latest first for past entries."""
    sources = [source for source in _sources.values() if is_available(source.entries)]
    merged = [entry for source in sources for entry in source.entries(search, request)]
    merged.sort(key=lambda entry: (entry.starts_at, entry.title), reverse=search.past)
    return merged[: search.limit]


def next_change(after: datetime) -> datetime | None:
    """Return the first time after the given one at which an entry of any source ends, or None."""
    end_times = [source.next_change(after) for source in _sources.values()]
    return min((moment for moment in end_times if moment), default=None)

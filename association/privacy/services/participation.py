"""A person's part in the network in plain sentences, on which the answer to a request for access opens."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date, datetime
from html import unescape

from django.utils import timezone
from django.utils.html import conditional_escape, format_html, strip_tags

from association.involvements.registry import Involvement, Reading, Topic, get_all_involvements
from association.people.models import Person, User
from cms.core.dated import today

#: Their texts may be about other people, so they are only in the tables, where staff sort them.
UNSORTED_TOPICS = (Topic.NOTES, Topic.EMAILS, Topic.CHANGES)
#: The tables give the older facts.
MAX_PAST_FACTS = 5


@dataclass(frozen=True)
class Fact:
    text: str
    day: date | None

    @property
    def is_future(self) -> bool:
        return self.day is not None and self.day > today()


@dataclass
class Part:
    """The facts of one involvement, latest first. `older_count` more are left to the tables."""

    label: str
    facts: list[Fact]
    older_count: int = 0


@dataclass
class Participation:
    current: list[Part] = field(default_factory=list)
    past: list[Part] = field(default_factory=list)


def get_participation(person: Person, reader: User) -> Participation:
    """Return what a person holds and has done, whatever module is off and whatever the reader's roles."""
    reading = Reading(person, reader)
    participation = Participation()
    for involvement in get_all_involvements():
        if involvement.person and involvement.topic not in UNSORTED_TOPICS:
            current, past = _read_days(involvement, reading)
            if current:
                participation.current.append(
                    Part(involvement.label, _describe(involvement, reading, current))
                )
            if past:
                latest = sorted(past, key=past.__getitem__, reverse=True)[:MAX_PAST_FACTS]
                facts = _describe(involvement, reading, {pk: past[pk] for pk in latest})
                participation.past.append(Part(involvement.label, facts, len(past) - len(latest)))
    return participation


def _read_days(involvement: Involvement, reading: Reading) -> tuple[dict, dict]:
    """Return {key: first day} for the current rows, and for the others that have a date."""
    rows = involvement.filter_by_record(involvement.get_rows(), reading).order_by()
    days = {}
    if involvement.start:
        days = {pk: _get_day(start) for pk, start in rows.values_list("pk", involvement.start) if start}
    is_current = involvement.get_current_filter()
    keys = [] if is_current is None else rows.filter(is_current).values_list("pk", flat=True)
    current = {pk: days.get(pk) for pk in keys}
    return current, {pk: day for pk, day in days.items() if pk not in current}


def _get_day(start: date) -> date:
    return timezone.localdate(start) if isinstance(start, datetime) else start


def _describe(involvement: Involvement, reading: Reading, days: dict) -> list[Fact]:
    """Return the sentences without their links and details, which are written for staff."""
    facts = []
    for row in involvement.prepare(involvement.get_rows().filter(pk__in=days), reading):
        sentence = involvement.describe(row, reading)
        markup = conditional_escape(sentence.text)
        if sentence.status:  # Without it, an absence or a cancellation would read as a presence.
            markup = format_html("{} ({})", markup, sentence.status)
        facts.append(Fact(unescape(strip_tags(markup)), days[row.pk]))
    return sorted(facts, key=lambda fact: fact.day or date.min, reverse=True)

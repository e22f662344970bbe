"""What the screen says of an event before it is confirmed."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from association.involvements.events import Change
from association.involvements.presence import find_absent_codes
from association.involvements.registry import Reading, Sentence, get_involvements
from association.life_events.backoffice.choices import ROWS_IN_SIGHT, ChoiceList, Group, Line
from association.life_events.models import LifeEvent
from association.life_events.plans import Item, plan_event
from association.life_events.registry import get_event_type
from association.life_events.services import Choices
from cms.core.dated import today
from cms.security.keys import make_signatures

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


@dataclass(frozen=True)
class Unchanged:
    """The rows of one involvement that the event leaves as they are. A long list has only its count."""

    label: str
    count: int
    sentences: Sequence[Sentence]


@dataclass(frozen=True)
class Part:
    """What the event means for one of its records."""

    name: str
    actions: list[Line]
    groups: list[Group]
    unchanged: Sequence[Unchanged]

    @property
    def unchanged_count(self) -> int:
        return sum(kind.count for kind in self.unchanged)


class Preview:
    """The consequences of an unsaved event. They are all read at once, before its transaction is rolled back.

    Attributes:
        digest: It differs if the list has changed, or if the record has had another event since, such as
            this one submitted twice. It is keyed, because the page must not give away the hidden rows.
    """

    def __init__(self, event: LifeEvent, user: User, data: Mapping[str, Any], defaults: Choices) -> None:
        items = plan_event(event, user)
        self.on = event.on
        self.is_planned = event.on > today()
        self.keys = [item.key for item in items]
        self.rows = ChoiceList(items, user, data, defaults=defaults)
        hidden_tasks = [item for item in self.rows.hidden if not item.get_choices(user)]
        tasks = [line for line in self.rows.lines if line.lacks_successor or not line.options]
        self.task_count = len(hidden_tasks) + len(tasks)
        self.told = self.rows.get_told(waits=False)
        self.told_on_the_day = self.rows.get_told(waits=True)
        parts: dict[Any, Part] = {}
        for rank, change in enumerate(get_event_type(event.kind).get_changes(event)):
            if change.record not in parts:
                unchanged = list(_iter_unchanged(change, items, user))
                parts[change.record] = Part(str(change.record), [], [], unchanged)
            parts[change.record].actions.extend(self.rows.actions.get(rank, []))
            parts[change.record].groups.extend(self.rows.groups.get(rank, []))
        self.parts = list(parts.values())
        same_record = LifeEvent.objects.filter(**{event.record._meta.model_name: event.record})
        seen = sorted((item.key, item.usual.code, bool(item.get_choices(user))) for item in items)
        self.digest = make_digest([seen, same_record.count()])

    @property
    def is_silent(self) -> bool:
        """Whether nobody is written to, which cannot be said if some rows are hidden."""
        return not (self.told or self.told_on_the_day or self.rows.hidden)


def make_digest(value: object) -> str:
    """Return a digest under the current key. After a rotation, an open preview is merely shown again."""
    return make_signatures("life_events.preview", repr(value))[0]


def _iter_unchanged(change: Change, items: Collection[Item], user: User) -> Iterator[Unchanged]:
    reading = Reading(change.record, user)
    touched = {(item.involvement_code, item.row.pk) for item in items}
    absent_codes = find_absent_codes(reading)
    for involvement in get_involvements():
        is_present = involvement.get_paths(reading) and involvement.code not in absent_codes
        if not is_present or not involvement.is_readable(reading):
            continue
        is_held = involvement.get_held_filter(change)
        if is_held is None:
            continue
        held = involvement.filter_by_record(involvement.get_rows(), reading).filter(is_held)
        held_ids = involvement.filter_readable(held, user).order_by().values_list("pk", flat=True)
        row_ids = {pk for pk in held_ids if (involvement.code, pk) not in touched}
        if len(row_ids) > ROWS_IN_SIGHT:
            yield Unchanged(involvement.label, len(row_ids), [])
        elif row_ids:
            rows = involvement.prepare(involvement.get_rows().filter(pk__in=row_ids), reading)
            sentences = [involvement.describe(row, reading) for row in rows]
            yield Unchanged(involvement.label, len(row_ids), sentences)

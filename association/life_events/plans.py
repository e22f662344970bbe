"""The plan of an event: its own actions, and each row that its records hold, with the possible outcomes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from django.contrib.auth.models import AnonymousUser
from django.db.models import QuerySet

from association.involvements.events import Change, Outcome
from association.involvements.registry import Involvement, Reading, get_all_involvements
from association.life_events.models import LifeEvent, make_key
from association.life_events.registry import get_event_type
from cms.core.modules import is_permission_available

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


@dataclass(frozen=True)
class Item:
    """A row with the outcomes that it can have. An action of the event has one, and no involvement."""

    part: int
    change: Change
    involvement: Involvement | None
    row: Any
    outcomes: Sequence[Outcome]
    #: See `LifeEvent.is_decided_per_part`.
    is_per_part: bool = False

    @property
    def involvement_code(self) -> str:
        return self.involvement.code if self.involvement else ""

    @property
    def key(self) -> str:
        code = self.outcomes[0].code
        return make_key(self.part, self.involvement_code, self.row.pk, code, is_per_part=self.is_per_part)

    @property
    def usual(self) -> Outcome:
        """The first outcome, unless it needs a successor whom the event does not name."""
        ready = [outcome for outcome in self.outcomes if self.change.successor or not outcome.needs_successor]
        return (ready or self.outcomes)[0]

    def get_choices(self, user: User | None) -> list[Outcome]:
        """Return the outcomes that the user may choose, or none if the row must be left to a colleague."""
        allowed = [outcome for outcome in self.outcomes if is_allowed(outcome, user)]
        return allowed if self.usual in allowed else []


def is_allowed(outcome: Outcome, user: User | None) -> bool:
    return not outcome.permission or (user is not None and user.has_perm(outcome.permission))


def get_reading(change: Change, user: User | None) -> Reading:
    reader: Any = user or AnonymousUser()
    return Reading(change.record, reader)


def get_held_rows(involvement: Involvement, change: Change, reading: Reading) -> QuerySet:
    """Return the rows of an involvement that the record of a change holds, whoever may read them."""
    is_held = involvement.get_held_filter(change)
    if is_held is None or not involvement.get_paths(reading):
        return involvement.model._base_manager.none()
    held = involvement.filter_by_record(involvement.get_rows(), reading).filter(is_held)
    keys = list(held.order_by().values_list("pk", flat=True))
    if not keys:  # Most kinds have no row, and `prepare()` takes longer to build than this query to run.
        return involvement.model._base_manager.none()
    return involvement.prepare(involvement.get_rows().filter(pk__in=keys), reading)


def plan_event(event: LifeEvent, user: User | None) -> list[Item]:
    """Return all that an event, saved or not, would touch today. Nothing is written.

    The rows of a module that is off follow too, by the outcomes that need none of its permissions.
    """
    items: dict[str, Item] = {}
    for part, change in enumerate(get_event_type(event.kind).get_changes(event)):
        for found in (*_iter_actions(part, change), *_iter_held_items(part, change, user)):
            item = replace(found, is_per_part=event.is_decided_per_part)
            items.setdefault(item.key, item)
    return list(items.values())


def _iter_actions(part: int, change: Change) -> Iterator[Item]:
    for action in get_event_type(change.kind).actions:
        if action.is_possible(change.record, change):
            yield Item(part, change, None, change.record, [action])


def _iter_held_items(part: int, change: Change, user: User | None) -> Iterator[Item]:
    reading = get_reading(change, user)
    for involvement in get_all_involvements():
        declared = involvement.outcomes.get(change.kind, ())
        outcomes = [outcome for outcome in declared if is_permission_available(outcome.permission)]
        if not outcomes:
            continue
        for row in get_held_rows(involvement, change, reading):
            if possible := [outcome for outcome in outcomes if outcome.is_possible(row, change)]:
                yield Item(part, change, involvement, row, possible)

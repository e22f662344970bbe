"""What the page of an event says of its steps."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from typing import TYPE_CHECKING, Any

from association.involvements.events import Change, Outcome
from association.involvements.registry import Involvement, Reading, Sentence, get_all_involvements
from association.life_events import access
from association.life_events.backoffice.choices import Group
from association.life_events.models import LifeEvent, Step
from association.life_events.registry import get_event_type

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

REMOVED_ROW = Sentence("Élément retiré de la fiche")


@dataclass(frozen=True)
class StepLine:
    """A step, with the sentence of its row as it is today. An action of the event has no sentence."""

    step: Step
    sentence: Sentence | None
    label: str


@dataclass(frozen=True)
class Section:
    """Some steps under one heading. Of those that the user may not read, it has only the number."""

    groups: list[Group]
    hidden_count: int

    def __bool__(self) -> bool:
        return bool(self.groups or self.hidden_count)


class Report:
    """The steps of an event as one user reads them."""

    def __init__(self, event: LifeEvent, steps: Iterable[Step], user: User) -> None:
        self.event = event
        self.user = user
        self.groups: list[Group] = []
        changes = get_event_type(event.kind).get_changes(event)
        involvements = {involvement.code: involvement for involvement in get_all_involvements()}
        ranks = {code: rank for rank, code in enumerate(["", *involvements])}
        self.steps = sorted(steps, key=lambda step: (step.part, ranks.get(step.involvement, len(ranks))))
        for (part, code), same_kind in groupby(self.steps, key=lambda step: (step.part, step.involvement)):
            if not code:
                self._add_actions(changes[part], list(same_kind))
            elif code in involvements:
                self._add_rows(changes[part], list(same_kind), involvements[code])

    def select(self, state: Step.State) -> Section:
        """Return the steps that are in one state."""
        groups = [
            Group(group.label, lines)
            for group in self.groups
            if (lines := [line for line in group.lines if line.step.state == state])
        ]
        count = sum(step.state == state for step in self.steps)
        return Section(groups, count - sum(len(group.lines) for group in groups))

    def _add_actions(self, change: Change, steps: Sequence[Step]) -> None:
        if access.can_read_details(self.event, self.user):
            actions = get_event_type(change.kind).actions
            lines = [StepLine(step, None, _get_label(step, actions, change.record, change)) for step in steps]
            self._add_group("Fiche", change, lines)

    def _add_rows(self, change: Change, steps: Sequence[Step], involvement: Involvement) -> None:
        reading = Reading(change.record, self.user)
        readable = access.get_readable_rows(involvement, [step.row_id for step in steps], reading)
        rows = {row.pk: row for row in involvement.prepare(readable, reading)}
        reads_all = access.can_read_every_row(involvement, reading)
        outcomes = involvement.outcomes.get(change.kind, ())
        lines = []
        for step in steps:
            row = rows.get(step.row_id)
            if row is not None or reads_all:
                sentence = REMOVED_ROW if row is None else involvement.describe(row, reading)
                lines.append(StepLine(step, sentence, _get_label(step, outcomes, row, change)))
        self._add_group(involvement.label, change, lines)

    def _add_group(self, label: str, change: Change, lines: list[StepLine]) -> None:
        if change.record != self.event.record:
            label = f"{label} – {change.record}"
        self.groups.append(Group(label, lines))


def _get_label(step: Step, outcomes: Sequence[Outcome], row: Any, change: Change) -> str:
    """Return what a step does. `get_label()` describes a row that has not been changed yet."""
    outcome = next((outcome for outcome in outcomes if outcome.code == step.outcome), None)
    if outcome is None or step.state == Step.State.TO_DECIDE:
        return ""
    label = getattr(outcome, "label", "")
    if row is not None and (step.state == Step.State.WAITING or not label):
        label = outcome.get_label(row, replace(change, successor=step.successor or change.successor))
    if step.successor and str(step.successor) not in label:
        return f"{label} : {step.successor}"
    return label

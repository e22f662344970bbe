"""What the absorbed record holds today, in every module, and what a merge does to each row."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db.models import Model

from association.involvements.registry import Reading, Sentence, get_involvements
from association.merging.services.plan import MergePlan
from association.merging.steps import ChangeStep, DropStep, MoveStep

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

MOVED = "Passe sur la fiche conservée"
ADJUSTED = "Passe sur la fiche conservée, avec des dates ajustées"
DEMOTED = "Devient suppléant, car la fiche conservée a déjà son titulaire"
CREDITED = "Reçoit un avoir, et passe sur la fiche conservée"
DROPPED = "En double : un seul reste, sur la fiche conservée"
DISCARDED = "N’est pas repris"


@dataclass(frozen=True)
class HeldRow:
    kind: str
    sentence: Sentence
    outcome: str


def list_held_rows(plan: MergePlan, user: User) -> list[HeldRow]:
    """Return the current rows of the absorbed record that the user may read."""
    outcomes = {(row._meta.label, row.pk): outcome for row, outcome in _iter_outcomes(plan)}
    reading = Reading(plan.absorbed, user)
    held = []
    for involvement in get_involvements():
        is_current = involvement.get_current_filter()
        if is_current is None or not involvement.get_paths(reading) or not involvement.is_readable(reading):
            continue
        rows = involvement.filter_readable(involvement.get_rows(), user)
        keys = involvement.filter_by_record(rows, reading).filter(is_current).values("pk")
        for row in involvement.prepare(involvement.get_rows().filter(pk__in=keys), reading):
            outcome = outcomes.get((row._meta.label, row.pk), MOVED)
            held.append(HeldRow(involvement.label, involvement.describe(row, reading), outcome))
    return held


def _iter_outcomes(plan: MergePlan) -> Iterator[tuple[Model, str]]:
    """Yield the rows that do not simply move. Those of the services come last, because they say more."""
    for _, step in plan.steps:
        if isinstance(step, DropStep):
            yield step.row, DROPPED if step.into or step.covered_by else DISCARDED
        elif isinstance(step, MoveStep | ChangeStep) and step.changes.keys() & {"kind", "start_on", "end_on"}:
            rows = step.rows if isinstance(step, MoveStep) else [step.row]
            yield from ((row, DEMOTED if "kind" in step.changes else ADJUSTED) for row in rows)
    for _, service in plan.services:
        if not service.is_last:
            yield service.row, service.label
        if service.credited_invoice:
            yield service.credited_invoice, CREDITED

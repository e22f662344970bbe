"""The events of a record follow it when it is merged, and their steps follow the rows that it keeps."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from django.db.models import Q

from association.involvements.registry import ORGANISATION, PERSON, get_all_involvements
from association.life_events.models import LifeEvent, Step
from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels
from association.merging.steps import ChangeStep, DropStep, MergeObstacle, MoveStep
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.merging.services.plan import MergePlan

type RowKey = tuple[str, int]

LABELS = RelationLabels(singular="changement de situation", plural="changements de situation")
POST_MODEL = "people.affiliation"


def plan_open_events(plan: MergePlan) -> Iterator[ChangeStep | MergeObstacle]:
    """Yield the steps for the events of the two records that are planned, or have a task left.

    A planned event blocks the merge if the merge would contradict it, or make it impossible to withdraw.
    """
    records = [plan.survivor, plan.absorbed]
    is_person = plan.mergeable.label == PERSON
    roles = ("person", "successor") if is_person else ("organisation", "new_organisation")
    events = LifeEvent.objects.filter(
        Q(*((f"{role}__in", records) for role in roles), _connector=Q.OR),
        Q(state=LifeEvent.State.PLANNED) | Q(steps__state=Step.State.TO_DECIDE),
    )
    events = events.distinct().prefetch_related("steps")
    planned = [event for event in events if event.state == LifeEvent.State.PLANNED]
    rewritten = set(_iter_rewritten_rows(plan))
    replacements = {
        (step.row._meta.label_lower, step.row.pk): step.into.pk
        for _, step in plan.steps
        if isinstance(step, DropStep) and step.into
    }
    for event in planned:
        names_both = all(getattr(event, role) in records for role in roles)
        is_on_both = event.record == plan.absorbed and any(
            other.kind == event.kind and other.record == plan.survivor for other in planned
        )
        written = {
            (entry["model"], entry["pk"]) for step in event.steps.all() for entry in step.journal or ()
        }
        if names_both or is_on_both or written & rewritten:
            yield MergeObstacle(
                f"« {event} », prévu le {french_date(event.on)}, touche à ce que les deux fiches ont en "
                "commun. Annulez-le, fusionnez, puis signalez-le de nouveau s’il le faut."
            )
    for event in events:
        yield from _follow_replacements(event, replacements)


def _iter_rewritten_rows(plan: MergePlan) -> Iterator[RowKey]:
    """Yield the rows that the merge deletes, keeps in their place, or gives other dates."""
    for _, step in plan.steps:
        rows = []
        if isinstance(step, DropStep):
            rows = [step.row, step.into, *step.covered_by]
        elif isinstance(step, ChangeStep | MoveStep) and "end_on" in step.changes:
            rows = step.rows if isinstance(step, MoveStep) else [step.row]
        yield from ((row._meta.label_lower, row.pk) for row in rows if row)


def _follow_replacements(event: LifeEvent, replacements: dict[RowKey, int]) -> Iterator[ChangeStep]:
    """Keep what was chosen, or is left to decide, for a row that the merge replaces by its duplicate."""
    labels = {involvement.code: involvement.model._meta.label_lower for involvement in get_all_involvements()}
    taken = {(step.involvement, step.row_id) for step in event.steps.all()}
    for step in event.steps.all():
        kept_id = replacements.get((labels.get(step.involvement, ""), step.row_id))
        if kept_id and not step.journal and (step.involvement, kept_id) not in taken:
            yield ChangeStep.only(step, row_id=kept_id)
    if kept_id := replacements.get((POST_MODEL, event.details.get("post"))):
        yield ChangeStep.only(event, details=event.details | {"post": kept_id})


registry.register_final_plan(plan_open_events)
registry.register_ignored_column("life_events.Step", "row_id", "plan_open_events() makes it follow")
registry.register_relations(
    PERSON,
    MergeRelation("life_events.LifeEvent", "person", **LABELS),
    MergeRelation("life_events.LifeEvent", "successor"),
    MergeRelation("life_events.Step", "successor"),
)
registry.register_relations(
    ORGANISATION,
    MergeRelation("life_events.LifeEvent", "organisation", **LABELS),
    MergeRelation("life_events.LifeEvent", "new_organisation"),
)

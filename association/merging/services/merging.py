"""The service that merges one record into another, in a single transaction and reversibly."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from django.contrib.contenttypes.models import ContentType
from django.db import IntegrityError, transaction
from django.db.models import ForeignObjectRel, Max, Model

from association.merging.models import Merge
from association.merging.registry import MergeableModel, MergeRelation, get_mergeable, get_relations
from association.merging.services import possible_duplicates
from association.merging.services.columns import get_columns
from association.merging.services.journal import UndoJournal
from association.merging.services.plan import MergePlan, get_final_values, plan_merge
from association.merging.steps import AddStep, ChangeStep, DropStep, MoveStep
from cms.backoffice.changes import get_related_label
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.mail.corrections import collect_messages

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


CONFLICT_MESSAGE = "Ces fiches ne peuvent pas être fusionnées telles quelles : relisez la comparaison."
RECORD_MISSING_MESSAGE = "Une des deux fiches n’existe plus : elle a sans doute déjà été fusionnée."


@transaction.atomic
def merge(
    *,
    model: type[Model] | str,
    survivor_id: int,
    absorbed_id: int,
    user: AbstractUser | None,
    chosen: Mapping[str, str] | None = None,
    expected_hash: str | None = None,
) -> Merge:
    """Merge a record into another of the same model.

    Both rows are locked in pk order, and the plan is computed again under the lock.

    Args:
        model: A mergeable model class or its label.
        chosen: {field code: "survivor", "absorbed" or "both"}. Omitted fields take the proposed value
            (services.plan).
        expected_hash: The `MergePlan.hash` of the preview that the user saw.

    Raises:
        BusinessRuleError: A rule or a constraint blocks the merge, or the records no longer match the hash.
        LookupError: An unregistered table refers to the absorbed record.
    """
    mergeable = get_mergeable(model)
    survivor, absorbed = get_record_pair(mergeable, survivor_id, absorbed_id, lock=True)
    plan = plan_merge(mergeable, survivor, absorbed, chosen)
    if expected_hash and expected_hash != plan.hash:
        raise BusinessRuleError("Une des deux fiches vient d’être modifiée : relisez la comparaison.")
    _check_no_obstacle(plan)
    snapshot = mergeable.snapshot(survivor, absorbed)
    merge_row = Merge.objects.create(
        content_type=ContentType.objects.get_for_model(mergeable.model),
        survivor_id=survivor.pk,
        absorbed_id=absorbed.pk,
        merged_by_id=user.pk if user else None,
    )
    journal = UndoJournal()
    with collect_messages() as messages:
        plan = _call_first_services(plan, journal, user)
        changes = get_final_values(plan)
        _log_merge(merge_row, survivor, absorbed, changes, user)
        try:
            with transaction.atomic():
                apply_plan(plan, changes, journal)
        except IntegrityError:
            raise BusinessRuleError(CONFLICT_MESSAGE) from None
        for relation, step in plan.services:
            journal.call(relation, step, user)
        mergeable.after_merge(mergeable.model._base_manager.get(pk=survivor.pk), snapshot)
    merge_row.journal = {
        "entries": journal.entries,
        "services": journal.services,
        "message_ids": [message.pk for message in messages],
        "row_hashes": journal.get_row_hashes(),
        "max_pks": {relation.code: get_max_pk(relation) for relation in get_relations(mergeable.model)},
        "possible_duplicates": possible_duplicates.update_after_merge(merge_row, user),
    }
    merge_row.save(update_fields=["journal"])
    return merge_row


def _check_no_obstacle(plan: MergePlan) -> None:
    if plan.obstacles:
        raise BusinessRuleError(" ".join(plan.obstacles))


def _call_first_services(plan: MergePlan, journal: UndoJournal, user: AbstractUser | None) -> MergePlan:
    """Call the services that come before the rows move, and return the plan of what is left to do."""
    services = [(relation, step) for relation, step in plan.services if not step.is_last]
    if not services:
        return plan
    for relation, step in services:
        journal.call(relation, step, user)
    records = get_record_pair(plan.mergeable, plan.survivor.pk, plan.absorbed.pk)
    taken = {comparison.merge_field.code: comparison.taken for comparison in plan.compared}
    plan = plan_merge(plan.mergeable, *records, taken)
    _check_no_obstacle(plan)
    if not all(step.is_last for _, step in plan.services):
        raise BusinessRuleError(CONFLICT_MESSAGE)
    return plan


def get_record_pair(
    mergeable: MergeableModel, survivor_id: int, absorbed_id: int, *, lock: bool = False
) -> tuple[Model, Model]:
    """Return (survivor, absorbed). Raise BusinessRuleError if one no longer exists or they are the same."""
    if survivor_id == absorbed_id:
        raise BusinessRuleError("Une fiche ne peut pas être fusionnée avec elle-même.")
    rows = mergeable.model._base_manager.select_related(*mergeable.select_related or [None])
    if lock:
        rows = rows.select_for_update(of=("self",))
    records = {row.pk: row for row in rows.filter(pk__in=[survivor_id, absorbed_id]).order_by("pk")}
    if len(records) < 2:
        raise BusinessRuleError(RECORD_MISSING_MESSAGE)
    return records[survivor_id], records[absorbed_id]


def apply_plan(plan: MergePlan, changes: dict[str, object], journal: UndoJournal) -> None:
    """Write the related rows, then delete the absorbed record, then update the surviving one.

    The order matters because a unique identifier may pass from the absorbed record to the surviving one.
    """
    for relation, step in plan.steps:
        if isinstance(step, MoveStep):
            target = {relation.attname: plan.survivor.pk}
            journal.change(step.rows, target | step.changes, watched=relation.watched)
        elif isinstance(step, ChangeStep):
            journal.change([step.row], step.changes, watched=step.watched)
        elif isinstance(step, DropStep):
            journal.drop(step.row, step.into, step.covered_by)
        elif isinstance(step, AddStep):
            journal.add(step.row)
    ensure_unreferenced(plan.absorbed)
    journal.drop(plan.absorbed)
    unwatched = get_mergeable(type(plan.survivor)).unwatched
    watched = tuple(
        column.name for column in get_columns(type(plan.survivor)) if column.name not in unwatched
    )
    journal.change([plan.survivor], changes, watched=watched)


def ensure_unreferenced(record: Model) -> None:
    """Raise LookupError if a row still refers to the record, since the deletion could cascade to it."""
    for relation in get_reverse_relations(type(record)):
        model = relation.field.model
        if model._base_manager.filter(**{relation.field.name: record.pk}).exists():
            raise LookupError(f"{model._meta.label}.{relation.field.name} does not follow.")


def get_reverse_relations(model: type[Model]) -> list[ForeignObjectRel]:
    """Return the reverse relations of a model, including those of many-to-many through tables."""
    return [
        relation
        for relation in model._meta.get_fields(include_hidden=True)
        if isinstance(relation, ForeignObjectRel) and (relation.one_to_many or relation.one_to_one)
    ]


def get_max_pk(relation: MergeRelation) -> int:
    """Return the highest pk of a relation's table, to recognise the rows that are added later."""
    return relation.model_class._base_manager.aggregate(key=Max("pk"))["key"] or 0


def _log_merge(
    merge_row: Merge, survivor: Model, absorbed: Model, changes: dict[str, Any], user: AbstractUser | None
) -> None:
    """Add an audit log entry to each record. The surviving record's history shows both entries."""
    logged_changes = {}
    for column in get_columns(type(survivor), changes):
        if column.editable or column.remote_field:
            values = [getattr(survivor, column.attname), changes[column.attname]]
            names = [get_related_label(column, value) for value in values] if column.remote_field else values
            logged_changes[column.name] = names
    data = {"merge": merge_row.pk, "survivor": survivor.pk, "absorbed": absorbed.pk}
    audit.record(absorbed, "merging.absorbed", user=user, data=data)
    audit.record(survivor, "merging.merge", user=user, data=data, changes=logged_changes)

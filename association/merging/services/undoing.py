"""The service that undoes a merge, provided that the rows involved have not changed since."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import groupby
from typing import TYPE_CHECKING

from django.apps import apps
from django.db import IntegrityError, transaction
from django.db.models import Field, Model, Q, QuerySet
from django.utils import timezone

from association.merging.models import Merge
from association.merging.registry import MergeRelation, get_mergeable, get_relations
from association.merging.services import possible_duplicates
from association.merging.services.columns import deserialize_values, get_columns, value_hashes
from association.merging.services.journal import ADD, DROP, revert_entries
from cms.backoffice.link_permissions import can_view_model
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record, lock_record_or_none
from cms.core.models import AuditEntry
from cms.mail.corrections import collect_messages, correct_messages
from cms.mail.models import Message
from cms.requests.models import Request

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


JOURNAL_ERASED_MESSAGE = "Le détail de cette fusion a été effacé : elle ne peut plus être annulée."
ROW_CONFLICT_MESSAGE = "Un élément ajouté depuis la fusion empêche de l’annuler : supprimez-le d’abord."
#: This many changed rows are named for each table. The others are only counted.
MAX_NAMED_ROWS = 3
#: A request is reminded without anybody deciding it, which must not block an undo.
REMINDER_COLUMNS = {"sent_at", "next_email_on"}
ALREADY_UNDONE_MESSAGE = "Cette fusion a déjà été annulée."


class UndoBlockedError(BusinessRuleError):
    """The merge cannot be undone. reasons holds one French sentence for each cause."""

    def __init__(self, reasons: list[str]) -> None:
        self.reasons = reasons
        super().__init__(" ".join(reasons))


@dataclass
class UndoPreview:
    """The effects of an undo, or the reasons that block it."""

    blockers: list = field(default_factory=list)
    #: (count, French name) of the rows that go back to the restored record.
    restored_counts: list = field(default_factory=list)
    #: (count, French name) of the rows added to the surviving record since the merge, which stay with it.
    added_counts: list = field(default_factory=list)
    #: The {column: value} of the restored record.
    record: dict = field(default_factory=dict)
    #: The addresses that the merge wrote to.
    told: list = field(default_factory=list)


def preview_undo(merge: Merge) -> UndoPreview:
    """Describe what undoing a merge would do, without writing anything."""
    result = UndoPreview(get_undo_blockers(merge))
    if merge.undone_at or not merge.has_details:
        return result
    entries = merge.undo_data["entries"]
    absorbed = next(
        entry
        for entry in entries
        if (entry["action"], entry["pk"]) == (DROP, merge.absorbed_id) and _is_merged_model(entry, merge)
    )
    result.record = absorbed["before"]
    messages = Message.objects.filter(pk__in=merge.undo_data["message_ids"])
    result.told = sorted(set(messages.values_list("address", flat=True)))
    touched = {(entry["model"], entry["pk"]) for entry in entries}
    for relation in get_relations(merge.record_model):
        if not relation.plural:
            continue
        column = relation.attname
        label = relation.model.lower()
        table_entries = [entry for entry in entries if entry["model"] == label]
        former_owner_ids = [entry.get("before", {}).get(column) for entry in table_entries]
        returning = former_owner_ids.count(merge.absorbed_id)
        max_pk_at_merge = merge.undo_data["max_pks"].get(relation.code, 0)
        later = _get_survivor_rows(relation, merge).filter(pk__gt=max_pk_at_merge)
        added = sum(1 for key in later.values_list("pk", flat=True) if (label, key) not in touched)
        for number, counts in ((returning, result.restored_counts), (added, result.added_counts)):
            if number:
                counts.append((number, relation.singular if number == 1 else relation.plural))
    return result


@transaction.atomic
def undo(*, merge: Merge, user: User) -> Model:
    """Undo a merge and return the restored record.

    The record gets back its pk and its timestamps. Rows added to the surviving record since the merge stay
    with it. Whoever the merge wrote to gets a correction, unless the undo writes to them anyway.

    Raises:
        UndoBlockedError: Something blocks the undo. Nothing is changed.
    """
    mergeable = get_mergeable(merge.record_model)
    # The record is locked before the merge, in the same order as in an erasure, to avoid a deadlock.
    locked_record = lock_record_or_none(merge.survivor_id, mergeable.model._base_manager, full=True)
    merge = lock_record(merge, Merge.objects.select_related("content_type"))
    if reasons := get_undo_blockers(merge):
        raise UndoBlockedError(reasons)
    snapshot = mergeable.snapshot(locked_record, locked_record)
    journal = merge.undo_data
    try:
        with transaction.atomic():
            missing = find_missing_references(journal["entries"], merge)
            revert_entries(journal["entries"], missing=missing.rows)
    except IntegrityError:
        raise UndoBlockedError([ROW_CONFLICT_MESSAGE]) from None
    possible_duplicates.restore_pairs(journal["possible_duplicates"])
    merge.journal = None
    merge.undone_by = user
    merge.undone_at = timezone.now()
    merge.save(update_fields=["journal", "undone_by", "undone_at"])
    survivor = mergeable.model._base_manager.get(pk=merge.survivor_id)
    absorbed = mergeable.model._base_manager.get(pk=merge.absorbed_id)
    data = {"merge": merge.pk, "survivor": survivor.pk, "absorbed": absorbed.pk}
    # The copied values belong to the other person again, so they must not appear in the surviving person's
    # personal data.
    AuditEntry.objects.for_instance(survivor).filter(
        action="merging.merge", data__merge=merge.pk
    ).erase_values()
    for record in (survivor, absorbed):
        audit.record(record, "merging.undo", user=user, data=data)
    with collect_messages() as notices:
        mergeable.after_undo(survivor, absorbed, snapshot, merge.merged_at)
        _undo_services(journal["services"], merge, user)
    told = {notice.address for notice in notices}
    correct_messages(journal["message_ids"], told=told, user=user, separated=absorbed)
    return absorbed


def _undo_services(results: list[dict], merge: Merge, user: User) -> None:
    services = {relation.code: relation.undo_service for relation in get_relations(merge.record_model)}
    for result in reversed(results):
        if undo_service := services.get(result["relation"]):
            try:
                undo_service(result["undo_data"], user)
            except BusinessRuleError as error:
                raise UndoBlockedError([str(error)]) from None


def get_undo_blockers(merge: Merge) -> list[str]:
    """Return the French messages that explain why a merge cannot be undone. Empty if it can be."""
    if merge.undone_at:
        return [ALREADY_UNDONE_MESSAGE]
    if not merge.has_details:
        return [JOURNAL_ERASED_MESSAGE]
    if refusals := [
        result["undo_refusal"] for result in merge.undo_data["services"] if result["undo_refusal"]
    ]:
        return refusals
    if later := _check_later_merges(merge):
        return later
    entries = merge.undo_data["entries"]
    return [
        *_check_changed_rows(merge),
        *_check_unique_values(entries, merge),
        *find_missing_references(entries, merge).blockers,
        *_check_relation_rules(merge),
    ]


def _check_relation_rules(merge: Merge) -> Iterator[str]:
    for relation in get_relations(merge.record_model):
        if relation.get_undo_blocker is None:
            continue
        if message := relation.get_undo_blocker(_get_survivor_rows(relation, merge), merge):
            yield message


def _check_later_merges(merge: Merge) -> list[str]:
    """Report the later merges of the same records, which must be undone first."""
    keys = (merge.survivor_id, merge.absorbed_id)
    later_merges = Merge.objects.filter(
        Q(survivor_id__in=keys) | Q(absorbed_id__in=keys),
        content_type=merge.content_type_id,
        undone_at=None,
        pk__gt=merge.pk,
    ).order_by("-pk")
    return [
        f"Une fusion plus récente, du {timezone.localtime(row.merged_at):%d/%m/%Y à %H:%M}, concerne la "
        "même fiche : annulez-la d’abord."
        for row in later_merges[:3]
    ]


def _check_changed_rows(merge: Merge) -> list[str]:
    """Report the rows changed or deleted since the merge, naming the first few of each table."""
    messages = []
    for label, group in groupby(merge.undo_data["row_hashes"], lambda row_hashes: row_hashes[0]):
        hashes_by_pk = {key: hashes for _, key, hashes in group}
        model = apps.get_model(label)
        rows = model._base_manager.in_bulk(list(hashes_by_pk))
        unwatched = REMINDER_COLUMNS if issubclass(model, Request) else set()
        touched = []
        for key, hashes in hashes_by_pk.items():
            current_hashes = value_hashes(rows[key]) if key in rows else {}
            watched = (hashes.keys() & current_hashes.keys()) - unwatched
            different = [name for name in watched if current_hashes[name] != hashes[name]]
            if different or key not in rows:
                touched.append((key, rows.get(key), different))
        messages += [_describe_changed_row(merge, model, *row) for row in touched[:MAX_NAMED_ROWS]]
        others = len(touched) - MAX_NAMED_ROWS
        if others > 0:
            messages.append(f"Et {others} de plus ({model._meta.verbose_name_plural}).")
    return messages


def _describe_changed_row(
    merge: Merge, model: type[Model], key: int, row: Model | None, changed_columns: list[str]
) -> str:
    kind = str(model._meta.verbose_name)
    if model is merge.record_model and key == merge.survivor_id:
        name = "La fiche conservée"
    else:
        name = f"« {row} » ({kind})" if row and can_view_model(model) else f"Une ligne ({kind})"
    if row is None:
        return f"{name} n’existe plus."
    names = ", ".join(
        str(column.verbose_name) for column in get_columns(model, changed_columns) if column.editable
    )
    return f"{name} a changé depuis ({names})." if names else f"{name} a changé depuis."


def _check_unique_values(entries: list[dict], merge: Merge) -> list[str]:
    """Report the unique values of the rows to restore that another row now uses."""
    messages = []
    for entry in entries:
        if entry["action"] != DROP:
            continue
        model = apps.get_model(entry["model"])
        before = deserialize_values(model, entry["before"])
        for column in get_columns(model):
            value = before.get(column.attname)
            if (
                not column.unique
                or value in (None, "")
                or _is_released_by_undo(entries, model, column, value)
            ):
                continue
            if model._base_manager.filter(**{column.attname: value}).exists():
                messages.append(f"Une autre fiche porte maintenant le même « {column.verbose_name} ».")
    return messages


def _is_released_by_undo(entries: list[dict], model: type[Model], column: Field, value: object) -> bool:
    """Return whether the value is held by a row that the undo reverts, such as the surviving record."""
    changed = [
        entry["pk"]
        for entry in entries
        if entry["model"] == model._meta.label_lower and column.attname in entry.get("before", {})
    ]
    return model._base_manager.filter(pk__in=changed, **{column.attname: value}).exists()


@dataclass(frozen=True)
class MissingReferences:
    #: A French message for each reference that cannot be null. An undo sets the others to None.
    blockers: list[str]
    #: The (model label, pk) of the deleted rows.
    rows: set[tuple[str, object]]


def find_missing_references(entries: list[dict], merge: Merge) -> MissingReferences:
    """Find the rows that the journal's foreign keys refer to and that were deleted since the merge."""
    needed: dict[type[Model], dict[object, list]] = {}
    for entry in entries:
        if entry["action"] == ADD:
            continue
        model = apps.get_model(entry["model"])
        for column in get_columns(model, entry["before"]):
            value = entry["before"].get(column.attname)
            if column.remote_field and value is not None:
                references_by_pk = needed.setdefault(column.remote_field.model, {})
                references_by_pk.setdefault(value, []).append((model, column))
    restored = {(entry["model"], entry["pk"]) for entry in entries if entry["action"] == DROP}
    messages = []
    missing = set()
    for target, values in needed.items():
        present = set(target._base_manager.filter(pk__in=list(values)).values_list("pk", flat=True))
        for value, references in values.items():
            if value in present or (target._meta.label_lower, value) in restored:
                continue
            missing.add((target._meta.label_lower, value))
            messages += [
                f"Un élément lié ({model._meta.verbose_name}, {column.verbose_name}) a été supprimé."
                for model, column in references
                if not column.null
            ]
    return MissingReferences(blockers=messages, rows=missing)


def _is_merged_model(entry: dict, merge: Merge) -> bool:
    return apps.get_model(entry["model"]) is merge.record_model


def _get_survivor_rows(relation: MergeRelation, merge: Merge) -> QuerySet:
    rows = relation.model_class._base_manager.filter(**{relation.field: merge.survivor_id})
    if relation.content_type_field:
        rows = rows.filter(**{relation.content_type_field: merge.content_type})
    return rows

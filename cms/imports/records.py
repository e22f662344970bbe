"""The base class for formats in which each line creates or updates one record."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from decimal import Decimal
from typing import TYPE_CHECKING, Any, cast

from django.db import models
from django.db.models import prefetch_related_objects
from django.utils.formats import localize
from django.utils.timezone import localtime

from cms.core.locks import lock_records
from cms.imports.analysis import find_stale_rows
from cms.imports.attached_records import find_referencing_models
from cms.imports.audit_entries import CHANGE, CREATE, RESTORE, ImportAuditBuilder
from cms.imports.formats import ImportFormat, WrittenRows
from cms.imports.models import ImportBatch, ImportEffect, ImportRow

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.core.models import AuditEntry
    from cms.imports.columns import Column

    class Record(models.Model):
        """For annotations only: any model with `updated_at`, which shows a change made after the import."""

        updated_at: datetime

        class Meta:
            abstract = True


State = ImportRow.State
WRITE_BATCH_SIZE = 500


@dataclass
class PendingWrite:
    """The record that a staged row is about to write.

    Attributes:
        values: Field name → new value.
        before: The values that undoing restores, or None for a new record.
        other_records: Each other record of the same table that the row changes → the values that undoing
            restores.
    """

    row: ImportRow
    record: Record
    values: dict
    before: dict | None
    other_records: dict = field(default_factory=dict)

    def build_effect(self) -> ImportEffect:
        """Return the unsaved effect that undoes this write. The records must have been saved."""
        other_changes = [
            [other.pk, to_json_value(other.updated_at), old] for other, old in self.other_records.items()
        ]
        return ImportEffect(
            row_id=self.row.pk,
            object_id=self.record.pk,
            before=self.before,
            undo_data={"also": other_changes} if other_changes else {},
            written_at=self.record.updated_at,
        )


class RecordFormat(ImportFormat):
    """A format that implements the staleness check, bulk writing and undoing for one record per line.

    Attributes:
        locked_relations: The foreign keys whose targets are locked before the rows are analysed again.
        non_field_names: The names in ImportRow.values that are not fields of the record.
        related_fields: The fields that are not columns of the table (lists, child rows). write_related()
            writes them.
        derived_fields: The columns that prepare() computes from the others.
        prefetched_relations: The relations to prefetch, because str(record) uses them.
        child_models: The models of the child rows that the import itself creates.
        record_noun: The French name of a record in messages, with its article.
    """

    model: type[Any]  # A model like Record, from which none can inherit.
    locked_relations: tuple[str, ...] = ()
    non_field_names: frozenset[str] = frozenset()
    related_fields: frozenset[str] = frozenset()
    derived_fields: tuple[str, ...] = ()
    prefetched_relations: tuple[str, ...] = ()
    child_models: tuple[type[models.Model], ...] = ()
    record_noun = "la fiche"
    #: Whether undoing deletes the created records before it restores the changed ones. This is needed when a
    #: created record conflicts with the previous values of a changed one.
    deletes_first = False

    def describe_rows(self, rows: list[ImportRow]) -> list[list[tuple[str, str, str]]]:
        columns = self.record_columns()
        return [self._describe_row(row, columns) for row in rows]

    def _describe_row(self, row: ImportRow, columns: Mapping[str, Column]) -> list[tuple[str, str, str]]:
        values = {name: [None, value] for name, value in row.values.items() if name in columns}
        changes = format_changes_for_display(row.changes or values, columns)
        return [(self._label(name, columns), old, new) for name, (old, new) in changes.items() if old or new]

    def _label(self, name: str, columns: Mapping[str, Column]) -> str:
        return columns[name].column_name

    def record_columns(self) -> Mapping[str, Column]:
        """Return field name → the column that formats its values for display."""
        return self.resource_class().fields

    # --- confirmation ------------------------------------------------------------

    def find_stale_rows(self, batch: ImportBatch, rows: list[ImportRow]) -> list[ImportRow]:
        """Lock the records that the rows depend on, then return the rows whose analysis would now differ."""
        self.lock_dependencies(batch, rows)
        return find_stale_rows(batch, rows)

    def lock_dependencies(self, batch: ImportBatch, rows: list[ImportRow]) -> None:
        """Lock the records that the rows were compared with, until the end of the transaction."""
        for name in self.locked_relations:
            model = cast(type[models.Model], self._get_field(name).related_model)
            lock_records(model, {row.values[name] for row in rows})
        lock_records(self.model, {row.object_id for row in rows if row.object_id})

    def write(self, rows: list[ImportRow], audit_builder: ImportAuditBuilder) -> WrittenRows:
        existing = self._lock_changed_records(rows)
        writes = [self._build_pending_write(row, existing) for row in rows]
        new = [pending.record for pending in writes if pending.before is None]
        prefetch_related_objects(new, *self.prefetched_relations)
        self.check(writes)
        for pending in writes:
            self.prepare(pending.record)
        changed = {pending.record.pk: pending.record for pending in writes if pending.before is not None}
        changed |= {other.pk: other for pending in writes for other in pending.other_records}
        # Updates come first, because a new record may conflict with the previous values of a changed one.
        if changed:
            field_names = {name for pending in writes for name in pending.values}
            self.update(list(changed.values()), sorted(field_names - self.related_fields))
        if new:
            self.create(new)
        self.write_related([(pending.record, pending.values) for pending in writes], audit_builder.user)
        effects = [pending.build_effect() for pending in writes]
        columns = self.record_columns()
        entries: list[AuditEntry] = []
        for pending in writes:
            entries.extend(self.entries(pending, columns, audit_builder))
        return WrittenRows(effects, entries)

    def _build_pending_write(self, row: ImportRow, existing: dict[int, Record]) -> PendingWrite:
        """Apply a row to its existing record or to a new one, without saving, and note the old values."""
        changed = row.state == State.CHANGED
        record = existing[cast(int, row.object_id)] if changed else self.model()
        before = None
        values = self.get_new_values(row)
        if changed:
            before = {"updated_at": to_json_value(record.updated_at)}
            for name, (old, _) in row.changes.items():
                if name in self.related_fields:
                    before[name] = old
                else:
                    before[name] = to_json_value(getattr(record, self._attname(name)))
        self.apply(record, values)
        return PendingWrite(row, record, values, before)

    def get_new_values(self, row: ImportRow) -> dict:
        """Return field name → new value, for the fields that a staged row sets."""
        if row.state == State.CHANGED:
            return {name: new for name, (_, new) in row.changes.items()}
        return {name: value for name, value in row.values.items() if name not in self.non_field_names}

    def apply(self, record: Record, values: dict) -> None:
        """Set staged values on a record, except those of the `related_fields`."""
        for name, value in values.items():
            if name not in self.related_fields:
                setattr(record, self._attname(name), self._value(name, value))

    def check(self, writes: list[PendingWrite]) -> None:
        """Raise BusinessRuleError if the rows conflict with each other. Called before they are saved."""

    def prepare(self, record: Record) -> None:
        """Compute the `derived_fields` of a record before it is saved."""

    def create(self, records: list[Record]) -> None:
        self.model._default_manager.bulk_create(records, batch_size=WRITE_BATCH_SIZE)

    def update(self, records: list[Record], fields: Iterable[str]) -> None:
        """Save fields of existing records with an upsert, several times faster than bulk_update()."""
        self.model._default_manager.bulk_create(
            records,
            batch_size=WRITE_BATCH_SIZE,
            update_conflicts=True,
            unique_fields=["pk"],
            update_fields=[*{*fields, *self.derived_fields, "updated_at"}],
        )

    def write_related(self, written: list[tuple[Record, dict]], user: User | None) -> None:
        """Write the `related_fields`, given (record, {field name: value}) pairs."""

    def entries(
        self, pending: PendingWrite, columns: Mapping[str, Column], audit_builder: ImportAuditBuilder
    ) -> Iterator[AuditEntry]:
        """Yield the unsaved audit entries for one written row."""
        changes = format_changes_for_display(pending.row.changes, columns)
        yield audit_builder.build_entry(
            pending.record, CHANGE if changes else CREATE, line=pending.row.line, changes=changes
        )

    # --- undoing -----------------------------------------------------------------

    def get_undo_blockers(self, effects: list[ImportEffect]) -> list[str]:
        touched = [(effect, effect.object_id, effect.written_at) for effect in effects]
        touched += [
            (effect, key, datetime.fromisoformat(at))
            for effect in effects
            for key, at, _ in _get_changes_to_other_records(effect)
        ]
        records = self._locked({key for _, key, _ in touched})
        related_changes = self.get_related_changes(effects)
        feminine_suffix = "" if self.record_noun.startswith("le ") else "e"
        reasons = []
        for effect, key, written_at in touched:
            line = f"Ligne {effect.row.line} :"
            record = records.get(key)
            if record is None:
                reasons.append(f"{line} {self.record_noun} a été supprimé{feminine_suffix} depuis.")
            elif record.updated_at != written_at:
                moment = localize(localtime(record.updated_at))
                reasons.append(f"{line} « {record} » a été modifié{feminine_suffix} depuis ({moment}).")
            elif key in related_changes:
                reasons.append(f"{line} {related_changes[key].format(record)}")
        lines = {effect.object_id: effect.row.line for effect in effects if effect.before is None}
        for key, model_name in find_referencing_models(
            self.model, list(lines), excluded_models=self.child_models
        ):
            reasons.append(
                f"Ligne {lines[key]} : « {records.get(key)} » a de nouveaux éléments liés : {model_name}."
            )
        return reasons

    def get_related_changes(self, effects: list[ImportEffect]) -> dict[int, str]:
        """Return primary key → French message, for records whose child rows changed since the import.

        In a message, {} is replaced with the name of the record.
        """
        return {}

    def restore(self, effects: list[ImportEffect], audit_builder: ImportAuditBuilder) -> list[AuditEntry]:
        keys = {effect.object_id for effect in effects}
        for effect in effects:
            keys.update(key for key, _, _ in _get_changes_to_other_records(effect))
        records = self._locked(keys)
        created_pks = []
        entries = []
        old_values: dict[int, dict] = {}
        for effect in effects:
            other_changes = [(key, old) for key, _, old in _get_changes_to_other_records(effect)]
            for key, before in [(effect.object_id, effect.before), *other_changes]:
                record = records[key]
                line = effect.row.line
                if before is None:
                    created_pks.append(key)
                    entries.append(audit_builder.build_entry(record, RESTORE, line=line, deleted=True))
                else:
                    old_values[key] = old_values.get(key, {}) | before
                    data = {"fields": sorted(before.keys() - {"updated_at"})}
                    entries.append(audit_builder.build_entry(record, RESTORE, line=line, data=data))
        to_restore = [(records[key], before) for key, before in old_values.items()]
        created = self.model._default_manager.filter(pk__in=created_pks)
        if self.deletes_first:
            created.delete()
        self._restore_fields(to_restore)
        self.restore_related(to_restore, effects, audit_builder.user)
        created.delete()
        return entries

    def _restore_fields(self, to_restore: list[tuple[Record, dict]]) -> None:
        for record, before in to_restore:
            updated_at = datetime.fromisoformat(before.pop("updated_at"))
            self.apply(record, before)
            self.prepare(record)
            record.updated_at = updated_at
        if to_restore:
            fields = {name for _, before in to_restore for name in before} - self.related_fields
            self.save_restored(
                [record for record, _ in to_restore], sorted({*fields, *self.derived_fields, "updated_at"})
            )

    def save_restored(self, records: list[Record], fields: list[str]) -> None:
        """Save restored values with bulk_update(). An upsert would overwrite the restored `updated_at`."""
        self.model._default_manager.bulk_update(records, fields, batch_size=100)

    def restore_related(
        self,
        to_restore: list[tuple[Record, dict]],
        effects: list[ImportEffect],
        user: User | None,
    ) -> None:
        """Restore the `related_fields`, given (record, {field name: old value}) pairs.

        The records that the import created still exist at this point, unless `deletes_first` is set.
        """
        self.write_related(to_restore, user)

    # --- helpers -----------------------------------------------------------------

    def _locked(self, pks: Iterable[int]) -> dict[int, Record]:
        """Return records by primary key, locked until the end of the transaction."""
        rows = self.model._default_manager.select_for_update(of=("self",)).filter(pk__in=pks).order_by("pk")
        records = {record.pk: record for record in rows}
        prefetch_related_objects(list(records.values()), *self.prefetched_relations)
        return records

    def _lock_changed_records(self, rows: list[ImportRow]) -> dict[int, Record]:
        return self._locked([row.object_id for row in rows if row.state == State.CHANGED and row.object_id])

    def _get_field(self, name: str) -> models.Field:
        return cast(models.Field, self.model._meta.get_field(name))

    def _attname(self, name: str) -> str:
        return self._get_field(name).attname

    def _value(self, name: str, value: object) -> object:
        """Convert a staged JSON value to the Python type of its field."""
        column = self._get_field(name)
        if isinstance(value, str) and isinstance(column, models.DecimalField | models.DateField):
            return column.to_python(value)
        return value


def _get_changes_to_other_records(effect: ImportEffect) -> Sequence[list]:
    """Return [primary key, time of writing, old values] for each other record that a row changed."""
    return effect.undo_data.get("also", ())


def to_json_value(value: object) -> object:
    """Convert a Decimal, date or datetime to the string that staged rows store. Keep other values."""
    if isinstance(value, Decimal):
        return f"{value:f}"
    return value.isoformat() if isinstance(value, date) else value


def format_changes_for_display(
    changes: Mapping[str, Sequence], columns: Mapping[str, Column]
) -> dict[str, list[str]]:
    """Return field name → [old, new], with both values formatted by the column's widget."""
    return {name: columns[name].display_change(old, new) for name, (old, new) in changes.items()}

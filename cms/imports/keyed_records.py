"""The base classes for formats that match each line to an existing record by its identifiers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, cast

from django.db import models
from django.utils.text import capfirst

from cms.imports.columns import Column, normalise_label
from cms.imports.formats import LineReader, LineResult
from cms.imports.records import RecordFormat, State, to_json_value

if TYPE_CHECKING:
    from import_export.resources import Resource

    from cms.imports.models import ImportBatch, ImportRow
    from cms.imports.reading import FileLine
    from cms.imports.records import Record


class KeyedFormat(RecordFormat):
    """A format whose lines are matched to records by unique identifiers, then compared field by field.

    Attributes:
        keys: Identifier name → model field, most reliable first. The first known identifier gives the record.
        record_resource_class: The resource for the model's own fields, if the columns of the file differ.
        create_only_fields: The fields that are set on a new record and never updated.
        loosely_compared_fields: The fields that are not updated when only case, accents or punctuation
            differ.
    """

    keys: Mapping[str, str] = {}
    record_resource_class: type[Resource] | None = None
    create_only_fields: frozenset[str] = frozenset()
    loosely_compared_fields: frozenset[str] = frozenset()

    def __init__(self) -> None:
        # Some identifiers are not model fields, such as a reference to the primary key.
        self.non_field_names = frozenset(key for key, field in self.keys.items() if key != field)

    def get_reader(self, headings: list[str]) -> KeyedReader:
        return KeyedReader(self, headings)

    def record_columns(self) -> Mapping[str, Column]:
        return (self.record_resource_class or self.resource_class)().fields

    def get_field_values(
        self, line: FileLine, cells: dict, line_result: LineResult, reader: KeyedReader
    ) -> dict:
        """Convert the cleaned cells of a line to field values. Overrides may add messages to its result."""
        return cells

    def _label(self, name: str, columns: Mapping[str, Column]) -> str:
        if name in self.non_field_names:
            return self.resource_class.fields[name].column_name
        if name in self.related_fields:
            return super()._label(name, columns)
        return capfirst(str(self._get_field(name).verbose_name))

    def title(self, values: dict, record: models.Model | None) -> str:
        """Return the title of a row in the preview."""
        return str(record) if record else ""

    def find_records_by_key(self, values_list: list[dict]) -> dict[str, dict[object, models.Model]]:
        """Return identifier name → {value: record} for these lines, with one query per identifier."""
        records_by_key: dict[str, dict[object, models.Model]] = {}
        for key, field in self.keys.items():
            identifiers = {values[key] for values in values_list if values.get(key) is not None}
            records = (
                self.model._default_manager.filter(**{f"{field}__in": identifiers}) if identifiers else ()
            )
            records_by_key[key] = {getattr(record, field): record for record in records}
        return records_by_key

    def check_record(
        self, values: dict, record: models.Model | None, line_result: LineResult, reader: KeyedReader
    ) -> None:
        """Validate a line against its matched record, which is None for a new one. A hook for subclasses."""

    def find_stale_rows(self, batch: ImportBatch, rows: list[ImportRow]) -> list[ImportRow]:
        """Return the rows whose record was changed or deleted, or whose new identifier is now in use."""
        targets = self._lock_changed_records(rows)
        taken = self.find_records_by_key([row.values for row in rows if row.state == State.NEW])
        return [row for row in rows if self._is_stale(row, targets, taken)]

    def _is_stale(self, row: ImportRow, targets: dict[int, Record], taken: dict[str, dict]) -> bool:
        if row.state == State.NEW:
            return any(
                row.values.get(key) in taken[key] for key in self.keys if row.values.get(key) is not None
            )
        record = targets.get(cast(int, row.object_id))
        return record is None or any(
            to_json_value(getattr(record, self._attname(name))) != old
            for name, (old, new) in row.changes.items()
            if name not in self.related_fields
        )


def _get_empty_value(field: models.Field) -> str | None:
    is_text = isinstance(field, models.CharField | models.TextField)
    return "" if is_text and not field.null else None


class KeyedReader(LineReader):
    """The line reader of a KeyedFormat."""

    def __init__(self, record_format: KeyedFormat, headings: list[str]) -> None:
        super().__init__(record_format.resource_class(), headings)
        self.format = record_format
        self.record_columns = record_format.record_columns()
        self.empty_values = {
            field.name: _get_empty_value(field) for field in record_format.model._meta.concrete_fields
        }

    def read(self, lines: Sequence[FileLine]) -> list[LineResult]:
        """Clean each line, match it to its record and compare the two. Return one result per line."""
        results = [LineResult() for line in lines]
        values_list = []
        for line, result in zip(lines, results, strict=True):
            values = self.format.get_field_values(line, self.clean(line, result), result, self)
            for name, value in values.items():
                if value is None and name in self.empty_values:
                    values[name] = self.empty_values[name]
            result.keys = [f"{key}:{values[key]}" for key in self.format.keys if values.get(key)]
            values_list.append(values)
        records_by_key = self.format.find_records_by_key(values_list)
        for result, values in zip(results, values_list, strict=True):
            self._compare(result, values, self._match(result, values, records_by_key))
        return results

    def _match(
        self, line_result: LineResult, values: dict, records_by_key: dict[str, dict]
    ) -> models.Model | None:
        """Return the record that a line matches. Reject the line if its identifiers match two records."""
        record = None
        for key in self.format.keys:
            other = records_by_key[key].get(values.get(key))
            if other is None:
                continue
            if record is None:
                record = other
            elif other.pk != record.pk:
                line_result.add_error(
                    f"Cet identifiant est celui d’une autre fiche : « {other} ».",
                    self.record_columns[key].column_name,
                    str(values[key]),
                )
        if record:
            line_result.keys.append(f"record:{record.pk}")
        return record

    def _compare(self, line_result: LineResult, values: dict, record: models.Model | None) -> None:
        self.format.check_record(values, record, line_result, self)
        line_result.values = {name: to_json_value(value) for name, value in values.items()}
        line_result.object_id = record.pk if record else None
        line_result.title = self.format.title(values, record)[:250]
        if line_result.is_rejected:
            line_result.state = State.REFUSED
        elif record is None:
            line_result.state = State.NEW
        else:
            line_result.changes = self._changes(values, record)
            line_result.state = State.CHANGED if line_result.changes else State.UNCHANGED

    def _changes(self, values: dict, record: models.Model) -> dict[str, list]:
        changes = {}
        for name, value in values.items():
            if name in self.format.create_only_fields or name not in self.empty_values:
                continue
            current = getattr(record, self.format._attname(name))
            is_loose = name in self.format.loosely_compared_fields
            if is_loose and normalise_label(value or "") == normalise_label(current or ""):
                continue
            if not self.record_columns[name].widget.is_equal(value, current):
                changes[name] = [to_json_value(current), to_json_value(value)]
        return changes

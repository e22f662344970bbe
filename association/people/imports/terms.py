"""The base import format for terms of office, which applies the back-office rules in bulk.

Each line is checked against the existing terms, then against the earlier lines of its file.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from copy import copy
from datetime import date
from typing import Any

from django.db.models import Model, prefetch_related_objects

from association.organisations.models import Organisation
from association.people.imports.record_lookup import RecordLookup
from association.records.terms import find_term_conflict
from cms.core.dated import has_ended
from cms.imports.columns import Column
from cms.imports.formats import LineReader, LineResult
from cms.imports.records import RecordFormat, State, to_json_value
from cms.imports.widgets import CellWidget

#: The fields that the title of a preview line already shows.
TITLE_FIELDS = ("person", "organisation")


class TermFormat(RecordFormat):
    """The base format in which a line is a term: a person's role in an organisation or group for a period.

    Attributes:
        terms: The TermService of the back-office views, whose rules also apply to imports.
        match_fields: The fields that match a line with an existing term.
        updatable_fields: The fields that a line can update on an existing term.
        required_fields: The fields required for a new term, each with the error message for an empty cell.
    """

    is_exportable = True
    non_field_names = frozenset({"ends"})
    deletes_first = True
    terms = None
    match_fields = ()
    updatable_fields = ()
    required_fields = {}

    @property
    def locked_relations(self):
        return (self.terms.parent_field,)

    def get_reader(self, headings):
        return TermReader(self, headings)

    def get_field_values(self, cells: dict, line_result: LineResult, known: RecordLookup) -> dict[str, Any]:
        """Return {field: value} for a line, with records as primary keys. Unknown records reject it."""
        raise NotImplementedError

    def warn(self, record: Model, known: RecordLookup, line_result: LineResult) -> None:
        """Add warnings about a new term to `line_result`."""
        if record.person_id not in known.reachable:
            line_result.add_warning(f"{record.person} n’a pas d’adresse e-mail : ajoutez-la sur sa fiche.")

    def get_existing_terms(self, keys: Collection[int]) -> dict[int, list[Model]]:
        """Return the existing terms of these organisations or groups, by primary key."""
        rows = list(self.model.objects.filter(**{f"{self.terms.parent_field}__in": keys}))
        prefetch_related_objects(rows, *self.prefetched_relations)
        terms_by_parent = defaultdict(list)
        for row in rows:
            terms_by_parent[self.get_parent_id(row)].append(row)
        return terms_by_parent

    def get_parent_id(self, record: Model) -> int | None:
        """Return the primary key of the organisation or group that a term belongs to."""
        return getattr(record, f"{self.terms.parent_field}_id")

    def describe_rows(self, rows):
        """Return each row's changes and the people it replaces. The holder is already in the row's title."""
        columns = {name: column for name, column in self.record_columns().items() if name not in TITLE_FIELDS}
        if "organisation" in self.updatable_fields:
            keys = {
                key
                for row in rows
                for key in [row.values.get("organisation"), *row.changes.get("organisation", ())]
            }
            columns["organisation"] = Column("Au titre de", widget=OrganisationNames(keys))
        return [self._describe_row(row, columns) for row in rows]

    def _describe_row(self, row, columns):
        ends = row.values.get("ends", {}).values()
        return super()._describe_row(row, columns) + [("Prend fin ce jour-là", "", name) for name in ends]

    def describe_conflict(self, values, earlier, line):
        conflict = find_term_conflict([self._term(earlier)], self._term(values), self.terms.conflict_rules)
        return f"À la ligne {line}, {conflict[0].label}" if conflict else ""

    def _term(self, values):
        """Return a staged line as the term value that the rules compare."""
        names = ("person", self.terms.role_field, "start_on", "end_on")
        attributes = {self._attname(name): self._value(name, values[name]) for name in names}
        return self.model(**attributes).term

    # Writing to the database.

    def check(self, written):
        """End the terms that the new ones replace."""
        recorded = self.get_existing_terms({self.get_parent_id(result.record) for result in written})
        terms_by_id = {row.pk: row for rows in recorded.values() for row in rows}
        previous_values = {
            key: {name: to_json_value(getattr(row, name)) for name in ("end_on", "updated_at")}
            for key, row in terms_by_id.items()
        }
        terms_by_id |= {result.record.pk: result.record for result in written if result.before is not None}
        for result in written:
            for other in (terms_by_id[int(key)] for key in result.row.values["ends"]):
                if not has_ended(other, result.record.start_on):
                    other.end_on = result.record.start_on
                    result.other_records[other] = previous_values[other.pk]

    def update(self, records, fields):
        """Save ending terms before the ones that replace them, since a constraint forbids both at once."""
        for record in sorted(records, key=_get_end_sort_key):
            record.save()

    def save_restored(self, records, fields):
        for record in sorted(records, key=_get_end_sort_key):
            values = {name: getattr(record, self._attname(name)) for name in fields}
            self.model.objects.filter(pk=record.pk).update(**values)

    def entries(self, write, columns, audit_builder):
        """Yield the same audit entries as the equivalent back-office actions."""
        terms = self.terms
        row = write.row
        if write.before is None:
            changes = {name: [None, row.values[name]] for name in (terms.role_field, "start_on")}
            yield audit_builder.build_entry(
                write.record, terms.designate_action, line=row.line, changes=changes
            )
        else:
            yield audit_builder.build_entry(
                write.record, terms.correct_action, line=row.line, changes=row.changes
            )
        for other, before in write.other_records.items():
            changes = {"end_on": [before["end_on"], row.values["start_on"]]}
            yield audit_builder.build_entry(other, terms.end_action, line=row.line, changes=changes)

    def export_rows(self):
        rows = self.model.objects.select_related(self.terms.parent_field, "person", "organisation")
        rows = rows.prefetch_related("person__emails").order_by(
            f"{self.terms.parent_field}_id", "start_on", "pk"
        )
        data = self.resource_class().export(list(rows))
        return data.headers, list(data)


class OrganisationNames(CellWidget):
    """A widget that renders organisation ids as names, loaded with one query."""

    def __init__(self, keys: set[int | None]) -> None:
        super().__init__()
        self.names = dict(Organisation.objects.filter(pk__in=keys - {None}).values_list("pk", "display_name"))

    def render(self, value, obj=None, **kwargs):
        return self.names.get(value, "")


class TermReader(LineReader):
    def __init__(self, term_format: TermFormat, headings: list[str]) -> None:
        super().__init__(term_format.resource_class(), headings)
        self.format = term_format

    def compare(self, line_results, cells_list):
        lookup = RecordLookup(cells_list, self.columns)
        lines = [
            self.format.get_field_values(*item, lookup) for item in zip(cells_list, line_results, strict=True)
        ]
        recorded = self.format.get_existing_terms(
            {values[self.format.terms.parent_field] for values in lines} - {None}
        )
        existing_terms = [self._find(values, recorded) for values in lines]
        records = [self._record(*item) for item in zip(lines, existing_terms, strict=True)]
        prefetch_related_objects(records, *self.format.prefetched_relations)
        for line_result, record, row in zip(line_results, records, existing_terms, strict=True):
            title_parts = (getattr(record, name, None) for name in ("person", self.format.terms.parent_field))
            line_result.title = ", ".join(str(item) for item in title_parts if item)[:250]
            self._reject_missing_values(line_result, record)
            if not line_result.is_rejected:
                self._validate_and_compare(
                    line_result, record, row, recorded[self.format.get_parent_id(record)]
                )
            if line_result.state == State.NEW:
                self.format.warn(record, lookup, line_result)

    def _find(self, values: dict, recorded: Mapping[int, list[Model]]) -> Model | None:
        """Return the existing term that a line refers to, or None."""
        names = self.format.match_fields
        for row in recorded.get(values[self.format.terms.parent_field], ()):
            if all(getattr(row, self.format._attname(name)) == values.get(name) for name in names):
                return row
        return None

    def _record(self, values: dict, row: Model | None) -> Model:
        """Return an unsaved term with the line's values. An empty cell keeps the existing value."""
        record = copy(row) if row else self.format.model(**dict.fromkeys(self.format.required_fields))
        for name, value in values.items():
            field = self.format.model._meta.get_field(name)
            setattr(record, field.attname, "" if value is None and field.empty_strings_allowed else value)
        return record

    def _reject_missing_values(self, line_result: LineResult, record: Model) -> None:
        for name, text in self.format.required_fields.items():
            if not getattr(record, self.format._attname(name)):
                line_result.add_error(text, self.columns[name].column_name)

    def _validate_and_compare(
        self, line_result: LineResult, record: Model, row: Model | None, recorded: list[Model]
    ) -> None:
        """Validate a line against the term rules, then compare it with `row`, the existing term if any."""
        values = {
            name: to_json_value(getattr(record, self.format._attname(name)))
            for name in dict.fromkeys([*self.format.match_fields, *self.format.updatable_fields])
        }
        line_result.keys = [f"{self.format.name}:{self.format.get_parent_id(record)}"]
        others = [other for other in recorded if other is not row]
        ending = []
        if row is None and record.end_on is None:
            ending = self.format.terms.get_superseded_terms(record, others)
        if error := self.format.terms.get_error(record, [other for other in others if other not in ending]):
            line_result.add_error(error)
            return
        line_result.values = values | {"ends": {str(other.pk): str(other.person) for other in ending}}
        if row:
            line_result.object_id = row.pk
            current = {
                name: to_json_value(getattr(row, self.format._attname(name)))
                for name in self.format.updatable_fields
            }
            line_result.changes = {
                name: [old, values[name]] for name, old in current.items() if old != values[name]
            }
            line_result.state = State.CHANGED if line_result.changes else State.UNCHANGED

        else:
            line_result.state = State.NEW


def _get_end_sort_key(record: Model) -> date:
    return record.end_on or date.max

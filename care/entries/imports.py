"""Base classes for importing entries from a spreadsheet.

An imported row goes through the same validation workflow as values that staff enter in the back office.
"""

from __future__ import annotations

import re
from collections import defaultdict
from typing import TYPE_CHECKING

from association.organisations.imports.organisation_matching import OrganisationMatcher
from association.records.names import normalize_for_search
from care.entries.services import changes
from care.entries.values import get_entry_values
from care.models import Change, Entry
from cms.core.locks import lock_records
from cms.imports.analysis import find_stale_rows
from cms.imports.audit_entries import CHANGE, CREATE, RESTORE
from cms.imports.formats import INFO, ImportFormat, LineReader, WrittenRows
from cms.imports.models import ImportEffect
from cms.imports.records import State, format_changes_for_display
from cms.imports.widgets import CellWidget

if TYPE_CHECKING:
    from care.entries.querysets import EntryQuerySet


#: The columns that identify the organisation of a row.
ORGANISATION_LOOKUP_COLUMNS = ("reference", "finess", "siret", "rna", "organisation", "city")


class EntryReference(CellWidget):
    """A cell that holds an entry reference such as « R00012 »: the directory's prefix, then the entry id."""

    is_essential = True

    def __init__(self, prefix):
        super().__init__()
        self.prefix = prefix

    def clean(self, value, row=None, **kwargs):
        if not re.fullmatch(f"{self.prefix}[0-9]{{1,9}}", value.upper()):
            raise ValueError(f"La référence doit être au format {self.prefix}00012.")
        return int(value[1:])

    def render(self, value, obj=None, **kwargs):
        return f"{self.prefix}{value:05d}" if value else ""


class EntriesFormat(ImportFormat):
    """The base import format of a directory.

    Attributes:
        lookup_columns: The columns that are not fields of the entry, including its reference, `entry`.
    """

    lookup_columns = ("entry", *ORGANISATION_LOOKUP_COLUMNS)
    is_exportable = True

    def entries(self) -> EntryQuerySet:
        """Return every entry that a row may refer to, with its changes and many-to-many fields prefetched."""
        raise NotImplementedError

    def new_values(self, row):
        return row.values

    def get_column_for_field(self, name: str) -> str:
        """Return the name of the column that holds a field."""
        return name

    def changed_by_hand(self, keys: list[int]) -> set[int]:
        """Return those of these entry ids that users worked on without saving the entry itself."""
        return set()

    def exported_values(self, entry):
        organisation = entry.organisation
        identity = {
            "reference": organisation.pk,
            "organisation": str(organisation),
            "city": organisation.city,
        }
        numbers = {"finess": organisation.finess, "siret": organisation.siret, "rna": organisation.rna}
        return changes.get_requested_values(entry) | {"entry": entry.pk} | identity | numbers

    def export_rows(self):
        columns = self.resource_class().fields
        entries = self.entries().running().order_by("organisation__search_text", "title", "pk")
        rows = [
            [column.display(values[name]) for name, column in columns.items()]
            for values in map(self.exported_values, entries)
        ]
        return [column.column_name for column in columns.values()], rows

    def describe_rows(self, rows):
        columns = self.resource_class().fields
        row_changes = [
            row.changes or {name: [None, value] for name, value in row.values.items()} for row in rows
        ]
        row_changes = [
            {self.get_column_for_field(name): pair for name, pair in pairs.items()} for pairs in row_changes
        ]
        displayed_changes = [
            format_changes_for_display(
                {name: pair for name, pair in pairs.items() if name not in self.lookup_columns}, columns
            )
            for pairs in row_changes
        ]
        return [
            [(columns[name].column_name, old, new) for name, (old, new) in pairs.items() if old or new]
            for pairs in displayed_changes
        ]

    def find_stale_rows(self, batch, rows):
        lock_records(Entry, {row.object_id for row in rows if row.object_id})
        return find_stale_rows(batch, rows)

    def write(self, rows, audit_builder):
        effects = []
        logged = []
        by_staff = {"checked": True, "user": audit_builder.user}
        for row in rows:
            before = None
            if row.state == State.CHANGED:
                before = {name: old for name, (old, _) in row.changes.items()}
                values = {name: new for name, (_, new) in row.changes.items()}
                entry = changes.propose(entry=Entry(pk=row.object_id), values=values, **by_staff)
            else:
                entry = changes.create_entry(model=self.model, values=self.new_values(row), **by_staff)
            effects.append(
                ImportEffect(row_id=row.pk, object_id=entry.pk, before=before, written_at=entry.updated_at)
            )
            logged.append(audit_builder.build_entry(entry, CHANGE if before else CREATE, line=row.line))
        return WrittenRows(effects, logged)

    def get_undo_blockers(self, effects):
        entry_ids = [effect.object_id for effect in effects]
        lock_records(Entry, entry_ids)
        recorded = self.entries().in_bulk(entry_ids)
        messages = []
        by_hand = self.changed_by_hand(entry_ids)
        for effect in effects:
            entry = recorded[effect.object_id]
            line = f"Ligne {effect.row.line} :"
            answered = effect.before is None and any(change.batch_id for change in entry.changes.all())
            if answered or any(change.state == Change.State.SENT for change in entry.changes.all()):
                messages.append(f"{line} « {entry} » est dans un lot soumis à l’autorité.")
            elif entry.updated_at != effect.written_at or (effect.before is None and entry.pk in by_hand):
                messages.append(f"{line} « {entry} » a été modifiée depuis.")
        return messages

    def restore(self, effects, audit_builder):
        recorded = self.entries().in_bulk([effect.object_id for effect in effects])
        logged = []
        for effect in effects:
            entry = recorded[effect.object_id]
            logged.append(
                audit_builder.build_entry(entry, RESTORE, line=effect.row.line, deleted=effect.before is None)
            )
            if effect.before is None:
                entry.delete()
            else:
                changes.propose(entry=entry, values=effect.before, checked=True, user=audit_builder.user)
        return logged


class EntryReader(LineReader):
    """The base row reader of a directory.

    Subclasses define `compare_one(line_result, cells, organisation, entry, requested values)`, where `entry`
    is None for a new entry. They may read `by_title`: organisation id → normalized title → open entry.
    """

    def __init__(self, entries, *args):
        super().__init__(*args)
        self.entries = entries
        self.empty = get_entry_values(entries.model())

    def compare(self, line_results, cells_list):
        organisations = OrganisationMatcher(cells_list, self.columns)
        entries = self.entries.in_bulk()
        self.by_title = defaultdict(dict)
        for entry in entries.values():
            if not entry.is_closed:
                self.by_title[entry.organisation_id][normalize_for_search(entry.title)] = entry
        for line_result, cells in zip(line_results, cells_list, strict=True):
            entry = entries.get(cells.get("entry"))
            title = cells.get("title") or ""
            line_result.title = title
            if cells.get("entry") and entry is None:
                line_result.add_error("Aucune fiche n’a cette référence.", self.heading("entry"))
            names_organisation = any(cells.get(name) for name in ORGANISATION_LOOKUP_COLUMNS)
            owner = (
                entry.organisation
                if entry and not names_organisation
                else organisations.find(cells, line_result)
            )
            if owner is None:
                continue
            if owner.is_closed:
                line_result.add_error(f"Cet établissement est fermé depuis le {owner.closed_on:%d/%m/%Y}.")
            if entry and entry.organisation_id != owner.pk:
                line_result.add_error(
                    f"Cette fiche appartient à « {entry.organisation} ». Pour changer d’établissement, "
                    "modifiez-la directement."
                )
            entry = entry or self.by_title[owner.pk].get(normalize_for_search(title))
            self.compare_one(
                line_result, cells, owner, entry, changes.get_requested_values(entry) if entry else self.empty
            )

    def settle(self, line_result, values, requested_values, owner, entry):
        """Mark a row with these values as new, changed or unchanged.

        The row is refused if it changes a field for which a contact's proposal is waiting to be checked.
        """
        title = (requested_values | values)["title"]
        line_result.title = f"{title} – {owner}"[:250]
        line_result.keys = [
            f"record:{entry.pk}" if entry else f"entry:{owner.pk}:{normalize_for_search(title)}"
        ]
        line_result.values = values | {"organisation": owner.pk}
        line_result.object_id = entry.pk if entry else None
        if entry is None:
            line_result.state = State.NEW
            return
        line_result.changes = {
            name: [requested_values[name], value]
            for name, value in values.items()
            if value != requested_values[name]
        }
        line_result.state = State.CHANGED if line_result.changes else State.UNCHANGED
        proposed_fields = {
            change.field for change in entry.changes.all() if change.state == Change.State.PROPOSED
        }
        for name in proposed_fields & line_result.changes.keys():
            line_result.add_error(
                "Le responsable de la fiche a demandé à modifier cette information : vérifiez d’abord sa "
                "demande.",
                self.heading(name),
            )

    def add_validation_messages(self, line_result, lacking, entry):
        """Add to a row the messages about its completeness and its validation by the authority.

        Args:
            lacking: The result of Entry.get_submission_errors() for the values after the import.
        """
        if line_result.is_rejected or line_result.state == State.UNCHANGED:
            return
        if entry and entry.validated_on:
            for name in lacking.keys() & line_result.changes.keys():
                line_result.add_error(lacking[name], self.heading(name))
            if supply := [self.heading(name) for name in line_result.changes if name in entry.SUPPLY_FIELDS]:
                line_result.add_message(INFO, f"Soumis à la validation de l’autorité : {', '.join(supply)}.")
        elif lacking:
            line_result.add_warning(f"À compléter avant l’envoi à l’autorité. {' '.join(lacking.values())}")

    def heading(self, name):
        return self.columns[name].column_name

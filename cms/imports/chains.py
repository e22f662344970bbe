"""Imports in which one line is read by several formats in turn, each seeing what the earlier ones wrote.

A later format may need a record that an earlier one creates. The preview therefore writes in a transaction
that is rolled back, and the confirmation reads the lines again. Undoing goes through the formats backwards.

On PostgreSQL, a preview leaves gaps in references such as O00012.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import datetime
from typing import TYPE_CHECKING

from django.core.serializers.json import DjangoJSONEncoder
from django.db import transaction

from cms.imports.formats import ImportFormat, LineResult
from cms.imports.line_conflicts import LineConflictDetector
from cms.imports.models import ImportEffect, ImportRow
from cms.imports.reading import FileLine

if TYPE_CHECKING:
    from cms.core.models import AuditEntry
    from cms.imports.audit_entries import ImportAuditBuilder

State = ImportRow.State


@dataclass
class ChainedLine:
    """A line of the file and what the formats have made of it so far.

    Attributes:
        cells: Column name → text.
        rows: Format name → the unsaved rows that this format has to write.
        description: The (label, old value, new value) lines of the preview.
        effects: The effects of the written rows, as JSON values.
    """

    number: int
    cells: dict[str, str]
    result: LineResult = field(default_factory=LineResult)
    rows: dict[str, list[ImportRow]] = field(default_factory=dict)
    description: list[list[str]] = field(default_factory=list)
    effects: list[dict] = field(default_factory=list)


@dataclass
class LinePart:
    """The part of a line that one format reads.

    Attributes:
        headings: Column of that format → the column of the file that fills it.
        supplied: Column of that format → a cell that does not come from the file, such as a reference.
        label: The prefix of its lines in the preview.
        object_id: The record that was matched or written.
    """

    line: ChainedLine
    headings: Mapping[str, str]
    supplied: dict[str, str]
    label: str = ""
    result: LineResult = field(default_factory=LineResult)
    object_id: int | None = None

    @property
    def cells(self) -> dict[str, str]:
        cells = self.line.cells
        from_file = {name: cells[heading] for name, heading in self.headings.items() if heading in cells}
        return from_file | self.supplied


@contextmanager
def rolled_back() -> Iterator[None]:
    """Run a block in a transaction that is always rolled back."""
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


def run_format(
    import_format: ImportFormat,
    parts: Sequence[LinePart],
    audit_builder: ImportAuditBuilder | None,
    adjust: Callable[[LineResult], None] = lambda result: None,
) -> list[AuditEntry]:
    """Read parts of lines with a format, write those that it accepts, and return the unsaved audit entries.

    Parts that have the same values, such as an organisation repeated on several lines, are written once.

    Args:
        audit_builder: None if nothing is to be written.
        adjust: A function that may change the result of each part before it is used.
    """
    if not parts:
        return []
    _read_parts(import_format, parts)
    detector = LineConflictDetector(import_format, ImportRow.objects.none())
    parts_by_values: dict[str, list[LinePart]] = {}
    for part in parts:
        result = part.result
        adjust(result)
        values = json.dumps([result.object_id, result.values, result.changes], cls=DjangoJSONEncoder)
        is_pending = result.state in (State.NEW, State.CHANGED) and not part.line.result.is_rejected
        if is_pending and values not in parts_by_values:
            detector.compare(part.line.number, result)
        _copy_messages(part)
        part.object_id = result.object_id
        if is_pending and not result.is_rejected:
            parts_by_values.setdefault(values, []).append(part)
    rows = []
    for values, (part, *_) in parts_by_values.items():
        row = ImportRow(line=part.line.number, state=part.result.state)
        row.object_id, row.values, row.changes = json.loads(values)
        part.line.rows.setdefault(import_format.name, []).append(row)
        rows.append(row)
    for (part, *_), lines in zip(parts_by_values.values(), import_format.describe_rows(rows), strict=True):
        part.line.description += [
            [f"{part.label} : {label}" if part.label else label, old, new] for label, old, new in lines
        ]
    if not (rows and audit_builder):
        return []
    written = import_format.write(rows, audit_builder)
    for same_parts, row, effect in zip(parts_by_values.values(), rows, written.effects, strict=True):
        same_parts[0].line.effects.append(
            {
                "format": import_format.name,
                "row": {"line": row.line, "state": row.state, "values": row.values, "changes": row.changes},
                "effect": {
                    "object_id": effect.object_id,
                    "before": effect.before,
                    "undo_data": effect.undo_data,
                },
                "written_at": effect.written_at.isoformat(),
            }
        )
        for part in same_parts:
            part.object_id = effect.object_id
    return written.entries


def _read_parts(import_format: ImportFormat, parts: Sequence[LinePart]) -> None:
    lines = [FileLine(part.line.number, part.cells) for part in parts]
    headings = {heading for line in lines for heading in line.cells}
    required = {column.column_name for column in import_format.columns() if column.required}
    reader = import_format.get_reader(sorted(headings | required))
    reader.example = {}  # Only a whole line can be the example of the template file.
    for part, result in zip(parts, reader.read(lines), strict=True):
        part.result = result


def _copy_messages(part: LinePart) -> None:
    """Add the messages of a part to its line, under the headings of the file.

    If the line was already rejected, only those about its cells are kept: the others are consequences.
    """
    was_rejected = part.line.result.is_rejected
    for message in part.result.messages:
        heading = part.headings.get(message["column"], "")
        if heading or not was_rejected:
            part.line.result.messages.append(message | {"column": heading})


def get_chained_undo_blockers(
    formats: Sequence[ImportFormat], effects: list[ImportEffect], audit_builder: ImportAuditBuilder
) -> list[str]:
    """Return the reasons why the effects cannot be undone. Each format is asked once later ones are undone.

    Args:
        effects: Their `undo_data["steps"]` holds the ChainedLine.effects of their line.
    """
    with rolled_back():
        for import_format, own_effects in _iter_effects_backwards(formats, effects):
            if reasons := import_format.get_undo_blockers(own_effects):
                return reasons
            import_format.restore(own_effects, audit_builder)
    return []


def restore_chained(
    formats: Sequence[ImportFormat], effects: list[ImportEffect], audit_builder: ImportAuditBuilder
) -> list[AuditEntry]:
    """Undo the effects, from the last format to the first, and return the unsaved audit entries."""
    entries = []
    for import_format, own_effects in _iter_effects_backwards(formats, effects):
        entries += import_format.restore(own_effects, audit_builder)
    return entries


def _iter_effects_backwards(
    formats: Sequence[ImportFormat], effects: list[ImportEffect]
) -> Iterator[tuple[ImportFormat, list[ImportEffect]]]:
    # Formats may modify the data of an effect, which is used twice.
    steps = deepcopy([step for effect in effects for step in effect.undo_data["steps"]])
    for import_format in reversed(formats):
        own_effects = [
            ImportEffect(
                row=ImportRow(**step["row"]),
                written_at=datetime.fromisoformat(step["written_at"]),
                **step["effect"],
            )
            for step in steps
            if step["format"] == import_format.name
        ]
        if own_effects:
            yield import_format, own_effects

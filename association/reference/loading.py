"""Loading of reference data from the shipped CSV files, without overwriting the changes made by staff."""

from __future__ import annotations

import csv
from collections.abc import Iterable
from dataclasses import dataclass
from importlib import import_module
from pathlib import Path

from django.apps import apps
from django.db import models, transaction
from django.utils.module_loading import module_has_submodule


@dataclass(frozen=True)
class Vocabulary:
    """A model whose rows are identified by `code`, and the CSV file of the rows that ship with the product.

    Columns are named after the model's fields. Any other column is ignored: it is for human readers, for
    example to cite the source of a row. A foreign key is given by the code of its target, and a row comes
    after its parent.
    """

    model: type[models.Model]
    path: Path


@dataclass
class LoadResult:
    """The numbers of rows that a load read, added and updated.

    Attributes:
        customised: The number of rows in which a value changed by staff was not overwritten.
    """

    rows: int = 0
    added: int = 0
    updated: int = 0
    customised: int = 0

    def __add__(self, other: LoadResult) -> LoadResult:
        return LoadResult(*(a + b for a, b in zip(vars(self).values(), vars(other).values(), strict=True)))


def load_vocabularies() -> LoadResult:
    """Load the VOCABULARIES of every app that has a `vocabularies.py`, in order, and return the totals."""
    result = LoadResult()
    for app in apps.get_app_configs():
        if module_has_submodule(app.module, "vocabularies"):
            module = import_module(f"{app.name}.vocabularies")
            result = sum(map(load_vocabulary, module.VOCABULARIES), result)
    return result


@transaction.atomic
def load_vocabulary(vocabulary: Vocabulary) -> LoadResult:
    """Create the missing rows of a vocabulary, and update the others from its CSV file.

    Each row stores the text that was last shipped for each column. A new text replaces a value only if that
    value is still the one that was last shipped. Values that staff changed are therefore kept, and a row that
    staff created with the same code is not overwritten. In a flat list, a new row is left out if staff have
    already created one with its label. No row is deleted.

    Raises:
        ValueError: A new row refers to an unknown parent.
    """
    table = _VocabularyLoader(vocabulary)
    result = LoadResult(rows=len(table.rows))
    own_labels = {str(entry).casefold() for entry in table.existing.values() if not entry.shipped}
    waiting = [
        row
        for row in table.rows
        if row["code"] not in table.existing
        and ("parent" in row or row.get("label", "").casefold() not in own_labels)
    ]
    result.added = len(waiting)
    table.rows = [row for row in table.rows if row["code"] in table.existing or row in waiting]
    while waiting:
        # Parents are created first: each pass creates the rows whose parents exist.
        ready = [row for row in waiting if table.parents_exist(row)]
        if not ready:
            raise ValueError(f"{vocabulary.path.name}: {waiting[0]['code']} has an unknown parent.")
        table.create(ready)
        waiting = [row for row in waiting if row["code"] not in table.existing]
    table.update(result)
    return result


class _VocabularyLoader:
    """The rows of a CSV file and the existing rows of its model, with the steps that synchronise them."""

    def __init__(self, vocabulary: Vocabulary) -> None:
        self.model = vocabulary.model
        with vocabulary.path.open(encoding="utf-8", newline="") as file:
            self.rows = list(csv.DictReader(file, delimiter=";"))
        names = {column.name for column in self.model._meta.concrete_fields}
        self.fields = [self.model._meta.get_field(name) for name in self.rows[0] if name in names]
        self.existing = {obj.code: obj for obj in self.model.objects.exclude(code=None)}
        self.codes = {
            column.name: dict(column.related_model.objects.values_list("code", "pk"))
            for column in self.fields
            if column.is_relation
        }

    def parents_exist(self, row: dict[str, str]) -> bool:
        return all(not row[name] or row[name] in codes for name, codes in self.codes.items())

    def parse_cell(self, column: models.Field, text: str) -> object:
        """Convert the text of a CSV cell to the value to assign to the field's `attname`."""
        if not text:
            return None if column.null else column.get_default()
        return self.codes[column.name][text] if column.is_relation else column.to_python(text)

    def create(self, rows: Iterable[dict[str, str]]) -> None:
        created = self.model.objects.bulk_create(
            self.model(
                shipped=self.get_shipped_cells(row),
                **{column.attname: self.parse_cell(column, row[column.name]) for column in self.fields},
            )
            for row in rows
        )
        for obj in created:
            self.existing[obj.code] = obj
            for column in self.fields:
                if column.related_model is self.model:
                    self.codes[column.name][obj.code] = obj.pk

    def get_shipped_cells(self, row: dict[str, str]) -> dict[str, str]:
        """Return the cells of a CSV row that are stored in the `shipped` field."""
        return {column.name: row[column.name] for column in self.fields if column.name != "code"}

    def update(self, result: LoadResult) -> None:
        """Apply the newly shipped values that staff have not overridden, and count the rows in `result`."""
        changed = []
        for row in self.rows:
            obj = self.existing[row["code"]]
            shipped_now = self.get_shipped_cells(row)
            changed_fields = [
                column
                for column in self.fields
                if column.name in shipped_now and shipped_now[column.name] != obj.shipped.get(column.name)
            ]
            if not changed_fields:
                continue
            unedited_fields = [column for column in changed_fields if self.has_shipped_value(obj, column)]
            for column in unedited_fields:
                setattr(obj, column.attname, self.parse_cell(column, shipped_now[column.name]))
            if len(unedited_fields) < len(changed_fields):
                result.customised += 1
            if unedited_fields:
                result.updated += 1
            obj.shipped = shipped_now
            changed.append(obj)
        columns = [column.name for column in self.fields if not column.primary_key and column.name != "code"]
        self.model.objects.bulk_update(changed, [*columns, "shipped"])

    def has_shipped_value(self, obj: models.Model, column: models.Field) -> bool:
        """Return whether a field still has the value that was last shipped."""
        if column.name not in obj.shipped:
            return bool(obj.shipped)  # A new column is set only on a row that was shipped.
        shipped_text = obj.shipped[column.name]
        if column.is_relation and shipped_text and shipped_text not in self.codes[column.name]:
            return False
        return getattr(obj, column.attname) == self.parse_cell(column, shipped_text)

"""The inline rows that somebody else added to a record, or deleted, while its form was open."""

from dataclasses import dataclass
from typing import Any

from django.forms import BaseForm, BaseModelFormSet
from django.http import QueryDict

from cms.forms.snapshots import Snapshot, iter_row_fields

#: The submitted values of one row, by field name.
Row = dict[str, list[str]]


@dataclass
class AlignedData:
    """Submitted data that lists the rows which the record has now.

    Attributes:
        has_restored_rows: Whether this person changed a row that was deleted. It comes back as a new row.
    """

    data: QueryDict
    has_restored_rows: bool = False


def align_inline_rows(form: Any, snapshot: Snapshot) -> AlignedData | None:
    """Return the data with which to bind a Wagtail model form again, or None if its rows are still the same.

    A row that was added meanwhile gets only its ID, and `merge_edits()` fills it. The rules that concern
    several rows, such as having one preferred address, then see them all.
    """
    aligned = None
    owners = [form, *getattr(form, "subforms", ())]
    formsets = [formset for owner in owners for formset in getattr(owner, "formsets", {}).values()]
    for formset in formsets:
        stored_ids = [str(record.pk) for record in formset.get_queryset()]
        submitted_ids = {row["id"].data for row in formset.initial_forms}
        if submitted_ids != set(stored_ids):
            aligned = aligned or AlignedData(form.data.copy())
            _align_formset(formset, stored_ids, snapshot, aligned)
    return aligned


def _align_formset(
    formset: BaseModelFormSet, stored_ids: list[str], snapshot: Snapshot, aligned: AlignedData
) -> None:
    data = aligned.data
    saved_rows: dict[str, Row] = {}
    for position, row_id in enumerate(stored_ids, 1):
        saved_rows[row_id] = {"id": [row_id], "ORDER": [str(position)]}
    new_rows = [_pop_row(data, form) for form in formset.extra_forms]
    for form in formset.initial_forms:
        row_id = form["id"].data
        row = _pop_row(data, form)
        if row_id in saved_rows:
            saved_rows[row_id] = row
        elif _is_edited(form, f"{formset.prefix}-{row_id}", snapshot) and not any(row.get("DELETE", ())):
            new_rows.append(row | {"id": [""]})
            aligned.has_restored_rows = True
    rows = [*saved_rows.values(), *new_rows]
    for position, row in enumerate(rows):
        for name, values in row.items():
            data.setlist(f"{formset.prefix}-{position}-{name}", values)
    data[f"{formset.prefix}-INITIAL_FORMS"] = str(len(saved_rows))
    data[f"{formset.prefix}-TOTAL_FORMS"] = str(len(rows))


def _pop_row(data: QueryDict, form: BaseForm) -> Row:
    prefix = f"{form.prefix}-"
    row = {}
    for name in [name for name in data if name.startswith(prefix)]:
        row[name.removeprefix(prefix)] = data.getlist(name)
        del data[name]
    return row


def _is_edited(form: BaseForm, row_key: str, snapshot: Snapshot) -> bool:
    fields = iter_row_fields(form, row_key)
    return any(values.get_digest(values.submitted) != snapshot.get_digest(key) for key, values in fields)

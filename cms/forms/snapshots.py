"""The snapshot that a form carries: when it was opened, and a hash of what each field then held."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.core import signing
from django.forms import BaseForm

from cms.forms.field_values import FieldValues, Values, get_field_values
from cms.security.keys import load_signed_value

SNAPSHOT_INPUT = "form_snapshot"
SALT = "forms.snapshot"


@dataclass
class Snapshot:
    """What a form showed. `digests` has the hashes by field key; a blank field has none."""

    taken_at: datetime
    digests: dict[str, str]

    def get_digest(self, key: str) -> str:
        return self.digests.get(key, "")

    @property
    def token(self) -> str:
        digests = {key: digest for key, digest in self.digests.items() if digest}
        return signing.dumps([self.taken_at.isoformat(), digests], salt=SALT, compress=True)


def load_snapshot(data: Mapping[str, Any]) -> Snapshot | None:
    """Return the snapshot in the submitted data of a form, or None if it is missing or damaged."""
    payload = load_signed_value(data.get(SNAPSHOT_INPUT, ""), SALT)
    if payload is None:
        return None
    taken_at, digests = payload
    return Snapshot(datetime.fromisoformat(taken_at), digests)


def iter_fields(form: BaseForm) -> Iterator[tuple[str, Values]]:
    """Yield the key and values of each field of a form, of its `subforms` and of its saved inline rows."""
    for name in getattr(form, "merged_fields", form.fields):
        if values := get_field_values(form[name]):
            yield form.add_prefix(name), values
    if rows := getattr(form, "merged_rows", None):
        yield form.add_prefix("merged_rows"), rows
    for subform in getattr(form, "subforms", ()):
        yield from iter_fields(subform)
    for formset in getattr(form, "formsets", {}).values():
        for row in formset.initial_forms:
            if row.instance.pk:
                yield from iter_row_fields(row, f"{formset.prefix}-{row.instance.pk}")


def iter_row_fields(row: BaseForm, row_key: str) -> Iterator[tuple[str, FieldValues]]:
    """Yield the fields of an inline row. Their keys hold its primary key, because its position may change."""
    for bound_field in row:
        values = get_field_values(bound_field)
        if values and bound_field.name not in ("ORDER", "DELETE"):
            yield f"{row_key}-{bound_field.name}", values

"""Serialisation and hashing of column values for the merge journal."""

import hashlib
import json
from collections.abc import Collection, Mapping
from datetime import date, datetime
from decimal import Decimal
from typing import cast

from django.db.models import Field, FileField, Model


def get_columns(model: type[Model], names: Collection[str] | None = None) -> list[Field]:
    """Return the concrete fields of a model except its primary key, optionally limited to some names."""
    fields = [field for field in model._meta.concrete_fields if not field.primary_key]
    return fields if names is None else [field for field in fields if {field.name, field.attname} & {*names}]


def get_attname(model: type[Model], name: str) -> str:
    """Return the attribute that holds a field's value: "person_id" for the foreign key "person"."""
    return cast(Field, model._meta.get_field(name)).attname


def to_json_value(value: object) -> object:
    """Convert a value to a JSON type, without losing microseconds."""
    if value is None or isinstance(value, (bool, int, float, str, list, dict)):
        return value
    if isinstance(value, (date, datetime)):
        return value.isoformat()
    return format(value, "f") if isinstance(value, Decimal) else str(value)


def serialize_row(row: Model, names: Collection[str] | None = None) -> dict[str, object]:
    """Return a row's values as JSON-compatible {column: value}, to be restored later."""
    return {
        field.attname: to_json_value(getattr(row, field.attname)) for field in get_columns(type(row), names)
    }


def deserialize_values(model: type[Model], values: Mapping[str, object]) -> dict[str, object]:
    """Convert journal values back to Python values, skipping the columns that no longer exist."""
    fields = {field.attname: field for field in get_columns(model)}
    return {
        name: value if isinstance(fields[name], FileField) else fields[name].to_python(value)
        for name, value in values.items()
        if name in fields
    }


def value_hashes(row: Model, names: Collection[str] | None = None) -> dict[str, str]:
    """Return {column: hash}, to detect a later change without storing the values."""
    return {name: value_hash(value) for name, value in serialize_row(row, names).items()}


def value_hash(value: object) -> str:
    text = json.dumps(value, sort_keys=True, ensure_ascii=False)
    return hashlib.blake2b(text.encode(), digest_size=6).hexdigest()


def state_hash(*rows: Model) -> str:
    """Return a hash of the rows, which a form sends back so that concurrent changes are detected."""
    return value_hash([serialize_row(row) | {"key": row.pk} for row in rows])

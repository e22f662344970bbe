"""Conversion of entry fields to and from the JSON values that a Change stores, and their display.

A related record is serialized as its primary key, several records as a sorted list of keys, and a date as ISO
text.
"""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import models
from django.db.models import Model
from django.utils.text import capfirst

from care.boards.rules.quorum import format_quorum
from cms.core import merged_records
from cms.core.french import french_date

if TYPE_CHECKING:
    from care.models import Entry


def serialize_value(value: object) -> object:
    """Convert the value of a form field or model field to its JSON form."""
    if isinstance(value, models.Model):
        return value.pk
    if isinstance(value, (models.QuerySet, list)) and all(isinstance(item, models.Model) for item in value):
        return sorted(record.pk for record in value)
    return value.isoformat() if isinstance(value, date) else value


def get_entry_values(entry: Entry) -> dict[str, object]:
    """Return the serialized value of every editable field of an entry, by field name."""
    values = {}
    for name in (*entry.SUPPLY_FIELDS, *entry.PRACTICAL_FIELDS, *entry.STAFF_FIELDS):
        field = entry._meta.get_field(name)
        if field.many_to_many:
            values[name] = serialize_value(getattr(entry, name).all()) if entry.pk else []
        else:
            values[name] = serialize_value(getattr(entry, field.attname))
    return values


def resolve_merged_ids(entry: Entry, name: str, value: object) -> object:
    """Update a serialized relation: replace the ids of merged records and drop those of deleted ones.

    The values of other fields are returned unchanged.
    """
    field = entry._meta.get_field(name)
    if not (field.is_relation and value):
        return value
    keys = sorted(
        record.pk for record in _get_related_records(field, value if field.many_to_many else [value])
    )
    return keys if field.many_to_many else next(iter(keys), None)


def save_values(entry: Entry, values: dict[str, object]) -> None:
    """Set serialized values on an entry and save it."""
    many_to_many = {}
    for name, value in values.items():
        field = entry._meta.get_field(name)
        if field.many_to_many:
            many_to_many[name] = _get_related_records(field, value)
        elif field.is_relation:
            related = _get_related_records(field, [value] if value else [])
            # If the related record was deleted meanwhile, a nullable field is cleared. A required one, such
            # as the organiser, keeps its value.
            if related or field.null:
                setattr(entry, name, related[0] if related else None)
        else:
            setattr(entry, name, field.to_python(value))
    entry.save()
    for name, records in many_to_many.items():
        getattr(entry, name).set(records)


def get_entry_field_label(entry: Entry, name: str) -> str:
    return capfirst(entry._meta.get_field(name).verbose_name)


def format_entry_value(entry: Entry | type[Entry], name: str, value: object) -> str:
    """Format the serialized value of a field for display, in French."""
    field = entry._meta.get_field(name)
    if value in (None, "", []):
        return ""
    if field.is_relation:
        return ", ".join(map(str, _get_related_records(field, value if field.many_to_many else [value])))
    if name == "quorum":
        return format_quorum(value)
    if isinstance(field, models.DateField):
        return french_date(field.to_python(value))
    if isinstance(value, bool):
        return "Oui" if value else "Non"
    return str(dict(field.flatchoices).get(value, value))


def _get_related_records(field: models.Field, ids: list[int]) -> list[Model]:
    """Return the records with these ids, replacing a merged record with the one it was merged into."""
    model = field.related_model
    records = list(model.objects.filter(pk__in=ids))
    missing_ids = set(ids) - {record.pk for record in records}
    successors = [merged_records.get_successor_pk(model, key) for key in missing_ids]
    return list(dict.fromkeys([*records, *model.objects.filter(pk__in=successors)]))

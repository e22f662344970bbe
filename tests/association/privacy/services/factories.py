"""Bare rows of any table, for the tests of purges and erasures, which read only a few columns of each."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from itertools import count

from django.apps import apps
from django.contrib.contenttypes.models import ContentType
from django.db import models
from django.db.models import Field, Model
from django.utils import timezone
from wagtail.models import Page

from association.people.models import ConsentText

MINUTE = timedelta(minutes=1)
DAY = timedelta(days=1)
#: The values that the constraints of a table require. A function receives the row.
CONSISTENT_VALUES = {
    "care.TumorBoard": {"organisation": lambda row: create_row("organisations.Organisation")},
    "catalogue.CourseSession": {"starts_at": lambda row: row.ends_at and row.ends_at - MINUTE},
    "finance.Invoice": {"due_on": lambda row: None if row.corrected_invoice else row.issued_on},
    "governance.Meeting": {"starts_at": lambda row: row.ends_at - MINUTE},
    "groups.GroupMeeting": {"starts_at": lambda row: row.ends_at - MINUTE},
    "imports.ImportBatch": {"format": lambda row: "people"},
    "people.InterestDeclaration": {
        "declared_on": lambda row: min(row.declared_on, row.valid_until - DAY),
    },
}
numbers = count(1)


def create_row(label: str, /, **values) -> Model:
    """Insert a row as `loaddata` does, so that `created_at` and `updated_at` can be given.

    The required columns that are not given get a meaningless value, or a new related row.
    """
    model = apps.get_model(label)
    is_page = issubclass(model, Page)
    row = model(**values)
    for field in model._meta.local_concrete_fields if is_page else model._meta.concrete_fields:
        if field.name not in values and is_required(field):
            setattr(row, field.name, make_value(field))
    for name, get_value in CONSISTENT_VALUES.get(label, {}).items():
        if name not in values:
            setattr(row, name, get_value(row))
    if is_page:
        row.title = f"Page {next(numbers)}"
        return Page.objects.get(depth=1).add_child(instance=row)
    row.save_base(raw=not model._meta.parents, force_insert=True)
    return row


def is_required(field: Field) -> bool:
    if getattr(field, "auto_now", False) or getattr(field, "auto_now_add", False):
        return True
    if field.primary_key and field.is_relation:
        return False
    return not (field.null or field.blank or field.has_default())


def make_value(field: Field) -> object:
    if field.related_model is ContentType:
        return ContentType.objects.get_by_natural_key("people", "person")
    if field.related_model is Page:
        return Page.objects.get(depth=1)
    if field.related_model is ConsentText:
        return ConsentText.objects.first()
    if field.is_relation:
        return create_row(field.related_model._meta.label)
    if field.choices:
        return field.flatchoices[0][0]
    number = next(numbers)
    values = {
        models.DateTimeField: timezone.now(),
        models.DateField: timezone.localdate(),
        models.BooleanField: False,
        models.JSONField: {},
        models.BinaryField: b"x",
        models.DecimalField: 20,
        models.IntegerField: 2026 if field.name == "year" else number,
        models.EmailField: f"x{number}@exemple.invalid",
        Field: f"x{number}"[-(field.max_length or 0) :],
    }
    return next(value for kind, value in values.items() if isinstance(field, kind))


def read_row(row: Model, /, *fields: str) -> dict | None:
    """Return the stored values of a row, or None if it is deleted."""
    return type(row)._base_manager.filter(pk=row.pk).values(*fields).first()


def assert_stored(row: Model, /, **values) -> None:
    assert read_row(row, *values) == values


def assert_deleted(*rows: Model) -> None:
    assert [values for row in rows if (values := read_row(row))] == []


@contextmanager
def assert_unchanged(*rows: Model) -> Iterator[None]:
    """Assert that the block neither deletes nor modifies these rows."""
    before = [read_row(row) for row in rows]
    assert None not in before
    yield
    assert [read_row(row) for row in rows] == before

"""Parsing of primary keys received in a form or a URL."""

from __future__ import annotations

from django.db.models import Model, QuerySet
from django.urls import register_converter
from django.urls.converters import IntConverter

from cms.core.errors import BusinessRuleError


class RecordConverter(IntConverter):
    """The `<record:pk>` path converter, which accepts at most 18 digits.

    Use it for a model that inherits its primary key. For such a model, Django passes an oversized integer on
    to SQLite.
    """

    regex = "[0-9]{1,18}"


register_converter(RecordConverter, "record")


def parse_pk(text: str | None) -> int | None:
    """Return a submitted primary key, or None if it is not a number or is too long for the database."""
    return int(text) if text and text.isdecimal() and len(text) < 19 else None


def get_submitted_record[Record: Model](
    queryset: QuerySet[Record], raw_pk: str | None, error_message: str
) -> Record:
    """Return the record of a queryset whose primary key was submitted.

    Raises:
        BusinessRuleError: The queryset has no such record.
    """
    record = queryset.filter(pk=parse_pk(raw_pk)).first()
    if record is None:
        raise BusinessRuleError(error_message)
    return record

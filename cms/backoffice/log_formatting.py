"""Formatting of audit log entries for display: the action, then each changed field."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.core.exceptions import FieldDoesNotExist
from django.db.models import Field, ForeignObjectRel, Model
from django.utils.dateparse import parse_date
from wagtail.log_actions import LogFormatter

from cms.core import audit
from cms.core.dated import get_last_day, is_exclusive_end

if TYPE_CHECKING:
    from cms.core.models import AuditEntry


EMPTY_VALUE_LABEL = "vide"
# Longer values are truncated so that the history stays quick to scan.
MAX_VALUE_LENGTH = 120


def make_log_formatter(action_label: str) -> type[LogFormatter]:
    """Create the LogFormatter class for one audit log action."""
    return type("AuditFormatter", (AuditFormatter,), {"label": action_label})


class AuditFormatter(LogFormatter):
    def format_message(self, log_entry):
        changes = describe_changes(log_entry)
        label = self.format_action(log_entry)
        return f"{label} – {' ; '.join(changes)}" if changes else label

    def format_action(self, log_entry: AuditEntry) -> str:
        link = ", par un lien personnel" + (" ouvert depuis ce compte" if log_entry.user_id else "")
        data = log_entry.data or {}
        # An entry of « Autre action » has its own label.
        label = data.get("action_label", self.label)
        return label + link if "link" in data else label


def describe_action(log_entry: AuditEntry) -> str:
    """Return what an entry did, without its changed fields."""
    formatter = log_entry.formatter
    return formatter.format_action(log_entry) if isinstance(formatter, AuditFormatter) else log_entry.message


def describe_changes(log_entry: AuditEntry) -> list[str]:
    """Return one line of text per changed field.

    Old and new values appear only if the entry is annotated with `shows_values`. The history of a record sets
    it, because that view checks permissions. The site history is open to all staff, so it shows only field
    names. So does any entry whose values have been erased.
    """
    names = (log_entry.data or {}).get("fields", [])
    values = log_entry.values if getattr(log_entry, "shows_values", False) else None
    model = log_entry.content_type.model_class() if log_entry.content_type else None
    if not values:
        return [get_field_label(model, name) for name in names]
    return [describe_field_change(model, name, *values[name]) for name in names if name in values]


def describe_field_change(model: type[Model] | None, name: str, old: object, new: object) -> str:
    field = get_field_or_none(model, name)
    label = get_field_label(model, name)
    if old in (None, "", []):
        return f"{label} : {format_logged_value(field, new)}"
    return f"{label} : {format_logged_value(field, old)} → {format_logged_value(field, new)}"


def get_field_or_none(model: type[Model] | None, name: str) -> Field | ForeignObjectRel | None:
    if model is None:
        return None
    try:
        return model._meta.get_field(name)
    except FieldDoesNotExist:
        return None


def get_field_label(model: type[Model] | None, name: str) -> str:
    """Return the verbose name of a field, or the label registered for a logged value that is not a field."""
    field = get_field_or_none(model, name)
    if field is not None and field.auto_created:
        return str(field.related_model._meta.verbose_name_plural)
    if field is not None:
        return str(field.verbose_name)
    names = audit.value_labels.get(model._meta.app_label, {}) if model else {}
    return names.get(name, name)


def format_logged_value(field: Field | ForeignObjectRel | None, value: object) -> str:
    """Format a logged value: choices by their label, dates as DD/MM/YYYY, booleans as oui or non."""
    if value in (None, "", []):
        return EMPTY_VALUE_LABEL
    if isinstance(value, bool):
        return "oui" if value else "non"
    if isinstance(value, list):
        return " / ".join(format_logged_value(None, item) for item in value)
    choices = dict(getattr(field, "flatchoices", None) or [])
    if value in choices:
        return str(choices[value])
    text = str(value)
    day = parse_iso_date(text)
    if day:
        is_end = field is not None and is_exclusive_end(field.model, field.name)
        return f"{get_last_day(day) if is_end else day:%d/%m/%Y}"
    return text if len(text) <= MAX_VALUE_LENGTH else f"{text[: MAX_VALUE_LENGTH - 1]}…"


def parse_iso_date(text: str) -> date | None:
    try:
        return parse_date(text) if len(text) == 10 else None
    except ValueError:
        return None

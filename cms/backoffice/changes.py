"""Comparison of a record with its database row, to log what an edit changed."""

from collections.abc import Mapping
from hashlib import sha256
from typing import Any

from django.db import transaction
from django.db.models import Field, Model
from modelcluster.models import get_all_child_relations
from wagtail.actions.edit import EditAction

from cms.core import audit
from cms.core.locks import lock_record
from cms.patches.wagtail_internals import save_edit


def get_stored_values(model: type[Model], pk: int | str) -> dict[str, Any]:
    """Return the editable values of a database row, and lock the row against concurrent edits."""
    return get_editable_values(lock_record(pk, model._base_manager))


def get_editable_values(record: Model) -> dict[str, Any]:
    """Return a record's editable values by field name, including many-to-many fields and child rows."""
    meta = record._meta
    values = {
        field.name: getattr(record, field.attname)
        for field in meta.concrete_fields
        if field.editable and not field.primary_key
    }
    if "password" in values:  # The log must show that the password changed, but not its value.
        values["password"] = sha256(values["password"].encode()).hexdigest()[:8]
    for field in meta.many_to_many:
        values[field.name] = sorted(str(item) for item in getattr(record, field.name).all())
    for relation in get_all_child_relations(type(record)):
        name = relation.get_accessor_name()
        values[name] = [format_child_row(child) for child in getattr(record, name).all()]
    return values


def hash_editable_state(record: Model) -> str:
    """Return a hash of everything a form can change: columns, many-to-many fields and child rows."""
    rows = [record]
    for relation in get_all_child_relations(type(record)):
        rows += getattr(record, relation.get_accessor_name()).all()
    values = [
        [str(getattr(row, field.attname)) for field in row._meta.concrete_fields if field.editable]
        for row in rows
    ]
    many_to_many_pks = [
        sorted(str(item.pk) for item in getattr(record, field.name).all())
        for field in record._meta.many_to_many
    ]
    return sha256(repr([values, many_to_many_pks]).encode()).hexdigest()


def format_child_row(child: Model) -> str:
    """Format the values of a child row on one line, without its primary key, relations and sort order."""
    parts = []
    for field in child._meta.concrete_fields:
        if field.is_relation or field.primary_key or field.name == "sort_order":
            continue
        value = getattr(child, field.name)
        if value is True:
            parts.append(str(field.verbose_name))
        elif value not in (None, "", False):
            parts.append(str(dict(field.flatchoices).get(value, value) if field.choices else value))
    return ", ".join(parts)


def diff_values(record: Model, before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, list]:
    """Return `{field name: [old, new]}` for the fields that differ, with foreign keys shown as labels."""
    changes = {}
    for name, old in before.items():
        new = after[name]
        if old == new:
            continue
        field = next((f for f in record._meta.concrete_fields if f.name == name), None)
        if field is not None and field.is_relation:
            old = get_related_label(field, old)
            new = get_related_label(field, new)
        changes[name] = [old, new]
    return changes


def get_related_label(field: Field, key: int | str | None) -> str | None:
    """Return `str()` of the record that a foreign key points to, or of the key if the record is deleted."""
    if key is None:
        return None
    related = field.related_model._base_manager.filter(pk=key).first()
    return str(related) if related else str(key)


class LoggedEditAction(EditAction):
    """Wagtail's edit action, extended to log the changed fields with their old and new values.

    Wagtail's own log entry records only the user and the time. An edit that changes nothing is not logged.
    """

    @transaction.atomic
    def execute(self, skip_permission_checks=False):
        self.check(skip_permission_checks=skip_permission_checks)
        self.log_action = None
        before = get_stored_values(type(self.instance), self.instance.pk)
        instance = save_edit(self, skip_permission_checks=skip_permission_checks)
        changes = diff_values(instance, before, get_editable_values(instance))
        if changes:
            audit.record(instance, "backoffice.edit", changes=changes, user=self.user)
        return instance

"""Tagging of records, and deletion of a custom field."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from django.core.exceptions import ValidationError
from django.db import transaction

from association.custom_fields.models import (
    DECIMAL_PLACES,
    MAX_NUMBER,
    CustomField,
    CustomFieldSet,
    CustomValuesModel,
    fold_label,
)
from association.custom_fields.rules import YES, update_values
from association.custom_fields.uses import check_not_needed, get_uses
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.imports.widgets import DecimalCellWidget

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


def find_or_build_field(*, model: type[CustomValuesModel], label: str, kind: str) -> CustomField:
    """Return the model's field of this name and kind, as `fold_label` compares names, or an unsaved one.

    Raises:
        BusinessRuleError: The name is invalid, or is that of a field of another kind.
    """
    for field in CustomFieldSet(model).all:
        if (fold_label(field.label), field.kind) == (fold_label(label), kind):
            return field
    field = CustomField(target=model._meta.label_lower, label=label, kind=kind)
    try:
        field.full_clean(validate_constraints=False)
    except ValidationError as error:
        raise BusinessRuleError(f"« {label} » : {error.messages[0]}") from None
    return field


def get_or_create_field(*, model: type[CustomValuesModel], label: str, kind: str) -> CustomField:
    """Return the field that `find_or_build_field()` gives, once it is saved."""
    field = find_or_build_field(model=model, label=label, kind=kind)
    if field.pk:
        return field
    return CustomField.objects.get_or_create(target=field.target, label=label, kind=kind)[0]


def check_not_erased(record: CustomValuesModel) -> None:
    """Raise BusinessRuleError if the record is that of an erased person."""
    if getattr(record, "is_erased", False):
        raise BusinessRuleError("Cette fiche a été effacée : elle ne peut plus être étiquetée.")


@transaction.atomic
def change_tags(
    *,
    record: CustomValuesModel,
    user: AbstractUser,
    added: Collection[str] = (),
    removed: Collection[str] = (),
    new_label: str = "",
) -> None:
    """Add and remove tags of a record, given by their keys. `new_label` is a tag to create and add."""
    model = type(record)
    if new_label:
        added = [*added, get_or_create_field(model=model, label=new_label, kind=CustomField.Kind.TAG).key]
    record = lock_record(record)
    check_not_erased(record)
    before = record.custom_values
    record.custom_values = update_values(before, dict.fromkeys(removed) | dict.fromkeys(added, YES))
    if record.custom_values != before:
        # Every subclass has `updated_at`, which the stubs look for on the abstract model.
        record.save(update_fields=["custom_values", "updated_at"])  # type: ignore[misc]
        audit.record(
            record, "backoffice.edit", changes={"custom_values": [before, record.custom_values]}, user=user
        )


def check_is_text(field: CustomField) -> None:
    """Raise BusinessRuleError unless the field holds free text."""
    if field.kind != CustomField.Kind.TEXT:
        raise BusinessRuleError(f"« {field} » n’est pas un champ de type « Texte ».")


@transaction.atomic
def convert_to_number(*, field: CustomField, user: AbstractUser) -> None:
    """Turn a text field into a number field, with its values.

    Raises:
        BusinessRuleError: It is not a text field, something needs it, or a value is not a number.
    """
    field = lock_record(field)
    check_is_text(field)
    check_not_needed(field.label, get_uses(field))
    rows = field.get_records().select_for_update(of=("self",)).order_by("pk")
    records = list(rows)
    unreadable = []
    widget = DecimalCellWidget(DECIMAL_PLACES, -MAX_NUMBER, MAX_NUMBER)
    for record in records:
        text = record.custom_values[field.key]
        try:
            record.custom_values = update_values(record.custom_values, {field.key: widget.clean(text)})
        except ValueError:
            unreadable.append(f"« {text} » ({record})")
    if unreadable:
        raise BusinessRuleError(
            f"Corrigez d’abord ce qui n’est pas un nombre : {', '.join(unreadable[:20])}."
        )
    rows.model._base_manager.bulk_update(records, ["custom_values"], batch_size=200)
    field.kind = CustomField.Kind.NUMBER
    field.save(update_fields=["kind"])
    audit.record(field, "custom_fields.convert", user=user, data={"records": len(records)})


@transaction.atomic
def delete_field(*, field: CustomField, user: AbstractUser) -> None:
    """Delete a field and erase its value from every record.

    Raises:
        BusinessRuleError: Something needs the field, such as a rate of dues (see uses.py).
    """
    check_not_needed(field.label, get_uses(field))
    rows = field.get_records().select_for_update(of=("self",)).only("custom_values").order_by("pk")
    records = list(rows)
    for record in records:
        del record.custom_values[field.key]
    rows.model._base_manager.bulk_update(records, ["custom_values"], batch_size=200)
    audit.record(field, "custom_fields.delete", user=user, data={"records": len(records)})
    field.delete()

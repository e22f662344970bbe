"""Services that save and delete the child rows of a record: phases, partners, steps, files."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Model

from cms.backoffice.changes import format_child_row
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from steering.models import Attachment, Partner, Phase, Step

if TYPE_CHECKING:
    from association.people.models import User


ChildRow = Attachment | Partner | Phase | Step


def _describe_row(line: Model | None) -> str:
    return "" if line is None else f"{line} ({format_child_row(line)})"


@transaction.atomic
def save_child_row(*, record: Model, line: ChildRow, user: User | None = None) -> None:
    """Save a child row and add the change to its parent record's audit log. A replaced file is deleted.

    Raises:
        BusinessRuleError: Another row has the same values in the fields that the model lists in
            `UNIQUE_FIELDS`, as happens when a form is submitted twice.
    """
    lock_record(record)
    lines = type(line).objects.filter(**{str(record._meta.model_name): record})
    unique_values = {name: getattr(line, name) for name in line.UNIQUE_FIELDS}
    if lines.exclude(pk=line.pk).filter(**unique_values).exists():
        raise BusinessRuleError(f"« {line} » y figure déjà.")
    before = lines.filter(pk=line.pk).first()
    line.save()
    if isinstance(before, Attachment) and isinstance(line, Attachment) and before.file.name != line.file.name:
        transaction.on_commit(partial(before.file.storage.delete, cast(str, before.file.name)))
    changes = {str(line._meta.verbose_name): [_describe_row(before), _describe_row(line)]}
    audit.record(record, "steering.write_line", user=user, changes=changes)


@transaction.atomic
def delete_child_row(*, record: Model, line: ChildRow, user: User | None = None) -> None:
    """Delete a child row. The parent record's audit log keeps its values, but not its file."""
    lock_record(record)
    if stored := type(line).objects.filter(pk=line.pk).first():
        changes = {str(stored._meta.verbose_name): [_describe_row(stored), ""]}
        audit.record(record, "steering.remove_line", user=user, changes=changes)
        stored.delete()

"""What « Rétablir » can put back from one entry of the audit log. It makes no query, and never guesses."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from django.contrib.contenttypes.models import ContentType
from django.core.exceptions import ValidationError
from django.db.models import CharField, Field, TextField
from django.utils.datastructures import MultiValueDict

from cms.backoffice.log_formatting import get_field_label, get_field_or_none
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports.audit_entries import CHANGE as IMPORT_ACTION

REVERT_ACTION = "backoffice.revert"
#: The actions that are plain edits. A merge, a departure or a detached account has more effects than its
#: logged values, and its own way back.
EDIT_ACTIONS = frozenset(
    {
        "backoffice.edit",
        "wagtail.edit",
        "membership.apply_proposal",
        "organisations.set_closure_dates",
        "people.edit_own_profile",
        "registration.correct_name",
        IMPORT_ACTION,
        REVERT_ACTION,
    }
)
EMPTY_VALUES: tuple[object, ...] = (None, "", [])


class Reversal:
    """The undoing of one logged edit of a record.

    Args:
        ambiguous_names: Logged names that may be a field's or a custom field's.

    Attributes:
        names: The logged fields whose old value is known for sure.
        unsure_names: The others. Foreign keys, child rows and custom fields are logged as labels, and an
            import logs all but its texts as it displayed them.
        derived_names: The fields that the edit form works out from others.
    """

    derived_names: tuple[str, ...] = ()

    def __init__(self, record: Any, entry: AuditEntry, *, ambiguous_names: Collection[str] = ()) -> None:
        self.record = record
        self.entry = entry
        self.values: dict[str, list] = entry.values or {}
        logged_names = [name for name in entry.data.get("fields", []) if name in self.values]
        self.names = [name for name in logged_names if name not in ambiguous_names and self.is_sure(name)]
        self.unsure_names = [name for name in logged_names if name not in self.names]

    @property
    def is_own_edit(self) -> bool:
        """Whether the entry edits this very record, rather than one that it absorbed or a membership."""
        is_same_model = self.entry.content_type == ContentType.objects.get_for_model(self.record)
        is_same_record = is_same_model and self.entry.object_id == str(self.record.pk)
        return is_same_record and self.entry.action in EDIT_ACTIONS

    def check(self) -> None:
        """Raise BusinessRuleError unless there are old values to put back, over those of the entry."""
        if not self.is_own_edit:
            raise BusinessRuleError("Cette ligne n’est pas une simple modification de cette fiche.")
        if not self.values:
            raise BusinessRuleError("Les anciennes valeurs ont été effacées, ou n’ont pas été conservées.")
        if not self.names:
            labels = self.format_labels(self.unsure_names)
            raise BusinessRuleError(f"L’ancienne valeur n’est pas connue avec certitude ({labels}).")
        if all(self.holds_old_value(name) for name in self.names):
            raise BusinessRuleError("Ces valeurs sont déjà rétablies.")
        if changed := [name for name in self.names if not self.holds_new_value(name)]:
            raise BusinessRuleError(
                f"La fiche a de nouveau été modifiée depuis ({self.format_labels(changed)})."
            )

    def check_side_effects(self, changes: dict[str, list]) -> None:
        """Raise BusinessRuleError if the form has replaced a value that the entry had left alone."""
        replaced = [name for name, values in changes.items() if name in self.derived_names and all(values)]
        if names := [name for name in replaced if name not in self.values]:
            raise BusinessRuleError(
                f"Cela changerait aussi un autre champ ({self.format_labels(names)}). Utilisez « Modifier »."
            )

    def is_sure(self, name: str) -> bool:
        """Return whether the log has the values of a field as they were stored."""
        field = get_field_or_none(type(self.record), name)
        if not isinstance(field, Field) or field.is_relation or not field.editable:
            return False
        if self.entry.action == IMPORT_ACTION:
            return isinstance(field, CharField | TextField) and not field.choices
        try:
            for value in self.values[name]:
                _parse(field, value)
        except ValidationError:
            return False
        return True

    def holds(self, name: str, logged: Any) -> bool:
        """Return whether the record has a logged value."""
        field = self.record._meta.get_field(name)
        return _parse(field, getattr(self.record, name)) == _parse(field, logged)

    def holds_old_value(self, name: str) -> bool:
        old, _ = self.values[name]
        return self.holds(name, old)

    def holds_new_value(self, name: str) -> bool:
        _, new = self.values[name]
        return self.holds(name, new)

    def fill(self, name: str, data: MultiValueDict) -> None:
        """Type the old value of a field into the data of the record's edit form."""
        old, _ = self.values[name]
        set_form_value(data, name, old)

    def format_labels(self, names: Collection[str]) -> str:
        return ", ".join(get_field_label(type(self.record), name) for name in names)


def set_form_value(data: MultiValueDict, html_name: str, value: Any) -> None:
    """Give a value to an input, as a browser would: an empty choice or an unticked box sends nothing."""
    if isinstance(value, list):
        data.setlist(html_name, value)
    elif value is False:
        data.pop(html_name, None)
    else:
        data[html_name] = "" if value is None else value


def _parse(field: Field, value: Any) -> Any:
    if value in EMPTY_VALUES:
        return None
    return value if isinstance(field, CharField) else field.to_python(value)

"""The service behind « Rétablir », which submits a record's edit form with the old values of a change."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from django.contrib.auth import get_permission_codename
from django.db import transaction
from django.forms import BaseForm
from django.utils.datastructures import MultiValueDict

from association.involvements.reversals import REVERT_ACTION, Reversal, set_form_value
from cms.backoffice.changes import diff_values, get_stored_values
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.models import AuditEntry
from cms.forms.views import acquire_edit_lock

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


def can_edit(record: Any, user: User) -> bool:
    """Return whether the user has the permission that the record's edit form requires."""
    options = record._meta
    return user.has_perm(f"{options.app_label}.{get_permission_codename('change', options)}")


@transaction.atomic
def revert_change(
    *, record: Any, entry: AuditEntry, reversal_class: type[Reversal], form_class: Any, user: User
) -> None:
    """Put back the old values that an entry gives for sure, and log it as a change.

    The values go through the edit form, so its rules, its side effects and its e-mails all apply.

    Args:
        form_class: The form of the record's « Modifier » screen.

    Raises:
        BusinessRuleError: The user may not edit the record, `Reversal.check()` refuses, or the form does.
    """
    if not can_edit(record, user):
        raise BusinessRuleError("Vous n’avez pas le droit de modifier cette fiche.")
    acquire_edit_lock()
    model = type(record)
    record = lock_record(record, full=True, if_missing="Cette fiche vient d’être supprimée ou fusionnée.")
    entry = AuditEntry.objects.get(pk=entry.pk)  # Its values may just have been erased.
    reversal = reversal_class(record, entry, ambiguous_names=record.get_custom_labels())
    reversal.check()

    before = get_stored_values(model, record.pk)
    data = _read_untouched_form(form_class(instance=record, for_user=user))
    for name in reversal.names:
        reversal.fill(name, data)
    form = form_class(data, instance=record, for_user=user)
    if not form.is_valid():
        raise BusinessRuleError(" ".join(_iter_errors(form)))
    form.save()

    # The form or the model may replace a value, as with a sector that the SIRET number gives.
    saved = reversal_class(model._base_manager.get(pk=record.pk), entry)
    if replaced := [name for name in reversal.names if not saved.holds_old_value(name)]:
        raise BusinessRuleError(
            f"La fiche n’accepte plus l’ancienne valeur ({saved.format_labels(replaced)})."
        )
    changes = diff_values(record, before, get_stored_values(model, record.pk))
    reversal.check_side_effects(changes)
    audit.record(record, REVERT_ACTION, changes=changes, data={"entry": entry.pk}, user=user)


def _iter_forms(form: BaseForm) -> Iterator[BaseForm]:
    yield form
    yield from getattr(form, "subforms", ())
    for formset in getattr(form, "formsets", {}).values():
        yield formset.management_form
        yield from formset.forms


def _read_untouched_form(form: BaseForm) -> MultiValueDict:
    """Return what a form would submit if nobody typed in it."""
    data: MultiValueDict = MultiValueDict()
    for part in _iter_forms(form):
        for bound_field in part:
            set_form_value(data, bound_field.html_name, bound_field.value())
    return data


def _iter_errors(form: BaseForm) -> Iterator[str]:
    yield "La fiche ne peut pas être enregistrée ainsi."
    for part in _iter_forms(form):
        for name, errors in part.errors.items():
            label = f"{part[name].label} : " if name in part.fields else ""
            yield from (f"{label}{error}" for error in errors)

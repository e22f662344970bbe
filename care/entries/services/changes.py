"""The workflow of changes to an entry: proposed, checked by staff, then validated by the health authority.

An entry that the authority has never validated is a draft and is not public. Edits to a draft are saved
immediately, and its opening is the only pending change. The entry's row is locked before its changes are
modified.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date
from typing import TYPE_CHECKING, Any, cast

from django.db import transaction
from django.utils.crypto import get_random_string

from association.organisations.models import Organisation
from association.records.names import slug_for
from care.boards.services.former_values import keep_former_values
from care.boards.services.sessions import plan_sessions
from care.entries.services.contacts import notify_refused_changes
from care.entries.values import (
    format_entry_value,
    get_entry_field_label,
    get_entry_values,
    resolve_merged_ids,
    save_values,
)
from care.models import Change, DirectorySettings, Entry, TumorBoard
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User


State = Change.State
STALE_CHANGES_MESSAGE = "Ces modifications ont changé depuis que vous avez ouvert la page : relisez-les."
#: The limit on never-validated entries per facility and directory.
MAX_DRAFTS_PER_FACILITY = 100


def lock_entry[EntryT: Entry](entry: EntryT) -> EntryT:
    """Lock an entry until the end of the transaction and return it reloaded, as its subclass."""
    return cast(EntryT, lock_record(entry.pk, Entry.objects.all()).specific)


def make_entry_slug(title: str, organisation: Organisation | None) -> str:
    """Return an unused slug. That of a professional in private practice does not contain their name."""
    name = f"{title} {organisation.town}" if organisation else "professionnel de ville"
    while True:
        slug = slug_for(name, get_random_string(4, "23456789bcdfghjk"))
        if not Entry.objects.filter(slug=slug).exists():
            return slug


def get_requested_values(entry: Entry) -> dict[str, object]:
    """Return the serialized values that an entry will have if all its pending changes are accepted."""
    waiting = [
        change for change in entry.changes.all() if change.state in Change.PENDING_STATES and change.field
    ]
    return get_entry_values(entry) | {
        change.field: resolve_merged_ids(entry, change.field, change.value) for change in waiting
    }


@transaction.atomic
def create_entry(
    *, model: type[Entry], values: dict[str, Any], checked: bool, user: User | None = None
) -> Entry:
    """Create a draft entry and, if it is complete, request its opening.

    Args:
        values: Values by field name, serialized as in entries/values.py.
        checked: Whether staff entered the values, which then need no further check.

    Raises:
        BusinessRuleError: The organisation has an open entry with this title or, unless `checked`, too many
            drafts.
    """
    organisation_id = values["organisation"]
    organisation = lock_record(organisation_id, Organisation.objects) if organisation_id else None
    namesakes = model.objects.running().filter(organisation=organisation, title__iexact=values["title"])
    if organisation and namesakes.exists():
        raise BusinessRuleError(f"« {values['title']} » existe déjà pour {organisation}.")
    if not checked:
        _check_draft_limit(model, organisation.pk if organisation else None)
    entry = model(
        directory=str(model._meta.model_name), slug=make_entry_slug(str(values["title"]), organisation)
    )
    _save_entry(entry, values)
    audit.record(entry, "care.open", user=user)
    request_opening(entry, checked, user)
    return entry


def _check_draft_limit(model: type[Entry], organisation_id: int | None) -> None:
    """Raise BusinessRuleError if the organisation has too many drafts. There is no limit without one."""
    drafts = model.objects.filter(organisation=organisation_id, validated_on=None)
    if organisation_id and drafts.count() >= MAX_DRAFTS_PER_FACILITY:
        raise BusinessRuleError(
            f"Cet établissement a déjà {MAX_DRAFTS_PER_FACILITY} fiches non validées : contactez le réseau."
        )


def check_can_edit(entry: Entry) -> None:
    """Raise BusinessRuleError if the entry is that of a private practice that has left the directory."""
    if entry.is_closed and entry.organisation_id is None:
        raise BusinessRuleError("Cette personne s’est retirée de l’annuaire.")


@transaction.atomic
def propose(*, entry: Entry, values: dict[str, object], checked: bool, user: User | None = None) -> Entry:
    """Request new values for an entry, and return the reloaded entry.

    Values that are already requested or in force are ignored. Requesting the published value cancels the
    pending change to that field, unless the authority already has it.

    Args:
        checked: Whether staff entered the values. Practical fields are then published immediately, unless the
            directory settings are strict.

    Raises:
        BusinessRuleError: The professional has withdrawn from the directory, a draft is moved to a facility
            that has too many, or a contact would replace a change requested by staff.
    """
    entry = lock_entry(entry)
    check_can_edit(entry)
    requested = get_requested_values(entry)
    values = {name: value for name, value in values.items() if value != requested[name]}
    audit_changes = {
        name: [
            format_entry_value(entry, name, requested[name]),
            format_entry_value(entry, name, values[name]),
        ]
        for name in values
    }
    if not values:
        return entry
    if entry.validated_on is None and not checked:
        _check_draft_limit(type(entry), cast(int | None, values.get("organisation")))
    # Anyone can get a link to a draft of their own and could flood the audit log with its text, so those
    # values are not logged.
    audit.record(
        entry, "care.propose", user=user, changes=audit_changes if user or entry.validated_on else None
    )
    sent = {change.field: change.value for change in entry.changes.filter(state=State.SENT)}
    if entry.validated_on is None and not sent:
        _save_entry(entry, values)
        if values.keys() - set(entry.STAFF_FIELDS):
            # A staff member who corrects one field has not necessarily read everything that the contact
            # entered.
            last_opening = entry.changes.filter(field=Change.OPENING).last()
            was_checked = last_opening is None or last_opening.state == State.CHECKED
            request_opening(entry, checked and was_checked, user)
        return entry
    base_values = get_entry_values(entry) | sent
    immediate_values = {}
    _drop_unsent(entry, values, by_staff=checked)
    for name, value in values.items():
        if name in entry.STAFF_FIELDS:
            immediate_values[name] = value
        elif value != base_values[name]:
            change = Change(entry=entry, field=name, value=value, state=State.PROPOSED, proposed_by=user)
            set_display_texts(change, entry, base_values)
            immediate_values |= _approve(change, entry, sent) if checked else {}
            change.save()
    _save_entry(entry, immediate_values)
    return entry


@transaction.atomic
def remove_coordinator(*, board: TumorBoard, user: User | None = None) -> None:
    """Take its coordinator off a board at once, even under strict settings, because the role gives access."""
    board = lock_entry(board)
    audit.record(board, "care.propose", user=user, changes={"coordinator": [board.coordinator, None]})
    _save_entry(board, {"coordinator": None})


def _drop_unsent(entry: Entry, fields: Iterable[str], *, by_staff: bool) -> None:
    unsent = entry.changes.filter(field__in=fields, state__in=Change.UNSENT_STATES)
    protected_changes = () if by_staff else unsent.select_related("proposed_by")
    for change in protected_changes:
        if change.is_decided_by_staff:
            raise BusinessRuleError(
                f"« {change.label} » a été modifié par le réseau : contactez-le pour changer cette "
                "information."
            )
    unsent.delete()


@transaction.atomic
def cancel_change(*, entry: Entry, key: int | None, user: User | None = None) -> None:
    """Cancel the change whose id is `key`. The fields of a suspension are cancelled together.

    Raises:
        BusinessRuleError: The change is already decided, is with the authority, or was requested by staff.
    """
    entry = lock_entry(entry)
    requested_change = entry.changes.filter(pk=key).first() if key else None
    if not (requested_change and requested_change.can_be_cancelled):
        raise BusinessRuleError("Cette demande a déjà été traitée, ou soumise à l’autorité.")
    is_suspension = requested_change.field in entry.SUSPENSION_FIELDS
    names = entry.SUSPENSION_FIELDS if is_suspension else [requested_change.field]
    sent = {change.field: change.value for change in entry.changes.filter(state=State.SENT)}
    base_values = get_entry_values(entry) | sent
    propose(entry=entry, values={name: base_values[name] for name in names}, checked=False, user=user)


def needs_authority_validation(entry: Entry, name: str) -> bool:
    """Return whether a change to this field, or the opening, is published only after validation."""
    return name not in entry.PRACTICAL_FIELDS or DirectorySettings.is_strict()


def check_has_proposals(entry: Entry) -> None:
    """Raise BusinessRuleError unless a proposed change is waiting for staff to check it."""
    if not any(change.state == State.PROPOSED for change in entry.changes.all()):
        raise BusinessRuleError("Ces modifications ont changé : il n’y en a plus à vérifier.")


@transaction.atomic
def check_proposals(
    *,
    entry: Entry,
    read: Iterable[int | None],
    refusal_reasons_by_change_id: dict[int, str],
    user: User | None = None,
) -> None:
    """Record staff decisions on the proposed changes of an entry, and notify its contacts of refusals.

    Args:
        read: The ids of the changes that were displayed to the user.
        refusal_reasons_by_change_id: The reason for each refused change, by id. The others are approved.

    Raises:
        BusinessRuleError: The proposed changes differ from those that were displayed.
    """
    entry = lock_entry(entry)
    check_has_proposals(entry)
    changes = list(entry.changes.filter(state=State.PROPOSED))
    if {change.pk for change in changes} != set(read):
        raise BusinessRuleError(STALE_CHANGES_MESSAGE)
    sent = set(entry.changes.filter(state=State.SENT).values_list("field", flat=True))
    immediate_values: dict[str, object] = {}
    for change in changes:
        if reason := refusal_reasons_by_change_id.get(change.pk):
            change.state = State.REFUSED
            change.reason = reason
            change.decided_on = today()
        else:
            immediate_values |= _approve(change, entry, sent)
        change.save()
    _save_entry(entry, immediate_values)
    audit.record(entry, "care.check", user=user)
    notify_refused_changes([change for change in changes if change.state == State.REFUSED], by="Le réseau")


def apply_decisions(entry: Entry, lines: list[Change], on: date) -> None:
    """Apply the authority's decisions to a locked entry.

    Args:
        lines: The entry's changes in the batch, already marked as accepted or refused.
        on: The date of the answer.
    """
    accepted = [line for line in lines if line.state == State.ACCEPTED]
    is_refused = any(line.field == Change.OPENING and line not in accepted for line in lines)
    if accepted or (is_refused and entry.is_provisional):
        entry.validated_on = None if is_refused else on
        entry.is_provisional = False
        _save_entry(entry, {line.field: line.value for line in accepted if line.field}, on)
    if entry.validated_on is None:
        apply_changes_to_draft(entry)


def apply_changes_to_draft(entry: Entry) -> None:
    """Save to an unvalidated entry the changes requested while its opening was with the authority.

    If there are any, the opening is requested again.
    """
    unsent = entry.changes.filter(state__in=Change.UNSENT_STATES).exclude(field=Change.OPENING)
    unchecked = unsent.filter(state=State.PROPOSED).exists()
    if values := {change.field: change.value for change in unsent}:
        unsent.delete()
        _save_entry(entry, values)
        request_opening(entry, not unchecked, None)


def set_display_texts(change: Change, entry: Entry, base_values: dict[str, object]) -> None:
    """Set the `label`, `before` and `after` texts of a change, without saving it."""
    if change.field:
        change.label = get_entry_field_label(entry, change.field)
        change.before = format_entry_value(entry, change.field, base_values[change.field])
        change.after = format_entry_value(entry, change.field, change.value)
        return
    change.label = "Ouverture"
    title_field, *practical_fields = entry.PRACTICAL_FIELDS
    names = (title_field, *entry.SUPPLY_FIELDS, *practical_fields)
    shown = [name for name in names if entry.has_field(name)]
    if change.state != State.PROPOSED and not DirectorySettings.is_strict():
        shown = [name for name in shown if name not in entry.PROFESSIONAL_FIELDS]
    labelled_values = [
        (get_entry_field_label(entry, name), format_entry_value(entry, name, base_values[name]))
        for name in shown
    ]
    change.after = "\n".join(f"{label} : {text}" for label, text in labelled_values if text)


def _approve(change: Change, entry: Entry, sent_fields: Collection[str]) -> dict[str, object]:
    """Mark a change as approved by staff, and return {field: value} if it can be published immediately."""
    # If the authority has a line for this field, even a phone number must wait: its answer would otherwise
    # restore the older value.
    if needs_authority_validation(entry, change.field) or change.field in sent_fields:
        change.state = State.CHECKED
        return {}
    change.state = State.ACCEPTED
    change.decided_on = today()
    return {change.field: change.value}


def request_opening(entry: Entry, checked: bool, user: User | None) -> None:
    """Replace the unsent opening request of a locked draft. An incomplete or closed draft gets none."""
    entry.changes.filter(field=Change.OPENING, state__in=Change.UNSENT_STATES).delete()
    values = get_entry_values(entry)
    if not (entry.get_submission_errors(values) or entry.is_closed):
        opening = Change(entry=entry, state=State.CHECKED if checked else State.PROPOSED, proposed_by=user)
        set_display_texts(opening, entry, values)
        opening.save()


def _save_entry(entry: Entry, values: dict[str, object], on: date | None = None) -> None:
    if entry.pk and isinstance(entry, TumorBoard):
        keep_former_values(entry, values, on or today())
    if entry.pk and entry.validated_on is None and "title" in values:
        entry.slug = make_entry_slug(str(values["title"]), entry.organisation)
    if values.keys() - set(entry.STAFF_FIELDS):
        entry.changed_on = today()
    save_values(entry, values)
    if values and isinstance(entry, TumorBoard):
        plan_sessions([entry])

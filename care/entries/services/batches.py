"""Validation batches: pending changes are submitted to the health authority, which answers line by line."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from itertools import groupby
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet

from care.entries.request_kinds import ValidationLink
from care.entries.services import changes
from care.entries.services.contacts import email_entry_contacts, notify_refused_changes
from care.entries.values import get_entry_values
from care.models import AssociatedSite, CareService, Change, Entry, TumorBoard, ValidationBatch
from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.core.locks import lock_creation, lock_record
from cms.requests.kinds import get_kind
from cms.requests.services import ask_again, set_answered

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User


State = Change.State
#: Each line is a field of a single form, which must stay short enough to read.
MAX_BATCH_LINES = 900


def get_closed_facility_condition() -> Q:
    """Build the condition on the changes that are on hold because the facility of their entry has closed.

    They are kept, in case the closure was a mistake. An entry that is moving to another facility is not on
    hold.
    """
    closed = Q()
    for model in (TumorBoard, CareService, AssociatedSite):
        closed |= Q(entry__in=model.objects.with_closed_facility().values("pk"))
    moves = Change.objects.filter(field__in=("organisation", "partner"), state__in=Change.PENDING_STATES)
    return closed & ~Q(entry__in=moves.values("entry"))


def get_next_batch_lines() -> QuerySet[Change]:
    """Return the changes that the next batch would contain, oldest first."""
    checked = Change.objects.filter(state=State.CHECKED).exclude(get_closed_facility_condition())
    return checked[:MAX_BATCH_LINES]


def get_batch_blocker() -> str:
    """Return the French reason why no batch can be created now, or an empty string if one can."""
    if waiting := ValidationBatch.objects.filter(answered_at=None).first():
        return f"Le lot du {french_date(waiting.asked_on)} est toujours en attente de réponse."
    return (
        ""
        if get_next_batch_lines().exists()
        else "Il n’y a aucune modification à soumettre à l’autorité de tutelle."
    )


@transaction.atomic
def make_batch(*, user: User | None = None) -> ValidationBatch:
    """Create a batch from the changes that wait for the authority.

    Raises:
        BusinessRuleError: Another batch awaits its answer, or no change is waiting.
    """
    lock_creation(ValidationBatch)
    entries = _lock_entries(get_next_batch_lines())
    if blocker := get_batch_blocker():
        raise BusinessRuleError(blocker)
    batch = ValidationBatch.objects.create(created_by=user)
    lines = [line for line in get_next_batch_lines() if line.entry_id in entries]
    for line in lines:
        entry = entries[line.entry_id]
        # The old value may have changed since the request was made.
        changes.set_display_texts(line, entry, get_entry_values(entry))
        line.state = State.SENT
        line.batch = batch
    Change.objects.bulk_update(lines, ["state", "batch", "before", "after"], batch_size=100)
    audit.record(batch, "care.make_batch", user=user)
    return batch


@transaction.atomic
def send_link(
    *, batch: ValidationBatch, to: str, due_on: date | None = None, user: User | None = None
) -> None:
    """E-mail the authority a link to answer the batch, and revoke the previous link.

    Args:
        due_on: The deadline. Without one, only staff remind.

    Raises:
        BusinessRuleError: The batch was answered or withdrawn, or the deadline has passed.
    """
    batch = _lock_open_batch(batch)
    if due_on and due_on < today():
        raise BusinessRuleError("La date limite est déjà passée.")
    ValidationLink.revoke(batch)
    address = canonical_email(to)
    audit.record(batch, "care.send_batch", user=user, changes={"sent_to": [batch.address, address]})
    batch.address = address
    batch.due_on = due_on
    batch.save()
    ask_again(kind=get_kind(ValidationBatch), campaign=batch, requests=[batch], user=user)


@transaction.atomic
def record_answer(
    *,
    batch: ValidationBatch,
    refusal_reasons_by_change_id: dict[int, str],
    signatory: str,
    on: date | None = None,
    file: File | None = None,
    user: User | None = None,
) -> ValidationBatch:
    """Publish the lines that the authority accepts, and notify the directory contacts of the refused ones.

    Args:
        refusal_reasons_by_change_id: The reason for each refused line. The other lines are accepted.
        on: The date of the answer. Defaults to today.
        file: The authority's written answer.
        user: The staff member who enters a written answer. None if the authority used its link.

    Raises:
        BusinessRuleError: The batch was answered or withdrawn, the link was replaced after the batch was
            loaded, or the date is not between the creation of the batch and today.
    """
    address = batch.address
    batch = _lock_open_batch(batch)
    on = on or today()
    if user is None and address != batch.address:
        raise BusinessRuleError("Ce lien a été remplacé par un lien plus récent.")
    if not batch.asked_on <= on <= today():
        raise BusinessRuleError(
            f"La date de la réponse doit être comprise entre le {french_date(batch.asked_on)} et aujourd’hui."
        )
    entries = _lock_entries(batch.lines.all())
    lines = list(batch.lines.order_by("entry", "pk"))
    for line in lines:
        line.entry = entries[line.entry_id]
        line.reason = refusal_reasons_by_change_id.get(line.pk, "")
        line.decided_on = on
        line.state = State.REFUSED if line.reason else State.ACCEPTED
    Change.objects.bulk_update(lines, ["state", "reason", "decided_on"], batch_size=100)
    for entry_id, entry_lines in groupby(lines, lambda line: line.entry_id):
        changes.apply_decisions(entries[entry_id], list(entry_lines), on)
    set_answered(batch, on=on, noted_by=user)
    batch.signatory = signatory
    batch.file = file or ""
    batch.save()
    audit.record(batch, "care.answer_batch", user=user)
    notify_refused_changes([line for line in lines if line.reason], by="L’autorité de tutelle")
    opened = [line.entry for line in lines if line.field == Change.OPENING and not line.reason]
    email_entry_contacts(
        [entry for entry in opened if not (isinstance(entry, AssociatedSite) or entry.is_closed)], "published"
    )
    return batch


@transaction.atomic
def withdraw_batch(*, batch: ValidationBatch, user: User | None = None) -> None:
    """Delete an unanswered batch. Its lines wait for the next one, unless a newer request replaces them.

    Raises:
        BusinessRuleError: The batch was answered or withdrawn.
    """
    batch = _lock_open_batch(batch)
    entries = _lock_entries(batch.lines.all())
    unsent = set(Change.objects.filter(state__in=Change.UNSENT_STATES).values_list("entry", "field"))
    batch.lines.filter(
        pk__in=[line.pk for line in batch.lines.all() if (line.entry_id, line.field) in unsent]
    ).delete()
    batch.lines.update(state=State.CHECKED, batch=None)
    for entry in entries.values():
        if entry.validated_on is None:
            changes.apply_changes_to_draft(entry)
    audit.record(batch, "care.withdraw_batch", user=user)
    batch.delete()


def _lock_entries(lines: Iterable[Change]) -> dict[int, Entry]:
    """Lock the entries of these lines, always in the same order, and return them by id."""
    entry_ids = {line.entry_id for line in lines}
    rows = Entry.objects.select_for_update(of=("self",), no_key=True).filter(pk__in=entry_ids).order_by("pk")
    rows = rows.prefetch_related("tumorboard__sites", "associatedsite", "careservice")
    return {entry.pk: entry.specific for entry in rows}


def check_batch_is_open(batch: ValidationBatch) -> None:
    """Raise BusinessRuleError if the authority has already answered."""
    if batch.answered_on:
        raise BusinessRuleError("Ce lot a déjà reçu sa réponse.")


def _lock_open_batch(batch: ValidationBatch) -> ValidationBatch:
    locked_batch = lock_record(batch, if_missing="Ce lot a été retiré.")
    check_batch_is_open(locked_batch)
    return locked_batch

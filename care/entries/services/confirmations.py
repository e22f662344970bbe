"""Confirmations that directory entries are still accurate, and the reminders that ask for them."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import F, Max, OuterRef, Q, Subquery

from care.entries import rules
from care.entries.services.changes import lock_entry
from care.entries.services.contacts import email_entry_contacts
from care.models import Change, Entry, EntryConfirmation
from cms.core.dated import today
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User
    from care.entries.querysets import EntryQuerySet

#: A reminder of the end of a month is not followed by another at the start of the next.
REMINDER_INTERVAL = timedelta(weeks=4)


def confirm_entries(
    *, entries: Iterable[Entry], method: EntryConfirmation.Method, user: User | None = None
) -> None:
    """Record that these entries are accurate today. The site shows it after publish_confirmations()."""
    EntryConfirmation.objects.bulk_create(
        [EntryConfirmation(entry_id=entry.pk, method=method, noted_by=user) for entry in entries],
        ignore_conflicts=True,
    )


def check_can_confirm(entry: Entry) -> None:
    """Refuse an entry that `confirmable()` leaves out for its contacts."""
    is_changing = any(change.state in Change.PENDING_STATES for change in entry.changes.all())
    if entry.validated_on is None or entry.is_closed or is_changing:
        raise BusinessRuleError("Seule une fiche publiée, sans modification en cours, peut être confirmée.")


@transaction.atomic
def record_reported_confirmation(*, entry: Entry, user: User | None = None) -> None:
    """Record a confirmation that a contact gave to staff, by telephone or in writing."""
    check_can_confirm(lock_entry(entry))
    confirm_entries(entries=[entry], method=EntryConfirmation.Method.REPORTED_TO_STAFF, user=user)


def publish_confirmations() -> None:
    """Copy the latest confirmation dates to the entries in one UPDATE, to clear the page cache only once."""
    newer = Q(confirmed_on=None, last__isnull=False) | Q(last__gt=F("confirmed_on"))
    outdated = Entry.objects.annotate(last=Max("confirmations__on")).filter(newer)
    if entry_ids := list(outdated.values_list("pk", flat=True)):
        last = EntryConfirmation.objects.filter(entry=OuterRef("pk")).values("on")[:1]
        Entry.objects.filter(pk__in=entry_ids).update(confirmed_on=Subquery(last))


def get_unconfirmed_entries(entries: EntryQuerySet, months: int) -> list[Entry]:
    """List the confirmable entries not confirmed for `months` months, annotated with `known_on`.

    Suspended entries are left out.
    """
    rows = (
        entries.confirmable()
        .with_last_confirmation()
        .select_related("organisation")
        .order_by("known_on", "pk")
    )
    return [
        entry
        for entry in rows
        if rules.have_months_elapsed(entry.known_on, months, today()) and not entry.is_suspended
    ]


@transaction.atomic
def send_confirmation_reminders(entries: EntryQuerySet) -> None:
    """Remind contacts to confirm old entries, at most once a month, until staff are due to phone them."""
    due = [
        entry
        for entry in get_unconfirmed_entries(entries, rules.REMIND_AFTER_MONTHS)
        if not rules.have_months_elapsed(entry.known_on, rules.CALL_AFTER_MONTHS, today())
    ]
    email_entry_contacts(due, "reminder", key=f"{today():%Y-%m}", min_interval=REMINDER_INTERVAL)

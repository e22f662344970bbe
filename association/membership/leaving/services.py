"""The services that record a resignation and its letter."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from django.db import transaction

from association.membership.leaving.models import Resignation
from association.membership.models import Membership
from association.membership.rules.lifecycle import EventKind
from association.membership.services import memberships
from cms.core import audit
from cms.core.dated import check_not_future
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.core.files import File

    from association.people.models import User


@transaction.atomic
def record_resignation(
    *,
    membership: Membership,
    received_on: date,
    on: date,
    letter_date: date | None = None,
    signatory: str = "",
    capacity: str = "",
    reason: str = "",
    user: User | None = None,
) -> Membership:
    """Record a member's letter of resignation, and end its membership on the date `on`.

    Raises:
        BusinessRuleError: `check_letter_dates()` or memberships.resign() rejects it.
    """
    check_letter_dates(received_on, letter_date, on)
    membership = memberships.resign(membership=membership, on=on, reason=reason, user=user)
    # A corrected resignation finds the scan that `forget_resignation()` kept. A letter received since is new.
    Resignation.objects.filter(membership=membership, created_at__date__lt=received_on).delete()
    values = {
        "letter_date": letter_date,
        "received_on": received_on,
        "effective_on": on,
        "signatory": signatory,
        "capacity": capacity,
    }
    Resignation.objects.update_or_create(membership=membership, defaults=values)
    return membership


def check_letter_dates(received_on: date, letter_date: date | None, on: date) -> None:
    """Raise BusinessRuleError unless a letter was written, then received, and takes effect after its date."""
    check_not_future(received_on, "La date de réception")
    if letter_date and letter_date > received_on:
        raise BusinessRuleError("La date de réception ne peut pas précéder la date de la lettre.")
    if letter_date and on < letter_date:
        raise BusinessRuleError("La fin de l’adhésion ne peut pas précéder la date de la lettre.")


def forget_resignation(*, membership: Membership) -> None:
    """Delete the record of a resignation that is taken back, unless it holds the only scan of the letter."""
    Resignation.objects.filter(membership=membership, letter="").delete()


def check_takes_letter(membership: Membership) -> None:
    """Raise BusinessRuleError unless a membership ends by a resignation that was not taken back."""
    if not (hasattr(membership, "resignation") and membership.events.filter(kind=EventKind.RESIGNATION)):
        raise BusinessRuleError("Cette adhésion n’attend pas de lettre de démission.")


@transaction.atomic
def attach_letter(*, membership: Membership, letter: File, user: User | None = None) -> None:
    """Store the scan of a letter of resignation, in place of any other. See `check_takes_letter()`."""
    membership = lock_record(membership)
    check_takes_letter(membership)
    if replaced := membership.resignation.letter:
        transaction.on_commit(partial(replaced.storage.delete, replaced.name))
    membership.resignation.letter = letter
    membership.resignation.save(update_fields=["letter"])
    audit.record(membership, "membership.attach_letter", user=user)

"""The service that records a resignation."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.membership.leaving.models import Resignation
from association.membership.models import Membership
from association.membership.services import memberships
from cms.core.dated import check_not_future
from cms.core.errors import BusinessRuleError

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
    letter: File | None = None,
    user: User | None = None,
) -> Membership:
    """Record a member's letter of resignation, and end its membership on the date `on`.

    Raises:
        BusinessRuleError: The letter is received in the future or before it was written, the resignation
            takes effect before the letter, or memberships.resign() rejects it.
    """
    check_not_future(received_on, "La date de réception")
    if letter_date and letter_date > received_on:
        raise BusinessRuleError("La date de réception ne peut pas précéder la date de la lettre.")
    if letter_date and on < letter_date:
        raise BusinessRuleError("La fin de l’adhésion ne peut pas précéder la date de la lettre.")
    membership = memberships.resign(membership=membership, on=on, reason=reason, user=user)
    Resignation.objects.create(
        membership=membership,
        letter_date=letter_date,
        received_on=received_on,
        effective_on=on,
        signatory=signatory,
        capacity=capacity,
        letter=letter or "",
    )
    return membership

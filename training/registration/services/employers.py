"""What becomes of a coming registration when its holder leaves an employer, or the employer is absorbed."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q

from cms.core import audit
from cms.core.errors import BusinessRuleError
from training.billing.models import Fee
from training.billing.services.fees import (
    PAYER_DETAIL_FIELDS,
    correct_fee,
    get_order_payer,
    is_paid_outside_order,
    save_order_payer,
)
from training.billing.services.payers import Payer, get_session_payers
from training.registration.services.transitions import lock_and_reload

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import User
    from training.registration.models import Registration


def get_payer(registration: Registration) -> Payer | None:
    """Return who pays a seat, or None if it is free."""
    payers = get_session_payers(registration.session, Q(registration=registration))
    return payers[0] if payers else None


def get_paying_employer(registration: Registration, employer_ids: Collection[int]) -> Payer | None:
    """Return the payer of a seat if it is one of some employers, or a fund on their behalf."""
    payer = get_payer(registration)
    if payer is None or payer.kind not in (Fee.Payer.EMPLOYER, Fee.Payer.FUND):
        return None
    employer_id = payer.organisation.pk if payer.organisation else registration.organisation_id
    return payer if employer_id in employer_ids else None


def is_bound_to_employer(registration: Registration, employer_ids: Collection[int]) -> bool:
    """Return whether one of some employers has ordered a seat, or has a document or a card hold for it."""
    if registration.order_id:
        return True
    payer = get_paying_employer(registration, employer_ids)
    if payer is None:
        return False
    return bool(payer.invoice_lines or payer.issued_lines or payer.fees[0].card_deadline)


@transaction.atomic
def follow_holder(
    *,
    registration: Registration,
    left_ids: Collection[int],
    organisation: Organisation | None,
    user: User | None = None,
) -> None:
    """Put a seat under its holder's new employer, if any. The price stays as agreed.

    If the former one was to pay, the seat has no payer any more, and is not invoiced until staff name one.

    Raises:
        BusinessRuleError: The seat is bound to the former employer.
    """
    registration = lock_and_reload(registration)
    if is_bound_to_employer(registration, left_ids):
        raise BusinessRuleError(
            "Cette place a été commandée ou facturée : changez son payeur avec « Modifier l’inscription »."
        )
    if get_paying_employer(registration, left_ids):
        correct_fee(fee=registration.fee, user=user, **dict.fromkeys(PAYER_DETAIL_FIELDS, ""))
    if registration.organisation_id in left_ids:
        _set_organisation(registration, organisation, user)


@transaction.atomic
def leave_with_employer(*, registration: Registration, user: User | None = None) -> None:
    """Leave a seat to the former employer, who goes on reading the name that it knows."""
    registration = lock_and_reload(registration)
    registration.ordered_name = registration.name_for_payer
    registration.save(update_fields=["ordered_name"])
    audit.record(registration, "registration.keep_employer", user=user)


@transaction.atomic
def pass_to_absorber(*, registration: Registration, absorber: Organisation, user: User | None = None) -> None:
    """Put a seat under the organisation that absorbs its employer, which pays in its place.

    Raises:
        BusinessRuleError: The seat is invoiced to the absorbed organisation.
    """
    registration = lock_and_reload(registration)
    if payer := get_paying_employer(registration, [registration.organisation_id or 0]):
        if payer.invoice_lines:
            raise BusinessRuleError(
                "Cette place est déjà facturée : changez son payeur avec « Modifier l’inscription »."
            )
        details = {"siret": absorber.siret or "", "billed_to": ""}
        order = registration.order
        # Once its first line has passed, the order's own payer has too.
        if order and order.form_data and not is_paid_outside_order(registration):
            save_order_payer(order, get_order_payer(order) | details)
        correct_fee(fee=registration.fee, user=user, **details)
    _set_organisation(registration, absorber, user)


def _set_organisation(
    registration: Registration, organisation: Organisation | None, user: User | None
) -> None:
    changes = {"organisation": [registration.organisation, organisation]}
    registration.organisation = organisation
    registration.workplace = ""
    registration.save(update_fields=["organisation", "workplace"])
    audit.record(registration, "registration.change_employer", user=user, changes=changes)

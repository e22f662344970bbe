"""The services that cancel one of a person's two registrations for a session, and give it back."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from association.finance.models import Invoice, InvoiceLine
from association.finance.services.payments import carry_payments_over
from cms.core.errors import BusinessRuleError
from training.billing.models import Fee
from training.billing.services.fees import credit_seats
from training.registration.models import Registration
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services import notifications, seats, waiting_list
from training.registration.services.options import check_places_left
from training.registration.services.reinstating import put_back
from training.registration.services.transitions import apply_transition, lock_and_reload

if TYPE_CHECKING:
    from association.people.models import User


def get_seat_invoice(registration: Registration) -> Invoice | None:
    """Return the invoice that still charges a seat, with its balance."""
    lines = InvoiceLine.objects.uncredited().filter(seat__registration=registration, total__gt=0)
    return Invoice.objects.filter(pk__in=lines.values("invoice")).with_balance().first()


def have_same_payer(first: Invoice, second: Invoice) -> bool:
    """Return whether both invoices are to one organisation, or else to the participant."""
    if first.organisation_id or second.organisation_id:
        return first.organisation_id == second.organisation_id
    return bool(first.person_id and second.person_id)


@transaction.atomic
def cancel_duplicate(
    *, registration: Registration, kept: Registration, user: User | None = None
) -> Invoice | None:
    """Cancel a registration that repeats another, even after the session, and return the credited invoice.

    Its attendance marks and its certificate stay. What was paid for it settles the same payer's other seat.
    The person is told at once, so that the e-mail reaches the calendar that has this seat.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    invoice = _credit(registration, kept, user)
    apply_transition(
        registration,
        RegistrationTransition.MERGE,
        State.CANCELLED,
        user=user,
        cancellation_reason=Registration.CancellationReason.MISTAKE,
        notify=not session.has_ended(),
    )
    notifications.notify(registration.pk, is_duplicate=True)
    waiting_list.update(session, user=user)
    return invoice


@transaction.atomic
def waive_late_duplicate(
    *, registration: Registration, kept: Registration, user: User | None = None
) -> Invoice | None:
    """Stop charging a late cancellation to somebody who owes another seat. Return the credited invoice."""
    registration = lock_and_reload(registration)
    Fee.objects.filter(registration=registration).update(is_cancelled_late=False)
    Fee.objects.filter(registration=kept).update(card_deadline=None)  # An unpaid hold would cancel the debt.
    return _credit(registration, kept, user)


def _credit(registration: Registration, kept: Registration, user: User | None) -> Invoice | None:
    invoice = get_seat_invoice(registration)
    paid_ids = list(invoice.allocations.values_list("payment", flat=True)) if invoice else []
    credit_seats([registration], "Inscription en double", user)
    kept_invoice = get_seat_invoice(kept)
    if invoice and kept_invoice and have_same_payer(invoice, kept_invoice):
        carry_payments_over(payment_ids=paid_ids, invoice=kept_invoice, user=user)
    return invoice


@transaction.atomic
def restore_duplicate(*, registration: Registration, state: str, user: User | None = None) -> None:
    """Give a cancelled duplicate its former state. If its seat is taken, it joins the waiting list.

    Nothing is done if the session was cancelled since.

    Raises:
        BusinessRuleError: The session has started and has no seat left, or one of its options is now full.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    others = session.registrations.filter(person=registration.person_id).exclude(state__in=State.withdrawn())
    if session.cancelled_on or others.exists():
        return
    takes_seat = state in State.holding() - {State.OFFERED}
    if takes_seat and not seats.count_free_seats(session).has_room(registration.ticket_type_id):
        if session.has_started():
            raise BusinessRuleError(f"« {session} » est complète : augmentez d’abord son nombre de places.")
        state = State.WAITING
    if not session.has_started():
        options = [option for option in registration.options.all() if not option.is_withdrawn]
        check_places_left(session, options, "ajoutez-y d’abord une place")
    put_back(registration, state, None, user)
    notifications.notify(registration.pk)

"""Assigning a seat directly to a walk-in or a replacement, bypassing the waiting list."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING, Any

from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError
from training.billing.models import InvoicedSeat
from training.billing.services.fees import create_fee, credit_seats, get_replacement_fee
from training.registration.models import Option, Registration
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services.options import check_pending_options
from training.registration.services.tickets import is_ticket_sold_out
from training.registration.services.transitions import apply_transition, notify_after_commit

if TYPE_CHECKING:
    from association.people.models import Person, User
    from training.catalogue.models import CourseSession


#: The transition that confirms an existing registration, by its current state.
CONFIRMING_TRANSITIONS: dict[str, RegistrationTransition] = {
    State.WAITING: RegistrationTransition.PLACE,
    State.PENDING: RegistrationTransition.APPROVE,
}


def assign_seat(
    *,
    session: CourseSession,
    person: Person,
    seat: int,
    user: User | None,
    replaces: Registration | None = None,
    notify: bool = True,
    options: Collection[Option] = (),
    payer_details: Mapping[str, Any] | None = None,
    **fields: object,
) -> Registration:
    """Assign a seat of a locked session to a person and return their confirmed registration.

    Args:
        replaces: The registration that held the seat. Its ticket, options, fee and invoice go with it. If the
            person was already waiting with their own, the invoice is credited instead.
        options: Those of a new registration that replaces nobody. They may be full.
        payer_details: Its payer, as create_fee() takes it.
        fields: The `organisation` and `profession` of the registration, if one is created.

    Raises:
        BusinessRuleError: The person already holds a seat or has been offered one, or their pending line
            of an order has an option that is full.
    """
    existing = session.registrations.not_withdrawn().filter(person=person).first()
    if existing and existing.holds_seat:
        raise BusinessRuleError(f"{person} a déjà une place à cette session.")
    if existing:
        check_pending_options(session, existing)
        if replaces and replaces.ticket_type_id != existing.ticket_type_id and is_ticket_sold_out(existing):
            raise BusinessRuleError(
                f"{person} attend déjà un autre billet, qui est complet : faites d’abord annuler sa demande."
            )
        credit_seats([replaces] if replaces else [], "Place transférée", user)
        transition = CONFIRMING_TRANSITIONS[existing.state]
        return apply_transition(
            existing, transition, State.CONFIRMED, user=user, seat=seat, notify=notify, replaces=replaces
        )
    if replaces:
        fields["ticket_type"] = replaces.ticket_type
    now = timezone.now()
    registration = Registration.objects.create(
        session=session,
        person=person,
        state=State.CONFIRMED,
        seat=seat,
        replaces=replaces,
        asked_at=now,
        queued_at=now,
        asked_by=user,
        needs_notification=notify,
        **fields,
    )
    if replaces:
        registration.options.set(replaces.options.all())
        InvoicedSeat.objects.filter(registration=replaces).update(registration=registration)
        fee = get_replacement_fee(replaces)
        create_fee(registration=registration, price=fee.price, payer_details=fee.payer_details)
    else:
        registration.options.set(options)
        create_fee(registration=registration, price=registration.list_price, payer_details=payer_details)
    audit.record(registration, "registration.ask", user=user, data={"state": State.CONFIRMED})
    if notify:
        notify_after_commit(registration)
    return registration

"""Replacing a participant: their seat goes to a colleague instead of the waiting list."""

from typing import Any, cast

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from association.organisations.models import Organisation
from association.people.models import Person, User
from cms.core.errors import BusinessRuleError
from cms.core.french import elide
from cms.mail.services import same_mailbox_q
from training.billing.models import Fee
from training.billing.services.corrections import reissue_documents
from training.catalogue.models import SessionSlot
from training.registration.models import AttendanceMark, Registration, SignUpRequest
from training.registration.rules.attendance import CHECK_IN_BEFORE_START
from training.registration.rules.lifecycle import RegistrationTransition, State, is_transition_allowed
from training.registration.services import attendance, cancelling, order_claims, orders, seats, waiting_list
from training.registration.services.registering import get_employment_fields
from training.registration.services.seat_assignment import assign_seat
from training.registration.services.terms import get_sign_up_terms
from training.registration.services.transitions import (
    apply_transition,
    check_transition_allowed,
    lock_and_reload,
)


def can_be_replaced(registration: Registration) -> bool:
    """Return whether staff can transfer the seat: it is confirmed, and attendance is not closed."""
    return is_transition_allowed(registration.state, RegistrationTransition.REPLACE)


def can_be_replaced_without_staff(registration: Registration) -> bool:
    """Return whether a replacement needs no staff, which it does once check-in opens or if moderated."""
    starts_at = registration.session.starts_at
    if starts_at and timezone.now() >= starts_at - CHECK_IN_BEFORE_START:
        return False
    return can_be_replaced(registration) and not get_sign_up_terms(registration.session.course).is_moderated


def can_transfer_own_seat(registration: Registration) -> bool:
    """Return whether the participant can transfer their own seat.

    Their identity must be verified and they must work at the organisation. Otherwise a stranger could fill a
    session with invented colleagues at the expense of any hospital. An invitation is personal.
    """
    person = registration.participant
    employer = registration.organisation
    return (
        employer is not None
        and (registration.ticket_type is None or registration.ticket_type.is_public)
        and can_be_replaced_without_staff(registration)
        and not person.needs_staff_confirmation
        and Person.objects.working_at(employer).contains(person)
    )


@transaction.atomic
def replace(
    *,
    registration: Registration,
    person: Person,
    organisation: Organisation | None = None,
    notify: bool = True,
    user: User | None = None,
) -> Registration:
    """Transfer a seat to another person, and return the replacement's registration.

    The seat of an order stays in it, with the same employer, so that the order keeps one payer.

    Args:
        organisation: The sending organisation, if it is not the person's main employer.
        notify: Whether to e-mail both people.

    Raises:
        BusinessRuleError: The registration is not confirmed, its holder has attended, or the person already
            has a seat, has died or has left.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    check_transition_allowed(registration, RegistrationTransition.REPLACE)
    if registration.get_attended_slots():
        raise BusinessRuleError(
            f"La présence {elide('de', registration.person)} est déjà enregistrée. Annulez son arrivée, ou "
            "ajoutez l’autre personne par « Ajouter un participant »."
        )
    if person.pk == registration.person_id:
        raise BusinessRuleError(f"{person} a déjà cette place.")
    if person.has_departed(session.starts_on):
        raise BusinessRuleError(person.departure_message)
    seat = cast(int, registration.seat)
    reason = Registration.CancellationReason.REPLACED
    apply_transition(
        registration,
        RegistrationTransition.REPLACE,
        State.CANCELLED,
        user=user,
        notify=notify,
        cancellation_reason=reason,
    )
    fields: dict[str, Any] = dict(get_employment_fields(person, organisation))
    if registration.order_id:
        fields |= {name: getattr(registration, name) for name in ("order", "organisation", "workplace")}
        fields["ordered_name"] = person.formal_name
    replacement = assign_seat(
        session=session, person=person, seat=seat, user=user, replaces=registration, notify=notify, **fields
    )
    cancelling.take_up_claim(registration, had_seat=False, user=user)
    waiting_list.update(session, user=user)  # Somebody who was waiting may have had another kind of ticket.
    return replacement


@transaction.atomic
def replace_by_staff(
    *,
    registration: Registration,
    person: Person,
    slot: SessionSlot | None = None,
    notify: bool = True,
    user: User | None,
) -> Registration:
    """Call replace(), and issue again the documents that name the former holder.

    An employer or a fund that paid for the seat still does, so the colleague comes for the same employer.

    Args:
        slot: The half-day at which to check the colleague in.
    """
    is_sent = Fee.objects.filter(registration=registration, payer__in=(Fee.Payer.EMPLOYER, Fee.Payer.FUND))
    organisation = registration.organisation if is_sent.exists() else None
    replacement = replace(
        registration=registration, person=person, organisation=organisation, notify=notify, user=user
    )
    reason = "Place transférée"
    reissue_documents(registrations=[replacement], reason=reason, notify=notify, user=user)
    if slot:
        attendance.record_attendance(
            registration=replacement,
            slot=slot,
            present=True,
            method=AttendanceMark.Method.LIST,
            reason=reason,
            user=user,
        )
    return replacement


@transaction.atomic
def replace_by_colleague(
    *,
    registration: Registration,
    newcomer: dict[str, Any],
    order: SignUpRequest | None = None,
    user: User | None = None,
) -> Registration:
    """Call replace() at the request of whoever placed `order`, or else of the participant.

    Args:
        newcomer: The last_name, first_name, email and profession entered in the form.

    Raises:
        BusinessRuleError: The requester cannot transfer this seat (for example, the course is moderated), the
            participant has already transferred one in this session, or the daily limit is reached.
    """
    organisation = registration.organisation
    if order and registration.order_id == order.pk and can_be_replaced_without_staff(registration):
        orders.check_pays_for(registration)
        named_by_requester = same_mailbox_q("order__email", order.email)
        person, ordered_name = orders.get_ordered_person(order, newcomer, organisation, user)
    elif not order and can_transfer_own_seat(registration):
        named_by_requester = Q(replaces__person=registration.person)
        if registration.session.registrations.filter(named_by_requester).exists():
            raise BusinessRuleError(
                "Vous avez déjà transféré une place à cette session : écrivez au contact de la formation."
            )
        person, ordered_name = orders.get_or_create_colleague(
            registration.session, source=Person.FROM_TRAINING, user=user, **newcomer
        )
    else:
        raise BusinessRuleError(
            "Cette place ne peut pas être transférée en ligne : écrivez au contact de la formation."
        )
    seats.lock_session(registration.session_id)
    if order and orders.has_seat_unknown_to(order, person):
        replacement = _replace_by_claim(registration, order, person, user)
    else:
        replacement = replace(registration=registration, person=person, organisation=organisation, user=user)
    if order and replacement.order_id == order.pk:
        replacement.ordered_name = ordered_name
        replacement.profession = newcomer["profession"]
        replacement.save(update_fields=["ordered_name", "profession"])
        reissue_documents(registrations=[replacement], reason="Place transférée", user=user)
    orders.check_daily_limit(named_by_requester)
    return replacement


def _replace_by_claim(
    registration: Registration, order: SignUpRequest, person: Person, user: User | None
) -> Registration:
    """Free the seat of an order, and ask the replacement, who has one already, to put theirs on it.

    After the deadline the price stays owed until they do, or naming any participant would be a free
    cancellation.
    """
    terms = orders.get_order_terms(order)
    options = list(registration.options.all())
    reason = Registration.CancellationReason.REPLACED
    cancelling.cancel(
        registration=registration, reason=reason, by_staff=True, by_orderer=True, keeps_fee=True, user=user
    )
    return order_claims.create_claim(
        order=order,
        person=person,
        is_pending=False,
        organisation=terms.organisation,
        workplace=terms.workplace,
        fee=terms.fee,
        user=user,
        ticket_type=registration.ticket_type,
        options=options,
        answers=registration.answers,
        replaces=registration,
    )

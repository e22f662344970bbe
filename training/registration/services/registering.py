"""Registering for a session, which results in a seat, a place on the waiting list or a pending request."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING, TypedDict

from django.db import transaction
from django.db.models import F
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.mail.services import same_mailbox_q
from training.billing.services.corrections import reissue_documents
from training.billing.services.fees import create_fee
from training.catalogue.rules import SessionStatus
from training.registration.models import Option, Registration, SignUpRequest
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services import seats, tickets, waiting_list
from training.registration.services.options import check_pending_options, check_places_left, sum_prices
from training.registration.services.terms import get_sign_up_terms
from training.registration.services.transitions import (
    apply_transition,
    check_transition_allowed,
    lock_and_reload,
    notify_after_commit,
)

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, Profession, User
    from training.catalogue.models import CourseSession, TicketType


CLOSED_SESSION_MESSAGES = {
    SessionStatus.CANCELLED: "Cette session est annulée.",
    SessionStatus.UNDATED: "Cette session n’a pas encore de date.",
    SessionStatus.PAST: "Cette session a eu lieu.",
    SessionStatus.UNDER_WAY: "Cette session a commencé.",
    SessionStatus.CLOSED: "Les inscriptions à cette session sont closes.",
    SessionStatus.OPENS_LATER: "Les inscriptions à cette session ne sont pas encore ouvertes.",
}
SEAT_TAKEN_MESSAGE = (
    "Cette place vient d’être attribuée. Vous restez sur la liste d’attente et recevrez un e-mail si une "
    "autre se libère."
)
SAME_MAILBOX_MESSAGE = (
    "Une inscription à cette session existe déjà avec la même adresse e-mail. S’il s’agit d’une autre "
    "personne, contactez le réseau pour vous inscrire."
)
#: With these statuses, nobody can take a seat, even one that was offered.
STARTED_OR_CANCELLED = (SessionStatus.CANCELLED, SessionStatus.UNDER_WAY, SessionStatus.PAST)
#: With these statuses, staff can still register a person who calls or comes in.
OPEN_TO_STAFF_ONLY = (SessionStatus.OPENS_LATER, SessionStatus.CLOSED, SessionStatus.UNDER_WAY)


class EmploymentFields(TypedDict):
    """The fields of a registration that are copied from the person's record."""

    profession: Profession | None
    organisation: Organisation | None


@transaction.atomic
def register(
    *,
    session: CourseSession,
    person: Person,
    by_staff: bool = False,
    user: User | None = None,
    fee: dict | None = None,
    organisation: Organisation | None = None,
    ticket_type: TicketType | None = None,
    options: Collection[Option] = (),
    sign_up_request: SignUpRequest | None = None,
    needs_approval: bool = False,
    **fields: object,
) -> tuple[Registration, bool]:
    """Register a person for a session and return (registration, created).

    An existing active registration is returned unchanged, so a double submission is harmless.

    Args:
        by_staff: Skip moderation, and allow registering before the opening and after the closing date, until
            the session ends.
        fee: The payer's details, passed to create_fee().
        ticket_type: The chosen ticket. By default, the usual one, if the course has any. If it is sold out,
            the person waits for it. A remote ticket takes no option and no diet.
        options: The chosen workshops and other options, whose prices add to the fee.
        sign_up_request: The guest form that the person is confirming. It may hold a seat for them.
        needs_approval: Leave the request for staff to approve, even if the course is not moderated.
        fields: Other Registration fields: order, profession, workplace, answers, needs, diet, shares_name.

    Raises:
        BusinessRuleError: The session is not open, the person died or left before it, or another unverified
            account with the same mailbox is registered, an option is full, or the ticket is not for them.
    """
    # These checks need no lock, so they run first to keep the lock short.
    if person.has_departed(session.starts_on):
        raise BusinessRuleError(person.departure_message)
    if not seats.is_online(session):
        raise BusinessRuleError(
            "Cette formation n’est pas ouverte : son dossier de financement n’est pas signé."
        )
    course = session.course
    terms = get_sign_up_terms(session.course)
    # A self-declared employer gives no priority until staff verify the person or the employer registers them.
    is_own_request = sign_up_request is not None or (user is not None and user.pk == person.user_id)
    is_self_declared = is_own_request and person.needs_staff_confirmation
    priority = waiting_list.compute_priority(terms, session, None if is_self_declared else organisation)
    if priority and is_own_request and not person.affiliations.filter(organisation=organisation).exists():
        priority = 0
    ticket_type = tickets.resolve_ticket_type(session, ticket_type, organisation, by_staff=by_staff)
    ticket = ticket_type.pk if ticket_type else None
    if ticket_type and ticket_type.is_remote:
        options = ()
        fields.pop("diet", None)
    price = course.get_price(ticket_type) + sum_prices(options)
    session = seats.lock_session(session.pk)
    if user and is_self_declared and _is_mailbox_already_registered(session, user):
        raise BusinessRuleError(SAME_MAILBOX_MESSAGE)
    session.course = course
    active_rows = seats.get_active_registration_rows(session)
    existing_pk = next((row.pk for row in active_rows if row.person_id == person.pk), None)
    if existing_pk:
        return Registration.objects.get(pk=existing_pk), False
    now = timezone.now()
    hold = sign_up_request if sign_up_request and sign_up_request.holds_seat(now) else None
    check_open(session, by_staff=by_staff or hold is not None)  # A hold outlasts the closing date.
    check_places_left(session, options)
    is_pending = needs_approval or (terms.is_moderated and not by_staff)
    if is_pending:
        state = State.PENDING
        seat = None
    else:
        state, seat = _choose_state_and_seat(session, active_rows, ticket, hold)
    registration = Registration.objects.create(
        session=session,
        person=person,
        organisation=organisation,
        ticket_type=ticket_type,
        state=state,
        seat=seat,
        priority=priority,
        asked_at=now,
        queued_at=now,
        asked_by=user,
        needs_notification=True,
        **fields,
    )
    registration.options.add(*options)
    create_fee(registration=registration, price=price, payer_details=fee)
    new_row = seats.RegistrationRow(registration.pk, person.pk, state, seat, ticket)
    seats.update_count(session, [*active_rows, new_row])
    if person.source == person.GENERAL_PUBLIC and not course.is_for_general_public:
        # The person turns out to be a professional, so the record is kept like any other.
        person.source = person.SIGNED_UP
        person.save(update_fields=["source"])
    audit.record(registration, "registration.ask", user=user, data={"state": state})
    notify_after_commit(registration)
    return registration, True


def _is_mailbox_already_registered(session: CourseSession, user: User) -> bool:
    """Return whether another unverified account with the same mailbox has registered itself."""
    others = session.registrations.not_withdrawn().exclude(person__to_confirm="").exclude(asked_by=user)
    return others.filter(
        same_mailbox_q("person__user__email", user.email), asked_by=F("person__user")
    ).exists()


def register_by_staff(
    *,
    session: CourseSession,
    person: Person,
    organisation: Organisation | None = None,
    user: User | None = None,
    fee: dict | None = None,
    ticket_type: TicketType | None = None,
    options: Collection[Option] = (),
    **fields: object,
) -> tuple[Registration, bool]:
    """Call register() as staff, with the profession and employer on the person's record.

    Args:
        organisation: The sending organisation, if it is not the person's main employer.
    """
    employment = get_employment_fields(person, organisation)
    return register(
        session=session,
        person=person,
        by_staff=True,
        user=user,
        fee=fee,
        ticket_type=ticket_type,
        options=options,
        sign_up_request=None,
        needs_approval=False,
        **employment,
        **fields,
    )


def get_employment_fields(person: Person, organisation: Organisation | None = None) -> EmploymentFields:
    """Return the `profession` and `organisation` of a registration. The default is the main employer."""
    if organisation is None:
        affiliation = (
            person.affiliations.filter(main=True, end_on=None).select_related("organisation").first()
        )
        organisation = affiliation.organisation if affiliation else None
    return {"profession": person.professions.first(), "organisation": organisation}


def check_open(session: CourseSession, *, by_staff: bool = False) -> None:
    """Raise BusinessRuleError if the status of the session does not allow registrations."""
    status = session.status()
    if not status.accepts_registrations and not (by_staff and status in OPEN_TO_STAFF_ONLY):
        raise BusinessRuleError(CLOSED_SESSION_MESSAGES[status])


def check_session_not_started(session: CourseSession) -> None:
    """Raise BusinessRuleError if the session has started or is cancelled, which voids its seat offers."""
    if (status := session.status()) in STARTED_OR_CANCELLED:
        raise BusinessRuleError(CLOSED_SESSION_MESSAGES[status])


def _choose_state_and_seat(
    session: CourseSession,
    active_rows: list[seats.RegistrationRow],
    ticket: int | None,
    hold: SignUpRequest | None = None,
) -> tuple[State, int | None]:
    """Return the state and the seat number of a new registration.

    One seat is reserved for each waiting person, so that a new registrant cannot jump the queue.

    Args:
        ticket: The ID of the person's kind of ticket.
        hold: The request that holds a seat for this person, who therefore comes before the waiting list. For
            another kind of ticket than the one held, they come after those who wait for it.
    """
    if hold is None:
        has_room = seats.count_open_seats(session, active_rows).has_room(ticket)
    else:
        has_room = seats.count_free_seats(session, active_rows, with_holds=False).has_room(ticket)
        if has_room and hold.ticket_type_id != ticket:
            has_room = seats.count_open_seats(session, active_rows).count_tickets(ticket) != 0
    if not has_room:
        return State.WAITING, None
    return State.CONFIRMED, seats.get_next_seat(session, [row.seat for row in active_rows if row.seat])


@transaction.atomic
def update_preferences(*, registration: Registration, **fields: object) -> None:
    """Update `needs`, `diet` and `shares_name`, unless the registration has ended."""
    if registration.is_remote:
        fields.pop("diet", None)
    upcoming = Registration.objects.filter(pk=registration.pk, state__in=State.upcoming())
    if upcoming.update(**fields):
        audit.record(registration, "registration.say")  # The values are confidential, so they are not logged.


def add_to_order_documents(registration: Registration, user: User | None) -> None:
    """Put a line of an order that has just got its seat on the invoice or agreement that the order has."""
    if registration.order_id and registration.state == State.CONFIRMED:
        reissue_documents(registrations=[registration], reason="Place ajoutée à la commande", user=user)


def check_can_approve(registration: Registration) -> None:
    """Raise BusinessRuleError unless the registration is pending and its session is still to be held."""
    check_transition_allowed(registration, RegistrationTransition.APPROVE)
    check_open(registration.session, by_staff=True)


@transaction.atomic
def approve(*, registration: Registration, user: User | None = None) -> Registration:
    """Approve a pending request: give it a seat, or put it on the waiting list as of its request date.

    Raises:
        BusinessRuleError: The request is part of an order, and one of its options is now full.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    check_can_approve(registration)
    check_pending_options(session, registration)
    rows = seats.get_active_registration_rows(session)
    state, seat = _choose_state_and_seat(session, rows, registration.ticket_type_id)
    registration = apply_transition(registration, RegistrationTransition.APPROVE, state, user=user, seat=seat)
    add_to_order_documents(registration, user)
    waiting_list.update(session, user=user)
    return registration


@transaction.atomic
def refuse(*, registration: Registration, user: User | None = None) -> Registration:
    """Refuse a registration that is pending or on the waiting list."""
    registration = lock_and_reload(registration)
    session = registration.session
    registration = apply_transition(registration, RegistrationTransition.REFUSE, State.REFUSED, user=user)
    waiting_list.update(session, user=user)
    return registration


def check_can_place(registration: Registration) -> None:
    """Raise BusinessRuleError unless the registration is waiting and its session is still to be held."""
    check_transition_allowed(registration, RegistrationTransition.PLACE)
    check_open(registration.session, by_staff=True)


@transaction.atomic
def place(*, registration: Registration, one_more: bool = False, user: User | None = None) -> Registration:
    """Give a seat to a waiting person ahead of the others, as a staff decision.

    Args:
        one_more: Add a seat to the session if none is free, and exceed the limit of the person's ticket.

    Raises:
        BusinessRuleError: No seat is free and `one_more` is false.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    check_can_place(registration)
    if not one_more and tickets.is_ticket_sold_out(registration):
        raise BusinessRuleError("Ce billet est complet : cochez « Ajouter une place si c’est complet ».")
    seat = registration.seat or seats.get_next_seat(session)
    if seat is None:
        if not one_more:
            raise BusinessRuleError("Aucune place n’est libre : ajoutez-en une à la session.")
        seat = seats.add_seat(session, user=user)
    registration = apply_transition(
        registration, RegistrationTransition.PLACE, State.CONFIRMED, user=user, seat=seat
    )
    add_to_order_documents(registration, user)
    waiting_list.update(session, user=user)
    return registration


@transaction.atomic
def claim_seat(*, registration: Registration, user: User | None = None) -> Registration:
    """Claim a seat that was offered to the whole waiting list. The first to answer gets it.

    A registration that is already confirmed is returned unchanged.

    Raises:
        BusinessRuleError: Somebody else took the seat, or the session has started or is cancelled.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    if registration.state == State.CONFIRMED:
        return registration
    check_session_not_started(session)
    check_transition_allowed(registration, RegistrationTransition.PLACE)
    seat = seats.get_next_seat(session) if registration.offered_to_all_at else None
    if seat is None or not seats.count_free_seats(session).has_room(registration.ticket_type_id):
        raise BusinessRuleError(SEAT_TAKEN_MESSAGE)
    registration = apply_transition(
        registration, RegistrationTransition.PLACE, State.CONFIRMED, user=user, seat=seat
    )
    add_to_order_documents(registration, user)
    waiting_list.update(session, user=user)
    return registration

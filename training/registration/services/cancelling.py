"""Cancelling registrations, and accepting, declining or expiring seat offers."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import elide
from training.billing.models import Fee
from training.billing.services.fees import credit_seats, lift_late_cancellation
from training.catalogue.rules import SessionStatus
from training.registration.models import Registration
from training.registration.rules.deadlines import has_missed_too_many_offers
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services import attendance, order_claims, orders, seats, waiting_list
from training.registration.services.inviting import notify_invitees_of_cancellation
from training.registration.services.notifications import get_cancellation_deadline
from training.registration.services.options import Actor, apply_change, check_places_left, plan_change
from training.registration.services.order_notifications import (
    notify_late_cancellation,
    notify_payers_and_orderers,
    send_order_summary,
)
from training.registration.services.registering import add_to_order_documents, check_session_not_started
from training.registration.services.speaker_notices import notify_speakers_of_cancellation
from training.registration.services.transitions import (
    apply_transition,
    check_transition_allowed,
    lock_and_reload,
    save_transition,
)

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession


CancellationReason = Registration.CancellationReason


@transaction.atomic
def cancel(
    *,
    registration: Registration,
    reason: str,
    by_staff: bool = False,
    by_orderer: bool = False,
    keeps_fee: bool = False,
    user: User | None = None,
) -> Registration:
    """Cancel a registration and offer its seat to the waiting list.

    What was invoiced for it is credited, unless its flat price stays owed: see `is_late_for_refund()`.

    Args:
        reason: A value of the `cancellation_reason` field.
        by_staff: Ignore the deadline, and so waive a flat price.
        by_orderer: The author of its order asks for it. Otherwise they are told if its price stays owed.
        keeps_fee: With `by_staff`, do not waive a flat price after the deadline.

    Raises:
        BusinessRuleError: The registration has already ended, it has attendance marks, or the deadline has
            passed.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    check_transition_allowed(registration, RegistrationTransition.CANCEL)
    if registration.get_attended_slots() or registration.marks.exclude(slot__signature=None).exists():
        raise BusinessRuleError(
            "Une présence est déjà enregistrée pour cette personne : saisissez plutôt son absence aux "
            "autres créneaux."
        )
    if not by_staff and not can_cancel_online(registration):
        raise BusinessRuleError(
            "Le délai d’annulation en ligne est dépassé : écrivez au contact de la formation."
        )
    if is_late_for_refund(registration) and (keeps_fee or not by_staff):
        registration.fee.is_cancelled_late = True
        registration.fee.save(update_fields=["is_cancelled_late"])
    else:
        credit_seats([registration], "Inscription annulée", user)
    # No cancellation e-mail is sent for a session that has ended.
    notify = session.status() != SessionStatus.PAST
    had_seat = registration.state == State.CONFIRMED
    registration = apply_transition(
        registration,
        RegistrationTransition.CANCEL,
        State.CANCELLED,
        user=user,
        cancellation_reason=reason,
        notify=notify,
    )
    if reason != CancellationReason.DECLINED:
        take_up_claim(registration, had_seat=had_seat, user=user)
    waiting_list.update(session, user=user)
    if notify and not by_orderer:
        notify_late_cancellation(registration)
    return registration


def take_up_claim(ended: Registration, *, had_seat: bool, user: User | None) -> None:
    """Turn the oldest claim on a registration that has just ended into a real line of its order.

    It loses the options that have no place left. The session must be locked, and the caller then updates its
    waiting list.

    Args:
        had_seat: Whether the person has just freed a seat, which they then keep ahead of those who wait.
    """
    session = ended.session
    claims = session.registrations.filter(person=ended.person_id, person__isnull=False, order__isnull=False)
    line = claims.exclude(ordered_state="").order_by("pk").first()
    if line is None or line.order is None or session.has_ended():
        return
    line.session = session
    options = [
        option for option in line.options.all() if not get_refusal(check_places_left, session, [option])
    ]
    apply_change(line, plan_change(line, options), actor=Actor.STAFF, user=user)
    rows = seats.get_active_registration_rows(session)
    keeps_seat = had_seat and line.ticket_type_id == ended.ticket_type_id
    if line.ordered_state == State.PENDING:
        line.state = State.PENDING
    elif keeps_seat or seats.count_open_seats(session, rows).has_room(line.ticket_type_id):
        line.state = State.CONFIRMED
        line.seat = seats.get_next_seat(session, [row.seat for row in rows if row.seat])
    else:
        line.state = State.WAITING
    line.ordered_state = ""
    line.cancellation_reason = ""
    save_transition(line)
    lift_late_cancellation(line)
    audit.record(line, "registration.ask", user=user, data={"state": line.state})
    orders.reissue_if_possible(line, "Place ajoutée à la commande", user)
    send_order_summary(line.order, f"L’inscription {elide('de', line.name_for_payer)} a été mise à jour.")


def can_cancel_online(registration: Registration) -> bool:
    """Return whether the person can cancel online. At a flat price, they can free the seat until the day."""
    if not _is_past_deadline(registration):
        return True
    return registration.has_flat_price and not registration.session.has_started()


def is_late_for_refund(registration: Registration) -> bool:
    """Return whether the flat price of a seat would stay owed if the person cancelled now.

    One that is only held for a card payment does not: waiting would release it for free.
    """
    return (
        registration.has_flat_price and not registration.fee.card_deadline and _is_past_deadline(registration)
    )


def _is_past_deadline(registration: Registration) -> bool:
    """Return whether the deadline for cancelling has passed. It applies only to confirmed seats."""
    deadline = get_cancellation_deadline(registration)
    return registration.state == State.CONFIRMED and deadline is not None and deadline <= timezone.now()


@transaction.atomic
def accept(*, registration: Registration, user: User | None = None) -> Registration:
    """Accept a seat offer. A registration that is already confirmed is returned unchanged.

    Raises:
        BusinessRuleError: The offer has expired (even if no job has processed it yet), or the session has
            started or is cancelled.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    if registration.state == State.CONFIRMED:
        return registration
    check_session_not_started(session)
    if registration.state != State.OFFERED or registration.has_expired_offer(timezone.now()):
        raise BusinessRuleError("Cette proposition n’est plus valable.")
    registration = apply_transition(
        registration, RegistrationTransition.ACCEPT, State.CONFIRMED, user=user, seat=registration.seat
    )
    add_to_order_documents(registration, user)
    return registration


@transaction.atomic
def decline(*, registration: Registration, user: User | None = None) -> Registration:
    """Decline a seat offer and leave the waiting list.

    Raises:
        BusinessRuleError: No seat is on offer. A stale tab must not give up a seat accepted in the meantime.
    """
    registration = lock_and_reload(registration)
    if registration.state != State.OFFERED:
        raise BusinessRuleError("Aucune place ne vous est proposée en ce moment.")
    return cancel(registration=registration, reason=CancellationReason.DECLINED, user=user)


@transaction.atomic
def expire_offer(*, registration: Registration, now: datetime | None = None) -> Registration | None:
    """Expire an overdue seat offer. Return None if the registration has no overdue offer.

    The first missed offer moves the person to the end of the waiting list, and the second removes them from
    it. If the session has started, the registration is cancelled without an e-mail.
    """
    now = now or timezone.now()
    registration = lock_and_reload(registration)
    session = registration.session
    if not registration.has_expired_offer(now):
        return None
    missed = registration.missed_offer_count + 1
    begun = session.has_started(now)
    if begun or has_missed_too_many_offers(missed):
        apply_transition(
            registration,
            RegistrationTransition.EXPIRE,
            State.CANCELLED,
            missed_offer_count=missed,
            cancellation_reason=CancellationReason.UNANSWERED,
            notify=not begun,
        )
    else:
        apply_transition(
            registration,
            RegistrationTransition.EXPIRE,
            State.WAITING,
            missed_offer_count=missed,
            priority=0,
            queued_at=now,
        )
    waiting_list.update(session, now)
    return registration


def expire_overdue_offers(now: datetime | None = None) -> int:
    """Expire all overdue offers and return their number.

    Seats freed by other means, such as an import or a higher capacity, are also offered to the waiting lists.
    """
    expired_count = 0
    for registration in Registration.objects.with_expired_offer(now).order_by("pk"):
        if expire_offer(registration=registration, now=now):
            expired_count += 1
    for session in waiting_list.get_sessions_to_update():
        with transaction.atomic():
            waiting_list.update(seats.lock_session(session.pk), now)
    return expired_count


def cancel_all(session: CourseSession, user: User | None = None) -> int:
    """Cancel the registrations of a cancelled session, which must be locked, and return their number.

    Nothing stays owed, not even by those who had cancelled late.
    """
    notify_speakers_of_cancellation(session, told=notify_payers_and_orderers(session=session))
    notify_invitees_of_cancellation(session)
    credit_seats(session.registrations.all(), "Session annulée", user)
    Fee.objects.filter(registration__session=session).update(is_cancelled_late=False)
    registrations = list(session.registrations.filter(state__in=State.upcoming()).order_by("pk"))
    for registration in registrations:
        apply_transition(
            registration,
            RegistrationTransition.CANCEL,
            State.CANCELLED,
            user=user,
            cancellation_reason=CancellationReason.SESSION,
        )
    seats.update_count(session)
    return len(registrations)


def withdraw_registrations(registrations: QuerySet[Registration], user: User | None = None) -> None:
    """Cancel a person's open registrations. Those with attendance marks are concluded, to keep the proof."""
    for registration in registrations.filter(state__in=State.upcoming()).order_by("session"):
        if registration.marks.exists():
            registration.session = seats.lock_session(registration.session_id)
            attendance.conclude_registration(registration)
        else:
            for claim in order_claims.get_claims_on(registration):
                order_claims.close_claim(claim, CancellationReason.PERSONAL, user)
            cancel(registration=registration, reason=CancellationReason.PERSONAL, by_staff=True, user=user)


@transaction.atomic
def erase(registrations: QuerySet[Registration], blank: Mapping[str, object]) -> int:
    """Withdraw and anonymize the registrations of a person being erased, and return their number.

    Args:
        blank: {field name: empty value} for the fields that hold personal data.
    """
    pks = list(registrations.values_list("pk", flat=True))
    withdraw_registrations(registrations.model.objects.filter(pk__in=pks))
    registrations.model.objects.filter(pk__in=pks).update(
        person=None, organisation=None, needs_notification=False, **blank
    )
    return len(pks)

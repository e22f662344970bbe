"""Giving a person back the registration that a mistaken event of their life, or merge, has ended."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from cms.core.errors import BusinessRuleError
from training.registration.models import Registration
from training.registration.rules.lifecycle import RegistrationTransition, State
from training.registration.services import seats, waiting_list
from training.registration.services.options import check_places_left
from training.registration.services.transitions import (
    apply_transition,
    check_transition_allowed,
    lock_and_reload,
)

if TYPE_CHECKING:
    from association.people.models import User

REGISTER_AGAIN = "Sur la session, utilisez « Inscrire une personne »"


def check_can_reinstate(registration: Registration, state: str) -> None:
    """Raise BusinessRuleError unless a cancelled registration can return to a state."""
    session = registration.session
    check_transition_allowed(registration, RegistrationTransition.REINSTATE)
    if session.cancelled_on:
        raise BusinessRuleError("La session a été annulée depuis : inscrivez la personne à une autre date.")
    if session.has_ended():
        raise BusinessRuleError(
            "La session a eu lieu : si la personne est venue, « Ajouter un participant »."
        )
    if registration.person_id is None:
        raise BusinessRuleError("Les données de cette personne ont été effacées.")
    if session.registrations.not_withdrawn().filter(person=registration.person_id).exists():
        raise BusinessRuleError("La personne a déjà une autre inscription à cette session : gardez celle-là.")
    if state == State.CONFIRMED and not seats.count_free_seats(session).has_room(registration.ticket_type_id):
        raise BusinessRuleError(
            f"Sa place a été proposée ou donnée à quelqu’un d’autre. {REGISTER_AGAIN}, puis « Attribuer une "
            "place »."
        )


@transaction.atomic
def reinstate(
    *, registration: Registration, state: str, seat: int | None = None, user: User | None = None
) -> Registration:
    """Return a cancelled registration to its former state, with its price and its rank, and tell the person.

    Args:
        state: Somebody who had an offer waits again, and is offered the seat if it is still free.
        seat: Its former number, which it gets if nobody has it.

    Raises:
        BusinessRuleError: See `check_can_reinstate()`. Or one of its options is now full.
    """
    registration = lock_and_reload(registration)
    check_can_reinstate(registration, state)
    options = list(registration.options.all())
    check_places_left(registration.session, options, "inscrivez de nouveau la personne")
    return put_back(registration, state, seat, user)


def put_back(registration: Registration, state: str, seat: int | None, user: User | None) -> Registration:
    """Do what `reinstate()` does, once the caller has locked the session and made its own checks."""
    session = registration.session
    target = State.WAITING if state == State.OFFERED else State(state)
    if target not in State.holding():
        seat = None
    elif seat is None or session.registrations.filter(seat=seat).exists():
        seat = seats.get_next_seat(session)
    apply_transition(
        registration,
        RegistrationTransition.REINSTATE,
        target,
        user=user,
        seat=seat,
        cancellation_reason="",
        notify=not session.has_ended(),
    )
    waiting_list.update(session, user=user)
    return registration


def check_can_take_back(replacement: Registration) -> None:
    """Raise BusinessRuleError if a transferred seat has served its new holder, or is on a document."""
    if replacement.state != State.CONFIRMED:
        raise BusinessRuleError(f"Le remplaçant n’a plus cette place. {REGISTER_AGAIN}.")
    is_issued = replacement.invoiced_seats.exists() or replacement.billing_lines.exists()
    if is_issued or replacement.marks.exists():
        raise BusinessRuleError(
            "La place du remplaçant figure sur un document ou une feuille de présence. Sur son inscription, "
            "utilisez « Remplacer par un collègue »."
        )


@transaction.atomic
def take_back(*, replacement: Registration, user: User | None = None) -> Registration:
    """Return a transferred seat to its former holder, and tell both people.

    Raises:
        BusinessRuleError: See `check_can_take_back()` and `reinstate()`.
    """
    replacement = lock_and_reload(replacement)
    check_can_take_back(replacement)
    former = Registration.objects.get(replaced_by=replacement)
    seat = replacement.seat
    apply_transition(
        replacement,
        RegistrationTransition.CANCEL,
        State.CANCELLED,
        user=user,
        cancellation_reason=Registration.CancellationReason.STAFF,
        replaces=None,
    )
    return reinstate(registration=former, state=State.CONFIRMED, seat=seat, user=user)

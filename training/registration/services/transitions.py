"""State transitions of a registration, which are validated, logged and then notified by e-mail."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.errors import BusinessRuleError
from training.billing.services.fees import lift_late_cancellation
from training.registration.models import Registration
from training.registration.rules.lifecycle import (
    RegistrationTransition,
    State,
    can_lead_to,
    is_transition_allowed,
)
from training.registration.services import notifications, seats

if TYPE_CHECKING:
    from association.people.models import User


STATE_DESCRIPTIONS = {
    State.CANCELLED: "est déjà annulée",
    State.REFUSED: "a été refusée",
    State.CONFIRMED: "est confirmée",
    State.WAITING: "est en liste d’attente",
    State.PENDING: "est en attente de validation",
    State.OFFERED: "attend une réponse",
    State.ATTENDED: "concerne une session terminée",
    State.ABSENT: "concerne une session terminée",
}


def lock_and_reload(registration: Registration) -> Registration:
    """Return a fresh copy of a registration, whose `session` is locked until the end of the transaction."""
    session = seats.lock_session(registration.session_id)
    registration = Registration.objects.get(pk=registration.pk)
    registration.session = session
    return registration


def check_transition_allowed(registration: Registration, transition: RegistrationTransition) -> None:
    """Raise BusinessRuleError if the state forbids the transition (stale tab, double click, old link)."""
    if not is_transition_allowed(registration.state, transition):
        raise BusinessRuleError(f"Cette inscription {STATE_DESCRIPTIONS[State(registration.state)]}.")


def apply_transition(
    registration: Registration,
    transition: RegistrationTransition,
    target: State,
    *,
    user: User | None = None,
    seat: int | None = None,
    offered_until: datetime | None = None,
    notify: bool = True,
    **values: object,
) -> Registration:
    """Change the state of a registration and add it to the audit log. The session must be locked.

    Args:
        seat: The seat number, if the target state holds a seat.
        values: Other model fields to set.

    Raises:
        BusinessRuleError: The transition is not allowed from the current state.
        ValueError: The transition cannot lead to `target`.
    """
    check_transition_allowed(registration, transition)
    if not can_lead_to(registration.state, transition, target):
        raise ValueError(f"{transition} does not lead from {registration.state} to {target}")
    before = State(registration.state)
    registration.state = target
    registration.seat = seat
    registration.offered_until = offered_until
    for name, value in values.items():
        setattr(registration, name, value)
    registration.offered_to_all_at = None
    save_transition(registration, notify=notify)
    lift_late_cancellation(registration)
    audit.record(
        registration,
        f"registration.{transition}",
        user=user,
        changes={"state": [before.label, State(target).label]},
    )
    return registration


def save_transition(registration: Registration, *, notify: bool = True) -> None:
    """Save a changed registration, increment its change counter and optionally notify the person."""
    registration.change_count += 1
    registration.needs_notification = notify
    registration.save()
    if notify:
        notify_after_commit(registration)


def notify_after_commit(registration: Registration) -> None:
    """Enqueue the notification e-mail once the transaction commits.

    If that fails or the server stops, `needs_notification` stays true and a scheduled job sends the e-mail.
    """
    transaction.on_commit(partial(notifications.notify_later.enqueue, registration.pk), robust=True)

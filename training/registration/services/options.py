"""The options of a registration, such as workshops and meals, and their places.

A registration keeps its options until it is cancelled or refused, even on the waiting list. Giving it a seat
therefore never overfills a workshop. The pending lines of an order are the exception: anybody can send thirty
of them, so they take their places only when they are approved.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from association.finance.models import InvoiceLine
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS
from training.billing.rules import prorate
from training.billing.services.fees import correct_fee, create_fee
from training.catalogue.rules import places_left
from training.registration.models import Option, Registration
from training.registration.rules.lifecycle import State
from training.registration.services.notifications import get_cancellation_deadline, get_session_snapshot
from training.registration.services.transitions import lock_and_reload

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession


def count_places_taken(session: CourseSession) -> Counter[int]:
    """Count the registrations of a session that have a place in each option, by option ID."""
    active = session.registrations.not_withdrawn().exclude(state=State.PENDING, order__isnull=False)
    return Counter(active.values_list("options", flat=True).order_by())


def check_places_left(
    session: CourseSession, options: Collection[Option], advice: str = "modifiez votre choix"
) -> None:
    """Raise BusinessRuleError if one of the options is full. The session must be locked."""
    limited = [option for option in options if option.capacity is not None]
    taken = count_places_taken(session) if limited else Counter()
    for option in limited:
        if places_left(option.capacity, taken[option.pk]) == 0:
            raise BusinessRuleError(f"Il ne reste plus de place pour « {option} » : {advice}.")


def check_pending_options(session: CourseSession, registration: Registration) -> None:
    """Raise BusinessRuleError if a pending line of an order chose an option that has filled up since."""
    if registration.order_id and registration.state == State.PENDING:
        advice = "ajoutez-y des places, ou demandez à la personne de modifier son choix depuis son lien"
        check_places_left(session, list(registration.options.all()), advice)


def sum_prices(options: Collection[Option]) -> Decimal:
    """Return the amount that the options add to the price of a place, in euros."""
    return sum((option.price for option in options), ZERO_EUROS)


@transaction.atomic
def change_choices(
    *,
    registration: Registration,
    options: Collection[Option],
    answers: list[list[str]],
    user: User | None = None,
) -> None:
    """Replace the options and answers of a registration, and adjust its fee by the difference in price.

    An option that is kept or removed counts for its share of what was agreed, and a new one at today's price.

    Raises:
        BusinessRuleError: The registration has ended, a new option is full, or the price would change
            although it is part of an order or already invoiced, or fall after the cancellation deadline.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    if registration.state not in State.upcoming():
        raise BusinessRuleError("Cette inscription ne peut plus être modifiée.")
    previous = set(registration.options.all())
    check_places_left(session, set(options) - previous)
    registration.options.set(options)
    agreed = registration.fee.options_price if hasattr(registration, "fee") else ZERO_EUROS
    kept = prorate(agreed, sum_prices(previous & set(options)), sum_prices(previous))
    options_price = kept + sum_prices(set(options) - previous)
    if difference := options_price - agreed:
        if order := registration.order:
            raise BusinessRuleError(
                f"Ce choix changerait le prix de la commande : adressez-vous à {order.ordered_by}, qui l’a "
                "passée."
            )
        deadline = get_cancellation_deadline(registration)
        if difference < 0 and deadline is not None and deadline <= timezone.now():
            raise BusinessRuleError(
                "Le délai d’annulation est passé : écrivez-nous pour retirer un choix payant."
            )
        price = max(registration.agreed_price + difference, ZERO_EUROS)
        if InvoiceLine.objects.uncredited().filter(seat__registration=registration).exists():
            raise BusinessRuleError(
                "Votre place est déjà facturée : écrivez-nous pour modifier un choix payant."
            )
        if hasattr(registration, "fee"):
            correct_fee(fee=registration.fee, price=price, options_price=options_price, user=user)
        else:
            create_fee(registration=registration, price=price)
        if registration.notified_snapshot:  # The person chose this price, so no e-mail announces it.
            registration.notified_snapshot["price"] = f"{price:.2f}"
    if registration.notified_snapshot:  # The form has just shown the workshops as they are.
        snapshot = get_session_snapshot(session)
        for name in ("workshops", "workshop_schedules"):
            registration.notified_snapshot[name] = snapshot[name]
    registration.answers = answers
    registration.save(update_fields=["answers", "notified_snapshot", "changed_at"])
    audit.record(registration, "registration.change_choices", user=user)

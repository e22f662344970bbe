"""The options of a registration, such as workshops and meals, and their places.

A registration keeps its options until it is cancelled or refused, even on the waiting list. Giving it a seat
therefore never overfills a workshop. The pending lines of an order are the exception: anybody can send thirty
of them, so they take their places only when they are approved.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from typing import TYPE_CHECKING, Any

from django.db import transaction
from django.utils import timezone

from cms.core import audit
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import ZERO_EUROS, euros
from training.billing.models import Fee
from training.billing.services.corrections import (
    Reissue,
    get_live_lines,
    is_invoiced_to_former_holder,
    reissue_documents,
)
from training.billing.services.fees import correct_fee, create_fee, get_order_payer, is_paid_outside_order
from training.catalogue.rules import places_left
from training.registration.models import Option, Registration
from training.registration.rules.lifecycle import State
from training.registration.services import seats, tickets, waiting_list
from training.registration.services.notifications import (
    get_cancellation_deadline,
    get_session_snapshot,
    send_registration_email,
)
from training.registration.services.transitions import lock_and_reload

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession, TicketType

#: The reason that a credit note gives after a registration was changed.
CORRECTION_REASON = "Inscription modifiée"
#: How many times a participant can have an invoice replaced without staff. Each time takes two numbers.
MAX_ONLINE_REISSUES = 5


class Actor(StrEnum):
    """Who changes a registration."""

    PARTICIPANT = "participant"
    ORDERER = "orderer"
    STAFF = "staff"


@dataclass(frozen=True)
class Change:
    """The new ticket and options of a registration, and what it costs with them, in euros."""

    ticket_type: TicketType | None
    has_new_ticket: bool
    added: set[Option]
    removed: set[Option]
    #: The new values of the `Fee` fields of the same names.
    option_prices: dict[str, str]
    options_price: Decimal
    price: Decimal
    #: Whether an invoice would read differently.
    is_billed: bool


def count_places_taken(session: CourseSession) -> Counter[int]:
    """Count the registrations of a session that have a place in each option, by option ID."""
    active = session.registrations.not_withdrawn().exclude(state=State.PENDING, order__isnull=False)
    return Counter(active.values_list("options", flat=True).order_by())


def check_places_left(
    session: CourseSession, options: Collection[Option], advice: str = "modifiez votre choix"
) -> None:
    """Raise BusinessRuleError if one of the options is full or withdrawn. The session must be locked."""
    for option in options:
        if option.is_withdrawn:
            raise BusinessRuleError(f"« {option} » n’est plus proposé : modifiez votre choix.")
    limited = [option for option in options if option.capacity is not None]
    taken = count_places_taken(session) if limited else Counter()
    for option in limited:
        if places_left(option.capacity, taken[option.pk]) == 0:
            raise BusinessRuleError(f"Il ne reste plus de place pour « {option} » : {advice}.")


def check_pending_options(session: CourseSession, registration: Registration) -> None:
    """Raise BusinessRuleError if a pending line of an order chose an option that has filled up since."""
    if registration.order_id and registration.state == State.PENDING:
        advice = "ajoutez-y des places, ou changez ce choix par « Modifier l’inscription »"
        check_places_left(session, list(registration.options.all()), advice)


def sum_prices(options: Collection[Option]) -> Decimal:
    """Return the amount that the options add to the price of a place, in euros."""
    return sum((option.price for option in options), ZERO_EUROS)


def get_agreed_option_prices(registration: Registration) -> dict[int, Decimal]:
    """Return what each option of a registration cost when it was chosen, in euros, by option ID."""
    prices = registration.fee.option_prices if hasattr(registration, "fee") else {}
    return {
        option.pk: Decimal(prices.get(str(option.pk), ZERO_EUROS)) for option in registration.options.all()
    }


@transaction.atomic
def change_choices(
    *,
    registration: Registration,
    options: Collection[Option],
    answers: list[list[str]] | None = None,
    ticket_type: TicketType | None = None,
    actor: Actor = Actor.PARTICIPANT,
    user: User | None = None,
) -> Reissue:
    """Change a ticket, options and answers for a participant or an orderer. Price and documents follow.

    Staff go through `correct_registration()`.

    Args:
        answers: None keeps them.
        ticket_type: None keeps it.

    Returns:
        The documents that were issued, if the seat was already invoiced or on an agreement.

    Raises:
        BusinessRuleError: The registration has ended, the new ticket or a new option is full, or the change
            of price is not for this actor to make.
    """
    registration = lock_and_reload(registration)
    if registration.state not in State.upcoming():
        raise BusinessRuleError("Cette inscription ne peut plus être modifiée.")
    change = plan_change(registration, options, ticket_type)
    check_places_left(registration.session, change.added)
    if change.has_new_ticket:
        tickets.resolve_ticket_type(registration.session, change.ticket_type, registration.organisation)
        _check_ticket_left(registration, change.ticket_type)
    if change.is_billed:
        _check_can_change_price(registration, change, actor)
    news = describe_change(registration, change)
    apply_change(registration, change, answers=answers, actor=actor, user=user)
    reissue = Reissue()
    if change.is_billed:
        reissue = reissue_documents(registrations=[registration], reason=CORRECTION_REASON, user=user)
    is_news = change.is_billed or change.has_new_ticket
    if is_news or (actor == Actor.ORDERER and (change.added or change.removed)):
        notify_change(registration, reissue, news=news)
    return reissue


def plan_change(
    registration: Registration, options: Iterable[Option], ticket_type: TicketType | None = None
) -> Change:
    """Work out a change without making it. A remote ticket has no option.

    What is kept or removed counts at the price that was agreed, and what is new at today's price.
    """
    has_new_ticket = ticket_type not in (
        None,
        tickets.get_counted_ticket_type(registration.session, registration),
    )
    if not has_new_ticket:
        ticket_type = registration.ticket_type
    previous = set(registration.options.all())
    chosen = set() if ticket_type and ticket_type.is_remote else set(options)
    agreed_by_id = get_agreed_option_prices(registration)
    agreed = {option: agreed_by_id[option.pk] for option in previous}
    prices = {option: agreed.get(option, option.price) for option in chosen}
    options_price = sum(prices.values(), ZERO_EUROS)
    price = registration.agreed_price
    if has_new_ticket:
        price = registration.session.course.get_price(ticket_type) + options_price
    elif difference := options_price - sum(agreed.values(), ZERO_EUROS):
        price = max(price - _get_invoice_discount(registration) + difference, ZERO_EUROS)
    has_other_paid_options = any((agreed | prices)[option] for option in chosen ^ previous)
    return Change(
        ticket_type=ticket_type,
        has_new_ticket=has_new_ticket,
        added=chosen - previous,
        removed=previous - chosen,
        option_prices={str(option.pk): str(amount) for option, amount in prices.items() if amount},
        options_price=options_price,
        price=price,
        is_billed=has_other_paid_options or price != registration.agreed_price,
    )


def describe_change(registration: Registration, change: Change) -> list[str]:
    """Return what a change that is not applied yet will alter, as French sentences for the participant."""
    news = []
    if change.has_new_ticket:
        before = f", au lieu de « {registration.ticket_type} »" if registration.ticket_type else ""
        news.append(f"Billet : « {change.ticket_type} »{before}.")
    news += sorted(f"Choix ajouté : « {option} »." for option in change.added)
    news += sorted(f"Choix retiré : « {option} »." for option in change.removed)
    if change.price != registration.agreed_price:
        news.append(f"Prix : {euros(change.price)}, au lieu de {euros(registration.agreed_price)}.")
    return news


def _get_invoice_discount(registration: Registration) -> Decimal:
    """Return the euros that a partial credit note took off a seat that was invoiced at its agreed price."""
    line = get_live_lines().filter(seat__registration=registration, total=registration.agreed_price).first()
    return line.total - line.remainder if line else ZERO_EUROS


def _check_ticket_left(registration: Registration, ticket_type: TicketType | None) -> None:
    if registration.holds_seat and get_refusal(tickets.check_ticket_left, registration.session, ticket_type):
        raise BusinessRuleError(f"Il ne reste plus de billet « {ticket_type} » : choisissez-en un autre.")


def _check_can_change_price(registration: Registration, change: Change, actor: Actor) -> None:
    """Raise BusinessRuleError, with whom to ask, unless the actor may change what a seat costs."""
    fee = getattr(registration, "fee", None)
    pays_alone = fee is not None and fee.payer == Fee.Payer.PERSON
    order = None if pays_alone else registration.order
    ask_staff = f"écrivez à {registration.session.course.contact_email}, qui peut faire ce changement."
    deadline = get_cancellation_deadline(registration)
    if change.price < registration.agreed_price and deadline is not None and deadline <= timezone.now():
        raise BusinessRuleError(
            f"Le délai d’annulation est passé, et ce choix réduirait le prix : {ask_staff}"
        )
    if order and actor == Actor.PARTICIPANT:
        raise BusinessRuleError(
            f"Ce choix changerait le prix de la commande : demandez-le à {order.ordered_by}, qui peut le "
            "faire depuis la page de sa commande."
        )
    if pays_alone and actor == Actor.ORDERER:
        raise BusinessRuleError(
            "Cette personne paie sa place : elle peut la modifier depuis son propre lien."
        )
    if actor == Actor.ORDERER and is_paid_outside_order(registration):
        raise BusinessRuleError(f"Cette place a un autre payeur que la commande : {ask_staff}")
    line = get_live_lines().filter(seat__registration=registration).first()
    if fee and line and is_invoiced_to_former_holder(line, fee):
        raise BusinessRuleError(
            f"Cette place a été facturée à la personne qui vous l’a transférée : {ask_staff}"
        )
    if fee and line and line.invoice.write_offs.filter(reversed_on=None).exists():
        raise BusinessRuleError(f"La facture de cette place ne peut pas être refaite en ligne : {ask_staff}")
    if registration.invoiced_seats.count() > MAX_ONLINE_REISSUES and not order:
        raise BusinessRuleError(f"La facture de cette place a déjà été refaite plusieurs fois : {ask_staff}")


def apply_change(
    registration: Registration,
    change: Change,
    *,
    answers: list[list[str]] | None = None,
    actor: Actor,
    user: User | None,
) -> None:
    """Save a change and its price, without any check, document or e-mail. The session must be locked."""
    session = registration.session
    registration.options.remove(*change.removed)
    registration.options.add(*change.added)
    has_new_answers = answers is not None and _given(answers) != _given(registration.answers)
    if answers is not None:
        registration.answers = answers
    registration.ticket_type = change.ticket_type
    if registration.is_remote:
        registration.diet = ""
    _save_price(registration, change, actor, user)
    if registration.notified_snapshot:  # Whoever makes a change decides whether an e-mail announces it.
        snapshot = get_session_snapshot(session)
        registration.notified_snapshot["price"] = f"{change.price:.2f}"
        if actor == Actor.PARTICIPANT:  # The form has just shown the workshops as they are.
            for name in ("workshops", "workshop_schedules"):
                registration.notified_snapshot[name] = snapshot[name]
    registration.save(update_fields=["answers", "ticket_type", "diet", "notified_snapshot", "changed_at"])
    if change.added or change.removed or change.has_new_ticket or has_new_answers:
        audit.record(registration, "registration.change_choices", user=user)
    if change.has_new_ticket:
        waiting_list.offer_free_seats(session, user=user)
        seats.update_count(session)


def _given(answers: list[list[str]]) -> list[list[str]]:
    return [[question, answer] for question, answer in answers if answer]


def _save_price(registration: Registration, change: Change, actor: Actor, user: User | None) -> None:
    if not hasattr(registration, "fee"):
        details = get_order_payer_details(registration)
        if not registration.order_id and actor == Actor.PARTICIPANT:
            details = {"payer": Fee.Payer.PERSON}
        create_fee(registration=registration, price=change.price, payer_details=details)
    if hasattr(registration, "fee"):
        Fee.objects.filter(registration=registration).update(option_prices=change.option_prices)
        registration.fee = correct_fee(
            fee=registration.fee, price=change.price, options_price=change.options_price, user=user
        )


def get_order_payer_details(registration: Registration) -> dict[str, Any]:
    """Return the payer of a registration's order, or {} if it has no order."""
    return get_order_payer(registration.order) if registration.order else {}


def notify_change(
    registration: Registration,
    reissue: Reissue,
    withdrawn: Collection[Option] = (),
    news: Collection[str] = (),
) -> None:
    """E-mail a participant their registration as it now stands. They read only about their own money.

    Args:
        withdrawn: The options that they lost because the network no longer offers them.
        news: What has changed, as French sentences.
    """
    registration.change_count += 1
    registration.save(update_fields=["change_count"])
    own = reissue.for_person(registration.participant.pk)
    send_registration_email(
        registration,
        "changed",
        registration.change_count,
        withdrawn=sorted(option.label for option in withdrawn),
        news=news,
        money=" ".join(own.describe_documents() + own.describe_own_balance()),
    )

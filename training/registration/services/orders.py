"""Orders for several people. They are requested like a guest's form (guests.py), and confirmed here."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from allauth.account.models import EmailAddress
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.organisations.models import Organisation
from association.people.models import Person, PersonEmail
from association.people.rules.names import make_person_name_key
from association.people.services.new_people import create_person
from cms.core.errors import BusinessRuleError
from cms.mail.mailbox_limits import reset_mailbox_limit
from cms.mail.services import same_mailbox_q
from training.billing.content import get_session_details
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.seats import is_large_order
from training.registration.services import seats
from training.registration.services.guests import OrderLink, SignUpLink
from training.registration.services.registering import check_open, register
from training.registration.services.terms import get_sign_up_terms
from training.registration.services.tickets import get_usual_capacity

if TYPE_CHECKING:
    from association.people.models import User


#: How many people somebody may name in 24 hours, replacements included, because each one gets an e-mail.
MAX_PEOPLE_PER_DAY = 100


@dataclass(frozen=True)
class OrderLine:
    """One person of an order."""

    #: Their name, e-mail address and profession, as keyword arguments for get_or_create_colleague().
    details: dict[str, Any]
    #: Their `options` and `answers`, as keyword arguments for register().
    choices: dict[str, Any]


def get_own_orders(user: User | None) -> QuerySet[SignUpRequest]:
    """Return the orders placed with a verified address of an account."""
    addresses = EmailAddress.objects.filter(user=user.pk if user else None, verified=True)
    return OrderLink.get_queryset().filter(email__in=addresses.values("email"))


def is_placed_by_employer(order: SignUpRequest, organisation: Organisation | None, user: User | None) -> bool:
    """Return whether the user placed the order and represents the organisation that it names."""
    if not user or not organisation:
        return False
    if not get_own_orders(user).contains(order):
        return False
    return Organisation.objects.represented_by(user).contains(organisation)


def needs_approval(
    order: SignUpRequest, people: int, organisation: Organisation | None, user: User | None
) -> bool:
    """Return whether staff must approve this number of people before they get seats."""
    if get_sign_up_terms(order.session.course).is_moderated:
        return True
    earlier = order.session.registrations.not_withdrawn().filter(same_mailbox_q("order__email", order.email))
    is_large = is_large_order(earlier.count() + people, get_usual_capacity(order.session))
    return is_large and not is_placed_by_employer(order, organisation, user)


def check_daily_limit(named_by_requester: Q) -> None:
    """Raise BusinessRuleError if the registrations just made take their author over the daily limit."""
    since = timezone.now() - timedelta(days=1)
    if Registration.objects.filter(named_by_requester, asked_at__gte=since).count() > MAX_PEOPLE_PER_DAY:
        raise BusinessRuleError(
            f"Vous ne pouvez pas inscrire plus de {MAX_PEOPLE_PER_DAY} personnes par jour. Continuez demain "
            "ou contactez le réseau."
        )


@transaction.atomic
def confirm_order(
    *,
    order: SignUpRequest,
    lines: Sequence[OrderLine],
    ordered_by: str = "",
    organisation: Organisation | None = None,
    workplace: str = "",
    fee: dict | None = None,
    user: User | None = None,
) -> list[Registration]:
    """Register the people of an order, all or none. The first ones get the free seats, and the others wait.

    Confirming twice does nothing more.

    Args:
        ordered_by: The name of whoever orders, if they corrected it.
        fee: The payer's details. Without a billing address, documents go to whoever orders.

    Returns:
        The registrations that existed already. They are left as they are, outside the order.

    Raises:
        BusinessRuleError: register() refuses somebody, or the daily limit is reached.
    """
    check_open(seats.lock_session(order.session_id))
    order.refresh_from_db(fields=["confirmed_at"])
    if order.confirmed_at:
        return []
    SignUpRequest.objects.filter(pk=order.pk).update(
        ordered_by=ordered_by or order.ordered_by,
        confirmed_at=timezone.now(),
        form_data={},
        ip_key="",
        announced_session=get_session_details(order.session),
    )
    is_pending = needs_approval(order, len(lines), organisation, user)
    existing = []
    is_by_employer = is_placed_by_employer(order, organisation, user)
    if fee and not fee.get("billing_email"):
        fee = fee | {"billing_email": order.email}
    for line in lines:
        registration, is_new = register(
            session=order.session,
            person=get_ordered_person(order, line.details, organisation, user),
            order=order,
            # The employer that a stranger names gives no priority on the waiting list.
            sign_up_request=None if is_by_employer else order,
            needs_approval=is_pending,
            organisation=organisation,
            workplace=workplace,
            profession=line.details["profession"],
            fee=fee,
            user=user,
            **line.choices,
        )
        if not is_new:
            existing.append(registration)
    check_daily_limit(same_mailbox_q("order__email", order.email))
    reset_mailbox_limit(purpose=SignUpLink.purpose, address=order.email)
    return existing


def get_ordered_person(
    order: SignUpRequest, details: dict[str, Any], organisation: Organisation | None, user: User | None
) -> Person:
    """Return the person whom a line of an order names. One without an address gets that of the order.

    An order reaches only the records that its author may know: those that have their own address, those that
    their earlier orders created and that nobody has claimed since, and the staff of the organisation that
    they represent. Anybody else gets a new record, so the order neither reads nor changes the existing one.
    """
    others = order.session.registrations.not_withdrawn().exclude(order__email=order.email)
    created = Person.objects.filter(
        registrations__order__email=order.email, user=None, to_confirm=Person.ToConfirm.IDENTITY
    ).exclude(registrations__in=others)
    known = Person.objects.with_email(order.email) | Person.objects.filter(pk__in=created)
    source = Person.GENERAL_PUBLIC if order.session.course.is_for_general_public else Person.SIGNED_UP
    employer = organisation if is_placed_by_employer(order, organisation, user) else None
    if employer:
        known = known | Person.objects.verified_working_at(employer)
        source = PersonEmail.FROM_TRAINING
    details = details | {"email": details["email"] or order.email}
    return get_or_create_colleague(known, source=source, organisation=employer, user=user, **details)


def get_or_create_colleague(
    known: QuerySet[Person], *, last_name: str, first_name: str, email: str, **fields: Any
) -> Person:
    """Return the person of `known` who has this name and address, or create one whom staff must verify.

    Args:
        fields: The other arguments of create_person(), such as `profession`.
    """
    namesakes = Person.objects.with_email(email).filter(name_key=make_person_name_key(last_name, first_name))
    if person := (namesakes & known).first():
        return person
    person = create_person(
        last_name=last_name, first_name=first_name, to_confirm=Person.ToConfirm.IDENTITY, **fields
    )
    PersonEmail.objects.create(person=person, address=email, preferred=True, source=PersonEmail.FROM_TRAINING)
    return person

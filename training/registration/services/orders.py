"""Orders for several people. They are requested like a guest's form (guests.py), and confirmed here."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING, Any, NamedTuple

from allauth.account.models import EmailAddress
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.finance.models import Invoice
from association.organisations.models import Organisation
from association.people.models import Person, PersonEmail
from association.people.rules.names import make_person_name_key
from association.people.services.new_people import create_person
from association.people.services.sign_in_codes import NAME_FINDERS
from cms.core.errors import BusinessRuleError
from cms.mail.mailbox_limits import reset_mailbox_limit
from cms.mail.services import same_mailbox_q
from training.billing.content import get_session_details
from training.billing.models import BillingDocument
from training.billing.services.corrections import get_live_lines, reissue_documents
from training.billing.services.fees import get_order_fees, get_order_payer, is_paid_outside_order
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.seats import is_large_order
from training.registration.services import order_claims, seats
from training.registration.services.guests import OrderLink, SignUpLink
from training.registration.services.order_notifications import send_order_summary
from training.registration.services.registering import check_open, register
from training.registration.services.terms import get_sign_up_terms
from training.registration.services.tickets import get_usual_capacity

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession


#: How many people somebody may name in 24 hours, replacements included, because each one gets an e-mail.
MAX_PEOPLE_PER_DAY = 100
#: How many times the invoice or the agreement of an order can be replaced without staff.
MAX_ONLINE_REISSUES = 30


@dataclass(frozen=True)
class OrderLine:
    """One person of an order."""

    #: Their name, e-mail address and profession, as keyword arguments for get_or_create_colleague().
    details: dict[str, Any]
    #: Their `ticket_type`, `options` and `answers`, as keyword arguments for register().
    choices: dict[str, Any]


@dataclass(frozen=True)
class OrderTerms:
    """What all the lines of an order share."""

    organisation: Organisation | None
    workplace: str
    #: The payer's details, or None if they were not asked.
    fee: dict[str, Any] | None


class NamedPerson(NamedTuple):
    person: Person
    #: The name as it was typed: see `Registration.ordered_name`.
    ordered_name: str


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
    lines = order.session.registrations.filter(same_mailbox_q("order__email", order.email))
    earlier = lines.not_withdrawn().count() + lines.awaiting_answer().count()
    is_large = is_large_order(earlier + people, get_usual_capacity(order.session))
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
        The registrations that existed already, if whoever orders may know of them. They do not change.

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
    order.refresh_from_db()
    if fee and not fee.get("billing_email"):
        fee = fee | {"billing_email": order.email}
    terms = OrderTerms(organisation, workplace, fee)
    is_pending = needs_approval(order, len(lines), organisation, user)
    existing = []
    for line in lines:
        registration, is_new = register_line(order, line, terms, is_pending=is_pending, user=user)
        if not is_new:
            existing.append(registration)
    check_daily_limit(same_mailbox_q("order__email", order.email))
    reset_mailbox_limit(purpose=SignUpLink.purpose, address=order.email)
    send_order_summary(order)
    return existing


def register_line(
    order: SignUpRequest, line: OrderLine, terms: OrderTerms, *, is_pending: bool, user: User | None
) -> tuple[Registration, bool]:
    """Add a person to an order of a locked session, at its author's request. Return (registration, created).

    A person who is registered already gets no second seat. Their registration is returned if the author of
    the order may know of it. Otherwise they are asked what to do with it: see order_claims.py.
    """
    person, ordered_name = get_ordered_person(order, line.details, terms.organisation, user)
    fields: dict[str, Any] = {
        "order": order,
        "ordered_name": ordered_name,
        "organisation": terms.organisation,
        "workplace": terms.workplace,
        "profession": line.details["profession"],
        "fee": terms.fee,
        "user": user,
        **line.choices,
    }
    claims = order.session.registrations.awaiting_answer()
    if claim := claims.filter(person=person, order__email=order.email).first():
        return claim, False
    if has_seat_unknown_to(order, person):
        return order_claims.create_claim(person=person, is_pending=is_pending, **fields), True
    is_by_employer = is_placed_by_employer(order, terms.organisation, user)
    return register(
        session=order.session,
        person=person,
        # The employer that a stranger names gives no priority on the waiting list.
        sign_up_request=None if is_by_employer else order,
        needs_approval=is_pending,
        **fields,
    )


def get_order_terms(order: SignUpRequest) -> OrderTerms:
    """Return the employer and the payer of a confirmed order, which its new lines get."""
    lines = order.registrations.select_related("organisation").order_by("pk")
    first = lines.filter(fee__in=get_order_fees(order)).first() or lines.first()
    details = get_order_payer(order)
    if first is None:
        return OrderTerms(None, "", details)
    return OrderTerms(first.organisation, first.workplace, details)


def check_can_reissue_online(order: SignUpRequest) -> None:
    """Raise BusinessRuleError if only staff may still have the documents of an order replaced."""
    ask_staff = f"écrivez à {order.session.course.contact_email}, qui peut faire ce changement."
    invoices = Invoice.objects.filter(lines__seat__registration__order=order).distinct()
    documents = BillingDocument.objects.filter(lines__registration__order=order).distinct()
    live = get_live_lines().filter(seat__registration__fee__in=get_order_fees(order))
    if live.filter(invoice__write_offs__isnull=False, invoice__write_offs__reversed_on=None).exists():
        raise BusinessRuleError(
            f"La facture de cette commande ne peut pas être refaite en ligne : {ask_staff}"
        )
    if max(invoices.count(), documents.count()) > MAX_ONLINE_REISSUES:
        raise BusinessRuleError(f"Les documents de cette commande ont souvent été refaits : {ask_staff}")


def reissue_if_possible(line: Registration, reason: str, user: User | None) -> None:
    """Bring the documents of an order in line after a change that cannot be refused, or leave it to staff."""
    if line.order:
        with suppress(BusinessRuleError), transaction.atomic():
            check_can_reissue_online(line.order)
            reissue_documents(registrations=[line], reason=reason, user=user)


def check_pays_for(line: Registration) -> None:
    """Raise BusinessRuleError if the author of an order does not pay for a line, and so cannot give it up."""
    if is_paid_outside_order(line):
        raise BusinessRuleError(
            "Cette place a un autre payeur que la commande : la personne peut l’annuler depuis son propre "
            f"lien, ou écrivez à {line.session.course.contact_email}."
        )


def has_seat_unknown_to(order: SignUpRequest, person: Person) -> bool:
    """Return whether a person is registered, but neither by the author of an order nor at their address."""
    if Person.objects.with_email(order.email).contains(person):
        return False
    registrations = order.session.registrations.filter(person=person)
    return registrations.not_withdrawn().exclude(order__email=order.email).exists()


def get_ordered_person(
    order: SignUpRequest, details: dict[str, Any], organisation: Organisation | None, user: User | None
) -> NamedPerson:
    """Return the person whom a line of an order names. One without an address gets that of the order."""
    source = Person.GENERAL_PUBLIC if order.session.course.is_for_general_public else Person.SIGNED_UP
    employer = organisation if is_placed_by_employer(order, organisation, user) else None
    if employer:
        source = Person.FROM_TRAINING
    details = details | {"email": details["email"] or order.email}
    return get_or_create_colleague(order.session, source=source, organisation=employer, user=user, **details)


def get_or_create_colleague(
    session: CourseSession, *, last_name: str, first_name: str, email: str, **fields: Any
) -> NamedPerson:
    """Return the person who has this name and this address, or create one whom staff must verify.

    An existing record is neither changed nor shown: whoever named the person reads only what they typed. So
    it is not used if registering it would be refused, or would bring a patient into the address book.

    Args:
        fields: The other arguments of create_person(), such as `profession`.
    """
    namesakes = Person.objects.with_email(email).filter(name_key=make_person_name_key(last_name, first_name))
    namesakes = namesakes.not_erased().filter(departed_on=None)
    if not session.course.is_for_general_public:
        namesakes = namesakes.in_address_book()
    registered = namesakes.filter(registrations__in=session.registrations.not_withdrawn()).first()
    typed_name = f"{first_name} {last_name}".strip()
    if person := registered or min(namesakes.order_by("pk"), key=_rank_record, default=None):
        return NamedPerson(person, typed_name)
    person = create_person(
        last_name=last_name, first_name=first_name, to_confirm=Person.ToConfirm.IDENTITY, **fields
    )
    PersonEmail.objects.create(person=person, address=email, preferred=True, source=PersonEmail.FROM_TRAINING)
    return NamedPerson(person, typed_name)


def _rank_record(person: Person) -> tuple[bool, bool]:
    """Return a sort key for the records of one person: that of their account, then a verified one."""
    return person.user_id is None, person.may_be_impostor


def get_orderer_name(email: str) -> str:
    """Return the name under which an address last confirmed an order, or ""."""
    confirmed = SignUpRequest.objects.filter(email=email, confirmed_at__isnull=False)
    order = confirmed.order_by("confirmed_at").last()
    return order.ordered_by if order else ""


NAME_FINDERS.append(get_orderer_name)

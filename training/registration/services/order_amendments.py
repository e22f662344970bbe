"""Amending a confirmed order, by its author or by staff. Its invoice and its agreement follow each change."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING, Any

from django.db import transaction

from cms.core import audit
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import elide, euros
from cms.mail.services import same_mailbox_q
from training.billing.models import BillingDocument, Fee
from training.billing.services.corrections import get_documents_in_force, reissue_documents
from training.billing.services.fees import PAYER_DETAIL_FIELDS, correct_fee, get_order_fees, save_order_payer
from training.registration.models import Option, Registration, SignUpRequest
from training.registration.services import (
    attendance,
    cancelling,
    order_claims,
    orders,
    replacing,
    seats,
    tickets,
)
from training.registration.services.notifications import send_registration_email
from training.registration.services.options import (
    Actor,
    apply_change,
    change_choices,
    check_places_left,
    plan_change,
)
from training.registration.services.order_notifications import send_order_summary
from training.registration.services.orders import OrderLine
from training.registration.services.registering import check_open, register
from training.registration.services.transitions import lock_and_reload
from training.registration.services.walk_ins import add_past_participant

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import CourseSession, TicketType


CancellationReason = Registration.CancellationReason


def can_amend(session: CourseSession) -> bool:
    """Return whether the orders of a session can still change."""
    return not session.cancelled_on and not attendance.is_closed(session)


def _lock_for_amendment(order: SignUpRequest) -> CourseSession:
    session = seats.lock_session(order.session_id)
    if not can_amend(session):
        raise BusinessRuleError("Cette session est annulée ou clôturée : ses commandes ne changent plus.")
    order.refresh_from_db(fields=["form_data"])
    return session


@transaction.atomic
def add_to_order(
    *, order: SignUpRequest, line: OrderLine, instead_of: Registration | None = None, user: User | None = None
) -> Registration:
    """Add a person to an order at its author's request, under the rules that applied to its first lines.

    Args:
        instead_of: The claim that the person replaces.

    Raises:
        BusinessRuleError: Sign-up is closed, the author has already registered the person, register()
            refuses, the daily limit is reached, or only staff may replace the documents.
    """
    check_open(_lock_for_amendment(order))
    orders.check_can_reissue_online(order)
    terms = orders.get_order_terms(order)
    is_pending = orders.needs_approval(order, 1, terms.organisation, user)
    registration, is_new = orders.register_line(order, line, terms, is_pending=is_pending, user=user)
    if not is_new:
        name = f"{line.details['first_name']} {line.details['last_name']}"
        raise BusinessRuleError(f"{name} a déjà une inscription à cette session.")
    orders.check_daily_limit(same_mailbox_q("order__email", order.email))
    if instead_of:
        order_claims.pass_on_replacement(instead_of, registration)
    reissue_documents(registrations=[registration], reason="Personne ajoutée à la commande", user=user)
    return registration


@transaction.atomic
def add_to_order_by_staff(
    *, order: SignUpRequest, line: OrderLine, notify: bool = True, user: User
) -> Registration:
    """Add a person to an order, even once sign-up is closed. One who is registered keeps their seat.

    Args:
        notify: Whether to e-mail the author of the order, and the new documents.

    Raises:
        BusinessRuleError: Attendance is closed, the person is in the order already, their seat
            belongs to somebody else, or register() refuses.
    """
    session = _lock_for_amendment(order)
    terms = orders.get_order_terms(order)
    person, ordered_name = orders.get_ordered_person(order, line.details, terms.organisation, user)
    registration = session.registrations.not_withdrawn().filter(person=person).first()
    if registration and registration.order_id == order.pk:
        raise BusinessRuleError(f"{person} fait déjà partie de cette commande.")
    if registration and _belongs_to_third_party(registration):
        raise BusinessRuleError(
            f"La place {elide('de', person)} est sur une autre commande, ou sur un document d’un tiers. "
            "Annulez d’abord son inscription, ou changez son payeur par « Modifier l’inscription »."
        )
    if registration is None and session.has_ended():
        registration = add_past_participant(session=session, person=person, user=user)
        change = plan_change(registration, line.choices["options"], line.choices.get("ticket_type"))
        apply_change(registration, change, answers=line.choices["answers"], actor=Actor.STAFF, user=user)
    if registration:
        _put_on_order(registration, order, ordered_name, user)
        if notify:
            _announce_new_payer(registration, order)
    else:
        registration, _ = register(
            session=session,
            person=person,
            by_staff=True,
            order=order,
            ordered_name=ordered_name,
            organisation=terms.organisation,
            workplace=terms.workplace,
            profession=line.details["profession"],
            fee=terms.fee,
            user=user,
            **line.choices,
        )
    reason = "Personne ajoutée à la commande"
    reissue_documents(registrations=[registration], reason=reason, notify=notify, user=user)
    if notify:
        send_order_summary(order, f"Le réseau a ajouté {registration.name_for_payer} à votre commande.")
    return registration


def _announce_new_payer(seat: Registration, order: SignUpRequest) -> None:
    send_registration_email(seat, "put_on_order", order.pk, ordered_by=order.ordered_by, orderer=order.email)


def _belongs_to_third_party(seat: Registration) -> bool:
    """Return whether a seat is on an order, or was ever on a document of an employer or a fund.

    An order sees the documents of its seats, so such a seat cannot join one.
    """
    return (
        seat.order_id is not None
        or seat.invoiced_seats.filter(line__invoice__person=None).exists()
        or BillingDocument.objects.filter(lines__registration=seat, person=None).exists()
        or any(document.person_id is None for document in get_documents_in_force(seat))
    )


def _put_on_order(
    registration: Registration, order: SignUpRequest, ordered_name: str, user: User | None
) -> None:
    """Give a registration of a locked session the employer and the payer of an order."""
    terms = orders.get_order_terms(order)
    registration.order = order
    registration.ordered_name = ordered_name
    registration.organisation = terms.organisation
    registration.workplace = terms.workplace
    registration.save(update_fields=["order", "ordered_name", "organisation", "workplace", "changed_at"])
    if fee := Fee.objects.filter(registration=registration).first():
        correct_fee(fee=fee, user=user, **(terms.fee or {}))
    for claim in order.registrations.awaiting_answer().filter(person=registration.person_id):
        order_claims.pass_on_replacement(claim, registration)
        order_claims.close_claim(claim, CancellationReason.DUPLICATE, user)
    audit.record(registration, "registration.join_order", user=user, data={"order": order.pk})


@transaction.atomic
def answer_claim(
    *,
    claim: Registration,
    accept: bool,
    by_staff: bool = False,
    notify: bool = True,
    user: User | None = None,
) -> None:
    """Put a person's own seat on the order that named them, or keep it apart. Answering twice does nothing.

    The seat keeps its choices and its price. If the person accepts, the order spells their name as their
    record does, without its title.

    Args:
        notify: Whether to e-mail the author of the order, and the new documents.

    Raises:
        BusinessRuleError: The seat belongs to somebody else. Or staff are not deciding, and it costs more
            than what was ordered or only they may replace the documents.
    """
    session = seats.lock_session(claim.session_id)
    seat = order_claims.get_claimed_seat(claim)
    order = claim.order
    if seat is None or order is None or not order_claims.is_open_claim(claim):
        return
    if not accept:
        order_claims.close_claim(claim, CancellationReason.DECLINED, user)
        news = f"{claim.name_for_payer} ne fait plus partie de votre commande : rien n’est dû pour sa place."
    elif _belongs_to_third_party(seat):
        way_out = "annulez l’inscription actuelle, et la place commandée la remplacera"
        if not by_staff:
            way_out += f", ou écrivez à {session.course.contact_email}"
        raise BusinessRuleError(
            f"Cette place est déjà sur une commande, ou sur un document d’un autre payeur : {way_out}."
        )
    elif seat.agreed_price > claim.agreed_price and not by_staff:
        raise BusinessRuleError(
            f"Votre place coûte {euros(seat.agreed_price)}, et la commande prévoit "
            f"{euros(claim.agreed_price)}. Demandez à {order.ordered_by} d’y ajouter vos choix, retirez "
            f"le supplément, ou écrivez à {session.course.contact_email}."
        )
    else:
        name = claim.ordered_name
        if not by_staff:
            orders.check_can_reissue_online(order)
            name = str(seat.participant)
        _put_on_order(seat, order, name, user)
        if by_staff and notify:
            _announce_new_payer(seat, order)
        reissue_documents(
            registrations=[seat], reason="Place mise sur une commande", notify=notify, user=user
        )
        news = f"{seat.name_for_payer} avait déjà une place, qui fait maintenant partie de votre commande."
    if notify:
        send_order_summary(order, news)


@transaction.atomic
def correct_order_payer(
    *,
    order: SignUpRequest,
    details: Mapping[str, Any],
    by_staff: bool = False,
    notify: bool = True,
    user: User | None = None,
) -> str:
    """Correct the order number and the billing details of a whole order, and return what was issued again.

    A seat that staff have given to another payer, or to the participant, stays theirs.

    Args:
        details: Values for the fields in PAYER_DETAIL_FIELDS.
    """
    _lock_for_amendment(order)
    if not by_staff:
        orders.check_can_reissue_online(order)
    values = {name: details[name] for name in PAYER_DETAIL_FIELDS}
    values["billing_email"] = values["billing_email"] or order.email
    for fee in get_order_fees(order).select_related("registration").order_by("pk"):
        correct_fee(fee=fee, user=user, **values)
    save_order_payer(order, values)
    reason = "Coordonnées de facturation corrigées"
    lines = order.registrations.all()
    reissue = reissue_documents(
        registrations=lines, reason=reason, corrects_payer=True, notify=notify, user=user
    )
    return reissue.summary if by_staff else reissue.for_person(None).summary


# The author of an order acts on a claim as on any other line, and never on the person's own seat.


@transaction.atomic
def change_line(
    *,
    line: Registration,
    options: Collection[Option],
    ticket_type: TicketType | None = None,
    user: User | None = None,
) -> None:
    """Change the ticket and the options of a line, at the request of the order's author."""
    line = lock_and_reload(line)
    if line.session.has_started():
        raise BusinessRuleError(
            f"La session a commencé : écrivez à {line.session.course.contact_email}, qui peut faire ce "
            "changement."
        )
    change = plan_change(line, options, ticket_type)
    if line.order and change.is_billed:
        orders.check_can_reissue_online(line.order)
    if not order_claims.is_open_claim(line):
        change_choices(
            registration=line, options=options, ticket_type=ticket_type, actor=Actor.ORDERER, user=user
        )
        return
    check_places_left(line.session, change.added)
    if change.has_new_ticket:
        tickets.resolve_ticket_type(line.session, change.ticket_type, line.organisation)
        tickets.check_ticket_left(line.session, change.ticket_type)
    apply_change(line, change, actor=Actor.ORDERER, user=user)


@transaction.atomic
def cancel_line(*, line: Registration, user: User | None = None) -> None:
    """Cancel a line at the request of the order's author."""
    line = lock_and_reload(line)
    if order_claims.is_open_claim(line):
        order_claims.close_claim(line, CancellationReason.WORK, user)
    else:
        orders.check_pays_for(line)
        cancelling.cancel(registration=line, reason=CancellationReason.WORK, by_orderer=True, user=user)
    orders.reissue_if_possible(line, "Inscription annulée", user)


@transaction.atomic
def replace_line(
    *, order: SignUpRequest, line: Registration, newcomer: dict[str, Any], user: User | None = None
) -> None:
    """Give a line to somebody else at the request of the order's author. A claim has no seat to pass on."""
    line = lock_and_reload(line)
    orders.check_can_reissue_online(order)
    if line.is_cancelled_late:
        _refill_line(order, line, newcomer, user)
        return
    if not order_claims.is_open_claim(line):
        replacing.replace_by_colleague(registration=line, newcomer=newcomer, order=order, user=user)
        return
    choices = {"ticket_type": line.ticket_type, "options": list(line.options.all()), "answers": line.answers}
    order_claims.close_claim(line, CancellationReason.DUPLICATE, user)
    add_to_order(order=order, line=OrderLine(newcomer, choices), instead_of=line, user=user)


def check_can_refill(line: Registration) -> None:
    """Raise BusinessRuleError unless an order can name somebody for a line that was cancelled late."""
    check_open(line.session)
    orders.check_pays_for(line)
    successors = Registration.objects.filter(replaces=line)
    if successors.not_withdrawn().exists() or successors.awaiting_answer().exists():
        raise BusinessRuleError("Une autre personne est déjà inscrite à cette place.")


def _refill_line(
    order: SignUpRequest, line: Registration, newcomer: dict[str, Any], user: User | None
) -> None:
    """Add a person instead of one who cancelled late. The order owes only the new seat once it is confirmed.

    The freed seat may have gone to the waiting list, so the newcomer signs up like anybody else.
    """
    check_can_refill(line)
    Registration.objects.filter(replaces=line).update(replaces=None)  # An earlier newcomer has withdrawn.
    options = list(line.options.filter(is_withdrawn=False))
    options = [option for option in options if not get_refusal(check_places_left, line.session, [option])]
    choices = {"ticket_type": line.ticket_type, "options": options, "replaces": line}
    add_to_order(order=order, line=OrderLine(newcomer, choices), user=user)

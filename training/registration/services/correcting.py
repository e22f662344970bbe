"""Corrections that staff make to registrations: one at a time, or by withdrawing an option."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import TYPE_CHECKING, Any, cast

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from association.people.models import Person
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import euros, format_list
from training.billing.models import Fee
from training.billing.services.corrections import (
    Reissue,
    get_live_lines,
    is_invoiced_to_former_holder,
    reissue_documents,
)
from training.billing.services.fees import (
    PAYER_DETAIL_FIELDS,
    correct_fee,
    get_order_fees,
    get_order_payer,
    is_paid_outside_order,
    save_order_payer,
)
from training.registration.models import Option, Registration, SignUpRequest
from training.registration.rules.lifecycle import State
from training.registration.services import seats, tickets
from training.registration.services.options import (
    CORRECTION_REASON,
    Actor,
    apply_change,
    check_places_left,
    describe_change,
    notify_change,
    plan_change,
)
from training.registration.services.order_notifications import send_order_summary
from training.registration.services.transitions import lock_and_reload

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import Course, TicketType

#: The label of the box with which staff put somebody in a full workshop.
OVERFILL_LABEL = "Dépasser le nombre de places d’un choix complet"


def check_can_correct(registration: Registration) -> None:
    """Raise BusinessRuleError if a registration has nothing left to correct."""
    if registration.person_id is None:
        raise BusinessRuleError("Les données de cette personne ont été effacées.")
    if registration.state in State.withdrawn() and not registration.is_cancelled_late:
        raise BusinessRuleError("Cette inscription a pris fin : inscrivez de nouveau la personne.")


@transaction.atomic
def correct_registration(
    *,
    registration: Registration,
    options: Collection[Option] | None = None,
    answers: list[list[str]] | None = None,
    ticket_type: TicketType | None = None,
    price: Decimal | None = None,
    payer_details: Mapping[str, Any] | None = None,
    names: Mapping[str, str] | None = None,
    for_whole_order: bool = True,
    may_overfill: bool = False,
    notify: bool = True,
    user: User | None = None,
) -> Reissue:
    """Correct a registration for staff, then bring its payer's documents in line. None keeps a value.

    Args:
        price: The new price in euros, options included. By default it follows the ticket and the options.
        payer_details: New values for some of PAYER_DETAIL_FIELDS.
        names: New values for the person's `first_name` and `last_name`, or the line's `ordered_name`.
        for_whole_order: Whether the other seats that the order pays get the same payer details.
        may_overfill: Whether a full option can be chosen.
        notify: Whether to e-mail the participant, and the new documents to their payer.

    Raises:
        BusinessRuleError: The ticket or options would change after attendance was closed, the new ticket or
            a new option is full, a new document would lack its payer, or a seat that is invoiced to its
            former holder would cost more.
    """
    registration = lock_and_reload(registration)
    session = registration.session
    check_can_correct(registration)
    change = plan_change(
        registration, registration.options.all() if options is None else options, ticket_type
    )
    has_new_choices = bool(change.added or change.removed or change.has_new_ticket)
    if has_new_choices and registration.state not in State.upcoming():
        raise BusinessRuleError(
            "Les présences sont clôturées : seuls le prix et le payeur se corrigent encore."
        )
    if not may_overfill:
        check_places_left(session, change.added, f"cochez « {OVERFILL_LABEL} », ou faites un autre choix")
    if change.has_new_ticket and registration.holds_seat:
        tickets.check_ticket_left(session, change.ticket_type)
    if price is not None:
        if price > max(change.price, registration.agreed_price):  # The person never agreed to it.
            Registration.objects.filter(pk=registration.pk).update(can_cancel_freely=True)
        change = replace(change, price=price)
    is_dearer = change.price > registration.agreed_price
    news = describe_change(registration, change)
    apply_change(registration, change, answers=answers, actor=Actor.STAFF, user=user)
    has_new_payer = _correct_payer(registration, payer_details or {}, for_whole_order, user)
    if is_dearer:
        _check_can_charge_more(registration)
    has_new_name = _correct_names(registration, names or {}, user)
    reissue = reissue_documents(
        registrations=[registration],
        reason=CORRECTION_REASON,
        corrects_payer=bool(payer_details),
        notify=notify,
        user=user,
    )
    if has_new_payer:
        news.append(_describe_payer(Fee.objects.get(registration=registration)))
    if has_new_name:
        news.append(f"Votre nom s’écrit désormais : {Person.objects.get(pk=registration.participant.pk)}.")
    if notify and news and registration.state in State.upcoming() and not session.has_ended():
        notify_change(lock_and_reload(registration), reissue, news=news)
    return reissue


def _check_can_charge_more(registration: Registration) -> None:
    """Raise BusinessRuleError if the seat is invoiced to its former holder, who does not owe a supplement."""
    line = get_live_lines().filter(seat__registration=registration).first()
    if line and is_invoiced_to_former_holder(line, Fee.objects.get(registration=registration)):
        raise BusinessRuleError(
            f"Cette place a été facturée à {line.invoice.customer_name}, qui l’a transférée : saisissez "
            f"{euros(line.remainder)} comme prix, puis établissez une facture libre pour le supplément."
        )


def _describe_payer(fee: Fee) -> str:
    """Return the French sentence that tells a participant who now pays."""
    if fee.payer == Fee.Payer.PERSON:
        return "Vous payez désormais vous-même."
    if not fee.payer:
        return "Le payeur de votre place reste à préciser."
    payer = "votre employeur" if fee.payer == Fee.Payer.EMPLOYER else "un financeur"
    name = fee.billed_to.partition("\n")[0].strip() if fee.payer == Fee.Payer.EMPLOYER else ""
    return f"Votre place est désormais payée par {payer}{f' ({name})' if name else ''}."


def _correct_payer(
    registration: Registration, details: Mapping[str, Any], for_whole_order: bool, user: User | None
) -> bool:
    """Save the payer details that differ, and return whether another kind of payer now pays."""
    fee = Fee.objects.filter(registration=registration).first()
    if fee is None:
        return False
    changed = {
        name: value
        for name, value in details.items()
        if value.splitlines() != getattr(fee, name).splitlines()
    }
    if not changed:
        return False
    fees = [fee]
    pays_alone = Fee.Payer.PERSON in (fee.payer, changed.get("payer"))
    if order := registration.order:
        order_payer = get_order_payer(order)
        if for_whole_order and not pays_alone and not is_paid_outside_order(registration):
            fees = list(get_order_fees(order))
            changed = {name: getattr(fee, name) for name in PAYER_DETAIL_FIELDS} | changed
            order_payer = changed
        save_order_payer(order, order_payer)
    for corrected in fees:
        correct_fee(fee=corrected, user=user, **changed)
    return changed.get("payer", fee.payer) != fee.payer


def _correct_names(registration: Registration, names: Mapping[str, str], user: User | None) -> bool:
    """Correct the spelling of a name, and return whether the person's record has changed."""
    person = Person.objects.locked(registration.participant)
    ordered_name = names.get("ordered_name", registration.ordered_name)
    is_same_on_order = ordered_name == str(person)
    is_same_with_title = ordered_name == person.formal_name
    changes = {}
    for field in ("first_name", "last_name"):
        if names.get(field, "") not in ("", getattr(person, field)):
            changes[field] = [getattr(person, field), names[field]]
            setattr(person, field, names[field])
    if changes:
        person.save()
        audit.record(person, "registration.correct_name", user=user, changes=changes)
    if is_same_on_order:
        ordered_name = str(person)
    elif is_same_with_title:
        ordered_name = person.formal_name
    if ordered_name != registration.ordered_name:
        Registration.objects.filter(pk=registration.pk).update(ordered_name=ordered_name)
        audit.record(registration, "registration.correct_name", user=user)
    return bool(changes)


@transaction.atomic
def remove_withdrawn_options(*, course: Course, user: User | None = None) -> int:
    """Take the withdrawn options of a course from those who chose them, give back their price and say so.

    Sessions that have ended keep what they had. A second call does nothing.

    Returns:
        The number of participants who lost an option. The author of each of their orders is told too.
    """
    count = 0
    is_ahead = Q(session__ends_at__gt=timezone.now()) | Q(session__ends_at=None)
    concerned = Registration.objects.filter(
        is_ahead, session__course=course, state__in=State.upcoming(), options__is_withdrawn=True
    )
    for session_id in sorted(set(concerned.values_list("session", flat=True))):
        session = seats.lock_session(session_id)
        lost: dict[Registration, set[Option]] = {}
        billed = []
        for registration in list(concerned.filter(session=session).distinct()):
            registration.session = session
            change = plan_change(registration, registration.options.filter(is_withdrawn=False))
            apply_change(registration, change, actor=Actor.STAFF, user=user)
            lost[registration] = change.removed
            if change.is_billed:
                billed.append(registration)
        reissues = {}
        for registration in billed:  # The first seat of an invoice has it replaced for all the others.
            # An invoice that cannot be replaced is listed on the session's page as one to correct.
            with suppress(BusinessRuleError):
                reissues[registration] = reissue_documents(
                    registrations=[registration], reason="Option retirée par le réseau", user=user
                )
        for registration, options in lost.items():
            notify_change(registration, reissues.get(registration, Reissue()), withdrawn=options)
        _notify_orderers(lost)
        count += len(lost)
    return count


def _notify_orderers(lost: Mapping[Registration, Collection[Option]]) -> None:
    """Tell the author of each order, in one e-mail, which options its people have lost."""
    order_ids = cast(set[int], {registration.order_id for registration in lost} - {None})
    for order in SignUpRequest.objects.filter(pk__in=order_ids).exclude(email=""):
        lines = [registration for registration in lost if registration.order_id == order.pk]
        labels = sorted({f"« {option} »" for line in lines for option in lost[line]})
        names = sorted(line.name_for_payer for line in lines)
        send_order_summary(
            order,
            f"Le réseau ne propose plus {format_list(labels)}. Cela concerne {format_list(names)}. Les "
            "inscriptions sont maintenues, et chaque personne est invitée à faire un autre choix.",
        )

"""E-mails to whoever placed an order, about what happens to all of its seats."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from association.finance.recipients import get_invoice_recipient
from association.people.models import Person
from association.people.recipients import Recipient
from cms.core.french import elide, euros
from cms.mail.services import queue_email
from training.billing.content import get_session_details
from training.billing.models import Fee
from training.billing.services.fees import get_order_fees
from training.billing.services.payers import get_session_payers
from training.billing.services.sending import notify_payers, recipient_for
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.lifecycle import State
from training.registration.services.guests import OrderLink
from training.registration.services.order_claims import get_lines_for_orderer, sum_order

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession


@transaction.atomic
def notify_payers_and_orderers(*, session: CourseSession) -> set[str]:
    """Call notify_payers(), then notify the authors of orders whom it left out. Return the addresses told.

    Call it before cancelling the registrations.
    """
    told = {address.lower() for address in notify_payers(session=session)}
    upcoming = session.registrations.upcoming()
    details = {} if session.cancelled_on else get_session_details(session)
    # The author of an order also counts on a seat that stays owed, and on a claim, which reads as a seat.
    lines = session.registrations.filter(
        Q(pk__in=upcoming)
        | Q(pk__in=session.registrations.awaiting_answer())
        | Q(fee__is_cancelled_late=True, session__ends_at__gt=timezone.now())
    )
    stale = SignUpRequest.objects.filter(pk__in=lines.values("order")).exclude(announced_session=details)
    orders = {order.email: order for order in stale.select_for_update()}
    stale.update(announced_session=details)
    for address in orders.keys() - told:
        if _notify_orderer(orders[address], upcoming):
            told.add(address)
    return told


def send_order_summary(order: SignUpRequest, news: str = "") -> None:
    """E-mail its people and its total to the author of an order, once confirmed or after a change.

    Args:
        news: A French sentence that says what somebody else has changed.
    """
    lines = get_lines_for_orderer(order)
    queue_email(
        kind="registration.order_summary",
        to=order.email,
        template="training/registration/emails/order_summary.html",
        context={
            "order": order,
            "title": order.session.course.public_title(),
            "timetable": order.session.timetable,
            "news": news,
            "lines": [line for line in lines if line.is_charged or line.state not in State.withdrawn()],
            "total": sum_order(lines),
            "address": OrderLink(order).url,
        },
        reply_to=order.session.course.contact_email,
    )


def notify_late_cancellation(line: Registration) -> None:
    """Tell whoever still pays a seat that has just been cancelled, unless it is the participant."""
    fee = Fee.objects.filter(registration=line, is_cancelled_late=True).first()
    if fee is None:
        return
    session = line.session
    order = line.order if line.order and get_order_fees(line.order).contains(fee) else None
    if order and session.status().accepts_registrations:
        way_out = "nommez un collègue sur la page de votre commande"
    else:
        way_out = f"écrivez à {session.course.contact_email}"
    news = (
        f"L’inscription {elide('de', line.name_for_payer)} a été annulée hors délai : son prix "
        f"({euros(fee.price)}) reste dû. Pour que quelqu’un vienne à sa place, {way_out}."
    )
    if order:
        send_order_summary(order, news)
    elif recipient := _get_third_party_recipient(line):
        queue_email(
            kind="registration.order_summary",
            to=recipient.address,
            template="training/registration/emails/order_summary.html",
            context={"title": session.course.public_title(), "timetable": session.timetable, "news": news},
            recipient=recipient.record,
            reply_to=session.course.contact_email,
        )


def _get_third_party_recipient(line: Registration) -> Recipient | None:
    """Return where the invoice of a seat goes, if an employer or a fund pays it and may read its name."""
    payers = get_session_payers(line.session, Q(registration=line))
    if not payers or payers[0].person or payers[0].missing_details_message:
        return None
    payer = payers[0]
    if payer.invoice_lines:
        return get_invoice_recipient(payer.invoice_lines[0].invoice)
    # Anybody can name a hospital, which hears of an unverified person only once staff have checked.
    return None if payer.is_named_by_stranger else recipient_for(payer)


def notify_unpaid_order(order: SignUpRequest | None) -> None:
    """Notify the author of an order, once, that the seats held for its card payment are being released."""
    if order:
        is_released = Q(cancellation_reason=Registration.CancellationReason.UNPAID)
        unpaid = order.registrations.filter(
            is_released | Q(state=State.CONFIRMED, fee__card_deadline__isnull=False)
        )
        _notify_orderer(order, unpaid, is_unpaid=True)


def _notify_orderer(order: SignUpRequest, notified: QuerySet[Registration], is_unpaid: bool = False) -> bool:
    """Queue the e-mail and return True, unless one of the `notified` participants has the same address."""
    if Person.objects.with_email(order.email).filter(registrations__in=notified).exists():
        return False
    queue_email(
        kind="registration.order_changed",
        to=order.email,
        template="training/registration/emails/order_changed.html",
        context={
            "session": order.session,
            "title": order.session.course.public_title(),
            "timetable": order.session.timetable,
            "before": order.announced_session,
            "is_unpaid": is_unpaid,
            "address": OrderLink(order).url,
        },
        key=f"order:{order.pk}:unpaid" if is_unpaid else None,
        reply_to=order.session.course.contact_email,
    )
    return True

"""Claims: the lines of an order that name somebody who is registered already.

Anybody can order, so its author must neither learn of that registration nor gain control of it. The line is
stored as a cancelled registration, which takes no seat and is never billed, and its author sees an ordinary
line. The person is told, and they or staff answer: see `answer_claim()` in order_amendments.py. If
their own registration ends first, the claim becomes a real line: see `take_up_claim()` in cancelling.py.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from django.db.models import Q
from django.utils import timezone

from association.finance.models import InvoiceLine
from cms.core import audit
from cms.core.french import ZERO_EUROS
from training.billing.models import Fee, InvoicedSeat
from training.billing.services.fees import create_fee
from training.registration.models import Option, Registration, SignUpRequest
from training.registration.rules.lifecycle import State
from training.registration.services import seats, tickets
from training.registration.services.notifications import send_registration_email
from training.registration.services.options import check_places_left, sum_prices

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User
    from training.catalogue.models import TicketType


def create_claim(
    *,
    order: SignUpRequest,
    person: Person,
    is_pending: bool,
    organisation: Organisation | None,
    fee: dict[str, Any] | None,
    user: User | None,
    ticket_type: TicketType | None = None,
    options: Collection[Option] = (),
    **fields: Any,
) -> Registration:
    """Store a claim, with the price, the state and the refusals of a real line, and e-mail the person."""
    session = seats.lock_session(order.session_id)
    ticket_type = tickets.resolve_ticket_type(session, ticket_type, organisation)
    check_places_left(session, options)
    if is_pending:
        ordered_state = State.PENDING
    elif seats.count_open_seats(session).has_room(ticket_type.pk if ticket_type else None):
        ordered_state = State.CONFIRMED
    else:
        ordered_state = State.WAITING
    now = timezone.now()
    claim = Registration.objects.create(
        session=session,
        order=order,
        person=person,
        organisation=organisation,
        ticket_type=ticket_type,
        state=State.CANCELLED,
        cancellation_reason=Registration.CancellationReason.DUPLICATE,
        ordered_state=ordered_state,
        asked_at=now,
        queued_at=now,
        asked_by=user,
        **fields,
    )
    claim.options.add(*options)
    price = session.course.get_price(ticket_type) + sum_prices(options)
    create_fee(registration=claim, price=price, payer_details=fee)
    audit.record(claim, "registration.claim", user=user)
    if own := get_claimed_seat(claim):
        send_registration_email(
            own,
            "claimed",
            claim.pk,
            ordered_by=order.ordered_by,
            orderer=order.email,
            is_on_other_order=own.order_id is not None,
            costs_more=own.agreed_price > claim.agreed_price,
        )
    return claim


def close_claim(claim: Registration, reason: str, user: User | None) -> None:
    """End a claim of a locked session. With the reason DUPLICATE, it no longer shows in its order."""
    Registration.objects.filter(pk=claim.pk).update(ordered_state="", cancellation_reason=reason)
    audit.record(claim, "registration.close_claim", user=user)


def pass_on_replacement(claim: Registration, line: Registration) -> None:
    """Make a line replace whoever a claim replaced, so that the order does not pay for both."""
    replaced_id = Registration.objects.get(pk=claim.pk).replaces_id
    if replaced_id is None:
        return
    if line.replaces_id is None:
        Registration.objects.filter(pk=claim.pk).update(replaces=None)
        line.replaces_id = replaced_id
        line.save(update_fields=["replaces"])
    if line.holds_seat:
        Fee.objects.filter(registration=replaced_id).update(is_cancelled_late=False)


def get_claimed_seat(claim: Registration) -> Registration | None:
    """Return the person's own registration, unless it has ended."""
    own = Registration.objects.filter(session=claim.session_id, person=claim.person_id)
    return own.filter(state__in=State.upcoming()).first()


def is_open_claim(registration: Registration) -> bool:
    """Return whether a line of an order is a claim that awaits an answer."""
    if not registration.ordered_state:
        return False
    return Registration.objects.awaiting_answer().contains(registration)


def get_claims_on(registration: Registration) -> list[Registration]:
    """Return the claims on a registration that await an answer, oldest first."""
    if registration.state not in State.upcoming():
        return []
    claims = Registration.objects.awaiting_answer().select_related("order").order_by("pk")
    return list(claims.filter(session=registration.session_id, person=registration.person_id))


def get_lines_for_orderer(order: SignUpRequest) -> list[Registration]:
    """Return the lines of an order as its author sees them. They must not be saved.

    A claim has the state of a real line until it is answered. Once accepted, it gives way to the real seat.
    Somebody who was replaced is listed only if their price stays owed, for want of a replacement. A late
    cancellation that a credit note has waived reads as an ordinary one.
    """
    reasons = Registration.CancellationReason
    waiting = set(order.registrations.awaiting_answer().values_list("pk", flat=True))
    rows = order.registrations.exclude(person=None).exclude(replaced_by__in=waiting)
    rows = rows.filter(~Q(cancellation_reason=reasons.REPLACED) | Q(fee__is_cancelled_late=True))
    rows = rows.exclude(cancellation_reason=reasons.DUPLICATE, ordered_state="")
    rows = rows.select_related("session__course__sign_up_terms", "person", "fee", "ticket_type")
    lines = list(rows.prefetch_related("options__question").order_by("pk"))
    late = [line for line in lines if line.is_cancelled_late]
    waived = _get_waived_ids(late) if late else set()
    for line in lines:
        if line.pk in waiting:
            line.state = line.ordered_state
        if line.pk in waived:
            line.fee.is_cancelled_late = False
    return lines


def _get_waived_ids(lines: Collection[Registration]) -> set[int]:
    """Return the IDs of the lines that were invoiced, and that no invoice charges any more."""
    seats = InvoicedSeat.objects.filter(registration__in=lines)
    charged = seats.filter(line__in=InvoiceLine.objects.uncredited().filter(seat__in=seats).values("pk"))
    waived = seats.exclude(registration__in=charged.values("registration"))
    return set(waived.values_list("registration", flat=True))


def sum_order(lines: Iterable[Registration]) -> Decimal:
    """Return the total of some lines of an order, in euros: its seats, and its late cancellations."""
    return sum((line.agreed_price for line in lines if line.is_charged), ZERO_EUROS)

"""Services that create, correct and query the fees of registrations."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from association.finance.card import helloasso
from association.finance.card.models import Checkout
from association.finance.models import Invoice, InvoiceLine
from association.finance.rules import InvoiceState
from association.finance.services.invoices import (
    check_can_invoice,
    issue_credit_note,
    lock_invoices,
    reverse_write_off,
    write_off,
)
from association.organisations.models import Organisation
from cms.core import audit
from cms.core.errors import BusinessRuleError, get_refusal
from training.billing.models import ATTENDANCE_LOOKUPS, OWED_FEES, BillingDocument, Fee, InvoicedSeat
from training.billing.services.payers import is_paid_by_another
from training.catalogue.models import CourseSession
from training.registration.rules.lifecycle import State
from training.registration.rules.signed_documents import SignedDocumentKind
from training.registration.services.seats import lock_session
from training.registration.services.terms import get_sign_up_terms

if TYPE_CHECKING:
    from association.people.models import User
    from training.registration.models import Registration, SignUpRequest


#: The fields of Fee that describe the payer.
PAYER_DETAIL_FIELDS = ("payer", "siret", "billed_to", "fund", "order_number", "billing_email")
#: How long a seat waits for its card payment. The help of the form's `by_card` field says it too.
CARD_HOLD_DURATION = timedelta(hours=1)


def can_take_cards() -> bool:
    """Return whether a card can pay a seat: HelloAsso is set up, and the network can issue the invoice."""
    return helloasso.is_configured() and not get_refusal(check_can_invoice)


def create_fee(
    *, registration: Registration, price: Decimal | None, payer_details: Mapping[str, Any] | None = None
) -> None:
    """Create the fee of a new registration, once its options are saved, unless the seat is free.

    Args:
        payer_details: Values for the fields in PAYER_DETAIL_FIELDS, and `by_card` if the payer chose it.
            Those of get_replacement_fee() also hold the terms that were agreed, which then replace today's.
    """
    if price:
        course = registration.session.course
        details = dict(payer_details or {})
        awaits_card = details.pop("by_card", False) and registration.holds_seat and can_take_cards()
        paid_options = [option for option in registration.options.all() if option.price]
        terms = {
            "options_price": sum(option.price for option in paid_options),
            "option_prices": {str(option.pk): str(option.price) for option in paid_options},
            "is_flat": not course.is_training,
            "notice_days": get_sign_up_terms(course).cancellation_notice_days,
        }
        Fee.objects.create(
            registration=registration,
            price=price,
            card_deadline=timezone.now() + CARD_HOLD_DURATION if awaits_card else None,
            **(terms | details),
        )
        lift_late_cancellation(registration)


def lift_late_cancellation(registration: Registration) -> None:
    """Make somebody who cancelled late, and has a confirmed seat again, owe only that seat.

    Their invoice goes with them if the price and the payer are the same, and is credited otherwise. Taking
    over a colleague's seat lifts nothing, since two seats were booked, except what that colleague owed while
    the replacement had yet to answer. The session must be locked.
    """
    if registration.state != State.CONFIRMED:
        return
    if registration.replaces_id:
        Fee.objects.filter(registration=registration.replaces_id).update(is_cancelled_late=False)
    if registration.replaces_id or not registration.has_flat_price:
        return
    own = Fee.objects.filter(
        registration__session=registration.session_id, registration__person=registration.person_id
    )
    late = own.filter(is_cancelled_late=True).first()
    if late is None:
        return
    own.update(is_cancelled_late=False, card_deadline=None)  # An unpaid hold would cancel the debt.
    is_same_sale = late.registration.order_id == registration.order_id and all(
        getattr(late, name) == getattr(registration.fee, name) for name in ("price", *PAYER_DETAIL_FIELDS)
    )
    if is_same_sale:
        late.registration.invoiced_seats.update(registration=registration)
    else:
        credit_seats([late.registration], "Nouvelle inscription")


@dataclass(frozen=True)
class ReplacementFee:
    """The price, in euros, and the payer details that `create_fee()` takes for a transferred seat."""

    price: Decimal | None
    payer_details: dict[str, Any] | None = None


def get_replacement_fee(registration: Registration) -> ReplacementFee:
    """Return the price and the payer for a colleague who takes over this registration's seat.

    A flat price belongs to the seat, and so does its payer. So do those of an order. For another training,
    the payer and the agreed price carry over only if the payer is the employer that sent the trainee, and was
    not entered by an account whose identity or post is unconfirmed. A free seat, or payment by a fund or
    another employer, was granted to one person, so the course's list price applies. Both values are None if
    the registration has no fee. The agreed terms go with the agreed price, among the details.
    """
    fee = Fee.objects.filter(registration=registration).first()
    if fee is None:
        return ReplacementFee(price=None)
    terms = {
        name: getattr(fee, name) for name in ("options_price", "option_prices", "is_flat", "notice_days")
    }
    payer_details = terms | {name: getattr(fee, name) for name in (*PAYER_DETAIL_FIELDS, "announced_session")}
    if registration.order_id and fee.payer != Fee.Payer.PERSON:
        return ReplacementFee(fee.price, payer_details)
    list_price = registration.list_price
    person = registration.participant
    is_unverified = person.has_self_declared_identity or (person.user_id and person.needs_staff_confirmation)
    if fee.is_flat and fee.payer == Fee.Payer.PERSON:
        # The address is left out, since it is the replaced person's.
        return ReplacementFee(fee.price or list_price, terms | {"payer": fee.payer})
    if not fee.is_flat and (is_unverified or not _is_paid_by_own_employer(fee)):
        return ReplacementFee(list_price)
    if person.emails.filter(address__iexact=fee.billing_email).exists():
        # Otherwise the replaced person would receive their colleague's documents.
        payer_details["billing_email"] = ""
    return ReplacementFee(fee.price or list_price, payer_details)


def _is_paid_by_own_employer(fee: Fee) -> bool:
    if fee.payer != Fee.Payer.EMPLOYER:
        return False
    if not fee.siret:
        return True
    named_employer = Organisation.objects.filter(siret=fee.siret).first()
    return not is_paid_by_another(fee, named_employer)


def credit_seats(registrations: Iterable[Registration], reason: str, user: User | None = None) -> None:
    """Cancel what was invoiced for seats that are no longer owed, with one credit note per invoice.

    What was paid becomes the customer's credit, which the dashboard lists as a refund to make. A write-off is
    reversed, then made again for what the other seats still owe. The session must be locked.
    """
    lines = InvoiceLine.objects.uncredited().filter(seat__registration__in=registrations, total__gt=0)
    # Like a payment, lock every invoice before the journal, which the first credit note locks.
    for invoice in lock_invoices(Invoice.objects.filter(pk__in=lines.values("invoice"))):
        amounts = {line.pk: line.remainder for line in lines.filter(invoice=invoice)}
        if amounts:
            credit_lines(invoice, amounts, reason, user=user)


def credit_lines(
    invoice: Invoice, amounts: Mapping[int, Decimal], reason: str, *, send: bool = True, user: User | None
) -> Invoice:
    """Credit some euros, by line ID, of a locked invoice that may be written off. Return the credit note."""
    if loss := invoice.write_offs.filter(reversed_on=None).first():
        reverse_write_off(invoice=invoice, user=user)
    credit_note = issue_credit_note(
        invoice=invoice, reason=reason, line_amounts=amounts, send=send, in_background=True, user=user
    )
    if loss:
        with suppress(BusinessRuleError):  # Nothing may be left.
            write_off(invoice=invoice, reason=loss.reason, user=user)
    return credit_note


@transaction.atomic
def correct_fee(*, fee: Fee, user: User | None = None, **values: object) -> Fee:
    """Update a fee's price or payer details and add the changes to the audit log.

    The caller then brings the payer's documents in line, with `reissue_documents()`.

    Raises:
        BusinessRuleError: The payer would change during a payment by card.
    """
    lock_session(fee.registration.session_id)  # Invoicing takes the same lock.
    fee = Fee.objects.select_related("registration").get(pk=fee.pk)
    changes = {}
    for name, value in values.items():
        old_value = getattr(fee, name)
        if old_value != value:
            changes[name] = [old_value, value]
    if "payer" in changes:
        if Checkout.objects.for_target(fee).open().exists():
            raise BusinessRuleError(
                "Un paiement par carte est en cours : changez de payeur dans deux heures."
            )
        fee.card_deadline = None  # The new payer did not choose the card.
    for name, value in values.items():
        setattr(fee, name, value)
    fee.save()
    if changes:
        audit.record(fee.registration, "billing.correct_fee", user=user, changes=changes)
    return fee


def fees_to_invoice(session: CourseSession | None = None) -> QuerySet[Fee]:
    """Return the fees that are owed and still have to be invoiced.

    A credited fee counts as settled unless the amount due or the type of payer has changed since the invoice.
    Sessions whose invoices were issued outside the site and attached are excluded.

    Args:
        session: Keep only its fees, which spares reading the credited seats of all the others.
    """
    invoiced = InvoiceLine.objects.uncredited().filter(seat__registration=OuterRef("registration"))
    owed = Fee.objects.filter(~Exists(invoiced), OWED_FEES, price__gt=0, registration__person__isnull=False)
    owed = owed.exclude(registration__session__signed_documents__kind=SignedDocumentKind.INVOICES)
    if session is not None:
        owed = owed.filter(registration__session=session)
    credited = InvoicedSeat.objects.filter(registration__fee__in=owed, is_corrected=False).select_related(
        "line", "registration__fee"
    )
    settled = []
    for seat in credited.prefetch_related(*ATTENDANCE_LOOKUPS):
        fee = seat.registration.fee
        if seat.line.total == fee.amount_due and seat.payer_kind == fee.payer:
            settled.append(seat.registration_id)
    return owed.exclude(registration__in=settled)


def get_outdated_invoice_lines(session: CourseSession) -> list[InvoiceLine]:
    """Return the invoice lines of a session that charge more or less than the recorded attendance.

    A partial credit note may bring a line below the amount due: that is a discount, not an error.
    """
    lines = InvoiceLine.objects.uncredited().filter(
        seat__registration__session=session, seat__registration__fee__isnull=False
    )
    lines = lines.select_related("invoice", "seat__registration__fee")
    return [
        line
        for line in lines.prefetch_related(*(f"seat__{lookup}" for lookup in ATTENDANCE_LOOKUPS))
        if not line.remainder <= line.seat.registration.fee.amount_due <= line.total
    ]


def get_session_invoices(session: CourseSession) -> QuerySet[Invoice]:
    """Return the invoices and the credit notes of a session, with their balance, oldest first."""
    ids = InvoicedSeat.objects.filter(registration__session=session).values("line__invoice")
    return Invoice.objects.filter(Q(pk__in=ids) | Q(corrected_invoice__in=ids)).with_balance().order_by("pk")


def get_order_fees(order: SignUpRequest) -> QuerySet[Fee]:
    """Return the fees that an order pays, and so not those that staff have given to another payer."""
    fees = Fee.objects.filter(registration__order=order).exclude(payer=Fee.Payer.PERSON)
    if details := _get_saved_order_payer(order):
        return fees.filter(Q(**details) | Q(payer=""))
    return fees


def get_order_payer(order: SignUpRequest) -> dict[str, Any]:
    """Return the payer of a confirmed order, as values for PAYER_DETAIL_FIELDS.

    Its fees all have the same until one is corrected, and from then on the order remembers its own. An order
    that has been free so far is billed to whoever placed it.
    """
    if details := _get_saved_order_payer(order):
        return details
    fees = get_order_fees(order).exclude(payer="").order_by("pk")
    default = {"payer": Fee.Payer.EMPLOYER, "billing_email": order.email}
    return dict(fees.values(*PAYER_DETAIL_FIELDS).first() or dict.fromkeys(PAYER_DETAIL_FIELDS, "") | default)


def save_order_payer(order: SignUpRequest, details: Mapping[str, Any]) -> None:
    """Remember the payer of a confirmed order. The session must be locked."""
    order.form_data = {name: [details[name]] for name in PAYER_DETAIL_FIELDS}
    order.save(update_fields=["form_data"])


def _get_saved_order_payer(order: SignUpRequest) -> dict[str, Any]:
    return {name: order.form_data[name][0] for name in PAYER_DETAIL_FIELDS if name in order.form_data}


def is_paid_outside_order(registration: Registration) -> bool:
    """Return whether staff have given a line of an order to another payer, or to the participant."""
    if registration.order is None or not hasattr(registration, "fee"):
        return False
    return not get_order_fees(registration.order).contains(registration.fee)


def is_in_force(document: BillingDocument | Invoice) -> bool:
    """Return whether a document still binds its payer. A credit note asks nothing of them."""
    if isinstance(document, BillingDocument):
        return not document.closing_reason
    return not document.is_credit_note and document.state != InvoiceState.CREDITED


def get_order_documents(order: SignUpRequest) -> list[BillingDocument | Invoice]:
    """Return the quotes, agreements, invoices and credit notes of an order: those in force, then the others.

    They name nobody else, since an order is a payer of its own, and no seat joins it with the documents of
    an employer. Those of a seat that staff have since given to another payer are left out.
    """
    fees = get_order_fees(order) | Fee.objects.filter(registration__order=order, payer=Fee.Payer.PERSON)
    documents = BillingDocument.objects.filter(lines__registration__fee__in=fees, person=None)
    ids = InvoicedSeat.objects.filter(registration__fee__in=fees).values("line__invoice")
    invoices = Invoice.objects.filter(Q(pk__in=ids) | Q(corrected_invoice__in=ids), person=None)
    documents = documents.select_related("session").distinct()
    latest_first: list[BillingDocument | Invoice] = [
        *documents.order_by("-pk"),
        *invoices.with_balance().order_by("-pk"),
    ]
    return sorted(latest_first, key=lambda document: not is_in_force(document))

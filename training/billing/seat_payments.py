"""Where the payment of each seat stands. The session's page, list, export and desk all read it here."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal
from enum import Enum, auto
from typing import TYPE_CHECKING

from django.db.models import prefetch_related_objects

from association.finance.models import Invoice, InvoiceLine
from training.billing.models import ATTENDANCE_LOOKUPS, Fee, InvoicedSeat
from training.billing.services.fees import fees_to_invoice
from training.registration.rules.lifecycle import State
from training.registration.rules.signed_documents import SignedDocumentKind

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession


class Stage(Enum):
    INVOICED = auto()
    #: It is owed, and no invoice charges it yet.
    TO_INVOICE = auto()
    #: It may be owed later: once it is confirmed or, for a training, attended.
    EXPECTED = auto()
    BILLED_ELSEWHERE = auto()
    #: A credit note has cancelled its invoice for good.
    WAIVED = auto()
    NOT_OWED = auto()


@dataclass(frozen=True)
class SeatPayment:
    fee: Fee
    stage: Stage
    #: The euros that its invoice charges for it, or else its amount due.
    amount: Decimal
    #: The invoice in force, with its balance.
    invoice: Invoice | None = None


def get_seat_payments(session: CourseSession) -> dict[int, SeatPayment]:
    """Return the payment of each seat that has a fee, by registration ID, in a fixed number of queries."""
    fees = list(Fee.objects.filter(registration__session=session).select_related("registration"))
    if not fees:
        return {}
    seats = InvoicedSeat.objects.filter(registration__session=session)
    once_invoiced = set(seats.filter(is_corrected=False).values_list("registration", flat=True))
    lines: dict[int, InvoiceLine] = {}
    invoices = {}
    if once_invoiced:
        charged = InvoiceLine.objects.uncredited().filter(seat__registration__session=session)
        lines = {line.seat.registration_id: line for line in charged.select_related("seat")}
        invoices = Invoice.objects.filter(pk__in=charged.values("invoice")).with_balance().in_bulk()
    by_hours = [fee for fee in fees if not fee.is_flat and fee.registration_id not in lines]
    concluded = [fee for fee in by_hours if fee.registration.state in (State.ATTENDED, State.ABSENT)]
    prefetch_related_objects(concluded, *ATTENDANCE_LOOKUPS)
    to_invoice = set(fees_to_invoice(session).values_list("pk", flat=True))
    is_billed_elsewhere = session.signed_documents.filter(kind=SignedDocumentKind.INVOICES).exists()
    payments = {}
    for fee in fees:
        seat_id = fee.registration_id
        if line := lines.get(seat_id):
            payments[seat_id] = SeatPayment(fee, Stage.INVOICED, line.remainder, invoices[line.invoice_id])
            continue
        has_ended = fee.registration.state in State.withdrawn() and not fee.is_cancelled_late
        if fee.pk in to_invoice:
            stage = Stage.TO_INVOICE
        elif seat_id in once_invoiced:
            stage = Stage.WAIVED
        elif has_ended or not fee.price:
            stage = Stage.NOT_OWED
        elif is_billed_elsewhere:
            stage = Stage.BILLED_ELSEWHERE
        elif fee.registration.state in State.upcoming():
            stage = Stage.EXPECTED
        else:
            stage = Stage.NOT_OWED
        payments[seat_id] = SeatPayment(fee, stage, fee.amount_due)
    return payments

"""The service that brings a payer's documents and money in line with seats that have changed.

An issued document never changes. An invoice is cancelled by a credit note, and a new one names it. A quote or
an agreement is replaced by an amended one.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Q, QuerySet

from association.finance.credits import get_past_payments, get_payments_of_all_versions, sum_credit
from association.finance.models import Invoice, InvoiceLine, Payment
from association.finance.services.invoices import (
    check_can_invoice,
    issue_credit_note,
    lock_invoices,
    reverse_write_off,
    write_off,
)
from association.finance.services.payments import carry_payment_over
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import ZERO_EUROS, elide, euros, format_list
from training.billing.content import (
    describe_options,
    get_session_details,
    list_schedule_phrases,
    states_other_schedule,
)
from training.billing.models import BillingDocument, BillingDocumentLine, Fee, InvoicedSeat
from training.billing.rules import BillingDocumentKind
from training.billing.services.card_credits import get_order_card_payments
from training.billing.services.fees import correct_fee, credit_lines, fees_to_invoice, is_paid_outside_order
from training.billing.services.issuing import create_document, create_invoice
from training.billing.services.payers import Payer, get_session_payers
from training.billing.services.sending import send_document
from training.registration.rules.lifecycle import State
from training.registration.services.seats import lock_session

if TYPE_CHECKING:
    from association.finance.querysets import PaymentQuerySet
    from association.people.models import User
    from training.catalogue.models import CourseSession
    from training.registration.models import Registration


@dataclass
class Reissue:
    """The documents that a correction issued, and where it left the money."""

    credit_notes: list[Invoice] = field(default_factory=list)
    #: The new invoices, with their balance.
    invoices: list[Invoice] = field(default_factory=list)
    documents: list[BillingDocument] = field(default_factory=list)
    #: What the payers of these documents paid for the seats and no invoice needs any more, with its credit.
    overpayments: list[Payment] = field(default_factory=list)

    @property
    def to_pay(self) -> Decimal:
        return sum((invoice.outstanding for invoice in self.invoices), ZERO_EUROS)

    @property
    def to_refund(self) -> Decimal:
        return sum_credit(self.overpayments)

    def for_person(self, person_id: int | None) -> Reissue:
        """Return the part that concerns somebody who pays alone or, with None, employers and funds."""
        return Reissue(
            credit_notes=[note for note in self.credit_notes if note.person_id == person_id],
            invoices=[invoice for invoice in self.invoices if invoice.person_id == person_id],
            documents=[document for document in self.documents if document.person_id == person_id],
            overpayments=[payment for payment in self.overpayments if payment.person_id == person_id],
        )

    @property
    def summary(self) -> str:
        """What was issued and what is left to pay or to refund, in French, or "" if nothing was issued.

        The payers are named if there are several.
        """
        sentences = self.describe_documents()
        names = {invoice.customer_name for invoice in (*self.credit_notes, *self.invoices)}
        if len(names) > 1:
            return " ".join(sentences + self._describe_balance_by_payer())
        if self.to_pay:
            sentences.append(f"Il reste {euros(self.to_pay)} à payer.")
        if self.to_refund:
            sentences.append(f"Le réseau doit rembourser {euros(self.to_refund)}.")
        return " ".join(sentences)

    def describe_documents(self) -> list[str]:
        """Return the French sentence that lists what was issued, if anything was."""
        issued: list[Invoice | BillingDocument] = [*self.credit_notes, *self.invoices, *self.documents]
        if not issued:
            return []
        names = [f"{document} ({euros(document.total)})" for document in issued]
        heading = "Document établi" if len(issued) == 1 else "Documents établis"
        return [f"{heading} : {format_list(names)}."]

    def describe_own_balance(self) -> list[str]:
        """Return the French sentences that tell one payer what they owe or get back. See `for_person()`."""
        sentences = []
        if self.to_pay:
            sentences.append(f"Il vous reste {euros(self.to_pay)} à payer.")
        if self.to_refund:
            sentences.append(f"Le réseau vous remboursera {euros(self.to_refund)}.")
        return sentences

    def _describe_balance_by_payer(self) -> list[str]:
        sentences = [
            f"{invoice.customer_name} doit payer {euros(invoice.outstanding)}."
            for invoice in self.invoices
            if invoice.outstanding
        ]
        for name in sorted({payment.customer_name for payment in self.overpayments}):
            credit = sum_credit(payment for payment in self.overpayments if payment.customer_name == name)
            sentences.append(f"Le réseau doit rembourser {euros(credit)} {elide('à', name)}.")
        return sentences


@transaction.atomic
def reissue_documents(
    *,
    registrations: Iterable[Registration],
    reason: str,
    corrects_payer: bool = False,
    notify: bool = True,
    user: User | None = None,
) -> Reissue:
    """Replace the invoices, quotes and agreements that no longer match some seats of one session.

    Call it after their price, payer or name has changed, or after they were added to an order. An order that
    was invoiced ends with one invoice for each of its payers, and so does one that has a credit by card.
    Otherwise nothing is issued if no document was, or if the documents are still right.

    Args:
        reason: What the credit notes give as their reason, in French.
        corrects_payer: Whether the payer's details were edited, while the seats stayed in their order. A
            payer then keeps its payments under a corrected name.
        notify: Whether to e-mail the new documents to their payers.

    Raises:
        BusinessRuleError: A new document would lack its payer or the network's details.
    """
    registrations = list(registrations)
    result = Reissue()
    if not registrations:
        return result
    session = lock_session(registrations[0].session_id)
    orders = {registration.order_id for registration in registrations if registration.order_id}
    seats = session.registrations.filter(Q(pk__in=[row.pk for row in registrations]) | Q(order__in=orders))
    seat_ids = set(seats.values_list("pk", flat=True))
    _reissue_invoices(
        session,
        seat_ids,
        result,
        has_card_credit=bool(orders) and get_order_card_payments(orders).unallocated().exists(),
        reason=reason,
        corrects_payer=corrects_payer,
        notify=notify,
        user=user,
    )
    for kind in (BillingDocumentKind.AGREEMENT, BillingDocumentKind.QUOTE):
        result.documents += _amend_documents(session, seat_ids, kind, user)
    if notify:
        for document in result.documents:
            send_document(document=document)
    return result


# Invoices.


def get_live_lines() -> QuerySet[InvoiceLine]:
    """Return the invoice lines that still charge something for a seat."""
    return InvoiceLine.objects.uncredited().filter(seat__isnull=False, total__gt=0)


def is_invoiced_to_former_holder(line: InvoiceLine, fee: Fee) -> bool:
    """Return whether a transferred seat still has the invoice of the person who paid for it herself."""
    registration = fee.registration
    if fee.payer != Fee.Payer.PERSON or registration.replaces_id is None:
        return False
    return line.invoice.person_id not in (None, registration.person_id)


def get_misdated_invoices(session: CourseSession, payers: Iterable[Payer]) -> list[Invoice]:
    """Return the invoices in force of some payers that give other days or hours than the session's.

    The invoice of somebody who has passed their seat on is left out: a new one would charge the newcomer.
    """
    invoices = set()
    for payer in payers:
        fees = {fee.registration_id: fee for fee in payer.fees}
        for line in payer.invoice_lines:
            if not is_invoiced_to_former_holder(line, fees[line.seat.registration_id]):
                invoices.add(line.invoice)
    if not invoices:
        return []
    phrases = list_schedule_phrases(session)
    misdated = [invoice for invoice in invoices if states_other_schedule(invoice.notes, phrases)]
    return sorted(misdated, key=lambda invoice: invoice.pk)


@transaction.atomic
def replace_misdated_invoice(
    *, session: CourseSession, invoice: Invoice, notify: bool, user: User | None = None
) -> Reissue:
    """Cancel an invoice that gives former days or hours, and issue one that takes over its payments.

    Args:
        notify: Whether to e-mail the credit note and the new invoice to the payer.

    Raises:
        BusinessRuleError: The invoice is right or already cancelled, or a new one cannot be issued.
    """
    session = lock_session(session.pk)
    seat_ids = set(get_live_lines().filter(invoice=invoice).values_list("seat__registration", flat=True))
    payers = get_session_payers(session, Q(registration__in=seat_ids))
    if invoice not in get_misdated_invoices(session, payers):
        raise BusinessRuleError(f"« {invoice} » n’est plus à remplacer.")
    announced = list(Fee.objects.filter(registration__in=seat_ids))
    result = Reissue()
    _reissue_invoices(
        session,
        seat_ids,
        result,
        has_card_credit=False,
        reason="Changement de dates ou d’horaires",
        corrects_payer=False,
        notify=notify,
        user=user,
        misdated=invoice,
    )
    if not notify:
        # An invoice that is not sent tells the payer nothing, so the notice of the change stays due.
        Fee.objects.bulk_update(announced, ["announced_session"])
    return result


def _reissue_invoices(
    session: CourseSession,
    seat_ids: Collection[int],
    result: Reissue,
    *,
    has_card_credit: bool,
    reason: str,
    corrects_payer: bool,
    notify: bool,
    user: User | None,
    misdated: Invoice | None = None,
) -> None:
    if not has_card_credit and not InvoicedSeat.objects.filter(registration__in=seat_ids).exists():
        return
    live = get_live_lines().filter(seat__registration__in=seat_ids).values("invoice")
    # Like a payment, lock every invoice before the journal, which the first credit note locks.
    invoices = lock_invoices(Invoice.objects.filter(pk__in=live))
    rows = get_live_lines().filter(invoice__in=invoices).select_related("invoice", "seat__registration")
    lines = {line.seat.registration_id: line for line in rows}
    prepayments = _find_prepayments(session, seat_ids) if has_card_credit else {}
    payers = _get_payers_to_invoice(session, seat_ids, lines, prepayments)
    stale = _find_stale_invoices(payers, lines, misdated)
    cancelled = [invoice for invoice in invoices if invoice in stale]
    refunds = {invoice: invoice.refund_to_explain for invoice in cancelled}
    losses = {invoice: invoice.write_offs.filter(reversed_on=None).first() for invoice in cancelled}
    for invoice in cancelled:
        result.credit_notes.append(_cancel_invoice(invoice, reason, notify, user))
    result.credit_notes += _reduce_transferred_seats(payers, lines, reason, notify, user)
    history = Invoice.objects.filter(lines__seat__registration__in={*seat_ids, *lines})
    payments = get_past_payments(history)
    for payer in payers:
        fees = [
            fee
            for fee in payer.fees
            if fee.registration_id not in lines or lines[fee.registration_id].invoice in stale
        ]
        if not fees:
            continue
        replaced = _get_replaced_invoices(fees, lines)
        _keep_discounts(fees, lines, user)
        prepaid = prepayments.get(fees[0].registration_id, Payment.objects.none())
        invoice = _replace_invoice(session, payer, fees, replaced, prepaid, notify, user)
        own = [
            old
            for old in replaced
            if old.customer_key == invoice.customer_key
            or (corrects_payer and _is_renamed(old, invoice, fees, lines))
        ]
        paid_before = get_past_payments(Invoice.objects.filter(pk__in=[old.pk for old in own]))
        for payment in (payments.for_customer(invoice) | paid_before | prepaid).unallocated().order_by("pk"):
            carry_payment_over(payment=payment, invoice=invoice, user=user)
        [invoice] = lock_invoices([invoice])
        if refunded := sum((refunds.get(old, ZERO_EUROS) for old in own), ZERO_EUROS):
            invoice.unexplained_refund = min(refunded, invoice.outstanding)
            invoice.save(update_fields=["unexplained_refund"])
        for old in own:
            loss = losses.get(old)
            if loss and 0 < invoice.outstanding <= loss.amount:
                write_off(invoice=invoice, reason=loss.reason, user=user)
                [invoice] = lock_invoices([invoice])
        result.invoices.append(invoice)
    result.overpayments = _find_overpayments(payments, result)


def _find_prepayments(session: CourseSession, seat_ids: Collection[int]) -> dict[int, PaymentQuerySet]:
    """Return, by registration ID, the card payments of its order whose credit can pay each seat.

    They belong to the order's own payer, even under a corrected name. Once the order has had an invoice,
    they only go to the customer that they name, and `_is_renamed()` tells a correction from a new payer.
    """
    is_on_order = Q(registration__in=seat_ids, registration__order__isnull=False)
    prepayments: dict[int, PaymentQuerySet] = {}
    for payer in get_session_payers(session, is_on_order, ~Q(payer=Fee.Payer.PERSON)):
        seat = payer.fees[0].registration
        order_id = cast(int, seat.order_id)
        payments = get_order_card_payments([order_id])
        invoiced = InvoicedSeat.objects.filter(registration__order=order_id)
        if is_paid_outside_order(seat) or invoiced.exclude(payer_kind=Fee.Payer.PERSON).exists():
            payments = payments.filter(customer_name=str(payer))
        if payments.unallocated().exists():
            prepayments |= {fee.registration_id: payments for fee in payer.fees}
    return prepayments


def _find_overpayments(payments: PaymentQuerySet, result: Reissue) -> list[Payment]:
    """Return those of some payments that have a credit and whose payer got an invoice or a credit note."""
    concerned = Payment.objects.none()
    for document in (*result.credit_notes, *result.invoices):
        concerned |= payments.for_customer(document)
        # A payment keeps the name that its payer had before a correction.
        concerned |= get_payments_of_all_versions(document.corrected_invoice or document)
    return list(concerned.unallocated())


def _get_payers_to_invoice(
    session: CourseSession,
    seat_ids: Collection[int],
    lines: Mapping[int, InvoiceLine],
    prepaid_seat_ids: Collection[int],
) -> list[Payer]:
    """Return the payers with only the fees that must end on an invoice.

    These are the fees that are invoiced, those that an earlier correction had made free, and those of an
    order that has either. The invoice of somebody who paid alone does not count for an order: their seat
    waits to be invoiced with the others, once staff have checked the payer. It does not wait if the order
    has paid for it by card.
    """
    owed = fees_to_invoice().filter(registration__in=seat_ids)
    candidates = Fee.objects.filter(Q(pk__in=owed) | Q(registration__in=list(lines)))
    is_on_order = Q(registration__order__isnull=False) & ~Q(payer=Fee.Payer.PERSON)
    is_live = Q(line__in=[line.pk for line in lines.values()])
    is_corrected = Q(is_corrected=True, registration__fee__in=candidates)
    invoiced = InvoicedSeat.objects.filter(is_live | is_corrected)
    invoiced_orders = invoiced.exclude(payer_kind=Fee.Payer.PERSON).values("registration__order")
    with_order = is_on_order & Q(registration__order__in=invoiced_orders)
    apart = ~is_on_order & Q(registration__in=invoiced.values("registration"))
    is_prepaid = Q(registration__in=list(prepaid_seat_ids))
    wanted = list(candidates.filter(with_order | apart | is_prepaid).values_list("registration", flat=True))
    payers = []
    for payer in get_session_payers(session, Q(registration__in=wanted)):
        payer.fees = [
            fee for fee in payer.fees if fee.can_be_listed_on(BillingDocumentKind.INVOICE) and fee.amount_due
        ]
        is_invoiced = any(fee.registration_id in lines for fee in payer.fees)
        if is_invoiced or (payer.fees and not payer.missing_details_message):
            payers.append(payer)
    return payers


def _find_stale_invoices(
    payers: Iterable[Payer], lines: Mapping[int, InvoiceLine], misdated: Invoice | None
) -> set[Invoice]:
    """Return the invoices that have a wrong line or cover only a part of an order, and the misdated one."""
    stale = {misdated} if misdated else set()
    right = set()
    for payer in payers:
        own_lines = []
        for fee in payer.fees:
            if line := lines.get(fee.registration_id):
                own_lines.append(line)
                if _is_line_right(line, fee, payer):
                    right.add(line)
        invoices = {line.invoice for line in own_lines}
        is_split = len(invoices) > 1 or len(own_lines) < len(payer.fees)
        if is_split and payer.fees[0].registration.order_id:
            stale |= invoices
    erased = {line for line in lines.values() if line.seat.registration.person_id is None}
    stale |= {line.invoice for line in set(lines.values()) - right - erased}
    for line in erased:
        if line.invoice in stale:
            raise BusinessRuleError(
                f"« {line.invoice} » porte sur une personne dont les données ont été effacées : elle ne peut "
                "pas être refaite. Le réseau peut la réduire depuis sa fiche, ou établir une facture libre."
            )
    return stale


def _is_line_right(line: InvoiceLine, fee: Fee, payer: Payer) -> bool:
    """Return whether a line states a fee as it stands. A partial credit note may have reduced it."""
    invoice = line.invoice
    if is_invoiced_to_former_holder(line, fee):
        return True  # A new invoice would charge the newcomer for what somebody else has paid.
    if fee.amount_due not in (line.total, line.remainder):
        return False
    is_whole = fee.attended_hours is None and line.remainder == line.total
    if is_whole and line.description != describe_options(fee):
        return False
    siret = "" if payer.kind == Fee.Payer.FUND else payer.siret
    return (
        line.label == fee.registration.name_for_payer
        and line.seat.payer_kind == payer.kind
        and invoice.customer_lines == payer.lines
        and siret in ("", invoice.siret)
        and payer.order_number in ("", invoice.order_number)
    )


def _reduce_transferred_seats(
    payers: Iterable[Payer], lines: Mapping[int, InvoiceLine], reason: str, notify: bool, user: User | None
) -> list[Invoice]:
    """Credit a fall in price to the former holders who were invoiced, and return the credit notes."""
    credit_notes = []
    for payer in payers:
        for fee in payer.fees:
            line = lines.get(fee.registration_id)
            if line and is_invoiced_to_former_holder(line, fee) and fee.amount_due < line.remainder:
                amounts = {line.pk: line.remainder - fee.amount_due}
                credit_notes.append(credit_lines(line.invoice, amounts, reason, send=notify, user=user))
    return credit_notes


def _is_renamed(old: Invoice, new: Invoice, fees: Sequence[Fee], lines: Mapping[int, InvoiceLine]) -> bool:
    """Return whether a new invoice goes to the employer or the fund of an old one, under corrected details.

    It does not if the kind of payer or the SIRET has changed, or if only some of the seats have moved.
    """
    old_seats = [line.seat for line in lines.values() if line.invoice == old]
    kinds = {fee.registration_id: fee.payer for fee in fees}
    if old.person_id or not old_seats:
        return False
    if any(kinds.get(seat.registration_id) != seat.payer_kind for seat in old_seats):
        return False
    if old.organisation_id and new.organisation_id:
        return False
    if old.siret and new.siret:
        return old.siret == new.siret
    return bool(
        fees[0].registration.order_id
        or (old.email and old.email.casefold() == new.email.casefold())
        or old.customer_address == new.customer_address
    )


def _cancel_invoice(invoice: Invoice, reason: str, notify: bool, user: User | None) -> Invoice:
    """Credit all that is left of a locked invoice, and return the credit note."""
    if invoice.written_off:
        reverse_write_off(invoice=invoice, user=user)
    line_ids = list(get_live_lines().filter(invoice=invoice).values_list("pk", flat=True))
    InvoicedSeat.objects.filter(line__in=line_ids).update(is_corrected=True)
    return issue_credit_note(invoice=invoice, reason=reason, send=notify, in_background=True, user=user)


def _get_replaced_invoices(fees: Iterable[Fee], lines: Mapping[int, InvoiceLine]) -> list[Invoice]:
    """Return the invoices that last charged some fees, oldest first."""
    invoices = {lines[fee.registration_id].invoice for fee in fees if fee.registration_id in lines}
    if invoices:
        return sorted(invoices, key=lambda invoice: invoice.pk)
    past = Invoice.objects.filter(lines__seat__registration__fee__in=fees, lines__seat__is_corrected=True)
    return list(past.order_by("-pk")[:1])


def _keep_discounts(fees: Iterable[Fee], lines: Mapping[int, InvoiceLine], user: User | None) -> None:
    """Take off the price of each unchanged seat what a partial credit note had taken off its line."""
    for fee in fees:
        line = lines.get(fee.registration_id)
        if line and line.remainder < line.total == fee.amount_due == fee.price:
            fee.price = correct_fee(fee=fee, price=line.remainder, user=user).price


def _replace_invoice(
    session: CourseSession,
    payer: Payer,
    fees: Sequence[Fee],
    replaced: Sequence[Invoice],
    prepaid: PaymentQuerySet,
    notify: bool,
    user: User | None,
) -> Invoice:
    if payer.missing_details_message:
        raise BusinessRuleError(payer.missing_details_message)
    check_can_invoice()
    seats = InvoicedSeat.objects.filter(line__invoice__in=replaced)
    former = [
        (employer or organisation, name)
        for employer, organisation, name in seats.values_list(
            "employer", "line__invoice__organisation", "line__invoice__customer_name"
        )
    ]
    former += prepaid.values_list("organisation", "customer_name")
    if not _is_on_account(payer, former, user):
        payer.organisation = None
    Fee.objects.filter(pk__in=[fee.pk for fee in fees]).update(announced_session=get_session_details(session))
    return create_invoice(session, payer, fees, send=notify, in_background=True, replaces=replaced, user=user)


def _is_on_account(payer: Payer, former: Collection[tuple[int | None, str]], user: User | None) -> bool:
    """Return whether a new document goes on the account of the organisation that the payer names.

    Anybody can name a hospital. The same payer stays as it was, and only staff put a new one on an account.
    This also holds for the employer on whose behalf a fund pays.

    Args:
        former: The employer's ID, if it was checked, and the payer's name on each replaced document or
            card payment.
    """
    if payer.organisation and any(employer == payer.organisation.pk for employer, _ in former):
        return True
    if (None, payer.lines[0]) in former:
        return False
    return user is not None and user.has_perm("billing.manage_billingdocument")


# Quotes and agreements.


def _amend_documents(
    session: CourseSession, seat_ids: Collection[int], kind: str, user: User | None
) -> list[BillingDocument]:
    """Replace the quotes, or the agreements, that no longer match the seats, and return the new ones."""
    lines = _get_lines_in_force(session, kind)
    concerned = {line.document for seat_id, line in lines.items() if seat_id in seat_ids}
    if not concerned:
        return []
    payers = get_session_payers(session, with_free=True)
    gone = session.registrations.filter(pk__in=seat_ids, state__in=State.withdrawn(), ordered_state="")
    stale = {
        lines[seat.pk].document for seat in gone.exclude(fee__is_cancelled_late=True) if seat.pk in lines
    }
    for payer in payers:
        payer.fees = [fee for fee in payer.fees if _belongs_on(fee, kind, lines, seat_ids)]
        listed = [(fee, lines[fee.registration_id]) for fee in payer.fees if fee.registration_id in lines]
        for fee, line in listed:
            if len(listed) < len(payer.fees) or not _is_document_line_right(line, fee, payer):
                stale.add(line.document)
    stale &= concerned
    amended = []
    for payer in payers:
        fees = [
            fee
            for fee in payer.fees
            if fee.registration_id not in lines or lines[fee.registration_id].document in stale
        ]
        payer.outdated_documents = {
            lines[fee.registration_id].document for fee in fees if fee.registration_id in lines
        }
        if not payer.outdated_documents:
            continue
        if payer.missing_details_message:
            raise BusinessRuleError(payer.missing_details_message)
        former = [(old.organisation_id, old.payer.partition("\n")[0]) for old in payer.outdated_documents]
        if not _is_on_account(payer, former, user):
            payer.organisation = None
        details = get_session_details(session)
        Fee.objects.filter(pk__in=[fee.pk for fee in fees]).update(announced_session=details)
        amended.append(create_document(session, payer, fees, kind, today(), user))
    return amended


def get_documents_in_force(registration: Registration) -> list[BillingDocument]:
    """Return the agreement and the quote that a correction of a seat would replace."""
    documents = []
    for kind in (BillingDocumentKind.AGREEMENT, BillingDocumentKind.QUOTE):
        if line := _get_lines_in_force(registration.session, kind).get(registration.pk):
            documents.append(line.document)
    return documents


def _get_lines_in_force(session: CourseSession, kind: str) -> dict[int, BillingDocumentLine]:
    """Return the latest line of each seat, by the ID of the registration that holds the seat now.

    A quote is left out once it has expired, or once an agreement or an invoice has followed it.
    """
    in_force = BillingDocumentLine.objects.filter(document__session=session, document__replaced_by=None)
    lines = in_force.filter(document__kind=kind)
    if kind == BillingDocumentKind.QUOTE:
        agreed = in_force.filter(document__kind=BillingDocumentKind.AGREEMENT).values("registration")
        lines = lines.filter(Q(document__agreed_on__isnull=False) | Q(document__due_on__gte=today()))
        lines = lines.exclude(registration__in=agreed).filter(registration__invoiced_seats=None)
    lines = lines.select_related("document")
    if not lines:
        return {}
    successors = dict(session.registrations.exclude(replaces=None).values_list("replaces", "pk"))
    lines_by_holder = {}
    for line in lines:
        holder = line.registration_id
        while holder in successors:
            holder = successors[holder]
        lines_by_holder[holder] = line
    return lines_by_holder


def _belongs_on(
    fee: Fee, kind: str, lines: Mapping[int, BillingDocumentLine], seat_ids: Collection[int]
) -> bool:
    """Return whether a fee is on a document of this kind, or has joined an order that has one."""
    if not fee.can_be_listed_on(kind):
        return False
    if fee.registration_id in lines:
        return True
    return bool(fee.price and fee.registration.order_id and fee.registration_id in seat_ids)


def _is_document_line_right(line: BillingDocumentLine, fee: Fee, payer: Payer) -> bool:
    document = line.document
    return (
        line.total == fee.price
        and line.label == fee.registration.name_for_payer
        and document.payer.splitlines() == payer.lines
        and document.siret == payer.siret
        and document.content.get("order_number", "") == payer.order_number
    )

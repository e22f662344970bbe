"""Services that take a card at the sign-up of an event, and release the seats that are not paid in time.

A purchase is one person who pays for themselves, even inside an order, or the rest of an order. Its first fee
stands for it. The invoice is issued when the money arrives, so an abandoned checkout leaves nothing in the
ledger.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from decimal import Decimal
from typing import cast

from allauth.account.models import EmailAddress
from django.db import transaction
from django.db.models import F, Q, QuerySet
from django.utils import timezone

from association.finance.card.services import INVOICE_GETTERS
from association.finance.credits import get_past_payments, sum_credit, sum_credit_from
from association.finance.models import Invoice, InvoiceLine, Payment
from association.finance.querysets import PaymentQuerySet
from association.finance.rules import Source
from association.finance.services.sending import send_invoice_later
from cms.core.errors import get_refusal
from cms.links.tokens import PersonalLink
from training.billing.models import Fee, InvoicedSeat
from training.billing.rules import BillingDocumentKind
from training.billing.services.card_credits import get_checkouts, get_order_card_payments
from training.billing.services.fees import can_take_cards, fees_to_invoice, get_order_fees, get_order_payer
from training.billing.services.issuing import build_customer, issue
from training.billing.services.payers import Payer, get_session_payers
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.lifecycle import State
from training.registration.services.cancelling import cancel
from training.registration.services.order_claims import close_claim
from training.registration.services.order_notifications import notify_unpaid_order
from training.registration.services.orders import is_placed_by_employer
from training.registration.services.seats import lock_session

#: Somebody who has opened HelloAsso's page may still be paying at the deadline.
CHECKOUT_GRACE = timedelta(minutes=15)


class SeatPaymentLink(PersonalLink[Fee]):
    """The link that pays a purchase. HelloAsso learns it, so its page names nobody and no event."""

    purpose = "billing.seat_payment"
    url_name = "seat_payment"
    may_be_quoted = True

    @classmethod
    def get_queryset(cls) -> QuerySet[Fee]:
        return Fee.objects.select_related("registration__session__course")

    def get_data(self) -> bool:
        return is_paid_with_order(self.target)

    def is_valid(self) -> bool:
        """End the link once its seat has joined or left an order, since it would open another's purchase."""
        return self.data in (None, is_paid_with_order(self.target))


@dataclass(frozen=True)
class CardOffer:
    """What a card can pay now for a purchase."""

    #: In euros. It is 0 if a card can pay nothing.
    amount_due: Decimal
    #: When the seats are released if they are still unpaid.
    deadline: datetime | None
    link: SeatPaymentLink


def is_paid_with_order(fee: Fee) -> bool:
    return fee.registration.order_id is not None and fee.payer != Fee.Payer.PERSON


def purchase_q(fee: Fee) -> Q:
    """Return the condition on the fees that are paid together with one."""
    if is_paid_with_order(fee):
        return Q(registration__order=fee.registration.order_id) & ~Q(payer=Fee.Payer.PERSON)
    return Q(pk=fee.pk, payer=Fee.Payer.PERSON)


def _payable_q(fee: Fee) -> Q:
    return Q(pk__in=fees_to_invoice().filter(purchase_q(fee)))


def get_card_payer(fee: Fee) -> Payer | None:
    """Return the payer of a purchase if a card can pay it now, before any invoice.

    A training has no flat price, so it is never paid at sign-up (Code du travail, L6353-5 and L6353-6).
    """
    if not (fee.is_flat and can_take_cards()):
        return None
    payers = get_session_payers(fee.registration.session, _payable_q(fee))
    return next((payer for payer in payers if payer.can_be_issued(BillingDocumentKind.INVOICE)), None)


def get_card_payments(fee: Fee) -> PaymentQuerySet:
    """Return the payments that the payer of a purchase made by card before it had an invoice.

    A seat may have passed from its holder to an order, or back. Each of them keeps their own payments.
    """
    registration = fee.registration
    if is_paid_with_order(fee):
        return get_order_card_payments([cast(int, registration.order_id)])
    checkouts = get_checkouts(Fee.objects.filter(pk=fee.pk))
    return Payment.objects.received().filter(checkout__in=checkouts, person=registration.person_id)


def get_own_credit(registration: Registration) -> Decimal:
    """Return the euros that a participant paid for their seat and no longer owes, whoever pays it now."""
    checkouts = get_checkouts(Fee.objects.filter(registration=registration))
    by_card = Payment.objects.filter(checkout__in=checkouts)
    invoices = Invoice.objects.filter(lines__seat__registration=registration)
    is_own = Q(person__isnull=False, person=registration.person_id)
    on_invoice = get_past_payments(invoices).filter(is_own).exclude(pk__in=by_card)
    return sum_credit(by_card.filter(is_own).unallocated()) + sum_credit_from(invoices, on_invoice)


def get_order_credit(order: SignUpRequest) -> Decimal:
    """Return the euros that an order paid and that no invoice uses, whoever pays its seats now."""
    by_card = get_order_card_payments([order.pk])
    invoices = _get_order_invoices(order)
    on_invoice = get_past_payments(invoices).exclude(pk__in=by_card)
    return sum_credit(by_card.unallocated()) + sum_credit_from(invoices, on_invoice)


def _get_order_invoices(order: SignUpRequest) -> QuerySet[Invoice]:
    """Return the invoices of an order's first and present payers, not those of a seat that is paid apart."""
    apart = Fee.objects.filter(registration__order=order).exclude(pk__in=get_order_fees(order))
    seats = InvoicedSeat.objects.filter(registration__order=order).exclude(payer_kind=Fee.Payer.PERSON)
    seats = seats.exclude(registration__fee__in=apart, payer_kind=F("registration__fee__payer"))
    is_first_payer = Q(payer_kind__in=seats.order_by("pk").values("payer_kind")[:1])
    is_present_payer = Q(payer_kind=get_order_payer(order)["payer"])
    return Invoice.objects.filter(lines__seat__in=seats.filter(is_first_payer | is_present_payer))


def get_card_offer(fee: Fee) -> CardOffer:
    """Return what a card can pay for the purchase that a fee is part of."""
    payer = get_card_payer(fee)
    fees = payer.get_fees_to_list(BillingDocumentKind.INVOICE) if payer else []
    deadlines = [owed.card_deadline for owed in fees if owed.card_deadline]
    return CardOffer(
        amount_due=sum((owed.amount_due for owed in fees), Decimal(0)),
        deadline=min(deadlines, default=None),
        link=SeatPaymentLink(fee),
    )


def get_purchase_invoices(fee: Fee) -> QuerySet[Invoice]:
    """Return the invoices that charge a purchase and are not credited, with their balance, latest first."""
    lines = InvoiceLine.objects.uncredited().filter(
        seat__registration__fee__in=Fee.objects.filter(purchase_q(fee))
    )
    return Invoice.objects.filter(pk__in=lines.values("invoice")).with_balance()


@transaction.atomic
def lift_card_deadline(*, fee: Fee) -> None:
    """Keep the seats of a purchase without waiting for a card. Staff will invoice what is left unpaid."""
    lock_session(fee.registration.session_id)
    Fee.objects.filter(purchase_q(fee)).update(card_deadline=None)


def invoice_paid_purchase(pk: int) -> Invoice | None:
    """Issue the invoice of the seats that a purchase still holds, now that a card has paid it.

    Without such seats, return its existing invoice, or else one that only names whom to refund. Anybody
    can name a hospital, and staff check nothing here: only its representative's order goes on its account.
    """
    fee = SeatPaymentLink.get_queryset().filter(pk=pk).first()
    if fee is None:
        return None
    lift_card_deadline(fee=fee)
    pays_alone = fee.payer == Fee.Payer.PERSON
    order = None if pays_alone else fee.registration.order
    person = fee.registration.person
    if payer := get_card_payer(fee):
        issue(
            session=fee.registration.session,
            payer=payer.key,
            kind=BillingDocumentKind.INVOICE,
            send=False,
            only=[_payable_q(fee)],
            on_account=order is not None and _is_placed_by_representative(order, payer),
        )
        send_invoice_later(get_purchase_invoices(fee)[0])  # It leaves once the payment is recorded.
    if order:
        buyer = _build_order_buyer(order, fee)
    else:
        name = person.formal_name if person else "Personne effacée"
        buyer = Invoice(source=Source.TRAINING, customer_name=name, person=person)
    return get_purchase_invoices(fee).first() or buyer


def _is_placed_by_representative(order: SignUpRequest, payer: Payer) -> bool:
    """Return whether the author of an order represents the organisation that it names."""
    addresses = EmailAddress.objects.filter(email=order.email, verified=True)
    return any(is_placed_by_employer(order, payer.organisation, address.user) for address in addresses)


def _build_order_buyer(order: SignUpRequest, fee: Fee) -> Invoice:
    """Return an unsaved invoice that names the customer of an order as its real invoice would."""
    payers = get_session_payers(fee.registration.session, purchase_q(fee), with_withdrawn=True)
    payer = next((payer for payer in payers if not payer.missing_details_message), None)
    buyer = Invoice(source=Source.TRAINING, customer_name=str(payer or order.ordered_by))
    if payer and _is_placed_by_representative(order, payer):
        buyer.organisation = build_customer(payer).organisation
    return buyer


INVOICE_GETTERS["billing.fee"] = invoice_paid_purchase


def release_unpaid_seats() -> None:
    """Cancel the registrations whose card payment is overdue, and offer their seats to the waiting list.

    A seat stays held until HelloAsso has said that its checkouts are unpaid. It is kept for good if the
    event has started, if its holder has checked in, or if a card can no longer pay it.
    """
    now = timezone.now()
    overdue = SeatPaymentLink.get_queryset().filter(
        registration__state=State.CONFIRMED, card_deadline__lt=now, registration__session__starts_at__gt=now
    )
    for fee in overdue.order_by("pk"):
        open_checkouts = get_checkouts(Fee.objects.filter(purchase_q(fee))).open()
        grace_ends_at = cast(datetime, fee.card_deadline) + CHECKOUT_GRACE
        if open_checkouts.filter(read_at__lt=grace_ends_at).exists():
            continue
        with transaction.atomic():
            lock_session(fee.registration.session_id)
            was_still_overdue = overdue.filter(pk=fee.pk).update(card_deadline=None) > 0
            if was_still_overdue and _release(fee):
                notify_unpaid_order(fee.registration.order)


def _release(fee: Fee) -> bool:
    """End an unpaid seat that a card could still pay, and return whether it has ended.

    The claims of its order end too: nobody must be asked to join an order that was abandoned.
    """
    reason = Registration.CancellationReason.UNPAID
    if get_card_payer(fee) is None:
        return False
    if get_refusal(cancel, registration=fee.registration, reason=reason, by_staff=True):
        return False
    if is_paid_with_order(fee):
        for claim in Registration.objects.awaiting_answer().filter(order=fee.registration.order_id):
            close_claim(claim, reason, None)
    return True

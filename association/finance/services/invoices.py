"""Services that issue invoices and credit notes, and write off what will not be paid."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from typing import TYPE_CHECKING

from django.db import transaction

from association.finance.customer_accounts import Account
from association.finance.journal import posting
from association.finance.models import Allocation, FinanceSettings, Invoice, InvoiceLine, Payment, WriteOff
from association.finance.querysets import build_balance
from association.finance.rules import Series, Source, VatRegime, compute_vat, spread
from association.finance.seller import describe_invoice_seller, get_network, get_seller
from association.finance.services.files import store_invoice_pdf
from association.finance.services.numbering import take_number
from association.finance.services.sending import check_payment_instructions, send_invoice, send_invoice_later
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import ONE_CENT, ZERO_EUROS, euros, format_list, french_date
from cms.core.locks import lock_records

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


@dataclass(frozen=True)
class Customer:
    """Whom an invoice is made out to. Each attribute is copied to the `Invoice` field of the same name."""

    customer_name: str
    customer_address: str = ""
    organisation: Organisation | None = None
    person: Person | None = None
    siret: str = ""
    service_code: str = ""
    order_number: str = ""
    email: str = ""

    @classmethod
    def from_organisation(cls, organisation: Organisation, dues_year: int | None = None) -> Customer:
        """Return an organisation as a customer. Only the dues of a year take its order number."""
        address = "\n".join(organisation.address_lines)
        return cls(
            str(organisation),
            address,
            organisation,
            siret=organisation.siret or "",
            service_code=organisation.service_code,
            order_number=organisation.get_order_number(dues_year) if dues_year else "",
        )


#: What a credit note repeats from its invoice.
COPIED_FIELDS = (
    *Customer.__dataclass_fields__,
    "source",
    "subject",
    "notes",
    "reply_to",
    "vat_regime",
    "income_year",
    "is_grant",
)


@transaction.atomic
def issue_invoice(
    *,
    customer: Customer,
    source: str,
    subject: str,
    lines: Sequence[InvoiceLine],
    notes: str = "",
    reply_to: str = "",
    vat_regime: str = "",
    on: date | None = None,
    due_on: date | None = None,
    send: bool = True,
    in_background: bool = False,
    imported: bool = False,
    income_year: int | None = None,
    is_grant: bool = False,
    replaces: Sequence[Invoice] = (),
    user: User | None = None,
) -> Invoice:
    """Issue a numbered invoice, and e-mail it if an address is known.

    What the customer has overpaid in dues is first deducted from a call for dues.

    Args:
        subject: What is invoiced, such as « Cotisation 2026 » or the title of a course.
        lines: Unsaved lines with their `label`, their `total` (VAT included) and maybe a `description`. They
            are saved in place, so the caller can then point at them.
        vat_regime: It defaults to the regime of the source.
        due_on: The last day to pay. It defaults to the payment terms of the source.
        in_background: The worker makes the PDF and the e-mail. It has no effect without `send`.
        imported: The invoice was issued before Maillage. It is numbered apart, and not sent.
        income_year: The year that the income belongs to. For a later year, it is booked as deferred income.
        replaces: Invoices that credit notes have cancelled. The new one names those of its customer.

    Raises:
        BusinessRuleError: The due date is before the date of issue.
    """
    on = on or today()
    settings = FinanceSettings.current()
    due_on = due_on or on + timedelta(days=settings.get_payment_days(source))
    if due_on < on:
        raise BusinessRuleError("L’échéance ne peut pas précéder la date d’émission.")
    if not vat_regime:
        vat_regime = VatRegime.OUT_OF_SCOPE if source == Source.DUES else settings.vat
    invoice = Invoice(
        **vars(customer),
        source=source,
        subject=subject,
        notes=notes,
        reply_to=reply_to,
        issued_on=on,
        due_on=due_on,
        vat_regime=vat_regime,
        income_year=income_year,
        is_grant=is_grant,
        seller=describe_invoice_seller(settings),
    )
    if own := [old for old in replaces if invoice.has_same_customer(old)]:
        names = format_list([f"{old.number} du {french_date(old.issued_on)}" for old in own])
        noun = "la facture" if len(own) == 1 else "les factures"
        invoice.notes = f"{notes}\nAnnule et remplace {noun} {names}.".strip()
    series = Series.IMPORTED if imported else Series.INVOICE
    return _save_numbered(invoice, lines, series, send, user, in_background, replaces)


def check_seller() -> None:
    """Raise BusinessRuleError if the network's SIREN or address is missing: an invoice never changes."""
    network = get_network(FinanceSettings.current())
    details = {"le SIREN": network.siren, "l’adresse": network.address.strip()}
    if missing := [name for name, value in details.items() if not value]:
        raise BusinessRuleError(
            f"Pour établir un devis ou une facture, il manque {' et '.join(missing)} du réseau : complétez "
            "Paramètres › Identité du réseau."
        )


def check_can_invoice() -> None:
    """Raise BusinessRuleError unless an invoice issued now would say who sells and how to pay."""
    check_payment_instructions()
    check_seller()


def _save_numbered(
    invoice: Invoice,
    lines: Sequence[InvoiceLine],
    series: Series,
    send: bool,
    user: User | None,
    in_background: bool = False,
    replaces: Sequence[Invoice] = (),
) -> Invoice:
    is_new_call = invoice.source == Source.DUES and series == Series.INVOICE
    overpayments = _lock_overpaid_dues(invoice) if is_new_call else []
    posting.lock_journal()
    amounts = compute_vat([line.total for line in lines], invoice.vat_regime)
    invoice.net = amounts.net
    invoice.vat = amounts.vat
    invoice.total = amounts.total
    # An imported call may have no known date: it is numbered in the year of its dues.
    income_year = invoice.income_year
    numbered_on = date(income_year, 1, 1) if income_year and series == Series.IMPORTED else invoice.issued_on
    invoice.number = take_number(series, numbered_on)
    invoice.issued_by = user
    invoice.save()
    if replaces:
        Invoice.objects.filter(pk__in=[old.pk for old in replaces], replaced_by=None).update(
            replaced_by=invoice
        )
    for line, net in zip(lines, amounts.line_nets, strict=True):
        line.invoice = invoice
        line.net = net
    InvoiceLine.objects.bulk_create(lines)
    posting.post_invoice(invoice)
    audit.record(invoice, "finance.issue", user=user, changes={"total": [None, invoice.total]})
    # Nothing else has settled it yet, and asking `with_balance()` would cost as much as issuing it.
    invoice.paid_sum = _deduct_credit(invoice, overpayments, user)
    invoice.credited_sum = ZERO_EUROS
    invoice.written_off_sum = ZERO_EUROS
    invoice.outstanding_sum = ZERO_EUROS if invoice.is_credit_note else invoice.total - invoice.paid_sum
    if invoice.is_imported:
        return invoice
    if send and in_background:
        send_invoice_later(invoice)
        return invoice
    message = send_invoice(invoice) if send else None
    # A user may download it at once. The worker stores what a program has issued.
    if user and not message and replaces:  # The payments of the former invoices are not carried over yet.
        transaction.on_commit(partial(store_invoice_pdf, invoice=invoice))
    elif user and not message:
        store_invoice_pdf(invoice=invoice)
    return invoice


def _lock_overpaid_dues(invoice: Invoice) -> list[Payment]:
    """Lock and return the customer's payments of dues that have a credit, oldest first."""
    overpayments = Account.of_dues().for_customer(invoice).payments.unallocated()
    keys = list(overpayments.values_list("pk", flat=True))
    if not keys:
        return []
    lock_records(Payment, keys)
    return list(overpayments.filter(pk__in=keys).order_by("received_on", "pk"))


def _deduct_credit(invoice: Invoice, payments: Sequence[Payment], user: User | None) -> Decimal:
    """Settle a new invoice with the credit of some locked payments, and return the euros used."""
    shares = spread(invoice.total, (payment.credit for payment in payments))
    for payment, share in zip(payments, shares, strict=True):
        if share:
            invoice.allocations.create(payment=payment, amount=share, is_deducted=True)
            posting.post_reallocation(payment, {invoice: share}, invoice.issued_on)
            audit.record(invoice, "finance.allocate", user=user, changes={"amount": [None, share]})
    return sum(shares, ZERO_EUROS)


@transaction.atomic
def issue_credit_note(
    *,
    invoice: Invoice,
    reason: str,
    amount: Decimal | None = None,
    line_amounts: Mapping[int, Decimal] | None = None,
    creditable: Decimal | None = None,
    on: date | None = None,
    send: bool = True,
    in_background: bool = False,
    user: User | None = None,
) -> Invoice:
    """Issue and return a credit note, by default for all that is left of an invoice.

    If the invoice is then overpaid, the excess returns to its latest payments, as the customer's credit.

    Args:
        amount: Euros to credit, VAT included, taken from the lines in their order.
        line_amounts: Instead of `amount`, the euros to credit by primary key of line.
        creditable: The total less earlier credit notes, as the form showed it. See `check_unchanged()`.
        in_background: The worker makes the PDF and the e-mail.

    Raises:
        BusinessRuleError: An amount is not valid or exceeds what is left, or it was written off.
    """
    [invoice] = lock_invoices([invoice])
    lines = list(invoice.lines.uncredited())
    remainders = [line.remainder for line in lines]
    left = sum(remainders, ZERO_EUROS)
    check_unchanged(creditable, left)
    check_creditable(invoice)
    if line_amounts is None:
        amount = left if amount is None else amount
        check_amount(amount, left)
        shares = spread(amount, remainders)
    else:
        shares = [line_amounts.get(line.pk, ZERO_EUROS) for line in lines]
    credit_lines = []
    for line, share in zip(lines, shares, strict=True):
        if share:
            check_amount(share, line.remainder)
            credit_lines.append(InvoiceLine(label=line.label, total=share, credited_line=line))
    credited = sum(shares, ZERO_EUROS)
    check_amount(credited)
    on = max(on or today(), invoice.issued_on)
    excess = credited - invoice.outstanding
    if excess > 0:
        _release_payments(invoice, excess, on)
    if invoice.unexplained_refund:
        invoice.unexplained_refund = max(invoice.refund_to_explain - credited, ZERO_EUROS)
        invoice.save(update_fields=["unexplained_refund"])
    credit_note = Invoice(
        **{name: getattr(invoice, name) for name in COPIED_FIELDS},
        seller=get_seller(invoice),
        corrected_invoice=invoice,
        reason=reason.strip(),
        issued_on=on,
    )
    credit_note = _save_numbered(
        credit_note, credit_lines, Series.CREDIT_NOTE, send, user, in_background=in_background
    )
    audit.record(invoice, "finance.credit", user=user, changes={"amount": [None, credit_note.total]})
    return credit_note


def _release_payments(invoice: Invoice, excess: Decimal, on: date) -> None:
    if invoice.written_off:
        raise BusinessRuleError(f"« {invoice} » : annulez d’abord le passage en perte.")
    allocations = list(invoice.allocations.filter(payment__cancelled_on=None).order_by("-pk"))
    shares = spread(excess, (allocation.amount for allocation in allocations))
    for allocation, share in zip(allocations, shares, strict=True):
        release_allocation(allocation, share, on)


def release_allocation(allocation: Allocation, amount: Decimal, on: date) -> None:
    """Give a payment back, as credit, some of what it settles of an invoice. The invoice must be locked."""
    posting.post_reallocation(allocation.payment, {allocation.invoice: -amount}, on)
    allocation.amount -= amount
    if allocation.amount:
        allocation.save(update_fields=["amount"])
    else:
        allocation.delete()


@transaction.atomic
def write_off(*, invoice: Invoice, reason: str, on: date | None = None, user: User | None = None) -> WriteOff:
    """Write off the outstanding balance of an invoice, which is then neither owed nor reminded.

    Raises:
        BusinessRuleError: Nothing is outstanding.
    """
    [invoice] = lock_invoices([invoice])
    check_unpaid(invoice)
    changes: dict[str, list] = {"amount": [None, invoice.outstanding], "reason": [None, reason]}
    audit.record(invoice, "finance.write_off", user=user, changes=changes)
    loss = invoice.write_offs.create(amount=invoice.outstanding, written_off_on=on or today(), reason=reason)
    posting.post_write_off(loss)
    return loss


@transaction.atomic
def reverse_write_off(*, invoice: Invoice, user: User | None = None) -> None:
    """Make what was written off on an invoice owed again.

    Raises:
        BusinessRuleError: Nothing is written off.
    """
    [invoice] = lock_invoices([invoice])
    check_written_off(invoice)
    invoice.write_offs.filter(reversed_on=None).update(reversed_on=today())
    posting.reverse_documents([invoice.number], today(), lines__role="write_off")
    audit.record(
        invoice, "finance.reverse_write_off", user=user, changes={"amount": [invoice.written_off, None]}
    )


def check_creditable(invoice: Invoice) -> None:
    """Raise BusinessRuleError for a credit note, or an invoice that credit notes cancel in full."""
    if invoice.is_credit_note or invoice.credited >= invoice.total:
        raise BusinessRuleError(f"« {invoice} » : il ne reste rien à annuler.")


def check_unpaid(invoice: Invoice) -> None:
    """Raise BusinessRuleError if nothing is outstanding. The invoice needs `with_balance()`."""
    if not invoice.outstanding:
        raise BusinessRuleError(f"« {invoice} » : il ne reste rien à payer.")


def check_written_off(invoice: Invoice) -> None:
    """Raise BusinessRuleError if nothing is written off. The invoice needs `with_balance()`."""
    if not invoice.written_off:
        raise BusinessRuleError(f"« {invoice} » : aucun montant n’est passé en perte.")


def lock_invoices(invoices: Iterable[Invoice]) -> list[Invoice]:
    """Lock invoices until the transaction ends, and return them with their balance, earliest due first."""
    keys = [invoice.pk for invoice in invoices]
    lock_records(Invoice, keys)
    # The state and the deadline would double the query, and few callers read them.
    sums = {name: value for name, value in build_balance(Invoice, None).items() if name.endswith("_sum")}
    return list(Invoice.objects.filter(pk__in=keys).annotate(**sums).order_by("due_on", "pk"))


def check_amount(amount: Decimal, maximum: Decimal | None = None) -> None:
    """Raise BusinessRuleError unless an amount is in whole cents, above zero and at most the maximum."""
    if amount <= 0 or amount != amount.quantize(ONE_CENT):
        raise BusinessRuleError("Saisissez un montant en euros supérieur à 0, avec deux décimales au plus.")
    if maximum is not None and amount > maximum:
        raise BusinessRuleError(f"Le montant ne peut pas dépasser {euros(maximum)}.")


def check_unchanged(seen: Decimal | None, balance: Decimal) -> None:
    """Raise BusinessRuleError if a balance differs from the one that the user saw. None skips the check.

    Without this, a partial amount submitted twice (a double click, or two colleagues) would count twice.
    """
    if seen not in (None, balance):
        raise BusinessRuleError(
            "Le solde vient de changer : cette opération est peut-être déjà enregistrée. Retournez à la "
            "fiche pour le vérifier."
        )

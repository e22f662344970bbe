"""Invoicing a signed funding line, and tying to it an invoice that was issued by hand.

These invoices belong to training, like those of an event's seats, so that training staff can follow them.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from django.db import transaction

from association.finance.credits import get_past_payments
from association.finance.models import FinanceSettings, Invoice, InvoiceLine
from association.finance.rules import Source, VatRegime
from association.finance.services.income import move_income
from association.finance.services.invoices import (
    Customer,
    check_can_invoice,
    check_unchanged,
    issue_invoice,
    lock_invoices,
)
from association.finance.services.payments import carry_payment_over
from association.organisations.models import Organisation
from association.records.names import normalize_for_search
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import euros
from training.charter import register
from training.charter.ledger import SignedLine, get_signed_line
from training.charter.models import Funder, FundingCharter, FundingInvoice, FundingLine
from training.charter.points_to_check import match_funders_by_name
from training.charter.services.transitions import lock_course
from training.charter.services.years import get_income_year

if TYPE_CHECKING:
    from association.people.models import User


def check_takes_invoice(signed: SignedLine | None) -> SignedLine:
    """Return a line as signed, or raise BusinessRuleError if it can have no invoice."""
    if signed is None:
        raise BusinessRuleError("Ce financement n’est pas encore signé : faites d’abord signer le dossier.")
    if signed.line.in_kind:
        raise BusinessRuleError("Un financement en nature ne se facture pas.")
    return signed


def check_can_invoice_line(line: FundingLine, signed: SignedLine | None) -> SignedLine:
    """Return a line as signed, or raise BusinessRuleError unless some of it is left to invoice.

    Args:
        line: The version that the user sees, which may be in an unsigned amendment.
    """
    signed = check_takes_invoice(signed)
    if signed.line.category == FundingLine.Category.REGISTRATION:
        raise BusinessRuleError("Les frais d’inscription se facturent avec les places, depuis la session.")
    if signed.is_withdrawn:
        raise BusinessRuleError("Ce financement est retiré du dossier.")
    if line.amount != signed.line.amount:
        raise BusinessRuleError(
            f"Le dernier montant signé est de {euros(signed.line.amount)} : un autre montant se facture une "
            "fois son avenant signé."
        )
    if not signed.left_to_invoice:
        raise BusinessRuleError("Ce financement est déjà facturé.")
    return signed


def propose_customer(funder: Funder) -> Customer:
    """Return a funder as a customer: the organisation that has its SIREN, or else as on its last invoice."""
    if funder.siren:
        same_siren = Organisation.objects.open().filter(siret__startswith=funder.siren)
        organisations = list(same_siren.exclude(kind=Organisation.Kind.SITE)[:2])
        if len(organisations) == 1:
            return Customer.from_organisation(organisations[0])
    earlier = Invoice.objects.filter(funding__line__funder=funder).order_by("-pk")
    name = normalize_for_search(funder.name)
    last = next((invoice for invoice in earlier if normalize_for_search(invoice.customer_name) == name), None)
    if last is None:
        return Customer(funder.name, funder.address)
    if last.organisation:
        return Customer.from_organisation(last.organisation)
    address = funder.address or last.customer_address
    return Customer(last.customer_name, address, siret=last.siret, email=last.email)


def propose_vat_regime(line: FundingLine) -> str:
    """Return the regime of events or, for a grant or a gift, which buys nothing, no VAT at all."""
    if line.category == FundingLine.Category.GRANT:
        return VatRegime.OUT_OF_SCOPE
    return FinanceSettings.current().get_vat_regime(is_training=False)


@transaction.atomic
def invoice_line(
    *,
    line: FundingLine,
    vat_regime: str = "",
    amount: Decimal | None = None,
    user: User | None = None,
    **details: Any,
) -> Invoice:
    """Invoice what is left of a line's signed amount, tax included, and e-mail the invoice.

    It replaces the line's invoices that credit notes have cancelled, and takes over their payments.

    Args:
        vat_regime: It defaults to propose_vat_regime().
        amount: What is left to invoice, as the form showed it.
        details: Values that replace those of propose_customer(). A funder without an address keeps this one.

    Raises:
        BusinessRuleError: See check_can_invoice_line(). Or a detail of either party is missing or wrong.
    """
    course = lock_course(line.charter.course)
    signed = check_can_invoice_line(line, get_signed_line(line))
    check_unchanged(amount, signed.left_to_invoice)
    check_can_invoice()
    line = signed.line
    customer = replace(propose_customer(line.funder), **details)
    vat_regime = vat_regime or propose_vat_regime(line)
    _check_details(line.funder, customer, vat_regime)
    earlier = signed.account.invoices if signed.account else ()
    invoice = issue_invoice(
        customer=customer,
        source=Source.TRAINING,
        subject=line.charter.signed_content["title"],
        lines=[_build_invoice_line(signed)],
        reply_to=course.contact_email,
        vat_regime=vat_regime,
        income_year=get_income_year(line.charter),
        is_grant=line.category == FundingLine.Category.GRANT,
        in_background=bool(earlier),  # Its PDF and its e-mail must know the payments that are carried over.
        replaces=[old for old in earlier if old.is_cancelled and not old.replaced_by_id],
        user=user,
    )
    _tie(invoice, line, "charter.invoice_line", user)
    _carry_credit_over(earlier, invoice, user)
    if not line.funder.address and not customer.organisation:
        line.funder.address = customer.customer_address
        line.funder.save(update_fields=["address", "updated_at"])
    return invoice


def _check_details(funder: Funder, customer: Customer, vat_regime: str) -> None:
    if not (customer.organisation or customer.customer_address.strip()):
        raise BusinessRuleError("Indiquez l’adresse postale du financeur.")
    if customer.siret and not customer.organisation and not customer.siret.startswith(funder.siren or ""):
        raise BusinessRuleError(f"Le n° SIRET doit commencer par le n° SIREN du financeur, {funder.siren}.")
    if vat_regime == VatRegime.FULL and not FinanceSettings.current().vat_number.strip():
        raise BusinessRuleError("Saisissez d’abord le n° de TVA du réseau dans les réglages.")


def _build_invoice_line(signed: SignedLine) -> InvoiceLine:
    line = signed.line
    details = [f"Financement {line.reference}"]
    if line.agreement:
        details.append(f"convention {line.agreement}")
    if signed.invoiced:
        details.append(f"en complément des {euros(signed.invoiced)} déjà facturés")
    return InvoiceLine(
        label=f"{line.get_category_display()} : {line.purpose}",
        description=", ".join(details),
        total=signed.left_to_invoice,
    )


def _carry_credit_over(earlier: Sequence[Invoice], invoice: Invoice, user: User | None) -> None:
    """Settle an invoice with what is left of the funder's payments for the same line.

    An invoice issued by hand may have gone to an agency, which keeps its credit.
    """
    own = [old.pk for old in earlier if old.source == Source.TRAINING or invoice.has_same_customer(old)]
    for payment in get_past_payments(Invoice.objects.filter(pk__in=own)).unallocated().order_by("pk"):
        carry_payment_over(payment=payment, invoice=invoice, user=user)


def _tie(invoice: Invoice, line: FundingLine, action: str, user: User | None) -> None:
    FundingInvoice.objects.create(invoice=invoice, line_id=line.origin_id or line.pk)
    _record(invoice, line, action, user)


def _record(invoice: Invoice, line: FundingLine, action: str, user: User | None) -> None:
    data = {"line": line.pk, "invoice": invoice.number}
    audit.record(line.charter, action, user=user, data=data)


def is_made_out_to(invoice: Invoice, funder: Funder) -> bool:
    """Return whether an invoice seems to be a funder's, by its SIRET or its name. This only suggests."""
    if funder.siren and invoice.siret.startswith(funder.siren):
        return True
    return bool(match_funders_by_name(invoice.customer_name, [funder]))


def find_untied_invoices(funders: Collection[Funder], year: int) -> dict[Funder, list[Invoice]]:
    """Return the free invoices, issued around a year, that may already charge the lines of some funders."""
    if not funders:
        return {}
    free = Invoice.objects.filter(source=Source.OTHER, corrected_invoice=None, funding=None)
    free = free.filter(issued_on__year__range=(year - 1, year + 1))
    likely = [
        invoice.pk
        for invoice in free.only("customer_name", "siret")
        if any(is_made_out_to(invoice, funder) for funder in funders)
    ]
    if not likely:
        return {}
    standing = [invoice for invoice in free.filter(pk__in=likely).with_balance() if not invoice.is_cancelled]
    return {
        funder: [invoice for invoice in standing if is_made_out_to(invoice, funder)] for funder in funders
    }


def check_is_free_invoice(invoice: Invoice) -> None:
    if invoice.source != Source.OTHER or invoice.is_credit_note:
        raise BusinessRuleError("Seule une facture libre se rattache à un financement, ou s’en détache.")


@transaction.atomic
def tie_invoice(*, invoice: Invoice, line: FundingLine, user: User | None = None) -> None:
    """Make a signed line follow a free invoice, whatever its amount. It becomes income of the line's year.

    Raises:
        BusinessRuleError: The line can have no invoice, or the invoice is not a free one or is already tied.
    """
    lock_course(line.charter.course)
    [invoice] = lock_invoices([invoice])
    check_is_free_invoice(invoice)
    signed = check_takes_invoice(get_signed_line(line))
    if FundingInvoice.objects.filter(invoice=invoice).exists():
        raise BusinessRuleError(f"« {invoice} » est déjà rattachée à un financement.")
    _tie(invoice, signed.line, "charter.tie_invoice", user)
    move_income(invoices=[invoice], year=get_income_year(signed.line.charter))


@transaction.atomic
def untie_invoice(*, invoice: Invoice, user: User | None = None) -> None:
    """Undo tie_invoice(). An invoice that was issued from its line is corrected by a credit note instead.

    Raises:
        BusinessRuleError: The invoice is not a free one, or is not tied.
    """
    [invoice] = lock_invoices([invoice])
    check_is_free_invoice(invoice)
    tie = FundingInvoice.objects.filter(invoice=invoice).first()
    if tie is None:
        raise BusinessRuleError(f"« {invoice} » n’est rattachée à aucun financement.")
    signed = get_signed_line(tie.line)
    tie.delete()
    move_income(invoices=[invoice], year=invoice.issued_on.year)
    _record(invoice, signed.line if signed else tie.line, "charter.untie_invoice", user)


def keep_received_amounts(invoice_ids: Collection[int], **kwargs: object) -> None:
    """Note in the charters what was received on invoices that are being deleted: the register has no end."""
    ties = FundingInvoice.objects.filter(invoice__in=invoice_ids).select_related("line__charter")
    references = {tie.line.reference for tie in ties}
    course_ids = {tie.line.charter.course_id for tie in ties}
    for dossier in register.latest_versions(register.get_dossiers(course__in=course_ids)):
        amounts = {
            line.reference: f"{line.received:.2f}" for line in dossier.lines if line.reference in references
        }
        if amounts:
            charter = FundingCharter.objects.get(pk=dossier.charter)
            FundingCharter.objects.filter(pk=charter.pk).update(received=charter.received | amounts)

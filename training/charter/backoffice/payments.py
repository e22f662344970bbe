"""What the pages of an event, a charter and a funder say of the invoices of funding lines."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.html import format_html, format_html_join

from association.finance.models import Invoice
from association.finance.querysets import WHOLE_LEDGER_PERMISSION
from association.finance.rules import Source
from cms.backoffice.display import Tone, link, status_tag
from cms.backoffice.views.inspection import Notice, TableSection
from cms.core.errors import get_refusal
from cms.core.french import euros
from training.catalogue.models import Course
from training.catalogue.querysets import build_is_cancelled
from training.charter.ledger import LineAccount, SignedLine, get_signed_lines
from training.charter.models import FundingCharter, FundingLine
from training.charter.services.invoicing import check_can_invoice_line, find_untied_invoices

if TYPE_CHECKING:
    from association.people.models import User

INVOICE_PERMISSIONS = ("charter.change_fundingcharter", "finance.manage_invoice")


def get_year_signed_lines(charter: FundingCharter) -> dict[str, SignedLine]:
    """Return the signed lines of a charter's course and year, by reference."""
    if charter.version == 1 and not charter.is_signed:
        return {}
    return get_signed_lines(charter__course=charter.course_id, charter__year=charter.year)


def can_invoice(line: FundingLine, signed: SignedLine | None, user: User) -> bool:
    return user.has_perms(INVOICE_PERMISSIONS) and not get_refusal(check_can_invoice_line, line, signed)


def is_cancelled(course: Course) -> bool:
    return Course.objects.filter(build_is_cancelled(), pk=course.pk).exists()


def link_to_invoice(invoice: Invoice, user: User) -> str:
    """Return a link to an invoice, or only its number if the user cannot open it."""
    permission = "finance.view_invoice" if invoice.source == Source.TRAINING else WHOLE_LEDGER_PERMISSION
    return link(str(invoice), invoice.get_backoffice_url()) if user.has_perm(permission) else str(invoice)


def describe_account(account: LineAccount) -> str:
    """Return where the invoices of a line stand, as a status and its amounts."""
    amounts = account.amounts
    if amounts.to_refund:
        return format_html("{} {}", status_tag("À rembourser", Tone.DANGER), euros(amounts.to_refund))
    if not amounts.invoiced:
        return status_tag("Facture annulée", Tone.NEUTRAL)
    if amounts.outstanding:
        tag = status_tag("Payé en partie" if amounts.paid else "Facturé", Tone.WARNING)
    elif amounts.paid < amounts.invoiced:
        tag = status_tag("Passé en perte", Tone.NEUTRAL)
    else:
        tag = status_tag("Payé", Tone.SUCCESS)
    return format_html("{} {} reçus sur {}", tag, euros(amounts.paid), euros(amounts.invoiced))


def describe_payment(line: FundingLine, signed: SignedLine | None) -> str:
    """Return where a line stands: in the ledger once it is invoiced, or else as staff noted it."""
    if signed is None:
        return line.get_status_display()
    if signed.account:
        return describe_account(signed.account)
    if signed.is_withdrawn:
        return "Retiré"
    if signed.noted is not None:
        return f"{euros(signed.noted)} reçus, sans facture"
    return line.get_status_display()


def build_invoices_sections(lines: Iterable[SignedLine], user: User) -> list[TableSection]:
    """List the invoices of some lines, if they have any."""
    rows = [
        [
            link_to_invoice(invoice, user),
            invoice.customer_name,
            f"{signed.line.get_category_display()} ({signed.line.reference})",
            euros(invoice.total),
            euros(invoice.credited) if invoice.credited else "",
            euros(invoice.paid),
            invoice.status_display,
        ]
        for signed in lines
        if signed.account
        for invoice in signed.account.invoices
    ]
    headings = ["Document", "Client", "Financement", "Montant", "Avoirs", "Payé", "Statut"]
    return [TableSection("Factures des financeurs", headings, rows)] if rows else []


def describe_untied_invoices(invoices: Iterable[Invoice], user: User) -> str:
    """Say that free invoices may already charge a line. Only those who may read them are told which."""
    if not user.has_perm(WHOLE_LEDGER_PERMISSION):
        return (
            "Une facture libre est déjà établie à ce nom. Si elle concerne ce financement, demandez à la "
            "comptabilité de l’y rattacher."
        )
    links = format_html_join(
        ", ",
        '<a href="{}">rattacher {} ({})</a>',
        ((reverse("fundingcharter:tie", args=[row.pk]), row.number, euros(row.total)) for row in invoices),
    )
    return format_html(
        "Une facture libre est déjà établie à ce nom. Si elle concerne ce financement : {}.", links
    )


def get_invoice_notices(charter: FundingCharter, lines: Collection[SignedLine], user: User) -> list[Notice]:
    """Warn of each line whose invoices disagree with what is signed, or may not be tied to it yet."""
    invoiced = [signed for signed in lines if signed.invoiced]
    has_no_date = bool(invoiced) and is_cancelled(charter.course)
    gaps = [describe_gap(signed, has_no_date) for signed in invoiced]
    notices = [Notice(gap) for gap in gaps if gap]
    funders = {signed.line.funder for signed in lines if can_invoice(signed.line, signed, user)}
    for funder, invoices in find_untied_invoices(funders, charter.year).items():
        if invoices:
            notices.append(Notice(format_html("{}. {}", funder, describe_untied_invoices(invoices, user))))
    return notices


def describe_gap(signed: SignedLine, has_no_date: bool = False) -> str:
    """Say how the invoices of a line differ from what is signed, and the way out, or return ""."""
    line = signed.line
    invoiced = f"{line.funder} : {euros(signed.invoiced)} sont facturés"
    if has_no_date:
        return (
            f"{invoiced}, alors que toutes les dates sont annulées. Si cette somme n’est plus due, créez un "
            "avoir et retirez le financement."
        )
    if signed.is_withdrawn or line.in_kind:
        state = "retiré" if signed.is_withdrawn else "en nature"
        return f"{invoiced} pour un financement {state}. Si cette somme n’est plus due, créez un avoir."
    if signed.invoiced == line.amount:
        return ""
    way_out = "Créez un avoir" if signed.invoiced > line.amount else "Facturez le reste"
    return f"{invoiced}, pour {euros(line.amount)} signés. {way_out}, ou modifiez le financement."

"""A bank statement that waits to be reconciled, with sure matches, a partial payment, a grant and a fee."""

from association.finance.bank.models import BankLine
from association.finance.bank.rules import Kind
from association.finance.models import Invoice
from cms.core.dated import today


def create_bank_statement():
    if BankLine.objects.exists():
        return
    lines = [("VIR SEPA SUBVENTION", 12_000)]
    for rank, invoice in enumerate(Invoice.objects.unpaid().order_by("-due_on", "pk")[:4]):
        label = f"VIR SEPA {invoice.customer_name.upper()}"
        lines.append(
            (f"{label} {invoice.number}", invoice.outstanding)
            if rank
            else (f"{label} ACOMPTE", round(invoice.outstanding / 2, 2))
        )
    BankLine.objects.bulk_create(
        BankLine(booked_on=today(), label=label, amount=amount, file_format="csv") for label, amount in lines
    )
    BankLine.objects.create(
        booked_on=today(), label="FRAIS DE TENUE DE COMPTE", amount=-9, kind=Kind.FEE.value, file_format="csv"
    )

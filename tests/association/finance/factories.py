"""Helpers that put invoices and payments in the ledger, through its services."""

from decimal import Decimal
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

from association.finance.bank.statement_import import import_statement
from association.finance.journal.fec import FEC_COLUMNS, iter_fec_rows
from association.finance.journal.models import JournalEntry
from association.finance.models import BankLine, FinanceSettings, Invoice, InvoiceLine
from association.finance.rules import Source
from association.finance.services.invoices import Customer, issue_invoice
from association.finance.services.payments import record_payment
from cms.core.dated import today
from cms.site.pages.models import NetworkSettings

IBAN = "FR76 3000 6000 0112 3456 7890 189"


def set_network_identity():
    network = NetworkSettings.load()
    network.siren = "732829320"
    network.address = "1 place de l’Exemple\n31000 Toulouse"
    network.save()


def set_finance_settings(**values):
    """Save the settings, with an IBAN unless another is given, and the identity that invoices print."""
    set_network_identity()
    FinanceSettings.objects.update_or_create(pk=FinanceSettings.load().pk, defaults={"iban": IBAN} | values)


def make_invoice(*prices, organisation=None, customer=None, **options):
    """Issue an invoice with one line per price (100 € by default), without sending it."""
    if customer is None:
        customer = Customer.from_organisation(organisation) if organisation else Customer("OPCO Santé")
    lines = [
        InvoiceLine(label=f"Place {rank}", total=Decimal(price))
        for rank, price in enumerate(prices or [100], 1)
    ]
    defaults = {"source": Source.TRAINING, "subject": "Annonce du diagnostic", "send": False}
    return issue_invoice(customer=customer, lines=lines, **defaults | options)


def pay(*invoices, amount=None, **options):
    """Record one payment for these invoices, by default of all that they owe, received today."""
    amount = (
        sum(reload_invoice(invoice).outstanding for invoice in invoices)
        if amount is None
        else Decimal(amount)
    )
    return record_payment(invoices=invoices, amount=amount, **{"received_on": today()} | options)


def make_statement(*lines, on=None):
    """Return a bank's CSV file of one day's transactions (today's by default), given as (label, amount)."""
    rows = [f"{on or today():%d/%m/%Y};{label};{amount}" for label, amount in lines]
    return "\r\n".join(["Date;Libellé;Montant", *rows]).encode("cp1252")


def make_archive(files):
    """Return a ZIP file of some contents, by name."""
    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def make_bank_line(label, amount, on=None):
    import_statement(content=make_statement((label, amount), on=on))
    return BankLine.objects.with_state().latest("pk")


def reload_invoice(invoice):
    """Return an invoice with its current balance."""
    return Invoice.objects.with_balance().get(pk=invoice.pk)


def read_fec(entries=None):
    """Return the rows of the FEC file of some entries, by default all, as dictionaries."""
    entries = JournalEntry.objects.exportable() if entries is None else entries
    return [dict(zip(FEC_COLUMNS, row, strict=True)) for row in iter_fec_rows(entries)]

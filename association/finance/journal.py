"""The accountant's journal: the ledger as balanced entries, in the columns of the FEC.

The entries are computed on request, and never stored. The columns are those of the « fichier des écritures
comptables » (Livre des procédures fiscales, art. A47 A-1), which French accounting programs import.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from zlib import crc32

from django.db.models import Q

from association.finance.models import FinanceSettings, Invoice, Payment, WriteOff
from association.finance.rules import compute_vat
from cms.core.cleaners import normalize_line
from cms.core.french import ZERO_EUROS

FEC_COLUMNS = (
    *("JournalCode", "JournalLib", "EcritureNum", "EcritureDate", "CompteNum", "CompteLib", "CompAuxNum"),
    *("CompAuxLib", "PieceRef", "PieceDate", "EcritureLib", "Debit", "Credit", "EcritureLet", "DateLet"),
    *("ValidDate", "Montantdevise", "Idevise"),
)
JOURNALS = {"VE": "Ventes", "BQ": "Banque", "OD": "Opérations diverses"}


@dataclass(frozen=True)
class JournalLine:
    """One line of an entry. `customer` is the customer's code, on the customers' account only."""

    account: str
    account_label: str
    debit: Decimal
    credit: Decimal
    customer: str


@dataclass(frozen=True)
class JournalEntry:
    """A balanced entry: the customer's account takes the opposite of all the other accounts.

    Attributes:
        credits: Euros by name of account (a `FinanceSettings` field, less "_account"). Debits are negative.
    """

    journal: str
    on: date
    document: Invoice | Payment
    label: str
    credits: dict[str, Decimal]

    def reverse(self, on: date) -> JournalEntry:
        """Return the entry that cancels this one on a later day, so that an exported period stays true."""
        credits = {name: -amount for name, amount in self.credits.items()}
        return replace(self, on=max(on, self.on), label=f"Annulation {self.label}", credits=credits)

    def iter_lines(self, settings: FinanceSettings) -> Iterator[JournalLine]:
        """Yield the debits, then the credits."""
        credits = {"customer": -sum(self.credits.values(), ZERO_EUROS)} | self.credits
        for name, amount in sorted(credits.items(), key=lambda item: item[1] > 0):
            if amount:
                label = str(settings._meta.get_field(f"{name}_account").verbose_name)
                yield JournalLine(
                    account=getattr(settings, f"{name}_account"),
                    account_label=label[0].upper() + label[1:],
                    debit=max(ZERO_EUROS, -amount),
                    credit=max(ZERO_EUROS, amount),
                    customer=get_customer_code(self.document) if name == "customer" else "",
                )


def get_customer_code(record: Invoice | Payment) -> str:
    """Return the number of a customer's auxiliary account: O12 (organisation), P34 (person) or N… (name)."""
    kind, key = record.customer_key
    return f"{kind[0].upper()}{crc32(key.encode()) if isinstance(key, str) else key}"


def get_entries(start: date = date.min, end: date = date.max) -> list[JournalEntry]:
    """Return the entries from one day to another, both included, in order of date."""
    period = (start, end)
    entries = []
    for invoice in Invoice.objects.filter(issued_on__range=period).exclude(total=0):
        credits = {
            invoice.source: invoice.sign(invoice.total - invoice.vat),
            "vat": invoice.sign(invoice.vat),
        }
        entries.append(JournalEntry("VE", invoice.issued_on, invoice, str(invoice), credits))
    for payment in Payment.objects.filter(Q(received_on__range=period) | Q(cancelled_on__range=period)):
        entry = JournalEntry(
            "BQ", payment.received_on, payment, str(payment), {"bank": -payment.signed_amount}
        )
        entries += [entry, entry.reverse(payment.cancelled_on)] if payment.cancelled_on else [entry]
    losses = WriteOff.objects.filter(Q(written_off_on__range=period) | Q(reversed_on__range=period))
    for loss in losses.select_related("invoice"):
        # VAT on services is only owed on what is paid, so it is not part of the loss.
        vat = compute_vat([loss.amount], loss.invoice.vat_regime).vat
        credits = {"write_off": vat - loss.amount, "vat": -vat}
        entry = JournalEntry("OD", loss.written_off_on, loss.invoice, f"Perte {loss.invoice.number}", credits)
        entries += [entry, entry.reverse(loss.reversed_on)] if loss.reversed_on else [entry]
    return sorted(
        (entry for entry in entries if start <= entry.on <= end),
        key=lambda entry: (entry.on, list(JOURNALS).index(entry.journal), entry.document.number),
    )


def get_journal_lines(start: date = date.min, end: date = date.max) -> list[JournalLine]:
    """Return the lines of all the entries of a period."""
    settings = FinanceSettings.current()
    return [line for entry in get_entries(start, end) for line in entry.iter_lines(settings)]


def iter_fec_rows(entries: Iterable[JournalEntry]) -> Iterator[list[str | Decimal]]:
    """Yield the values of FEC_COLUMNS for each line of the entries, which are numbered from 1."""
    settings = FinanceSettings.current()
    for number, entry in enumerate(entries, 1):
        day, name = f"{entry.on:%Y%m%d}", normalize_line(entry.document.customer_name.replace("|", " "))
        document_day = f"{getattr(entry.document, 'issued_on', entry.on):%Y%m%d}"
        for line in entry.iter_lines(settings):
            yield [
                *(entry.journal, JOURNALS[entry.journal], str(number), day, line.account, line.account_label),
                *(line.customer, line.customer and name, entry.document.number, document_day),
                *(f"{entry.label} {name}", line.debit, line.credit, "", "", day, "", ""),
            ]

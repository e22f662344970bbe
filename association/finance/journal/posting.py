"""Services that write the entries of the journal, in the transaction of the operation that they record."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from decimal import Decimal
from zlib import crc32

from django.db import transaction
from django.db.models import Sum

from association.finance.journal.models import FinancialYear, Journal, JournalEntry, JournalLine
from association.finance.models import FinanceSettings, Invoice, NumberSeries, Payment, WriteOff
from association.finance.querysets import round_sum
from association.finance.rules import Series, Source, compute_vat
from association.finance.services.numbering import take_number
from cms.core.dated import today
from cms.core.french import ZERO_EUROS

#: A payment is posted to the bank, or to the account of deposits if it is only part of a statement's line.
CASH_ROLES = ("bank", "deposit")
#: The accounts on which some means of payment wait until their money is taken to the bank.
HOLDING_ROLES: dict[str, str] = {Payment.Means.HELLOASSO: "card", Payment.Means.CASH: "cash"}


def lock_journal() -> None:
    """Make other postings, exports and closings wait until the transaction ends. The lock is a spare row."""
    NumberSeries.objects.select_for_update().get_or_create(prefix=Series.ENTRY.value, year=0)


def get_booking_date(on: date) -> date:
    """Return a day or, if its year is closed, the first open day (Plan comptable général, art. 921-4)."""
    return max(on, date(FinancialYear.get_last_closed() + 1, 1, 1))


@transaction.atomic
def post_entry(
    *, journal: str, on: date, reference: str, label: str, debits: Mapping[str, Decimal]
) -> JournalEntry:
    """Post an entry that concerns no customer, such as a bank fee. `reverse_entry()` cancels it.

    Args:
        on: The day of the operation. If its year is closed, the entry goes to the open year.
        reference: The supporting document (`PieceRef`), in at most 40 characters.
        debits: Euros by `FinanceSettings` field, less "_account". Credits are negative, and the sum is zero:
            `{"bank_fee": fee, "bank": -fee}`.
    """
    entry = JournalEntry(journal=journal, dated_on=on, reference=reference, label=label)
    return _save(entry, _lines(debits))


@transaction.atomic
def reverse_entry(
    *,
    entry: JournalEntry,
    on: date | None = None,
    history_journal: str = Journal.HISTORY,
    cash_role: str = "",
) -> JournalEntry | None:
    """Post the opposite of an entry, on the same accounts, and return it. A second call posts nothing more.

    Args:
        on: It defaults to today, and is never before the entry.
        history_journal: Where the opposite of imported history goes. The accountant never receives HI.
        cash_role: One of `CASH_ROLES`, to put on that account what the entry has on either. An entry that
            only moves money between the two then has no opposite.
    """
    lock_journal()
    if existing := JournalEntry.objects.filter(reversed_entry=entry).first():
        return existing
    reversal = JournalEntry(
        journal=history_journal if entry.journal == Journal.HISTORY else entry.journal,
        dated_on=max(on or today(), entry.booked_on),
        reference=entry.reference,
        label=f"Annulation {entry.label}",
        reversed_entry=entry,
    )
    lines = [line.copy(-line.amount) for line in entry.lines.all()]
    if cash_role:
        lines = _gather_cash(lines, cash_role)
    return _save(reversal, lines) if lines else None


def _gather_cash(lines: list[JournalLine], role: str) -> list[JournalLine]:
    """Replace the lines of `CASH_ROLES` with their total on one of them. An account in use is kept."""
    others = [line for line in lines if line.role not in CASH_ROLES]
    total = sum((line.amount for line in lines if line.role in CASH_ROLES), ZERO_EUROS)
    if not total:
        return others
    kept = [line.copy(total) for line in lines if line.role == role]
    return others + (kept or _lines({role: total}))


def reverse_documents(
    numbers: Iterable[str],
    on: date,
    history_journal: str = Journal.HISTORY,
    cash_role: str = "bank",
    **filters: object,
) -> None:
    """Reverse the entries of some documents that still stand. `date.min` keeps their days.

    Money that went through the account of deposits is in the bank by now, and by default is taken from there.
    """
    for entry in JournalEntry.objects.standing().filter(reference__in=numbers, **filters):
        reverse_entry(entry=entry, on=on, history_journal=history_journal, cash_role=cash_role)


def post_invoice(invoice: Invoice) -> None:
    """Post an invoice or a credit note. Its income goes to the account of its `income_role`.

    Income of a later year waits on the account of deferred income, which a second entry empties on the first
    day of that year. A credit note follows its invoice.
    """
    if not invoice.total:
        return
    original = invoice.corrected_invoice
    income_year = get_booked_income_year(original) if original else invoice.income_year
    is_deferred = not invoice.is_imported and (income_year or 0) > get_booking_date(invoice.issued_on).year
    net = invoice.sign(invoice.total - invoice.vat)
    vat = invoice.sign(invoice.vat)
    income_role = "deferred_income" if is_deferred else invoice.income_role
    lines = _lines({income_role: -net, "vat": -vat})
    label = f"{invoice} ({invoice.subject})" if invoice.source == Source.DUES else str(invoice)
    journal = Journal.HISTORY if invoice.is_imported else Journal.SALES
    lines.append(_customer_line(invoice.corrected_invoice or invoice, net + vat))
    _post_for(invoice, journal, invoice.issued_on, label, lines)
    if income_year and is_deferred:
        lines = _lines({"deferred_income": net, invoice.income_role: -net})
        _post_for(invoice, Journal.OTHER, date(income_year, 1, 1), f"Produit de l’exercice {label}", lines)


def get_booked_income_year(invoice: Invoice) -> int | None:
    """Return the year in which the journal counts a document's income, or None if it counts none."""
    lines = JournalLine.objects.filter(entry__reference=invoice.number, role=invoice.income_role)
    sums = lines.values_list("entry__booked_on__year").annotate(sum=round_sum(Sum("amount"))).order_by()
    return next((year for year, amount in sums if amount), None)


def post_income_move(invoice: Invoice, from_year: int, to_year: int) -> None:
    """Post that a document's income belongs to another open year. It goes through deferred income."""
    net = invoice.sign(invoice.total - invoice.vat)
    deferred = net if to_year > from_year else -net
    first_year, last_year = sorted((from_year, to_year))
    day = min(max(today(), date(first_year, 1, 1)), date(first_year, 12, 31))
    label = f"Changement d’exercice {invoice}"
    for on, amount in ((day, deferred), (date(last_year, 1, 1), -deferred)):
        lines = _lines({invoice.income_role: amount, "deferred_income": -amount})
        _post_for(invoice, Journal.OTHER, on, label, lines)


def post_payment(payment: Payment, is_history: bool = False, cash_role: str = "bank") -> None:
    """Post a new payment, with one line for each invoice that it settles, or a refund."""
    shares = {row.invoice: -row.amount for row in payment.allocations.select_related("invoice")}
    role = HOLDING_ROLES.get(payment.means, cash_role)
    lines = _lines({role: payment.signed_amount})
    lines += _spread_lines(payment, shares, -payment.signed_amount)
    journal = Journal.HISTORY if is_history else Journal.BANK
    _post_for(payment, journal, payment.received_on, str(payment), lines)


def post_reallocation(payment: Payment, changes: Mapping[Invoice, Decimal], on: date) -> None:
    """Post a move between a payment's credit and its invoices. `changes` is what each invoice gains."""
    shares = {invoice: -gain for invoice, gain in changes.items()}
    lines = _spread_lines(payment, shares, ZERO_EUROS)
    if lines:
        _post_for(payment, Journal.OTHER, max(on, payment.received_on), f"Affectation {payment}", lines)


def post_refund_transfer(refund: Payment, returned: Payment, payment: Payment) -> None:
    """Post that a new payment covers a refund that was made out of a payment cancelled since."""
    lines = [_customer_line(payment, refund.amount), _customer_line(returned, -refund.amount)]
    _post_for(refund, Journal.OTHER, today(), f"Affectation {refund}", lines)


def post_write_off(loss: WriteOff) -> None:
    """Post a loss. VAT on services is only owed on what is paid, so it is not part of it."""
    invoice = loss.invoice
    vat = compute_vat([loss.amount], invoice.vat_regime).vat
    lines = _lines({"write_off": loss.amount - vat, "vat": vat})
    lines.append(_customer_line(invoice, -loss.amount))
    _post_for(invoice, Journal.OTHER, loss.written_off_on, f"Perte {invoice.number}", lines)


def get_customer_code(record: Invoice | Payment) -> str:
    """Return the number of a customer's auxiliary account: O12 (organisation), P34 (person) or N… (name)."""
    kind, key = record.customer_key
    initial = kind[0].upper()
    number = crc32(key.encode()) if isinstance(key, str) else key
    return f"{initial}{number}"


def _lines(debits: Mapping[str, Decimal]) -> list[JournalLine]:
    settings = FinanceSettings.current()
    lines = []
    for role, amount in debits.items():
        if amount:
            label = str(getattr(FinanceSettings, f"{role}_account").field.verbose_name)
            account = getattr(settings, f"{role}_account")
            label = label[0].upper() + label[1:]
            lines.append(JournalLine(role=role, account=account, account_label=label, amount=amount))
    return lines


def _customer_line(item: Invoice | Payment, amount: Decimal) -> JournalLine:
    """Return a line on the account and code where an item was first posted, whatever was merged since."""
    if first := JournalLine.objects.filter(item=item.number).first():
        return first.copy(amount)
    [line] = _lines({"customer": amount})
    line.customer_code = get_customer_code(item)
    line.customer_name = item.customer_name
    line.item = item.number
    line.due_on = getattr(item, "due_on", None)
    return line


def _spread_lines(payment: Payment, shares: Mapping[Invoice, Decimal], total: Decimal) -> list[JournalLine]:
    """Return the lines of some invoices, and one on the payment's credit for the rest of a total."""
    lines = [_customer_line(invoice, amount) for invoice, amount in shares.items() if amount]
    rest = total - sum(shares.values())
    if rest:
        lines.append(_customer_line(payment.refunded_payment or payment, rest))
    return lines


def _post_for(
    record: Invoice | Payment, journal: str, on: date, label: str, lines: list[JournalLine]
) -> None:
    label = f"{label} {record.customer_name}"
    _save(JournalEntry(journal=journal, dated_on=on, reference=record.number, label=label), lines)


def _save(entry: JournalEntry, lines: list[JournalLine]) -> JournalEntry:
    if not lines or sum(line.amount for line in lines) != 0:
        raise ValueError(f"The entry of {entry.reference} is empty or does not balance.")
    lock_journal()
    entry.booked_on = get_booking_date(entry.dated_on)
    entry.validated_on = max(today(), entry.booked_on)
    if entry.journal != Journal.HISTORY:
        entry.number = take_number(Series.ENTRY, entry.booked_on)
    entry.save()
    for line in lines:
        line.entry = entry
    debits_first = sorted(lines, key=lambda line: line.amount < 0)
    JournalLine.objects.bulk_create(debits_first)
    return entry

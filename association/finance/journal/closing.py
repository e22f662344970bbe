"""The end of a year: debtors at a date, the export of new entries, the lock, and its removal."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Sum

from association.finance.journal.models import FinancialYear, JournalEntry, JournalExport, JournalLine
from association.finance.journal.posting import lock_journal
from association.finance.models import Invoice
from association.finance.querysets import round_sum
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import round_to_cents

if TYPE_CHECKING:
    from association.people.models import User

#: The ages of a debt, by the largest number of days that it may be overdue.
AGES = {0: "Non échu", 30: "1 à 30 jours", 90: "31 à 90 jours", 365: "91 jours à 1 an"}
AWAITS_DEPOSIT = "À déposer sur Chorus Pro"
OLDEST = "Plus d’un an"
OWED_REFUND = "Remboursement à récupérer"
CREDIT = "Trop-perçu ou avance"
ALL_AGES = (AWAITS_DEPOSIT, *AGES.values(), OLDEST, OWED_REFUND, CREDIT)


@dataclass(frozen=True)
class OpenItem:
    """An unpaid invoice, a refund owed back or, with a negative amount, money that settled nothing yet."""

    customer_name: str
    customer_code: str
    number: str
    due_on: date | None
    age: str
    amount: Decimal


def get_open_items(on: date) -> list[OpenItem]:
    """Return the customers' account as it stood at the end of a day, imported history included."""
    lines = JournalLine.objects.filter(role="customer", entry__booked_on__lte=on)
    columns = ("customer_name", "customer_code", "item", "due_on")
    sums = lines.values(*columns).annotate(balance=round_sum(Sum("amount"))).exclude(balance=0)
    rows = sums.order_by("customer_name", "item").values_list(*columns, "balance")
    moved_deadlines = _get_closing_deadlines(on)
    if moved_deadlines is None:
        moved_deadlines = _get_moved_deadlines(on)
    items = []
    for name, code, number, due_on, balance in rows:
        deadline = moved_deadlines.get(number, due_on)
        if balance < 0:
            age = CREDIT
        elif due_on is None:
            age = OWED_REFUND
        else:
            age = _get_age(deadline, on)
        items.append(OpenItem(name, code, number, deadline, age, round_to_cents(balance)))
    return items


def _get_moved_deadlines(on: date) -> dict[str, date | None]:
    """Return, by number, the deadlines that differ from the printed date, of the invoices issued by a day."""
    invoices = Invoice.objects.filter(issued_on__lte=on).with_balance().order_by()
    rows = invoices.values_list("number", "due_on", "deadline")
    return {number: deadline for number, due_on, deadline in rows if deadline != due_on}


def _get_closing_deadlines(on: date) -> dict[str, date | None] | None:
    """Return `_get_moved_deadlines()` as it was when a day's year was closed, or None if the year is open."""
    closed = FinancialYear.objects.filter(year__gte=on.year).exclude(closed_on=None).order_by("year").first()
    if closed is None:
        return None
    days = closed.moved_deadlines
    return {number: date.fromisoformat(day) if day else None for number, day in days.items()}


def _get_age(due_on: date | None, on: date) -> str:
    if due_on is None:
        return AWAITS_DEPOSIT
    days_overdue = (on - due_on).days
    for max_days, age in AGES.items():
        if days_overdue <= max_days:
            return age
    return OLDEST


def get_working_year(on: date | None = None, until_month: int = 1) -> int:
    """Return the year on which screens open: last year if it had operations and is not closed, else this one.

    Args:
        until_month: After this month it is this year, because some networks never close.
    """
    on = on or today()
    is_closing = (
        on.month <= until_month
        and FinancialYear.get_last_closed() < on.year - 1
        and JournalEntry.objects.filter(booked_on__year=on.year - 1).exists()
    )
    return on.year - 1 if is_closing else on.year


def get_export_day(on: date | None = None) -> date:
    """Return the day to export up to: today or, in January, the end of last year until it is exported."""
    on = on or today()
    year_end = date(on.year - 1, 12, 31)
    if on.month == 1 and JournalEntry.objects.to_export(year_end).exists():
        return year_end
    return on


@transaction.atomic
def export_new_entries(*, until: date, user: User | None = None) -> list[JournalExport]:
    """Gather the entries up to a day that no export has taken, in one export a year, as programs import them.

    Raises:
        BusinessRuleError: There is no such entry.
    """
    lock_journal()
    entries = JournalEntry.objects.to_export(until)
    exports = []
    for first_day in entries.dates("booked_on", "year"):
        export = JournalExport.objects.create()
        exports.append(export)
        entries.filter(booked_on__year=first_day.year).update(export=export)
        audit.record(export, "finance.export", user=user)
    if not exports:
        raise BusinessRuleError("Toutes les écritures ont déjà été exportées jusqu’à cette date.")
    return exports


@transaction.atomic
def close_year(*, year: int, user: User | None = None) -> FinancialYear:
    """Lock a year and all the earlier ones. What is then dated in them is booked in the next year.

    Raises:
        BusinessRuleError: The year is not over, or is already closed.
    """
    lock_journal()
    check_closable(year)
    values = {"closed_on": today(), "moved_deadlines": _get_moved_deadlines(date(year, 12, 31))}
    closed, _ = FinancialYear.objects.update_or_create(year=year, defaults=values)
    audit.record(closed, "finance.close_year", user=user)
    return closed


@transaction.atomic
def reopen_year(*, year: int, reason: str, user: User | None = None) -> FinancialYear:
    """Undo the latest closing. The entries that it sent to the next year stay there.

    Raises:
        BusinessRuleError: It is not the latest closed year.
    """
    lock_journal()
    check_reopenable(year)
    reopened = FinancialYear.objects.get(year=year)
    reopened.closed_on = None
    reopened.save()
    audit.record(reopened, "finance.reopen_year", user=user, changes={"reason": [None, reason]})
    return reopened


def check_closable(year: int) -> None:
    """Raise BusinessRuleError if a year is not over, or is already closed."""
    if year >= today().year:
        raise BusinessRuleError(f"L’exercice {year} n’est pas terminé.")
    if year <= FinancialYear.get_last_closed():
        raise BusinessRuleError(f"L’exercice {year} est déjà clôturé.")


def check_reopenable(year: int) -> None:
    """Raise BusinessRuleError unless a year is the latest closed one."""
    if year != FinancialYear.get_last_closed():
        raise BusinessRuleError("Seul le dernier exercice clôturé peut être rouvert.")

"""The service that checks a bank statement and stores its new lines."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import astuple, dataclass, replace
from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from django.db import transaction

from association.finance.bank import duplicates, returns, rules
from association.finance.bank.models import BankLine
from association.finance.bank.rules import Kind, Transaction
from association.finance.bank.services import get_origins, get_refunds
from association.finance.bank.statements.base import Statement, join_statements
from association.finance.bank.statements.reading import read_statements
from association.finance.models import FinanceSettings, Invoice
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.people.models import User

#: The dates that raise no question: last year's in spring, and those that a bank books over a weekend.
MAX_AGE = timedelta(days=550)
MAX_ADVANCE = timedelta(days=4)


@dataclass(frozen=True)
class ImportCounts:
    """The number of lines of a statement, by what became of them.

    Attributes:
        new: New credits.
        known: Lines already imported.
        debits: Ordinary debits, which are left out.
        returns: New debits that may undo a payment.
        fees: New debits that look like the bank's fees.
        doubtful: New lines, of any kind, that may repeat a stored one.
        unbooked: Pending and cancelled lines, which are left out.
    """

    new: int = 0
    known: int = 0
    debits: int = 0
    returns: int = 0
    fees: int = 0
    unbooked: int = 0
    doubtful: int = 0


@dataclass(frozen=True)
class ExaminedStatement:
    """The statements of a file, and the French sentences that a person must read before their import."""

    parts: list[Statement]
    doubts: list[str]

    @property
    def statement(self) -> Statement:
        return join_statements(self.parts)


def examine_statement(content: bytes, columns: Mapping[str, Any] | None = None) -> ExaminedStatement:
    """Read a statement, and check its lines, its columns, its account and its dates.

    If it covers the network's account and others, only the lines of the first are kept.

    Raises:
        BusinessRuleError: The file is not a statement, or has no transaction.
    """
    parts = read_statements(content, columns)
    statement = join_statements(parts)
    iban = FinanceSettings.current().iban
    doubts = statement.problems[:10]
    if len(statement.problems) > len(doubts):
        doubts.append(f"En tout, {len(statement.problems)} lignes sont illisibles.")
    doubts += statement.gaps[:10]
    if statement.layout and statement.layout.is_guessed:
        doubts.append("Les colonnes de ce fichier n’ont pas été reconnues : vérifiez celles proposées.")
    is_empty = not statement.transactions and not statement.pending_count
    may_have_wrong_columns = statement.layout is not None and bool(doubts or columns)
    if is_empty and not may_have_wrong_columns:
        raise BusinessRuleError(" ".join(doubts[:3]) or "Ce relevé ne contient aucune opération.")
    accounts = {line.account for line in statement.transactions if line.account}
    others = {account for account in accounts if not rules.is_same_account(account, iban)}
    names = ", ".join(account[:40] for account in sorted(others)[:5])
    if others and others != accounts:
        for part in parts:
            part.transactions = [line for line in part.transactions if line.account not in others]
        doubts.append(f"Les opérations des autres comptes de ce fichier sont laissées de côté : {names}.")
    elif others and (iban or len(others) > 1):
        doubts.append(f"Ce relevé concerne {names}, et l’IBAN du réseau est {iban or 'à renseigner'}.")
    days = [line.booked_on for part in parts for line in part.transactions]
    if days and (min(days) < today() - MAX_AGE or max(days) > today() + MAX_ADVANCE):
        doubts.append(f"Ses dates sont inattendues : du {min(days):%d/%m/%Y} au {max(days):%d/%m/%Y}.")
    return ExaminedStatement(parts, doubts)


def import_statement(
    *,
    content: bytes,
    columns: Mapping[str, Any] | None = None,
    is_confirmed: bool = False,
    user: User | None = None,
) -> ImportCounts:
    """Store the credits, returns and fees of a statement that no earlier one had. No payment is changed.

    Args:
        columns: For a table, the fields of `CsvLayout` that a person chose.
        is_confirmed: Whether a person has read the doubts of `examine_statement()`.

    Raises:
        BusinessRuleError: The file is not a statement, or its doubts are not confirmed. Nothing is stored.
    """
    examined = examine_statement(content, columns)
    if examined.doubts and not is_confirmed:
        raise BusinessRuleError(" ".join(examined.doubts))
    # The oldest come first, because a debit is known to be a return by the credit that it mirrors.
    parts = sorted(examined.parts, key=_get_first_day)
    with transaction.atomic():
        # The row of the settings serves as a lock, so that two uploads cannot both find a line new.
        lock_record(FinanceSettings.load())
        counts = [astuple(_import_part(part, user)) for part in parts]
    return ImportCounts(*map(sum, zip(*counts, strict=True)))


def _get_first_day(statement: Statement) -> date:
    return min((line.booked_on for line in statement.transactions), default=date.min)


def _import_part(statement: Statement, user: User | None) -> ImportCounts:
    lines = [line for line in statement.transactions if line.amount]
    if not lines:
        return ImportCounts(unbooked=statement.pending_count)
    days = [line.booked_on for line in lines]
    margin = timedelta(days=returns.MAX_CANCELLATION_GAP_DAYS)
    stored = list(BankLine.objects.filter(booked_on__range=(min(days) - margin, max(days) + margin)))
    booked = [line for line in lines if not line.is_cancelled]
    booked += returns.undo_cancelled(lines, [row.as_transaction() for row in stored])
    new = rules.get_new_transactions(
        booked,
        [row.as_transaction() for row in stored if row.file_format == statement.file_format],
        [row.as_transaction() for row in stored if row.file_format != statement.file_format],
    )
    credits = [replace(line, kind=returns.get_kind(line)) for line in new if line.amount > 0]
    known = list((Counter(booked) - Counter(new)).elements())
    earlier = {row.pk: row.as_transaction() for row in stored}
    # The credits come first, because a debit of this file may mirror one.
    originals = duplicates.find_possible_originals(credits, known, earlier)
    rows = _store(credits, originals, statement.file_format, user)
    debits = _classify([line for line in new if line.amount < 0])
    kept_debits = [line for line in debits if line.kind]
    originals = duplicates.find_possible_originals(kept_debits, known, earlier)
    rows += _store(kept_debits, originals, statement.file_format, user)
    kinds = [line.kind for line in debits]
    return ImportCounts(
        new=len(credits),
        known=len(known),
        debits=kinds.count(Kind.ORDINARY),
        returns=kinds.count(Kind.RETURN),
        fees=kinds.count(Kind.FEE),
        unbooked=statement.pending_count + len(lines) - len(booked),
        doubtful=len([row for row in rows if row.possible_original_id]),
    )


def _classify(debits: Sequence[Transaction]) -> list[Transaction]:
    quoted = {number for line in debits for number in rules.find_invoice_numbers(line.label)}
    numbers = set(Invoice.objects.filter(number__in=quoted).values_list("number", flat=True))
    amounts = {-line.amount for line in debits}
    origins = get_origins(amount__in=amounts)
    refunds = get_refunds(amounts)
    classified = []
    for line in debits:
        refund = next((item for item in refunds if returns.is_own_refund(line, item)), None)
        if refund:
            refunds.remove(refund)  # It explains one debit only.
            kind = Kind.ORDINARY
        else:
            kind = returns.classify_debit(line, origins, numbers)
        classified.append(replace(line, kind=kind))
    return classified


def _store(
    lines: Sequence[Transaction], originals: Sequence[int | None], file_format: str, user: User | None
) -> list[BankLine]:
    rows = BankLine.objects.bulk_create(
        BankLine(
            booked_on=line.booked_on,
            amount=line.amount,
            label=line.label,
            kind=line.kind.value,
            file_format=file_format,
            possible_original_id=original,
        )
        for line, original in zip(lines, originals, strict=True)
    )
    audit.record_all(rows, "finance.import_statement", user=user)
    return rows

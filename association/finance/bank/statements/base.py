"""What a reader returns, and the parsing of the values that all formats share."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from decimal import Decimal

from association.finance.bank.rules import MAX_LABEL_LENGTH, Transaction
from cms.core.cleaners import normalize_line
from cms.core.errors import BusinessRuleError
from cms.core.french import euros

#: Three digits after the separator are refused: « 1.000 » may be one euro or a thousand.
AMOUNT_PATTERN = re.compile(r"([+-]?\d{1,9})(?:[.,](\d{1,2})(?:(?<=\d\d)00+)?)?")
#: In OFX and CAMT the separator is always the decimal one, and any number of zeros may pad the amount.
DECIMAL_PATTERN = re.compile(r"([+-]?)0*(\d{1,9}|(?=[.,]\d))(?:[.,](\d{0,2})0*)?")
NO_LABEL = "Sans libellé"
UNKNOWN_FORMAT_MESSAGE = (
    "Ce fichier n’est pas un relevé lisible. Sur le site de votre banque, téléchargez les opérations au "
    "format CSV, Excel (.xlsx), OFX, CAMT ou CFONB 120."
)
DAMAGED_MESSAGE = "Ce relevé est incomplet ou endommagé : téléchargez-le de nouveau."


@dataclass(frozen=True)
class CsvLayout:
    """The indexes of the columns of a table. `amount` holds signed amounts, or only the credits.

    Attributes:
        direction: The column that says « D » or « C » when the amounts have no sign.
        balance: The column of the balance after each transaction.
        start: The index of the first row of transactions.
        min_cells: The number of cells under which a row is a balance.
        is_guessed: Whether the headings were not recognised, so that a person must check the columns.
    """

    day: int
    amount: int
    labels: list[int]
    debit: int | None = None
    direction: int | None = None
    status: int | None = None
    currency: int | None = None
    account: int | None = None
    balance: int | None = None
    start: int = 0
    min_cells: int = 0
    is_guessed: bool = False


@dataclass
class Statement:
    """What was read in a file, or in one worksheet.

    Attributes:
        file_format: A name that two files share only if they word their labels in the same way.
        transactions: Those that are booked or cancelled.
        pending_count: The number of those that are not booked yet. A later statement will have them.
        problems: One French sentence for each line that could not be read.
        gaps: One French sentence for each account whose transactions do not lead to its closing balance.
        layout: The columns that were read, in a table.
        columns: The heading and a sample value of each column, in a table.
    """

    file_format: str
    transactions: list[Transaction] = field(default_factory=list)
    pending_count: int = 0
    problems: list[str] = field(default_factory=list)
    gaps: list[str] = field(default_factory=list)
    layout: CsvLayout | None = None
    columns: list[str] = field(default_factory=list)

    def name_problems(self, place: str) -> None:
        """Start each problem with the name of the file or the worksheet."""
        self.problems = [f"{place}. {problem}" for problem in self.problems]
        self.gaps = [f"{place}. {gap}" for gap in self.gaps]

    def check_balances(self, opening: Decimal, transactions: Sequence[Transaction], closing: Decimal) -> None:
        """Note a gap unless an account's transactions lead from its opening balance to its closing one."""
        expected = opening + sum(transaction.amount for transaction in transactions)
        if expected != closing:
            self.gaps.append(
                f"Le solde final est de {euros(closing)}, mais le solde initial et les opérations lues "
                f"donnent {euros(expected)} : il manque peut-être une opération."
            )

    @contextmanager
    def reading(self, place: str) -> Iterator[None]:
        """Note the refusal of one line under the name of its place, and go on."""
        try:
            yield
        except BusinessRuleError as error:
            self.problems.append(f"{place}. {error}")


def join_statements(statements: Sequence[Statement]) -> Statement:
    """Return several statements as one, to check them. Its columns are those most in need of a check."""
    tables = [statement for statement in statements if statement.layout]
    guessed = [table for table in tables if table.layout and table.layout.is_guessed]
    shown = [*guessed, *tables, *statements][0]
    return replace(
        shown,
        transactions=[line for statement in statements for line in statement.transactions],
        pending_count=sum(statement.pending_count for statement in statements),
        problems=[problem for statement in statements for problem in statement.problems],
        gaps=[gap for statement in statements for gap in statement.gaps],
    )


def parse_date(text: str, patterns: tuple[str, ...] = ("%d/%m/%Y", "%d/%m/%y", "%Y/%m/%d")) -> date:
    """Read a day, with or without a time. The month never comes first."""
    day = re.sub("[.-]", "/", re.split("[ T]", text)[0])
    for pattern in patterns:
        with suppress(ValueError):
            parsed = datetime.strptime(day, pattern).date()  # noqa: DTZ007 (only a day)
            if parsed.year >= 2000:
                return parsed
    raise BusinessRuleError(f"La date « {text[:30]} » est illisible." if text else "La date manque.")


def parse_amount(text: str) -> Decimal:
    """Read an amount written for people: "1 250,00 €", "+1.250,00" or "1250.00"."""
    plain = re.sub(r"\s|€|EUR|\.(?=\d{3}.*,)|,(?=\d{3}.*\.)", "", text[:40].replace("\N{MINUS SIGN}", "-"))
    if not (match := AMOUNT_PATTERN.fullmatch(plain)):
        raise BusinessRuleError(f"Le montant « {text[:30]} » est illisible.")
    units, cents = match.groups(default="")
    return Decimal(f"{units}.{cents:0<2}")


def parse_decimal(text: str) -> Decimal:
    """Read an amount written for programs, such as "8.850". A fraction of a cent is refused."""
    if not (match := DECIMAL_PATTERN.fullmatch(text.replace(" ", ""))):
        raise BusinessRuleError(f"Le montant « {text[:30]} » est illisible.")
    sign, units, cents = match.groups(default="")
    return Decimal(f"{sign}0{units}.{cents:0<2}")


def check_currency(currency: str) -> None:
    if currency.strip().upper() not in ("", "EUR", "EURO", "EUROS", "€"):
        raise BusinessRuleError(f"Le montant est en {currency[:10]} : seuls les euros sont acceptés.")


def join_label(*texts: str) -> str:
    """Join the texts that describe a transaction, except those that another one repeats."""
    parts = list(dict.fromkeys(normalize_line(text) for text in texts[:100]))
    distinct = [part for part in parts if not any(part in other for other in parts if other != part)]
    return " ".join(distinct)[:MAX_LABEL_LENGTH] or NO_LABEL

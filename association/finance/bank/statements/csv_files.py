"""The reader of statements in CSV or XLSX, which each bank lays out in its own way."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal
from functools import partial
from itertools import zip_longest
from typing import Any

from association.finance.bank.rules import Transaction
from association.finance.bank.statements.balances import Step, check_steps
from association.finance.bank.statements.base import (
    NO_LABEL,
    UNKNOWN_FORMAT_MESSAGE,
    CsvLayout,
    Statement,
    check_currency,
    join_label,
    parse_amount,
    parse_date,
)
from cms.core.cleaners import fold_text
from cms.core.errors import BusinessRuleError, get_refusal
from cms.imports.cell_texts import cell_to_text
from cms.imports.csv_files import iter_csv_rows
from cms.imports.workbooks import read_tables

#: Banks describe the account above the table. The Crédit Agricole takes a dozen lines.
MAX_TITLE_LINES = 30
#: The headings of each column, without accents or spaces. The first pattern that matches a heading wins.
HEADINGS = {
    "day": ("date(de)?compta.*", "date(de?l?)?op.*", "date", "settlementdate.*", "date.*"),
    "amount": ("(montant)?credit(?!debit).*", "montant.*", "(total)?amount.*"),
    "debit": ("(montant)?debit(?!credit).*",),
    "direction": ("sens.*", "dc|cd|debitcredit|creditdebit"),
    "status": ("(statut|etat)(del?(operation|atransaction))?", "(transaction)?(status|state)"),
    "currency": ("devise", "(payment)?currency"),
    "account": ("ibanducompte|accountiban|accountnum(ber)?|numero(de|du)?compte",),
    "balance": ("solde.*", "(running|account)?balance"),
}
LABEL_HEADINGS = re.compile(
    "libelle|label|detail|reference|information|motif|contrepartie|counterparty|descri"
)
PENDING_PATTERN = re.compile("en cours|en attente|a venir|non compta|pending|processing|scheduled")
CANCELLED_PATTERN = re.compile("annul|rejet|refus|echou|echec|impay|retourn|cancel|declin|rever|fail|reject")
BOOKED_PATTERN = re.compile("$|execut|effectu|comptabilis|valid|termin|realis|regle|settled|complet|book")
BALANCE_PATTERN = re.compile(
    r"(ancien|nouveau) solde|solde$|solde (au|initial|final|precedent|crediteur|debiteur|en debut|en fin)\b"
)
#: An IBAN, or an account number of at least eleven characters, in the lines above the headings.
ACCOUNT_PATTERN = re.compile(r"\bFR\d\d(?: ?[\dA-Z]){23}\b|\b\d{6}[\dA-Z]{5,17}\b")
#: The Crédit Agricole lists the accounts one below the other, each under a title that gives its number.
ACCOUNT_TITLE_PATTERN = re.compile(r"\D+ n°\s?(\d{11})")


def read_csv(content: bytes, columns: Mapping[str, Any] | None = None) -> Statement:
    """Read a CSV file by its headings, or else by guessing. The columns that a person chose prevail."""
    rows = [[cell.strip() for cell in row] for row in iter_csv_rows(content, MAX_TITLE_LINES)]
    return _read_table("csv", rows, columns)


def read_xlsx(content: bytes, columns: Mapping[str, Any] | None = None) -> list[Statement]:
    """Read the worksheets of a checked workbook that have a statement's headings, or else guess the first.

    The Crédit Mutuel and the CIC write a summary, then one worksheet for each account.
    """
    tables = {
        worksheet.name: [list(map(_format_cell, row)) for row in worksheet.rows]
        for worksheet in read_tables(content)
    }
    recognised = [name for name, rows in tables.items() if _find_layout(rows)]
    statements = []
    for name in recognised or list(tables)[:1]:
        statement = _read_table("xlsx", tables[name], columns)
        if len(tables) > 1:
            statement.name_problems(f"Feuille « {name} »")
        statements.append(statement)
    return statements


def _format_cell(value: object) -> str:
    """Return the text of a cell. A computed amount, such as 0.30000000000000004, loses its noise."""
    return cell_to_text(round(value, 6) if isinstance(value, float) else value)


def _read_table(kind: str, rows: list[list[str]], columns: Mapping[str, Any] | None) -> Statement:
    detected = _find_layout(rows) or _guess_layout(rows)
    layout = replace(detected, **columns) if columns else detected
    file_format = kind if layout.labels == detected.labels else f"{kind}{layout.labels}"[:20]
    headings = rows[layout.start - 1] if layout.start else []
    sample = next(filter(any, rows[layout.start :]), [])
    names = [" : ".join(text[:30] for text in pair if text) for pair in zip_longest(headings, sample)]
    statement = Statement(file_format, layout=layout, columns=names)
    title = " ; ".join(cell for row in rows[: layout.start] for cell in row)
    account_match = ACCOUNT_PATTERN.search(title)
    account = account_match[0] if account_match else ""
    steps: dict[str, list[Step]] = defaultdict(list)
    for number, row in enumerate(rows[: layout.start], 1):
        steps[account].append(Step(number, None, _read_balance_row(layout, row)))
    for number, row in enumerate(rows[layout.start :], layout.start + 1):
        if row and not any(row[1:]) and (account_title := ACCOUNT_TITLE_PATTERN.fullmatch(row[0])):
            account = account_title[1]
        with statement.reading(f"Ligne {number}"):
            line = _read_row(statement, layout, row, account)
            if line is None:
                steps[account].append(Step(number, None, _read_balance_row(layout, row)))
            elif not line.is_cancelled:
                steps[line.account].append(Step(number, line, _read_balance(row, layout.balance)))
    for account_steps in steps.values():
        check_steps(statement, account_steps)
    return statement


def _get_cell(row: list[str], index: int | None) -> str:
    return row[index] if index is not None and index < len(row) else ""


def _read_balance(row: list[str], column: int | None) -> Decimal | None:
    """Return the euros in a cell, or None if the row has no amount there."""
    text = _get_cell(row, column)
    return parse_amount(text) if text and not get_refusal(parse_amount, text) else None


def _read_balance_row(layout: CsvLayout, row: list[str]) -> Decimal | None:
    """Return the balance that a row such as « Ancien solde » states, or None for any other row."""
    titles = [text for text in map(fold_text, row) if BALANCE_PATTERN.match(text)]
    if not titles:
        return None
    columns = (layout.balance, layout.amount, layout.debit)
    amounts = [amount for column in columns if (amount := _read_balance(row, column)) is not None]
    if not amounts:
        return None
    balance = next(filter(None, amounts), amounts[0])
    # The Caisse d'Épargne writes the title in place of the date, and a signed amount in either column.
    follows_columns = not BALANCE_PATTERN.match(fold_text(_get_cell(row, layout.day)))
    is_in_debit_column = follows_columns and bool(_read_balance(row, layout.debit))
    has_debit_mark = _get_cell(row, layout.direction).upper().startswith(("D", "-"))
    if is_in_debit_column or has_debit_mark or "debiteur" in titles[0]:
        return -abs(balance)
    return balance


def _read_row(statement: Statement, layout: CsvLayout, row: list[str], account: str) -> Transaction | None:
    """Add a row to the statement and return it, unless it is pending, a title, a balance or a total."""
    get = partial(_get_cell, row)
    day = get(layout.day)
    status = fold_text(get(layout.status))
    label = join_label(*map(get, layout.labels))
    if PENDING_PATTERN.match(status):
        statement.pending_count += 1
        return None
    is_cancelled = bool(CANCELLED_PATTERN.match(status))
    if is_cancelled and not day:  # It may have no date of settlement.
        day = next((cell for cell in row if not get_refusal(parse_date, cell)), "")
    if len(row) < layout.min_cells or BALANCE_PATTERN.match(fold_text(label)):
        return None
    if not day[:1].isdigit() and (
        label == NO_LABEL
        or not re.search(r"\d", get(layout.amount) + get(layout.debit))
        or re.search("solde|total", fold_text(" ".join(row)))
    ):
        return None
    if not (is_cancelled or BOOKED_PATTERN.match(status)):
        raise BusinessRuleError(f"Le statut « {get(layout.status)[:30]} » est inconnu.")
    check_currency(get(layout.currency))
    amount = _parse_signed_amount(get(layout.amount), get(layout.debit), get(layout.direction))
    account = get(layout.account) or account
    line = Transaction(parse_date(day), amount, label, account=account, is_cancelled=is_cancelled)
    statement.transactions.append(line)
    return line


def _parse_signed_amount(amount_cell: str, debit_cell: str, direction_cell: str) -> Decimal:
    """Return the euros of a row, negative for a debit. Only a row with a debit may leave its amount empty."""
    debit = abs(parse_amount(debit_cell or "0"))
    if debit_cell and not amount_cell:
        amount_cell = "0"
    amount = parse_amount(amount_cell)
    if amount and debit:
        raise BusinessRuleError("Elle a à la fois un débit et un crédit.")
    if direction_cell.upper().startswith(("D", "-")):
        return -abs(amount)
    return amount - debit


def _find_layout(rows: list[list[str]]) -> CsvLayout | None:
    for index, row in enumerate(rows[:MAX_TITLE_LINES]):
        headings = [re.sub("[^a-z]", "", fold_text(cell)) for cell in row]
        found: dict[str, Any] = {name: _find_column(headings, HEADINGS[name]) for name in HEADINGS}
        labels = [column for column, heading in enumerate(headings) if LABEL_HEADINGS.search(heading)]
        if found["day"] is not None and found["amount"] is not None and labels:
            return CsvLayout(**found, labels=labels, start=index + 1)
    # The LCL writes no headings: date, amount, kind of transaction, cheque number, then two labels.
    if any(len(row) > 4 and re.fullmatch(r"\d\d/\d\d/\d{4};-?[\d,]+", ";".join(row[:2])) for row in rows[:2]):
        is_lcl = not any(re.fullmatch(r"-?[\d ]+,\d\d", cell) for row in rows for cell in row[2:])
        return CsvLayout(day=0, amount=1, labels=[2, 4, 5], min_cells=5) if is_lcl else None
    return None


def _guess_layout(rows: list[list[str]]) -> CsvLayout:
    """Propose the columns of the first row that has a date and an amount."""
    for index, row in enumerate(rows[:MAX_TITLE_LINES]):
        days = [column for column, cell in enumerate(row) if not get_refusal(parse_date, cell)]
        amounts = [column for column, cell in enumerate(row) if not get_refusal(parse_amount, cell)]
        if days and amounts:
            amount = max(amounts, key=lambda column: not row[column].isdigit())
            labels = [column for column, cell in enumerate(row) if cell and column not in days + amounts]
            return CsvLayout(days[0], amount, labels, start=index, is_guessed=True)
    raise BusinessRuleError(UNKNOWN_FORMAT_MESSAGE)


def _find_column(headings: list[str], patterns: tuple[str, ...]) -> int | None:
    for pattern in patterns:
        for index, heading in enumerate(headings):
            if re.fullmatch(pattern, heading):
                return index
    return None

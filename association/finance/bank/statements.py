"""Readers of bank statements: the CSV files of French banks, OFX, and ISO 20022 CAMT.053."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal

from association.finance.bank.rules import MAX_LABEL_LENGTH, Transaction
from cms.core.cleaners import fold_text, normalize_line
from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import PUBLIC_UPLOAD_LIMITS, read_with_limits
from cms.imports.csv_files import iter_csv_rows
from cms.imports.file_validation import MAX_BYTES

#: Banks describe the account above the table. The Crédit Agricole takes a dozen lines.
MAX_TITLE_LINES = 30
#: The headings of each column, without accents or spaces. The first pattern that matches a heading wins.
DATE_HEADINGS = ("date(de)?compta.*", "date(de?l?)?op.*", "date", "settlementdate.*", "date.*")
CREDIT_HEADINGS = ("(montant)?credit.*",)
DEBIT_HEADINGS = ("(montant)?debit.*",)
AMOUNT_HEADINGS = ("montant.*", "(total)?amount.*")
LABEL_HEADINGS = re.compile(
    "libelle|label|detail|reference|information|motif|contrepartie|counterparty|descri"
)
#: Three digits after the separator are refused: « 1.000 » may be one euro or a thousand.
AMOUNT_PATTERN = re.compile(r"([+-]?\d{1,9})(?:[.,](\d{1,2})(?:(?<=\d\d)00+)?)?")
UNKNOWN_FORMAT_MESSAGE = (
    "Ce fichier n’est pas un relevé lisible. Sur le site de votre banque, téléchargez les opérations au "
    "format OFX, CAMT.053 ou CSV (avec la date, le libellé et le montant)."
)
NO_LABEL = "Sans libellé"
DAMAGED_MESSAGE = "Ce relevé est incomplet ou endommagé : téléchargez-le de nouveau."


def read_statement(content: bytes) -> tuple[str, list[Transaction]]:
    """Return the format of a statement ("csv", "ofx" or "camt") and its transactions.

    Raises:
        BusinessRuleError: The file, or any one of its transactions, cannot be read.
    """
    if len(content) > MAX_BYTES:
        raise BusinessRuleError("Ce relevé dépasse 5 Mo : téléchargez une période plus courte.")
    start = content[:4096].upper()
    if start.startswith((b"%PDF", b"PK", b"\xd0\xcf")):
        raise BusinessRuleError(UNKNOWN_FORMAT_MESSAGE)
    file_format = "ofx" if b"<OFX>" in start else "camt" if b"XSD:CAMT.05" in start else "csv"
    read = {"ofx": _read_ofx, "camt": _read_camt, "csv": _read_csv}[file_format]
    transactions = read_with_limits(PUBLIC_UPLOAD_LIMITS, lambda: list(read(content)))
    if not transactions:
        raise BusinessRuleError("Ce relevé ne contient aucune opération.")
    return file_format, transactions


def _read_ofx(content: bytes) -> Iterator[Transaction]:
    import bankfile

    statement = bankfile.parse_bytes(content)
    problems = {warning.field for warning in statement.warnings}
    if "STMTRS" in problems:
        raise BusinessRuleError("Ce fichier contient plusieurs comptes : téléchargez un relevé par compte.")
    if "STMTTRN" in problems or b"</OFX>" not in content.upper():
        raise BusinessRuleError(DAMAGED_MESSAGE)
    for entry in statement.transactions:
        _check_currency(entry.currency)
        label = _join(entry.counterparty_name, entry.purpose, entry.reference)
        yield Transaction(_parse_date(str(entry.date)), _parse_amount(f"{entry.amount.normalize():f}"), label)


def _read_camt(content: bytes) -> Iterator[Transaction]:
    from pycamt.parser import Camt053ParseError, Camt053Parser

    try:
        parser = Camt053Parser(content)
        entries = parser.get_transactions()
    except (SyntaxError, Camt053ParseError):
        raise BusinessRuleError(DAMAGED_MESSAGE) from None
    # The library gives the amount of the whole batch to each of its details that has none.
    booked = sum(_parse_amount(amount.text or "") for amount in parser.tree.iterfind(".//{*}Ntry/{*}Amt"))
    if sum(_parse_amount(entry["Amount"] or "") for entry in entries) != booked:
        raise BusinessRuleError(
            "Une remise groupée ne détaille pas ses montants : téléchargez ce relevé au format CSV ou OFX."
        )
    for entry in entries:
        if entry["Status"] in ("PDNG", "INFO", "FUTR"):  # It will be in a later statement, once it is booked.
            continue
        _check_currency(entry["Currency"])
        sign = "" if entry["CreditDebitIndicator"] == "CRDT" else "-"
        label = _join(
            entry.get("DebtorName"),
            entry.get("RemittanceInformationFull"),
            entry.get("RemittanceInformation"),
            entry.get("AdditionalRemittanceInformation"),
            entry.get("EndToEndId", "").replace("NOTPROVIDED", ""),
            entry["AdditionalEntryInformation"],
        )
        booked_on = _parse_date((entry["BookingDate"] or entry["ValueDate"] or "")[:10])
        yield Transaction(booked_on, _parse_amount(f"{sign}{entry['Amount'] or ''}"), label)


@dataclass(frozen=True)
class CsvLayout:
    """The indexes of the columns of a CSV file. `amount` holds signed amounts, or only the credits."""

    day: int
    amount: int
    labels: list[int]
    debit: int | None = None
    currency: int | None = None
    #: The column that says « D » or « C » when the amounts have no sign.
    direction: int | None = None
    has_headings: bool = True

    def read(self, row: list[str]) -> Transaction | None:
        """Return the transaction of a row, or None for a title, a balance or a total."""
        cells = dict(enumerate(row))
        day, amount, debit = (cells.get(index, "").strip() for index in (self.day, self.amount, self.debit))
        label = _join(*(cells.get(index) for index in self.labels))
        if not self.has_headings and len(row) < 5:  # The LCL writes its balances in four cells.
            return None
        if not day[:1].isdigit():
            if (
                amount
                and label != NO_LABEL
                and not re.search("solde|total|libell|label", fold_text(" ".join(row)))
            ):
                raise BusinessRuleError("La date de l’opération manque.")
            return None
        _check_currency(cells.get(self.currency))
        total = _parse_amount(amount or ("0" if debit else "")) - abs(_parse_amount(debit or "0"))
        if cells.get(self.direction, "").strip().upper().startswith("D"):
            total = -abs(total)
        return Transaction(_parse_date(day), total, label)


def _read_csv(content: bytes) -> Iterator[Transaction]:
    rows = list(iter_csv_rows(content, MAX_TITLE_LINES))
    start, layout = _find_layout(rows)
    for number, row in enumerate(rows[start:], start + 1):
        try:
            if transaction := layout.read(row):
                yield transaction
        except BusinessRuleError as error:
            raise BusinessRuleError(f"Ligne {number} du relevé. {error}") from None


def _find_layout(rows: list[list[str]]) -> tuple[int, CsvLayout]:
    """Return the index of the first row below the headings, and the columns."""
    for index, row in enumerate(rows[:MAX_TITLE_LINES]):
        headings = [re.sub("[^a-z]", "", fold_text(cell)) for cell in row]
        day = _find_column(headings, DATE_HEADINGS)
        amount = _find_column(headings, CREDIT_HEADINGS + AMOUNT_HEADINGS)
        labels = [column for column, heading in enumerate(headings) if LABEL_HEADINGS.search(heading)]
        if day is not None and amount is not None and labels:
            debit, currency = _find_column(headings, DEBIT_HEADINGS), _find_column(headings, ("devise",))
            return index + 1, CsvLayout(
                day, amount, labels, debit, currency, _find_column(headings, ("sens",))
            )
    # The LCL writes no headings: date, amount, kind of transaction, cheque number, then two labels.
    if any(len(row) > 4 and re.fullmatch(r"\d\d/\d\d/\d{4};-?[\d,]+", ";".join(row[:2])) for row in rows[:2]):
        return 0, CsvLayout(day=0, amount=1, labels=[2, 4, 5], has_headings=False)
    raise BusinessRuleError(UNKNOWN_FORMAT_MESSAGE)


def _find_column(headings: list[str], patterns: tuple[str, ...]) -> int | None:
    indexes = (
        index for pattern in patterns for index, text in enumerate(headings) if re.fullmatch(pattern, text)
    )
    return next(indexes, None)


def _parse_date(text: str) -> date:
    day = re.sub("[.-]", "/", re.split("[ T]", text)[0])
    for pattern in ("%d/%m/%Y", "%d/%m/%y", "%Y/%m/%d"):
        with suppress(ValueError):
            if (parsed := datetime.strptime(day, pattern).date()).year >= 2000:  # noqa: DTZ007 (only a day)
                return parsed
    raise BusinessRuleError(f"La date « {text[:30]} » est illisible.")


def _parse_amount(text: str) -> Decimal:
    """Read "1 250,00 €", "+1.250,00" or "1250.00"."""
    match = AMOUNT_PATTERN.fullmatch(re.sub(r"\s|€|EUR|\.(?=\d{3}.*,)|,(?=\d{3}.*\.)", "", text))
    if not match:
        raise BusinessRuleError(f"Le montant « {text[:30]} » est illisible.")
    return Decimal(f"{match[1]}.{match[2] or '':0<2}")


def _check_currency(currency: str | None) -> None:
    if currency and currency.strip().upper() not in ("EUR", "EURO", "EUROS", "€"):
        raise BusinessRuleError("Seuls les relevés en euros sont acceptés.")


def _join(*texts: str | None) -> str:
    """Join the texts that describe a transaction, except those that another one repeats."""
    parts = list(dict.fromkeys(normalize_line(text or "") for text in texts))
    distinct = [part for part in parts if not any(part in other for other in parts if other != part)]
    return " ".join(distinct)[:MAX_LABEL_LENGTH] or NO_LABEL

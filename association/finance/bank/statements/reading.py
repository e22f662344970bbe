"""The detection of a statement's format, and its reading in a limited subprocess."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from association.finance.bank.statements.base import UNKNOWN_FORMAT_MESSAGE, Statement
from association.finance.bank.statements.csv_files import read_csv
from association.finance.bank.statements.standards import read_camt, read_cfonb, read_ofx
from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import PUBLIC_UPLOAD_LIMITS, read_with_limits
from cms.imports.csv_files import decode_csv
from cms.imports.file_validation import MAX_BYTES

#: The record of the opening balance: "01", the bank's code, and the date at position 35.
CFONB_PATTERN = re.compile(r"\s*01\d{5}[^;,\t\n]{27}\d{6}")


def read_statement(content: bytes, columns: Mapping[str, Any] | None = None) -> Statement:
    """Read a statement of any format. A line that cannot be read is named in its `problems`.

    Args:
        columns: For a CSV file, the fields of `CsvLayout` that a person chose.

    Raises:
        BusinessRuleError: The file is too large, is cut short, or is not a statement.
    """
    if len(content) > MAX_BYTES:
        raise BusinessRuleError("Ce relevé dépasse 5 Mo : téléchargez une période plus courte.")
    if content.startswith((b"%PDF", b"PK\x03\x04", b"\xd0\xcf")):
        raise BusinessRuleError(UNKNOWN_FORMAT_MESSAGE)
    return read_with_limits(PUBLIC_UPLOAD_LIMITS, lambda: _read(content, columns))


def _read(content: bytes, columns: Mapping[str, Any] | None) -> Statement:
    text = decode_csv(content)
    if "<OFX>" in text[:4096].upper():
        return read_ofx(text)
    if message := re.search(r"xsd:(camt\.05[234])", text[:4096]):
        return read_camt(content, message[1])
    return read_cfonb(text) if CFONB_PATTERN.match(text) else read_csv(content, columns)

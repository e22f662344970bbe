"""A CSV reader that detects the encoding and the separator of the file."""

import csv
import re
from collections.abc import Iterator
from io import StringIO
from itertools import islice

from cms.core.errors import BusinessRuleError
from cms.documents.exports import unescape_formula
from cms.imports.file_validation import MAX_CELL_LENGTH, MAX_COLUMNS, too_many_columns_error

CANDIDATE_SEPARATORS = ";,\t|"
#: The "sep=" line that some programs add to tell Excel the separator. Excel does not display it.
SEPARATOR_LINE_PATTERN = re.compile(r'"?sep=([^\w\s"]|\t)"?\1*(?:\r\n|\r|\n)', re.IGNORECASE)
#: The non-ASCII characters of French. The legacy encoding that yields more of them is chosen.
FRENCH_CHARACTERS = "àâçèéêëîïôùûüœÀÂÇÈÉÊËÎÔŒ’«»° "


def iter_csv_rows(content: bytes, max_title_lines: int = 0) -> Iterator[list[str]]:
    """Yield the rows of a CSV file.

    Args:
        max_title_lines: How many lines may precede the headings. Used to detect the separator.

    Raises:
        BusinessRuleError: The file cannot be read.
    """
    text = decode_csv(content)
    if declared := SEPARATOR_LINE_PATTERN.match(text):
        text = text[declared.end() :]
    separator = declared[1] if declared else detect_separator(text, max_title_lines)
    reader = csv.reader(StringIO(text, newline=""), delimiter=separator, strict=True)
    number = 0
    while True:
        try:
            row = next(reader)
        except StopIteration:
            return
        except csv.Error as error:
            raise _build_parse_error(error, number + 1) from None
        number += 1
        if len(row) > 10 * MAX_COLUMNS:
            raise too_many_columns_error(len(row))
        yield [unescape_formula(cell) if cell[:1] == "'" else cell for cell in row]


def _build_parse_error(error: csv.Error, number: int) -> BusinessRuleError:
    if "field limit" in str(error):
        return BusinessRuleError(f"Ligne {number} : une cellule dépasse {MAX_CELL_LENGTH} caractères.")
    return BusinessRuleError(
        f"Ligne {number} : un guillemet est mal placé ou jamais refermé, la suite du fichier est illisible."
    )


def decode_csv(content: bytes) -> str:
    """Decode a CSV file by its byte order mark, or else detect UTF-16, UTF-8, Windows-1252 or Mac Roman."""
    for bom, encoding in ((b"\xef\xbb\xbf", "utf-8-sig"), (b"\xff\xfe", "utf-16"), (b"\xfe\xff", "utf-16")):
        if content.startswith(bom):
            return _reject_nulls(_decode_strictly(content, encoding))
    sample = content[:200]
    if sample.count(0) > len(sample) // 4:  # In UTF-16, every other byte of Latin text is null.
        is_little_endian = sample[1::2].count(0) > sample[::2].count(0)
        return _reject_nulls(_decode_strictly(content, "utf-16-le" if is_little_endian else "utf-16-be"))
    try:
        return _reject_nulls(content.decode("utf-8"))
    except UnicodeDecodeError:
        candidates = [content.decode(encoding, "replace") for encoding in ("cp1252", "mac_roman")]
        return _reject_nulls(max(candidates, key=lambda text: sum(map(text.count, FRENCH_CHARACTERS))))


def _decode_strictly(content: bytes, encoding: str) -> str:
    try:
        return content.decode(encoding)
    except UnicodeDecodeError:
        raise BusinessRuleError(
            "Les caractères de ce fichier sont illisibles : enregistrez-le en « CSV UTF-8 »."
        ) from None


def _reject_nulls(text: str) -> str:
    if "\x00" in text:
        line = text.count("\n", 0, text.index("\x00")) + 1
        raise BusinessRuleError(
            f"Ligne {line} : le fichier contient des caractères nuls. Ce n’est pas un CSV, ou il est "
            "endommagé."
        )
    return text


def detect_separator(text: str, max_title_lines: int = 0) -> str:
    """Return the most frequent separator outside quotes in the first non-empty lines, or ";" if none."""
    non_empty_lines = (line for line in text.splitlines() if line.strip(f"{CANDIDATE_SEPARATORS} \r"))
    unquoted = re.sub(r'"[^"]*"', "", "".join(islice(non_empty_lines, max_title_lines + 1)))
    best = max(CANDIDATE_SEPARATORS, key=unquoted.count)
    return best if unquoted.count(best) else ";"

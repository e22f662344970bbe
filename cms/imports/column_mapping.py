"""Mapping of the columns of an uploaded file to those of a format.

The file is then read as if it had the headings of the format.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from difflib import SequenceMatcher
from functools import lru_cache
from typing import TYPE_CHECKING

from cms.imports.columns import (
    ColumnMapping,
    ColumnMappingError,
    FileLabels,
    index_columns_by_heading,
    normalise_label,
)
from cms.imports.formats import ImportFormat, LineReader, all_formats
from cms.imports.printed_tables import is_title_or_total
from cms.imports.stored_answers import get_stored_answers
from cms.imports.widgets import stem_french_words

if TYPE_CHECKING:
    from cms.imports.reading import FileLine, ParsedTable


#: Two headings with a lower similarity score do not match.
MIN_HEADING_SIMILARITY = 0.75
#: No column is suggested for a longer heading, because comparing it would be slow.
MAX_HEADING_LENGTH = 100
#: The score of a stored answer. It outranks approximate matches, but not identical words.
STORED_ANSWER_SCORE = 0.995
#: The total number of characters that constant values may add to a file.
MAX_CONSTANTS_LENGTH = 10_000_000
#: A normalised heading that is empty, or the name that reading.py gives to a column without a heading.
UNTITLED_HEADING_PATTERN = re.compile(r"(?:colonne \d+)?")
YEAR_PATTERN = re.compile(r"(?<!\d)20\d\d(?!\d)")
#: A quantity. A long number, or one that starts with a zero, is a code such as a phone number.
QUANTITY_PATTERN = re.compile(r"-?(?:0|[1-9]\d{0,7}|[1-9]\d{0,2}(?:\s\d{3}){1,2})(?:[.,]\d+)?")
#: A column is numeric if this share of its filled cells are quantities. The others may say « env. 300 ».
MIN_NUMERIC_SHARE = 0.75


def find_numeric_headings(table: ParsedTable) -> list[str]:
    """Return the headings of the columns that hold quantities, judging by the first 200 lines."""
    numeric = []
    for heading in table.headings:
        cells = [cell for line in table.lines[:200] if (cell := line.cells.get(heading))]
        quantities = [cell for cell in cells if QUANTITY_PATTERN.fullmatch(cell)]
        if cells and len(quantities) >= MIN_NUMERIC_SHARE * len(cells):
            numeric.append(heading)
    return numeric


def get_heading_answer_key(import_format: ImportFormat, heading: str) -> str:
    """Return the key of the stored answer about a heading, such as « colonne:people/ville ».

    An untitled column has no key, because it may hold something else in the next file. Nor has a heading that
    names a year, because this year's column is last year's in the next file.
    """
    words = normalise_label(heading)
    is_passing = UNTITLED_HEADING_PATTERN.fullmatch(words) or YEAR_PATTERN.search(words)
    return "" if is_passing else f"colonne:{import_format.name}/{words}"


def get_stored_mapping(import_format: ImportFormat, headings: list[str]) -> dict[str, str]:
    """Return file heading → format column ("" to skip it), from the answers given for earlier files.

    The result is empty if those answers would give two columns the same heading.
    """
    headings_by_key = {get_heading_answer_key(import_format, heading): heading for heading in headings}
    mapping = {headings_by_key[key]: answer for key, answer in get_stored_answers(headings_by_key).items()}
    mapped_headings = {get_mapped_heading(heading, mapping) for heading in headings}
    return mapping if len(mapped_headings) == len(headings) else {}


def get_first_mapping(
    import_format: ImportFormat, labels: FileLabels, lines: Sequence[FileLine]
) -> ColumnMapping:
    """Return how a file is read before any question: by earlier answers, else as its format recognises it."""
    stored = get_stored_mapping(import_format, labels.headings)
    recognised = import_format.recognise_columns(labels, lines)
    taken = {*filter(None, stored.values()), *labels.headings}
    columns = {heading: name for heading, name in recognised.columns.items() if name not in taken}
    filled = {name: cell for name, cell in recognised.filled.items() if name not in taken}
    return ColumnMapping(columns | stored, filled)


def get_mapped_heading(heading: str, mapping: Mapping[str, str]) -> str:
    """Return the heading under which a column is read, given file heading → format column or ""."""
    return mapping.get(heading, heading) or f"{heading} (ignorée)"


def apply_column_mapping(
    table: ParsedTable, mapping: Mapping[str, str], filled: dict[str, str]
) -> ParsedTable:
    """Return the table with its headings mapped and its constant columns added.

    Args:
        filled: Format column → constant value for all lines.

    Raises:
        ColumnMappingError: The constant values would add too much text.
    """
    if not mapping and not filled:
        return table
    if len(table.lines) * sum(map(len, filled.values())) > MAX_CONSTANTS_LENGTH:
        raise ColumnMappingError(
            "Les valeurs données à toutes les lignes sont trop longues : raccourcissez-les."
        )
    lines = []
    for line in table.lines:
        cells = {get_mapped_heading(name, mapping): cell for name, cell in line.cells.items()}
        if not is_title_or_total(list(cells.values())):
            cells |= filled
        lines.append(replace(line, cells=cells))
    headings = [*(get_mapped_heading(heading, mapping) for heading in table.headings), *filled]
    renamed = [
        f"« {name} » est associée à « {column_name} »"
        for name, column_name in mapping.items()
        if column_name and column_name != name
    ]
    notes = [f"{', '.join(renamed)}."] if renamed else []
    return replace(table, headings=headings, lines=lines, notes=[*table.notes, *notes])


def check_unmapped_columns(import_format: ImportFormat, reader: LineReader, options: dict) -> None:
    """Raise ColumnMappingError if an unused file column resembles a format column that the file lacks.

    Columns that the user already mapped or chose to skip are ignored.
    """
    likely = {
        heading: column_name
        for heading, column_name in suggest_column_mapping(import_format, options["headings"]).items()
        if heading in reader.unused
        and heading not in options["columns"]
        and column_name not in reader.headings
    }
    if likely:
        suggestions = ", ".join(
            f"« {heading} » correspond sans doute à « {column_name} »"
            for heading, column_name in likely.items()
        )
        raise ColumnMappingError(f"À vérifier : {suggestions}.")


def suggest_column_mapping(import_format: ImportFormat, headings: Iterable[str]) -> dict[str, str]:
    """Return file heading → the most similar format column, using each column at most once.

    Answers stored for any format count as matches. Headings without a match are left out.
    """
    headings = [heading for heading in headings if len(heading) <= MAX_HEADING_LENGTH]
    names = index_columns_by_heading(import_format.columns())
    candidates = [
        (_get_similarity(normalise_label(heading), name), heading, column.column_name)
        for heading in headings
        for name, column in names.items()
        if not column.exact_heading_only or normalise_label(heading) == name
    ]
    stored = _get_answers_for_all_formats(headings)
    candidates += [
        (STORED_ANSWER_SCORE, heading, names[name].column_name) for heading, name in stored if name in names
    ]
    mapping = import_format.suggest_columns(headings)
    for score, heading, column_name in sorted(candidates, key=lambda candidate: -candidate[0]):
        if score >= MIN_HEADING_SIMILARITY and heading not in mapping and column_name not in mapping.values():
            mapping[heading] = column_name
    return {heading: column_name for heading, column_name in mapping.items() if column_name}


def _get_answers_for_all_formats(headings: list[str]) -> list[tuple[str, str]]:
    """Return (heading, normalised column name) for each stored answer about these headings."""
    headings_by_key = {
        get_heading_answer_key(import_format, heading): heading
        for import_format in all_formats()
        for heading in headings
    }
    return [
        (headings_by_key[key], normalise_label(answer))
        for key, answer in get_stored_answers(headings_by_key).items()
    ]


@lru_cache(maxsize=1000)  # Each heading of a file is compared with every heading of its format.
def _get_stems(heading: str) -> frozenset[str]:
    return frozenset(word for word in stem_french_words(heading).split() if len(word) > 1)


def _get_similarity(heading: str, other: str) -> float:
    """Return a score from 0 to 1, where 1 means the same words.

    It reaches MIN_HEADING_SIMILARITY if one heading has all the words of the other, or nearly the same
    spelling.
    """
    words = _get_stems(heading)
    others = _get_stems(other)
    expanded = {_expand_abbreviation(word, others) for word in words}
    if words and others and (expanded <= others or others <= expanded):
        overlap_bonus = (1 - MIN_HEADING_SIMILARITY) * len(expanded & others) / len(expanded | others)
        score = MIN_HEADING_SIMILARITY + overlap_bonus
        if expanded != words:
            score -= 0.001  # In « Mail pro. », prefer « mail » to « profession ».
        return score
    if any(len(word) < 6 for word in expanded ^ others):  # Short words must be identical: SIREN is not SIRET.
        return 0
    return SequenceMatcher(None, heading, other).ratio() * 0.99


def _expand_abbreviation(word: str, others: Iterable[str]) -> str:
    """Return a word of `others` that this word abbreviates (« coll » for « college »), or the word itself."""
    return next((candidate for candidate in others if len(word) > 2 and candidate.startswith(word)), word)

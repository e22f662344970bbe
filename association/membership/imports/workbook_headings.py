"""Recognition of the headings that administrators give to the columns of their list of members."""

from collections.abc import Collection, Mapping, Sequence

from association.membership.dues.imports import find_heading_years, suggest_year
from association.membership.imports.workbook_columns import PREVIOUS_YEAR_HEADINGS, YEAR
from cms.imports.column_mapping import MAX_HEADING_LENGTH, YEAR_PATTERN
from cms.imports.columns import Column, ColumnMapping, FileLabels, index_columns_by_heading, normalise_label
from cms.imports.reading import FileLine

SECTOR = "Secteur"
#: The words that do not change what a heading means. The "e" is that of « e-mail » and « assistant(e) ».
FILLER_WORDS = frozenset({"d", "de", "du", "l", "la", "e", "nom"})
SYNONYMS = {"courriel": "mail", "email": "mail", "mel": "mail", "telephone": "tel", "numero": "n", "no": "n"}


def recognise_headings(
    columns: Sequence[Column], labels: FileLabels, lines: Sequence[FileLine]
) -> ColumnMapping:
    """Return the headings that certainly mean a column, although they are not its name or one of its aliases.

    « Courriel de la direction » has the words of « Mail direction ». « Cotisation 2026 » is the amount for
    2026. « Statut » is the sector only if its cells say so.
    """
    exact = index_columns_by_heading(columns)
    names = {_get_key(heading): column.column_name for heading, column in exact.items()}
    names.pop(frozenset(), None)
    unknown = [
        heading
        for heading in labels.headings
        if normalise_label(heading) not in exact and len(heading) <= MAX_HEADING_LENGTH
    ]
    taken = {exact[key].column_name for key in map(normalise_label, labels.headings) if key in exact}
    mapping = {}
    for heading in unknown:
        name = names.get(_get_key(heading))
        if normalise_label(heading) in ("statut", "statut juridique"):
            cells = [line.cells.get(heading, "") for line in lines[:200]]
            name = SECTOR if _are_mostly_valid(exact[normalise_label(SECTOR)], cells) else None
        if name and name not in taken:
            mapping[heading] = name
            taken.add(name)
    dues = _recognise_years(labels, names, taken)
    return ColumnMapping(mapping | dues.columns, dues.filled)


def _get_key(heading: str) -> frozenset[str]:
    words = {SYNONYMS.get(word, word) for word in normalise_label(heading).split()} - FILLER_WORDS
    if words & {"mail", "tel"}:
        words -= {"adresse", "n"}
    return frozenset(words)


def _are_mostly_valid(column: Column, cells: Sequence[str]) -> bool:
    filled = list(filter(None, cells))
    valid = 0
    for cell in filled:
        try:
            column.widget.clean(cell)
        except ValueError:
            continue
        valid += 1
    return valid > len(filled) / 2


def _recognise_years(
    labels: FileLabels, names: Mapping[frozenset[str], str], taken: Collection[str]
) -> ColumnMapping:
    """Return the columns of the dues of the latest two years, or none if any of them is in doubt."""
    years = find_heading_years(labels.headings)
    latest = suggest_year(labels)
    if not (years and latest) or YEAR in taken:
        return ColumnMapping({}, {})
    mapping: dict[str, str] = {}
    for heading, year in years.items():
        name = names.get(_get_key(YEAR_PATTERN.sub("", heading)), "")
        name = {0: name, 1: PREVIOUS_YEAR_HEADINGS.get(name, "")}.get(int(latest) - year, "")
        if not name or name in taken or name in mapping.values():
            return ColumnMapping({}, {})
        mapping[heading] = name
    return ColumnMapping(mapping, {YEAR: latest})

"""The people on a line of the members' workbook: who is its representative, and which cells name nobody."""

from association.membership.imports.workbook_columns import (
    CORRESPONDENT_EMAIL,
    FUNCTIONS_BY_OFFICE,
    OFFICER_DETAILS,
    ROLE_LABELS,
)
from association.membership.representatives.models import Representative
from association.people.rules.duplicates import NAME_PARTICLES
from association.people.rules.names import split_full_name
from association.records.names import is_placeholder_name, normalize_for_search
from cms.imports.chains import ChainedLine
from cms.imports.formats import INFO

HOLDER = ROLE_LABELS[Representative.Kind.HOLDER]
FEMININE_TITLES = frozenset({"mme", "madame", "mlle"})


def resolve_people(line: ChainedLine) -> None:
    """Rewrite the cells of the representative and of the deputy, so that they name a person or are empty.

    A director or a president is the representative, with that function, unless the line names another one.
    """
    for label in ROLE_LABELS.values():
        _blank_placeholder(line, f"{label} : nom")
    for office in FUNCTIONS_BY_OFFICE:
        _read_officer(line, office)
    for label in ROLE_LABELS.values():
        if line.cells.get(f"{label} : nom") == "" and not line.cells.get(f"{label} : référence"):
            _drop_person(line, label)
        _split_two_words(line, label)


def _split_two_words(line: ChainedLine, label: str) -> None:
    """Read « Anne Leroy » as a first name and a last name, and say so, when the case does not tell."""
    heading = f"{label} : nom"
    cell = line.cells.get(heading, "")
    name = split_full_name(cell)
    words = name.last_name.split()
    if name.first_name or line.cells.get(f"{label} : prénom") or len(words) != 2:
        return
    first_name, last_name = words
    if name.last_name.isupper() or first_name.lower() in NAME_PARTICLES:
        return
    line.cells[f"{label} : prénom"] = first_name
    line.cells[heading] = last_name
    if name.title and not line.cells.get(f"{label} : civilité"):
        line.cells[f"{label} : civilité"] = name.title
    line.result.add_message(INFO, f"Prénom : {first_name}. Nom : {last_name}.", heading, cell)


def _blank_placeholder(line: ChainedLine, heading: str) -> None:
    cell = line.cells.get(heading)
    if cell and is_placeholder_name(cell):
        line.cells[heading] = ""
        line.result.add_message(INFO, "Aucune personne n’est créée.", heading, cell)


def _read_officer(line: ChainedLine, office: str) -> None:
    """Copy the cells of the director or of the president to those of the representative."""
    cells = line.cells
    masculine, feminine = FUNCTIONS_BY_OFFICE[office]
    details = {ending: cells.get(f"{office} : {ending}", "") for ending in OFFICER_DETAILS}
    for heading in (masculine, feminine):
        if "@" in cells.get(heading, "") and " " not in cells[heading]:
            address = cells.pop(heading)
            details["e-mail"] = details["e-mail"] or address
        _blank_placeholder(line, heading)
    heading = feminine if cells.get(feminine) else masculine
    name = cells.get(heading, "")
    holder = cells.get(f"{HOLDER} : nom", "")
    if name and holder and not _is_same_person(name, holder):
        line.result.add_warning(
            f"Cette personne n’est pas importée : le représentant est « {holder} ».", heading, name
        )
        return
    if name:
        words = normalize_for_search(f"{cells.get(f'{HOLDER} : civilité', '')} {name}").split()
        cells[f"{HOLDER} : nom"] = holder or name
        details["fonction"] = feminine if FEMININE_TITLES.intersection(words) else heading
    elif holder and (masculine in cells or feminine in cells):
        return  # The details are those of a vacant post, not those of the representative.
    elif any(details.values()):
        cells.setdefault(f"{HOLDER} : nom", "")
    for ending, cell in details.items():
        if cell and not cells.get(f"{HOLDER} : {ending}"):
            cells[f"{HOLDER} : {ending}"] = cell


def _is_same_person(first: str, second: str) -> bool:
    """Return whether one name has all the words of the other, like « Éva DURAND » and « Durand »."""
    words, others = (set(normalize_for_search(name).split()) for name in (first, second))
    return words <= others or others <= words


def _drop_person(line: ChainedLine, label: str) -> None:
    """Empty the cells of a person who has no name. A vacant post's mailbox becomes the correspondent's."""
    email = line.cells.get(f"{label} : e-mail")
    if email and label == HOLDER and not line.cells.get(CORRESPONDENT_EMAIL):
        line.cells[CORRESPONDENT_EMAIL] = email
        line.result.add_message(
            INFO, "Sans représentant, cette adresse est celle du correspondant.", f"{label} : e-mail", email
        )
    elif email:
        line.result.add_warning("Sans nom, cette adresse n’est pas importée.", f"{label} : e-mail", email)
    for heading in line.cells:
        if heading.startswith(f"{label} : "):
            line.cells[heading] = ""

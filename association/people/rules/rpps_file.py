"""Parsing of « Personne activité », the open-data extract of the RPPS register.

Each line combines one person, one skill and one workplace. Columns are located by name. The file contains
e-mail addresses and phone numbers, which are never read: it must not be used as a contact list.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from association.organisations.rules.places import get_postcode_department
from association.people.rules.rpps import clean_rpps

COLUMN_SEPARATOR = "|"
#: The identifier type of RPPS numbers. Type 0 was the former ADELI register.
RPPS_TYPE = "8"

COLUMN_HEADINGS = {
    "type": "Type d'identifiant PP",
    "number": "Identifiant PP",
    "practice_title": "Libellé civilité d'exercice",
    "title": "Libellé civilité",
    "last_name": "Nom d'exercice",
    "first_name": "Prénom d'exercice",
    "profession": "Code profession",
    "skill": "Code savoir-faire",
    "mode": "Code mode exercice",
    "siret": "Numéro SIRET site",
    "finess": "Numéro FINESS site",
    "finess_legal": "Numéro FINESS établissement juridique",
    "workplace": "Raison sociale site",
    "postcode": "Code postal (coord. structure)",
    "city": "Libellé commune (coord. structure)",
    "department": "Code Département (structure)",
}


class MissingColumns(ValueError):
    """The error raised when the header lacks required columns. Its French message lists them."""

    def __init__(self, names: list[str]) -> None:
        self.names = names
        listed = ", ".join(f"« {name} »" for name in names)
        many = len(names) > 1
        super().__init__(
            f"Ce n’est pas le fichier « Personne activité » du RPPS : il manque "
            f"{'les colonnes' if many else 'la colonne'} {listed}."
        )


def get_column_positions(header: str) -> dict[str, int]:
    """Return the column index of each key of COLUMN_HEADINGS, given the first line of the file.

    Raises:
        MissingColumns: A column is not in the header.
    """
    names = [_normalize_heading(name) for name in header.rstrip("\r\n").split(COLUMN_SEPARATOR)]
    missing = [name for name in COLUMN_HEADINGS.values() if _normalize_heading(name) not in names]
    if missing:
        raise MissingColumns(missing)
    return {key: names.index(_normalize_heading(heading)) for key, heading in COLUMN_HEADINGS.items()}


def _normalize_heading(name: str) -> str:
    return name.strip().lstrip("\ufeff").replace("’", "'").casefold()


@dataclass(frozen=True)
class RppsActivity:
    """One line of the file: a person, one of their skills and one of their workplaces."""

    number: str
    title: str
    last_name: str
    first_name: str
    profession: str
    skill: str
    workplace: dict


def get_workplace_department(cells: Mapping[str, str]) -> str:
    """Return the workplace's department code, falling back on its postcode, or "" if it has neither."""
    return cells["department"] or get_postcode_department(cells["postcode"])


def parse_activity_line(
    line: str, column_positions: Mapping[str, int], departments: Collection[str]
) -> RppsActivity | None:
    """Parse a line. Return None if it is outside `departments` or its identifier is not of the RPPS type.

    Args:
        column_positions: The result of get_column_positions().

    Raises:
        ValueError: The line is too short, has no last name, or has a missing or invalid number.
    """
    parts = line.rstrip("\r\n").split(COLUMN_SEPARATOR)
    try:
        cells = {name: parts[index].strip() for name, index in column_positions.items()}
    except IndexError:
        raise ValueError("Cette ligne est plus courte que l’en-tête.") from None
    if cells["type"] != RPPS_TYPE or get_workplace_department(cells) not in departments:
        return None
    number = clean_rpps(cells["number"])
    if number is None or not cells["last_name"]:
        raise ValueError("Cette ligne n’a pas de numéro ou pas de nom.")
    return RppsActivity(
        number,
        (cells["practice_title"] or cells["title"])[:20],
        cells["last_name"][:80],
        cells["first_name"][:80],
        cells["profession"][:10],
        cells["skill"][:10],
        {
            "name": cells["workplace"][:200],
            "finess": cells["finess"][:9],
            "finess_legal": cells["finess_legal"][:9],
            "siret": cells["siret"][:14],
            "postcode": cells["postcode"][:5],
            "city": cells["city"][:100],
            "mode": cells["mode"][:1],
        },
    )


def merge_activities(
    activities: Sequence[RppsActivity],
) -> tuple[RppsActivity, list[str], list[dict[str, str]]]:
    """Merge one professional's lines into (first activity, distinct skills, distinct workplaces)."""
    skills = dict.fromkeys(activity.skill for activity in activities if activity.skill)
    workplaces = {}
    for activity in activities:
        if any(value for name, value in activity.workplace.items() if name != "mode"):
            workplaces[tuple(activity.workplace.items())] = activity.workplace
    return activities[0], list(skills), list(workplaces.values())

"""The area of a territory or of home visits, stored as text: « 48, 12100, Meyrueis (48150) »."""

import re
from collections import defaultdict
from functools import cache

from django.utils.text import capfirst

from association.organisations.rules.places import get_postcode_department
from association.organisations.towns import Town, get_department_towns, parse_town_query

DEPARTMENT_CODE_PATTERN = re.compile(r"\d\d|2[AB]|97\d")
MIN_MAIN_TOWN_POPULATION = 5000


def clean_area(text: str) -> str:
    """Normalise a list of department codes, postcodes and towns, and remove duplicates.

    Raises:
        ValueError: An item is not recognised. The message is in French.
    """
    parts = dict.fromkeys(part.strip() for part in re.split(r"[,;\n]", text) if part.strip())
    return ", ".join(dict.fromkeys(map(_clean_part, parts)))


def split_territories(text: str) -> list[tuple[str, str]]:
    """Return the (name, area) of each line of a text such as « Plateau : 12, 48 »."""
    lines = (line.partition(":") for line in text.splitlines() if line.strip())
    return [(" ".join(name.split()), area.strip()) for name, _, area in lines]


def clean_territories(text: str) -> str:
    """Normalise a list of territories, one on each line.

    Raises:
        ValueError: A name or an area is missing, repeated or not recognised. The message is in French.
    """
    lines = split_territories(text)
    if len({name for name, area in lines if name and area}) < len(lines):
        raise ValueError(
            "Écrivez chaque territoire sur une seule ligne : son nom, deux-points, puis ses lieux."
        )
    return "\n".join(f"{name} : {clean_area(area)}" for name, area in lines)


def _clean_part(text: str) -> str:
    if DEPARTMENT_CODE_PATTERN.fullmatch(text.upper()) and get_department_towns(text.upper()):
        return text.upper()
    postcode = re.search(r"\b\d{5}\b", text, re.ASCII)
    town = parse_town_query(text, ()) if postcode else None
    if not postcode or not town:
        raise ValueError(
            f"« {text} » n’est pas reconnu. Écrivez des numéros de département (48), des codes "
            "postaux (12100), ou des communes avec leur code postal : Meyrueis (48150)."
        )
    return text if text == postcode[0] else _format_town(town)


def _format_town(town: Town) -> str:
    return f"{town.name} ({town.postcode})"


def get_parts_covering(town: Town) -> set[str]:
    """Return the area items that cover a town: its department code, its postcode and its own name."""
    department = get_postcode_department(town.postcode)
    return {department, town.postcode, *_get_names_by_town(department)[town.name, town.latitude]}


@cache
def _get_names_by_town(department: str) -> dict[tuple[str, float], list[str]]:
    """Return (name, latitude) → the items that name a town. A large one has several postcodes."""
    names = defaultdict(list)
    for town in get_department_towns(department):
        names[town.name, town.latitude].append(_format_town(town))
    return names


def format_area(area: str) -> str:
    """Format an area for display: « Département 48, code postal 12100, Meyrueis (48150) »."""
    labels = [_format_part(part) for part in area.split(", ")]
    return capfirst(", ".join(labels))


def _format_part(part: str) -> str:
    if DEPARTMENT_CODE_PATTERN.fullmatch(part):
        return f"département {part}"
    if part.isdecimal():
        return f"code postal {part}"
    return part


def split_area(area: str) -> set[str]:
    return set(area.split(", ")) - {""}


def get_area_departments(area: str) -> set[str]:
    """Return the codes of the departments that an area covers, wholly or partly."""
    postcodes = re.findall(r"\d{5}", area)
    return {
        *filter(DEPARTMENT_CODE_PATTERN.fullmatch, split_area(area)),
        *map(get_postcode_department, postcodes),
    }


def get_main_town_names(area: str) -> list[str]:
    """Return the names of the larger towns of an area. Those of villages are too often ordinary words."""
    parts = split_area(area)
    return [
        town.name
        for department in sorted(get_area_departments(area))
        for town in get_department_towns(department)
        if town.population >= MIN_MAIN_TOWN_POPULATION and parts & get_parts_covering(town)
    ]

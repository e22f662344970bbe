"""Where a service comes to people's homes: « 48, 12100, Meyrueis (48150) »."""

import re

from django.utils.text import capfirst

from association.organisations.rules.places import department_of
from association.organisations.towns import towns_of, typed_town

DEPARTMENT = re.compile(r"\d\d|2[AB]|97\d")


def clean_area(text):
    """The text as the site writes it: departments, postcodes, towns. Raises ValueError, in French."""
    parts = dict.fromkeys(part.strip() for part in re.split(r"[,;\n]", text) if part.strip())
    return ", ".join(dict.fromkeys(map(_part, parts)))


def _part(text):
    if DEPARTMENT.fullmatch(text.upper()) and towns_of(text.upper()):
        return text.upper()
    postcode = re.search(r"\b\d{5}\b", text, re.ASCII)
    town = postcode and typed_town(text, ())
    if not town:
        raise ValueError(
            f"«\u00a0{text}\u00a0» n’est pas reconnu. Écrivez des numéros de département (48), des codes "
            "postaux (12100), ou des communes avec leur code postal\u00a0: Meyrueis (48150)."
        )
    return text if text == postcode[0] else _named(town)


def _named(town):
    return f"{town.name} ({town.postcode})"


def names_of(town):
    """The parts of an area by which a Town is in it."""
    return {department_of(town.postcode), town.postcode, _named(town)}


def area_in_words(area):
    """« Département 48, code postal 12100, Meyrueis (48150) »."""
    words = [
        f"département {part}"
        if DEPARTMENT.fullmatch(part)
        else f"code postal {part}"
        if part.isdecimal()
        else part
        for part in area.split(", ")
    ]
    return capfirst(", ".join(words))


def parts_of(area):
    return set(area.split(", ")) - {""}


def departments_of(area):
    """The codes of the departments that an area touches."""
    postcodes = re.findall(r"\d{5}", area)
    return {*filter(DEPARTMENT.fullmatch, parts_of(area)), *map(department_of, postcodes)}

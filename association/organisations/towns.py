"""The towns of France, from the file shipped with the product: where they are, and how they are spelled."""

import re
from difflib import get_close_matches
from functools import cache, lru_cache
from pathlib import Path
from typing import NamedTuple

from association.organisations.rules.display_names import proposed_town
from association.organisations.rules.places import department_of
from association.records.names import folded

FILE = Path(__file__).parent / "reference/towns.csv"
#: What is read of a name, and remembered; the longest in France has 45 letters.
LONGEST_NAME = 120


class Town(NamedTuple):
    """A town under one of its postcodes. population: that of the whole town under the first, else 0."""

    postcode: str
    plain: str
    name: str
    latitude: float
    longitude: float
    population: int


def known_town(postcode, town, department=""):
    """The Town an address names, in the department of its postcode, else in the one given; None if unknown.

    It has that postcode and that name, written whole or not: « Valence d’Agen » is Valence. Postcodes
    kept for those who receive much mail (CEDEX) are in no list: the town of that name in the department is
    meant.
    """
    return _known_town(postcode, plain(town[:LONGEST_NAME]), department)


@lru_cache(maxsize=4096)
def _known_town(postcode, name, department):
    department = department_of(postcode) if postcode else department
    if not (department and name):
        return None
    found = [
        one
        for one in towns_of(department)
        if one.plain == name
        or (one.postcode == postcode and (one.plain.startswith(name) or name.startswith(one.plain)))
    ]
    if found:
        return min(found, key=lambda one: (one.postcode != postcode, one.plain != name))
    return _new_town(postcode, name, towns_of(department))


def _new_town(postcode, name, towns):
    """The one that a former town is part of, by the words they share.

    « Ancenis » is Ancenis-Saint-Géréon; « Olonne-sur-Mer » is Les Sables-d’Olonne, which has several
    postcodes since.
    """
    own = _own_words(name)
    begun = {one.plain: one for one in towns if own and one.plain.startswith(f"{name} ")}
    if len(begun) == 1:
        return next(iter(begun.values()))
    near = [one for one in towns if one.postcode == postcode and own & _own_words(one.plain)]
    return max(near, key=lambda one: sum(other.plain == one.plain for other in towns), default=None)


def _own_words(name):
    """The words of a plain name that are its own, « olonne » in « olonne s mer »."""
    return {word for word in name.partition(" s ")[0].split() if len(word) > 3} - {"saint", "sainte"}


def only_department_with(town, departments):
    """The code of the one department, among these, that has a town of that name; None if several have."""
    known = {code: one for code in departments if (one := known_town("", town, code))}
    found = [code for code, one in known.items() if one.plain == plain(town)] or list(known)
    return found[0] if len(found) == 1 else None


def typed_town(text, departments):
    """The Town a visitor means by a name, a postcode or both; None if unknown, or if several have that name.

    A name alone is looked for in these departments (their codes); with a postcode, in the whole of France.
    """
    postcode = re.search(r"\b\d{5}\b", text, re.ASCII)
    if postcode is None:
        department = only_department_with(text, departments) if text else None
        return known_town("", text, department) if department else None
    if name := text.replace(postcode[0], "").strip(" ,()"):
        return known_town(postcode[0], name)
    return _middle_town(postcode[0])


@lru_cache(maxsize=10_000)
def _middle_town(postcode):
    """A postcode is that of a few neighbouring towns: the one in their middle, or None."""
    towns = [one for one in towns_of(department_of(postcode)) if one.postcode == postcode]
    return min(towns, key=lambda one: sum(_apart(one, other) for other in towns), default=None)


def towns_like(text, departments):
    """Up to six Towns of these departments (their codes) that a text may mean, the likeliest first.

    Those spelled nearly so, then those whose whole name it holds: « à côté de Mende ».
    """
    typed, by_name = f" {plain(text)} ", {}
    for town in (town for code in departments for town in towns_of(code)):
        by_name.setdefault(town.plain, {}).setdefault(department_of(town.postcode), town)
    names = sorted((name for name in by_name if f" {name} " in typed), key=len, reverse=True)
    names = list(dict.fromkeys([*get_close_matches(typed.strip(), by_name, 4, 0.78), *names]))
    return [town for name in names for town in by_name[name].values()][:6]


def _apart(town, other):
    return abs(town.latitude - other.latitude) + abs(town.longitude - other.longitude)


def official_spelling(postcode, town, department=""):
    """« ST LO » → « Saint-Lô »; a name that says more than the official one (« Lyon 3e ») keeps its words."""
    known = known_town(postcode, town, department)
    return known.name if known and _in_full(town) == known.plain else proposed_town(town)


def plain(town):
    """« ST-BRIEUC CEDEX 1 » → « saint brieuc », « Paris 13e » → « paris »."""
    return re.sub(r" (cedex|\d).*", "", _in_full(town))


def _in_full(town):
    """« St Sébastien s/Loire » is « saint sebastien s loire », as is the name in full."""
    return re.sub(r"\b(?:sur|sous)\b", "s", re.sub(r"\bst(e?)\b", r"saint\1", folded(town)))


@cache
def towns_of(department):
    """The Towns of a department, by the code of it that their postcodes tell."""
    beginning = "20" if department in ("2A", "2B") else department
    with FILE.open(encoding="utf-8") as file:
        next(file)  # the headings
        lines = [line.split(";") for line in file if line.startswith(beginning)]
    return [
        Town(code, plain(name), name.replace("'", "’"), float(north), float(east), int(people))
        for code, name, north, east, people in lines
        if department_of(code) == department
    ]

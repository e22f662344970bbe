"""Lookup of French towns, their coordinates and their official spelling, from a bundled file."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from difflib import get_close_matches
from functools import cache, lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from association.organisations.rules.display_names import recase_town
from association.organisations.rules.places import get_postcode_department
from association.records.names import normalize_for_search
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.organisations.models.reference import Department

TOWNS_FILE = Path(__file__).parent / "reference/towns.csv"
#: Names are truncated to this length before being looked up and cached. The longest in France has 45
#: characters.
MAX_TOWN_NAME_LENGTH = 120
MAX_QUERY_LENGTH = 80
MAX_SUGGESTIONS = 8
#: How many of the suggestions may be outside the departments searched.
MAX_OUTSIDE_SUGGESTIONS = 3
#: A name is doubtful if a town this many times larger bears it, or starts with it: « Valence », « Aix ».
DOUBTFUL_SIZE_RATIO = 5
CEDEX_PATTERN = re.compile(r"\s+c[eé]dex\s?(\d{0,2})$", re.IGNORECASE)
#: The postcode and the town at the end of a line of an address.
TOWN_PATTERN = re.compile(r"\b(\d{5})[ ]+([^\d\s][^\r\n,]*)")


class Town(NamedTuple):
    """A town with one of its postcodes.

    Attributes:
        normalized_name: The normalised name.
        population: The whole town's population on the row of its first postcode, and 0 on the others.
    """

    postcode: str
    normalized_name: str
    name: str
    latitude: float
    longitude: float
    population: int


def find_town(postcode: str, town: str, department: str | None = "") -> Town | None:
    """Return the town of a postal address, or None if it is unknown.

    With a matching postcode, one name may be a prefix of the other: « Valence d’Agen » matches Valence. CEDEX
    postcodes are not in the file, so they match the town of that name in the department.

    Args:
        department: The code of the department to search when there is no postcode.
    """
    return _find_town_cached(postcode, normalize_town_name(town[:MAX_TOWN_NAME_LENGTH]), department)


@lru_cache(maxsize=4096)
def _find_town_cached(postcode: str, name: str, department: str | None) -> Town | None:
    department = get_postcode_department(postcode) if postcode else department
    if not (department and name):
        return None
    matches = [
        town
        for town in get_department_towns(department)
        if town.normalized_name == name
        or (
            town.postcode == postcode
            and (town.normalized_name.startswith(name) or name.startswith(town.normalized_name))
        )
    ]
    if matches:
        return min(matches, key=lambda town: (town.postcode != postcode, town.normalized_name != name))
    return _find_merged_town(postcode, name, get_department_towns(department))


def _find_merged_town(postcode: str, name: str, towns: list[Town]) -> Town | None:
    """Return the town that a former town was merged into, based on the words that their names share.

    « Ancenis » is now Ancenis-Saint-Géréon. « Olonne-sur-Mer » is now Les Sables-d’Olonne, which has had
    several postcodes since the merger.
    """
    words = _get_distinctive_words(name)
    prefixed = {
        town.normalized_name: town for town in towns if words and town.normalized_name.startswith(f"{name} ")
    }
    if len(prefixed) == 1:
        return next(iter(prefixed.values()))
    candidates = [
        town
        for town in towns
        if town.postcode == postcode and words & _get_distinctive_words(town.normalized_name)
    ]
    return max(
        candidates,
        key=lambda town: sum(other.normalized_name == town.normalized_name for other in towns),
        default=None,
    )


def _get_distinctive_words(name: str) -> set[str]:
    """Return the distinctive words of a normalised name, such as "olonne" in "olonne s mer"."""
    return {word for word in name.partition(" s ")[0].split() if len(word) > 3} - {"saint", "sainte"}


def find_department_for_town(town: str, departments: Iterable[str]) -> str | None:
    """Return the code of the only given department that has a town of this name, otherwise None.

    The beginning of a name counts only if no town of France bears it: « Arles » is not Arles-sur-Tech.
    """
    name = normalize_town_name(town)
    matches = {code: match for code in departments if (match := find_town("", town, code))}
    codes = [code for code, match in matches.items() if match.normalized_name == name]
    if not codes and all(other.normalized_name != name for other in _get_namesakes(name)):
        codes = list(matches)
    return codes[0] if len(codes) == 1 else None


def parse_town_query(text: str, departments: Iterable[str]) -> Town | None:
    """Return the town that a visitor typed as a name, a postcode or both, or None if unknown or ambiguous.

    A postcode that several towns share stands for the largest of them.

    Args:
        departments: The codes of the departments whose town is meant, among several of the same name.
    """
    postcode = re.search(r"\b\d{5}\b", text, re.ASCII)
    if postcode is None:
        return _find_by_exact_name(normalize_town_name(text), set(departments))
    if name := normalize_town_name(text.replace(postcode[0], "")):
        return find_town(postcode[0], name)
    # La Poste reserves the CEDEX codes whose third digit is 0 for the prefecture: 31059 is Toulouse.
    return _get_largest_town(postcode[0]) or (
        _get_largest_town(f"{postcode[0][:2]}000") if postcode[0][2] == "0" else None
    )


def _find_by_exact_name(name: str, departments: set[str]) -> Town | None:
    """Return the only town of this name in these departments, or else in France. None if there is a doubt."""
    namesakes = _get_namesakes(name)
    exact = [town for town in namesakes if town.normalized_name == name]
    regional = [town for town in exact if get_postcode_department(town.postcode) in departments]
    candidates = regional or exact
    if len(candidates) == 1 and candidates[0] in _drop_small_towns(namesakes):
        return candidates[0]
    return None


def _get_namesakes(name: str) -> list[Town]:
    """Return the towns of France that bear a normalised name, or start with its words, from the largest."""
    towns = _get_towns_by_first_word().get(name.partition(" ")[0], [])
    return [town for town in towns if f"{town.normalized_name} ".startswith(f"{name} ")]


def _drop_small_towns(towns: list[Town]) -> list[Town]:
    """Return the towns that the first, which is the largest, does not dwarf."""
    return [town for town in towns if town.population * DOUBTFUL_SIZE_RATIO >= towns[0].population]


@cache
def _get_towns_by_first_word() -> dict[str, list[Town]]:
    """Return the towns of France, each under its first postcode, from the largest."""
    by_word = defaultdict(list)
    towns = sorted(map(_parse_town, _read_lines("")), key=lambda town: -town.population)
    for town in _drop_other_postcodes(towns):
        by_word[town.normalized_name.partition(" ")[0]].append(town)
    return dict(by_word)


def _drop_other_postcodes(towns: list[Town]) -> list[Town]:
    """Return each town once, although a large one has several postcodes."""
    unique: dict[tuple[str, float], Town] = {}
    for town in towns:
        unique.setdefault((town.name, town.latitude), town)
    return list(unique.values())


def suggest_towns(text: str, departments: Iterable[str]) -> list[Town]:
    """Return the towns that a text may refer to, even if it is only partly typed, best match first.

    Args:
        text: A name, a postcode or a CEDEX code, or the beginning of one.
        departments: The codes of the departments to search for part of a name. Whole words are also looked
            up in the rest of France.
    """
    digits = re.search(r"^\d{2,5}\b|\b\d{5}\b", text, re.ASCII)
    postcode = digits[0] if digits else ""
    name = normalize_town_name(text.replace(postcode, ""))
    if name and postcode:
        towns = _match_name(name, _get_towns_by_size(get_postcode_department(postcode)))
    elif name:
        towns = _match_name_in_france(name, list(departments))
    else:
        towns = _match_postcode(postcode) if postcode else []
    return _drop_other_postcodes(towns)[:MAX_SUGGESTIONS]


def _match_name_in_france(name: str, departments: list[str]) -> list[Town]:
    """Return the matches in these departments and a few from elsewhere. The likely exact names come first."""
    regional = _match_name(name, [town for code in departments for town in _get_towns_by_size(code)])
    namesakes = _get_namesakes(name)
    likely = _drop_small_towns(namesakes)
    exact = [town for town in namesakes if town.normalized_name == name]
    outside = [
        town
        for town in _drop_other_postcodes([*likely, *exact])
        if get_postcode_department(town.postcode) not in departments
    ]
    outside = sorted(outside, key=lambda town: town not in exact or town not in likely)
    outside = outside[:MAX_OUTSIDE_SUGGESTIONS]
    if outside:
        # A likeness of spelling does not compete with the name itself.
        regional = [town for town in regional if f" {name}" in f" {town.normalized_name}"]
    regional = _drop_other_postcodes(regional)[: MAX_SUGGESTIONS - len(outside)]
    first = [town for town in regional if town.normalized_name == name]
    first += [town for town in outside if town in exact and town in likely]
    return [*first, *regional, *outside]


def _match_name(name: str, towns: list[Town]) -> list[Town]:
    """Return the towns with a word that starts with a normalised name, otherwise those spelt like it.

    The exact name comes first, then names that start with it (article aside), each from the largest town.
    """
    starts = tuple(article + name for article in ("", "l ", "le ", "la ", "les "))
    matches = [town for town in towns if f" {name}" in f" {town.normalized_name}"]
    matches.sort(
        key=lambda town: (
            town.normalized_name != name,
            not town.normalized_name.startswith(starts),
            -town.population,
        )
    )
    if matches:
        return matches
    close = get_close_matches(name, {town.normalized_name for town in towns}, 4, 0.78)
    # The name may also be part of a sentence, as in « à côté de Mende ».
    matches = [
        town for town in towns if town.normalized_name in close or f" {town.normalized_name} " in f" {name} "
    ]
    return sorted(matches, key=lambda town: -town.population)


def _match_postcode(prefix: str) -> list[Town]:
    """Return the towns whose postcode starts with these digits, from the largest.

    CEDEX codes are not in the file. Most follow the ordinary postcode of their town (81108 for Castres,
    81100), and the others belong to the department's largest town (34295 for Montpellier).
    """
    towns = [
        town
        for town in _get_towns_by_size(get_postcode_department(prefix))
        if town.postcode.startswith(prefix)
    ]
    return towns or [town for length in (3, 4, 2) if (town := _get_largest_town(prefix[:length]))]


@lru_cache(maxsize=10_000)
def _get_largest_town(prefix: str) -> Town | None:
    towns = _get_towns_by_size(get_postcode_department(prefix))
    return next((town for town in towns if town.postcode.startswith(prefix)), None)


def _get_towns_by_size(department: str) -> list[Town]:
    """Return a department's towns from the largest, each under all its postcodes."""
    towns = get_department_towns(department)
    sizes = {town.name: town.population for town in towns if town.population}
    return sorted(towns, key=lambda town: -sizes.get(town.name, 0))


class TownSearch:
    """The base of a public search that has a « commune » field.

    Attributes:
        town: The town that was typed, or None if there is none, or if it is unknown or ambiguous.
    """

    def __init__(self, query: Mapping[str, str], departments: Iterable[Department]) -> None:
        self.departments = list(departments)
        self.town_query = query.get("commune", "").strip()[:MAX_QUERY_LENGTH]
        codes = [department.code for department in self.departments]
        self.town = parse_town_query(self.town_query, codes)
        # Where the region has the department of Vienne, that word does not stand for the town in Isère.
        names = {normalize_town_name(department.name) for department in self.departments}
        is_outside = self.town and get_postcode_department(self.town.postcode) not in codes
        if is_outside and normalize_for_search(self.town_query) in names:
            self.town = None

    @property
    def suggested_towns(self) -> list[Town]:
        return suggest_towns(self.town_query, [department.code for department in self.departments])


def get_official_town_name(postcode: str, town: str, department: str | None = "") -> str:
    """Return the official spelling of a town, without its CEDEX: « ST LO CEDEX » becomes « Saint-Lô ».

    A name with more detail than the official one, such as « Lyon 3e », keeps its words.
    """
    name = CEDEX_PATTERN.sub("", town)
    known = find_town(postcode, name, department)
    if known and _normalize_abbreviations(name) == known.normalized_name:
        return known.name
    return recase_town(name)


def get_postal_town_name(postcode: str, town: str, department: str | None = "") -> str:
    """Return the official spelling of a town with its CEDEX, if any: « Toulouse Cedex 9 »."""
    name = get_official_town_name(postcode, town, department)
    cedex = CEDEX_PATTERN.search(town)
    return f"{name} Cedex {cedex[1]}".rstrip() if cedex else name


def format_place_and_date(address: str, day: date) -> str:
    """Return « Toulouse, le 12 mars 2026 », or the date alone if the address names no town."""
    towns = TOWN_PATTERN.findall(address)
    if not towns:
        return f"Le {french_date(day)}"
    postcode, town = towns[-1]
    return f"{get_official_town_name(postcode, town.strip())}, le {french_date(day)}"


def format_with_town(place: object, town: str) -> str:
    """Return « name, town », without the town if the place's name contains it. Either may be missing."""
    name = str(place or "")
    is_town_in_name = f" {normalize_for_search(town)} " in f" {normalize_for_search(name)} "
    return ", ".join(filter(None, (name, "" if is_town_in_name else town)))


def normalize_town_name(town: str) -> str:
    """Normalise a town name for matching, dropping any CEDEX or district number.

    « ST-BRIEUC CEDEX 1 » becomes "saint brieuc", and « Paris 13e » becomes "paris".
    """
    return re.sub(r"(^cedex| cedex| \d).*", "", _normalize_abbreviations(town))


def _normalize_abbreviations(town: str) -> str:
    """Fold case, accents and abbreviations: « St Sébastien s/Loire » becomes "saint sebastien s loire"."""
    return re.sub(r"\b(?:sur|sous)\b", "s", re.sub(r"\bst(e?)\b", r"saint\1", normalize_for_search(town)))


@cache
def get_department_towns(department: str) -> list[Town]:
    """Return the towns whose postcode belongs to a department."""
    prefix = "20" if department in ("2A", "2B") else department
    towns = map(_parse_town, _read_lines(prefix))
    return [town for town in towns if get_postcode_department(town.postcode) == department]


def _read_lines(postcode_prefix: str) -> list[str]:
    with TOWNS_FILE.open(encoding="utf-8") as file:
        next(file)  # Skip the header row.
        return [line for line in file if line.startswith(postcode_prefix)]


def _parse_town(line: str) -> Town:
    postcode, name, latitude, longitude, population = line.split(";")
    return Town(
        postcode,
        normalize_town_name(name),
        name.replace("'", "’"),
        float(latitude),
        float(longitude),
        int(population),
    )

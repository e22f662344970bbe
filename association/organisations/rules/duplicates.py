"""Pure functions that score, from 0 to 100, how likely two organisations are to be duplicates."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from association.merging.rules import NO_SIMILARITY, Similarity, is_near_match, score_reasons
from association.organisations.rules.name_words import COMMON_WORDS, LINKING_WORDS, to_word_set

MIN_DUPLICATE_SCORE = 50

POINTS_BY_REASON = {
    "same_name": 60,
    "same_siren": 50,
    "near_name": 40,
    "same_address": 25,
    "same_town": 20,
    "same_phone": 20,
    "same_email": 20,
    "same_position": 10,
    "same_department": 5,
    "other_town": -15,
    "kinds_differ": -20,
    "elsewhere": -50,
}

REASON_LABELS = {
    "same_name": "même nom",
    "same_siren": "même n° SIREN",
    "near_name": "noms proches",
    "same_address": "même adresse",
    "same_town": "même commune",
    "same_phone": "même téléphone",
    "same_email": "même adresse e-mail",
    "same_position": "même endroit sur la carte",
    "same_department": "même département",
    "other_town": "communes différentes",
    "kinds_differ": "l’une est une entité juridique, l’autre un site",
    "elsewhere": "départements différents",
}

#: The expansions of the abbreviations that registers use.
ABBREVIATION_EXPANSIONS = {
    "asso": "association",
    "assoc": "association",
    "ch": "centre hospitalier",
    "chi": "centre hospitalier intercommunal",
    "chic": "centre hospitalier intercommunal",
    "chr": "centre hospitalier regional",
    "chru": "centre hospitalier regional universitaire",
    "chs": "centre hospitalier specialise",
    "chu": "centre hospitalier universitaire",
    "clcc": "centre lutte contre cancer",
    "ctre": "centre",
    "dr": "docteur",
    "had": "hospitalisation domicile",
    "hop": "hopital",
    "pr": "professeur",
    "st": "saint",
    "ste": "sainte",
    "3c": "centre coordination cancerologie",
}

STOP_WORDS = frozenset(word.lower() for word in LINKING_WORDS)

#: Words that describe a type of organisation and do not identify a particular one.
GENERIC_WORDS = frozenset(word.lower() for word in COMMON_WORDS) | to_word_set("""
association cancerologie comite contre coordination docteur domicile federation hospitaliers
oncologie professeur professionnels reseau syndicat union
""")

#: About 150 metres at the latitude of France, in degrees.
MAX_LATITUDE_GAP = 0.0014
MAX_LONGITUDE_GAP = 0.002


@dataclass(frozen=True)
class OrganisationFeatures:
    """The values of an organisation that duplicate detection compares.

    Text is in lower case, without accents (see association.records.names).

    Attributes:
        names: Each of its names, as a set of significant words.
        position: (latitude, longitude) in degrees.
        key: Its primary key.
        parent: The primary key of its legal entity.
    """

    kind: str
    names: frozenset
    town: str = ""
    postcode: str = ""
    department: str = ""
    street: str = ""
    phone: str = ""
    email: str = ""
    finess: str | None = None
    siret: str | None = None
    rna: str | None = None
    position: tuple | None = None
    key: int = 0
    parent: int | None = None

    @property
    def siren(self) -> str | None:
        return self.siret[:9] if self.siret else None

    @property
    def distinctive_names(self) -> frozenset[frozenset[str]]:
        """Its names without the words that other organisations share: generic words and the town."""
        town = set(self.town.split())
        return frozenset(words for name in self.names if (words := name - GENERIC_WORDS - town))


def get_significant_words(name: str) -> frozenset[str]:
    """Return the words of a normalised name, with abbreviations expanded and stop words removed."""
    expanded = " ".join(ABBREVIATION_EXPANSIONS.get(word, word) for word in name.split()).split()
    return frozenset(word for word in expanded if word not in STOP_WORDS)


def expand_town_name(town: str) -> str:
    """Return a normalised town with abbreviations expanded, and without stop words, numbers or « cedex »."""
    words = town.partition(" cedex")[0].split()
    return " ".join(
        ABBREVIATION_EXPANSIONS.get(word, word)
        for word in words
        if not word.isdigit() and word not in STOP_WORDS
    )


def get_namesake_key(features: OrganisationFeatures) -> str:
    """Return a key shared by the spellings of one name in one town, even if only the name gives the town."""
    return min((" ".join(sorted(name | {*features.town.split()})) for name in features.names), default="")


def get_exact_name_keys(features: OrganisationFeatures) -> Iterator[tuple[str, frozenset[str]]]:
    """Yield the (town, words) keys under which an exact search by name finds this organisation.

    Each name gives (town, its other words) and ("", its words plus the town). A name that has a distinctive
    word also gives ("", its words).
    """
    town = frozenset(features.town.split())
    for name in features.names:
        yield features.town, name - town
        yield "", name | town
        if name - GENERIC_WORDS - town:
            yield "", name


def score_organisation_pair(first: OrganisationFeatures, second: OrganisationFeatures) -> Similarity:
    """Return a similarity score from 0 to 100 and its reason codes, strongest first.

    The result is NO_SIMILARITY for organisations that are known to be distinct (see are_known_distinct).
    """
    if are_known_distinct(first, second):
        return NO_SIMILARITY
    reasons = [code for code in (compare_names(first, second), compare_locations(first, second)) if code]
    checks = {
        "same_siren": first.siren and first.siren == second.siren,
        "same_address": first.street and (first.street, first.postcode) == (second.street, second.postcode),
        "same_phone": first.phone and first.phone == second.phone,
        "same_email": first.email and first.email == second.email,
        "same_position": are_nearby_positions(first.position, second.position),
        "kinds_differ": first.kind and second.kind and first.kind != second.kind,
    }
    reasons += [code for code, applies in checks.items() if applies]
    return score_reasons(reasons, POINTS_BY_REASON)


def are_known_distinct(first: OrganisationFeatures, second: OrganisationFeatures) -> bool:
    """Return whether registration numbers or a parent link prove that two organisations are distinct.

    Different FINESS, RNA or SIREN numbers mean distinct organisations, and so do a site and its own legal
    entity. Two SIRET numbers with the same SIREN mean distinct sites, but on two legal entities they indicate
    one entity recorded twice.
    """
    for first_number, second_number in (
        (first.finess, second.finess),
        (first.rna, second.rna),
        (first.siren, second.siren),
    ):
        if first_number and second_number and first_number != second_number:
            return True
    if first.siret and second.siret and first.siret != second.siret:
        return {first.kind, second.kind} != {"legal_entity"}
    return first.key == second.parent or second.key == first.parent


def can_be_same_organisation(first: OrganisationFeatures, second: OrganisationFeatures) -> bool:
    """Return whether two namesakes can be one organisation, given their kind, numbers and department."""
    kinds_differ = first.kind and second.kind and first.kind != second.kind
    return not (
        kinds_differ or are_known_distinct(first, second) or compare_locations(first, second) == "elsewhere"
    )


def compare_names(first: OrganisationFeatures, second: OrganisationFeatures) -> str | None:
    """Return the reason code "same_name" or "near_name", or None if the names are unrelated."""
    if first.names & second.names:
        return "same_name"
    first_names = first.distinctive_names
    second_names = second.distinctive_names
    return (
        "near_name"
        if any(are_similar_names(name, other) for name in first_names for other in second_names)
        else None
    )


def are_similar_names(first: frozenset[str], second: frozenset[str]) -> bool:
    """Return whether two names have the same words, allowing a typo of a letter or two in each word."""
    if first == second:
        return True
    only_in_first = sorted(first - second)
    only_in_second = sorted(second - first)
    return len(only_in_first) == len(only_in_second) and all(
        is_near_match(a, b) for a, b in zip(only_in_first, only_in_second, strict=True)
    )


def compare_locations(first: OrganisationFeatures, second: OrganisationFeatures) -> str | None:
    """Return the reason code that compares the towns and departments, or None if they are unknown."""
    if first.town and first.town == second.town:
        return "same_town"
    if first.department and second.department:
        return "same_department" if first.department == second.department else "elsewhere"
    return "other_town" if first.town and second.town else None


def are_nearby_positions(first: tuple[float, float] | None, second: tuple[float, float] | None) -> bool:
    """Return whether two (latitude, longitude) positions, in degrees, are both known and close."""
    if not first or not second:
        return False
    latitude_gap = abs(first[0] - second[0])
    longitude_gap = abs(first[1] - second[1])
    return latitude_gap <= MAX_LATITUDE_GAP and longitude_gap <= MAX_LONGITUDE_GAP

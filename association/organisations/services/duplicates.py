"""Detection of duplicate organisations. Pairs that share a blocking key are scored by rules.duplicates."""

from collections import defaultdict
from collections.abc import Iterator
from itertools import chain

from association.merging.registry import DuplicatePair
from association.merging.rules import pairs
from association.organisations.models import Organisation
from association.organisations.rules.duplicates import (
    MIN_DUPLICATE_SCORE,
    OrganisationFeatures,
    expand_town_name,
    get_significant_words,
    score_organisation_pair,
)
from association.organisations.rules.name_words import normalise_organisation_name
from association.organisations.rules.places import get_postcode_department
from association.records.names import normalize_for_search

COMPARED_COLUMNS = (
    "pk", "kind", "parent", "name", "display_name", "short_name", "city", "postcode", "department",
    "street", "phone", "email", "finess", "siret", "rna", "latitude", "longitude",
)  # fmt: skip

#: A blocking key shared by more organisations than this is too common to be useful, and is ignored.
MAX_BLOCK_SIZE = 30


def find_duplicate_organisations() -> Iterator[DuplicatePair]:
    """Yield the probable duplicate pairs among all organisations, using a single query."""
    features = {
        row[0]: build_features_from_row(dict(zip(COMPARED_COLUMNS, row, strict=True)))
        for row in Organisation.objects.values_list(*COMPARED_COLUMNS).order_by().iterator()
    }
    for first, second in get_candidate_pairs(features):
        similarity = score_organisation_pair(features[first], features[second])
        if similarity.score >= MIN_DUPLICATE_SCORE:
            yield DuplicatePair(first, second, similarity.score, similarity.reasons)


def build_features_from_input(**values: object) -> OrganisationFeatures:
    """Return the features of an organisation described by user input.

    Args:
        values: Values named as in COMPARED_FIELDS. Missing ones are treated as empty.
    """
    return build_features_from_row(
        dict.fromkeys(COMPARED_COLUMNS, "") | {"parent": None, "latitude": None} | values
    )


def build_features_from_row(row: dict) -> OrganisationFeatures:
    """Return the features of an organisation, given a dict of its COMPARED_FIELDS."""
    names = {normalise_organisation_name(row["name"]), normalise_organisation_name(row["display_name"])}
    short_name = normalise_organisation_name(row["short_name"])
    if " " in short_name:
        names.add(short_name)
    significant_names = [get_significant_words(name) for name in names if name]
    position = None
    if row["latitude"] is not None:
        position = (float(row["latitude"]), float(row["longitude"]))
    return OrganisationFeatures(
        key=row["pk"],
        kind=row["kind"],
        parent=row["parent"],
        names=frozenset(filter(None, significant_names)),
        town=expand_town_name(normalize_for_search(row["city"])),
        postcode=row["postcode"],
        department=row["department"] or get_postcode_department(row["postcode"]),
        street=normalize_for_search(row["street"]),
        phone="".join(digit for digit in row["phone"] if digit.isdigit()),
        email=row["email"].lower(),
        finess=row["finess"],
        siret=row["siret"],
        rna=row["rna"],
        position=position,
    )


def get_candidate_pairs(features_by_pk: dict[int, OrganisationFeatures]) -> set[tuple[int, int]]:
    """Return the pairs of primary keys that share at least one blocking key."""
    blocks = defaultdict(list)
    for pk, features in features_by_pk.items():
        for block in set(get_blocking_keys(features)):
            blocks[block].append(pk)
    return set(pairs(blocks.values(), MAX_BLOCK_SIZE))


def get_blocking_keys(features: OrganisationFeatures) -> Iterator[tuple]:
    """Return the keys that group an organisation with its possible duplicates."""
    identifiers = (("siren", features.siren), ("phone", features.phone), ("email", features.email))
    street = [("street", features.postcode, features.street)] if features.street else []
    names = [("name", name) for name in features.names]
    words = [("word", features.town, word) for name in features.distinctive_names for word in name]
    # If the only distinctive word has a typo, its first or its last three letters still match.
    affixes = [
        ("end", features.town, part)
        for name in features.distinctive_names
        for word in name
        if len(word) > 3
        for part in (word[:3], word[-3:])
    ]
    return chain((pair for pair in identifiers if pair[1]), street, names, words, affixes)

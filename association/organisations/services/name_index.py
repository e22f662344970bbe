"""Lookup of an existing organisation from a freely typed name and town, such as « CH Paimpol, Paimpol »."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace

from association.merging.services.lookups import iter_absorbed_records
from association.organisations.models import Organisation
from association.organisations.rules.duplicates import (
    MIN_DUPLICATE_SCORE,
    OrganisationFeatures,
    can_be_same_organisation,
    get_exact_name_keys,
    score_organisation_pair,
)
from association.organisations.services.duplicates import (
    COMPARED_COLUMNS,
    build_features_from_input,
    build_features_from_row,
)

#: A word shared by more organisations than this is too common to be useful, and is ignored.
MAX_ORGANISATIONS_PER_WORD = 60
#: Users do not read a longer list of suggestions.
MAX_SUGGESTIONS = 8


class OrganisationNameIndex:
    """An in-memory index of all organisations, by the words of their names and by their town.

    An organisation is also indexed under the names of those that were merged into it.
    """

    def __init__(self) -> None:
        self._labels = {}
        self._features = {}
        self._by_exact_name = defaultdict(set)
        self._by_word = defaultdict(set)
        self._by_town = defaultdict(set)
        former_names = _get_former_names()
        for values in Organisation.objects.values_list(*COMPARED_COLUMNS).order_by().iterator():
            row = dict(zip(COMPARED_COLUMNS, values, strict=True))
            pk = row["pk"]
            features = build_features_from_row(row)
            features = replace(features, names=features.names | former_names[pk])
            self._features[pk] = features
            self._labels[pk] = ", ".join(filter(None, (row["display_name"], row["city"])))
            self._by_town[features.town].add(pk)
            for name_key in get_exact_name_keys(features):
                self._by_exact_name[name_key].add(pk)
            for word in _get_index_words(features):
                self._by_word[word].add(pk)

    def choices(self, pks: Iterable[int]) -> list[tuple[str, str]]:
        """Return (text of the reference cell, label) pairs for a question in an import preview."""
        return [(f"O{pk:05d} – {self._labels[pk]}", self._labels[pk]) for pk in pks]

    def find_exact(self, features: OrganisationFeatures) -> int | None:
        """Return the id of the organisation with this name and town, or None unless exactly one matches.

        A legal entity takes precedence over its own sites of the same name.
        """
        matches = {
            pk
            for pk in self._get_exact_matches(features)
            if can_be_same_organisation(features, self._features[pk])
        }
        top_level = [pk for pk in matches if self._features[pk].parent not in matches]
        return top_level[0] if len(top_level) == 1 else None

    def find_similar(self, features: OrganisationFeatures, min_score: int = MIN_DUPLICATE_SCORE) -> list[int]:
        """Return the primary keys of up to MAX_SUGGESTIONS similar organisations, best match first."""
        candidates = set(self._get_exact_matches(features))
        for word in _get_index_words(features):
            pks = self._by_word.get(word, ())
            if len(pks) <= MAX_ORGANISATIONS_PER_WORD:
                candidates.update(pks)
        scores = {key: score_organisation_pair(features, self._features[key]).score for key in candidates}
        similar = [key for key, score in scores.items() if score >= min_score]
        similar.sort(key=lambda key: (-scores[key], bool(self._features[key].parent), key))
        return similar[:MAX_SUGGESTIONS]

    def find_in_town(self, features: OrganisationFeatures) -> list[int]:
        """Return the ids of the organisations in the same town, or [] if there are too many to list."""
        pks = self._by_town.get(features.town, ()) if features.town else ()
        return sorted(pks, key=lambda pk: self._labels[pk]) if len(pks) <= MAX_SUGGESTIONS else []

    def _get_exact_matches(self, features: OrganisationFeatures) -> set[int]:
        town = frozenset(features.town.split())
        return {
            pk for name in features.names for pk in self._by_exact_name.get((features.town, name - town), ())
        }


def _get_former_names() -> defaultdict[int, frozenset]:
    """Return primary key → the names of the organisations that were merged into that one."""
    names_by_pk: defaultdict[int, frozenset] = defaultdict(frozenset)
    for pk, absorbed_values in iter_absorbed_records(Organisation):
        names = {name: absorbed_values[name] for name in ("name", "display_name", "short_name")}
        names_by_pk[pk] |= build_features_from_input(**names).names
    return names_by_pk


def _get_index_words(features: OrganisationFeatures) -> set[str]:
    return {word for name in features.names for word in name} | set(features.town.split())

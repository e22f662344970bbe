"""Scoring, from 0 to 100, of how likely two records are to be the same person."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import combinations

from association.merging.rules import NO_SIMILARITY, Similarity, is_near_match, score_reasons
from cms.core.words import get_edit_distance

#: Name particles, ignored so that "de Lavaur" matches "Lavaur".
NAME_PARTICLES = frozenset(["d", "da", "de", "del", "des", "di", "du", "el", "la", "le", "les", "van", "von"])

#: Limits on the part of a name that is compared: anybody can sign up with a name crafted to be slow.
MAX_NAME_WORDS = 8
MAX_WORD_LENGTH = 30

#: Pairs that score less are not shown to staff.
MIN_DUPLICATE_SCORE = 50

#: The points for each reason. The same name and organisation make a likely pair; the same name and e-mail
#: address make an almost certain one.
POINTS_BY_REASON = {
    "same_name": 60,
    "near_name": 48,
    "initial_name": 40,
    "part_of_name": 15,
    "same_email": 38,
    "same_organisation": 25,
    "two_accounts": -25,
}

REASON_LABELS = {
    "same_name": "même nom",
    "near_name": "noms à une ou deux lettres près",
    "initial_name": "même nom, prénom abrégé",
    "part_of_name": "une partie du nom",
    "same_email": "même adresse e-mail",
    "same_organisation": "même organisation",
    "two_accounts": "deux comptes différents",
}


@dataclass(frozen=True)
class PersonFeatures:
    """The attributes of a person that duplicate detection compares.

    Attributes:
        name_key: The folded words of the first and last names, sorted.
        organisations: The primary keys of the organisations of their affiliations.
    """

    name_key: str
    emails: frozenset = frozenset()
    organisations: frozenset = frozenset()
    rpps: str | None = None
    user: int | None = None


def score_person_similarity(first: PersonFeatures, second: PersonFeatures) -> Similarity:
    """Return the similarity score of two people and its reason codes, strongest first.

    The score is 0 if the names do not match, or if the RPPS numbers differ: a number is assigned for
    life and its check digit is validated. Two different accounts only lower the score, because people do open
    a second account with another address.
    """
    if first.rpps and second.rpps and first.rpps != second.rpps:
        return NO_SIMILARITY
    name_reason = compare_name_keys(first.name_key, second.name_key)
    if name_reason is None:
        return NO_SIMILARITY  # Different people often share an e-mail address or a workplace.
    reasons = [name_reason]
    if first.emails & second.emails:
        reasons.append("same_email")
    if first.organisations & second.organisations:
        reasons.append("same_organisation")
    if first.user and second.user and first.user != second.user:
        reasons.append("two_accounts")
    return score_reasons(reasons, POINTS_BY_REASON)


def compare_name_keys(first: str, second: str) -> str | None:
    """Return the REASON_LABELS code that describes how two name keys match, or None if they do not."""
    if first == second:
        return "same_name" if first else None
    first_words = get_significant_name_words(first)
    second_words = get_significant_name_words(second)
    if not first_words or not second_words:
        return None
    if sorted(first_words) == sorted(second_words):
        return "same_name"
    if has_same_characters(first_words, second_words):
        return "near_name"
    return compare_word_by_word(*sorted((first_words, second_words), key=lambda words: (len(words), words)))


def find_similar_names(name_keys: Sequence[str]) -> list[tuple[int, int]]:
    """Return the sorted pairs of indexes of the same or nearly the same names, among those sharing a word."""
    words = [set(get_significant_name_words(name_key)) for name_key in name_keys]
    return [
        (first, second)
        for first, second in combinations(range(len(words)), 2)
        if not words[first].isdisjoint(words[second])
        and compare_name_keys(name_keys[first], name_keys[second]) not in (None, "part_of_name")
    ]


def get_significant_name_words(name_key: str) -> list[str]:
    words = [word[:MAX_WORD_LENGTH] for word in name_key.split() if word not in NAME_PARTICLES]
    return words[:MAX_NAME_WORDS]


def has_same_characters(first_words: list[str], second_words: list[str]) -> bool:
    """Return whether two names share a word and consist of the same characters, in any order.

    This matches "Jean-Marc" with "Jeanmarc", and swapped characters within a word.
    """
    first_characters = "".join(sorted("".join(first_words)))
    second_characters = "".join(sorted("".join(second_words)))
    return first_characters == second_characters and set(first_words) & set(second_words) != set()


def is_same_name(first_key: str, second_key: str) -> bool:
    """Return whether two name keys designate one person, among people who share an e-mail address.

    Typos, initials and a missing first name are allowed. One word in common is not enough, because relatives
    share a last name.
    """
    first_words = set(first_key.split())
    second_words = set(second_key.split())
    reason = compare_name_keys(first_key, second_key)
    if reason == "part_of_name":
        return first_words <= second_words or second_words <= first_words
    return reason is not None


def compare_word_by_word(shorter: list[str], longer: list[str]) -> str | None:
    """Match each word of the shorter name with an equal, similar or abbreviated word of the longer one.

    Returns:
        A REASON_LABELS code, or None if the names do not match.
    """
    unmatched = list(longer)
    equal = []
    for word in shorter:
        if word in unmatched:
            unmatched.remove(word)
            equal.append(word)
    rest = [word for word in shorter if word not in equal]
    shares_long_word = any(len(word) > 2 for word in equal)
    typos = 0
    has_initial = False
    for word in rest:
        similar = next((other for other in unmatched if is_near_match(word, other)), None)
        abbreviated = next((other for other in unmatched if is_initial(word, other)), None)
        match = similar or abbreviated
        if match is None:
            return "part_of_name" if shares_long_word else None
        unmatched.remove(match)
        if similar:
            typos += get_edit_distance(word, match, 2)
        else:
            has_initial = True
    if has_initial:
        return "initial_name" if shares_long_word else None
    if equal and len(shorter) < 2:
        return "part_of_name"
    return "near_name" if typos <= 2 and len(unmatched) <= 1 else None


def is_initial(first: str, second: str) -> bool:
    return min(len(first), len(second)) == 1 and first[0] == second[0]

"""Pure functions on search words: normalization and edit distance."""

import re
from collections.abc import Mapping, Sequence
from functools import lru_cache

from cms.core.cleaners import fold_text, normalize_text

WORD_PATTERN = re.compile(r"[^\W_]+")
#: Further words of a query are ignored: no real search needs more.
MAX_TERMS = 8
MAX_WORD_LENGTH = 40
#: Words too common to narrow a search: the stop words of PostgreSQL's French dictionary, and similar ones.
STOP_WORDS = frozenset(
    re.findall(
        r"\w+",
        "a ai au aux avec ce ces cette comment d dans de des du elle en est et eu il ils j je l la le "
        "les leur leurs lui m ma mais me mes mon n ne nos notre nous on ou par pas pour pourquoi qu que "
        "quel quelle quels qui s sa sans se ses son sont sur t ta te tes ton tu un une vos votre vous y "
        "c ca cet dont moi quelles si toi tres "
        "avais avait avez avons es etais etait etes ont sera sommes suis "
        "dois doit faut peut peuvent peux puis vais veut veux voudrais",
    )
)


#: Longer words are normalized without being stored in the LRU cache.
MAX_CACHED_WORD_LENGTH = 30
_cached_without_accents = lru_cache(maxsize=50_000)(fold_text)


def normalize_word(word: str) -> str:
    """Return a word in lower case, without accents, and with ligatures expanded."""
    return _cached_without_accents(word) if len(word) <= MAX_CACHED_WORD_LENGTH else fold_text(word)


def tokenize_text(text: str) -> list[str]:
    """Split a text into normalized words, in order, dropping those longer than MAX_WORD_LENGTH."""
    # Compose accents first, because a combining accent would split its word. Split again after normalizing,
    # which can produce non-word characters (½ becomes 1⁄2): every indexed word must be searchable.
    words = WORD_PATTERN.findall(normalize_text(text))
    return [
        part
        for word in words
        for part in WORD_PATTERN.findall(normalize_word(word))
        if len(part) <= MAX_WORD_LENGTH
    ]


def get_search_terms(text: str) -> list[str]:
    """Return the first MAX_TERMS distinct words of a query, without stop words unless it has only those."""
    words = list(dict.fromkeys(tokenize_text(text)))
    significant = [word for word in words if word not in STOP_WORDS]
    return (significant or words)[:MAX_TERMS]


def is_vocabulary_word(word: str) -> bool:
    """Return whether a word is worth suggesting: three characters or more, not a number or a stop word."""
    return len(word) > 2 and not word.isdigit() and word not in STOP_WORDS


def get_max_edit_distance(word: str) -> int:
    """Return how many typos are tolerated in a word: none under 4 letters, one under 8, otherwise two."""
    if len(word) < 4:
        return 0
    return 1 if len(word) < 8 else 2


def count_common_prefix(first: Sequence[str], second: Sequence[str]) -> int:
    for position, (one, other) in enumerate(zip(first, second, strict=False)):
        if one != other:
            return position
    return min(len(first), len(second))


def get_edit_distance(first: str, second: str, max_distance: int) -> int:
    """Return the number of insertions, deletions, substitutions and adjacent swaps between two words.

    This is the optimal string alignment distance, capped at max_distance + 1. The cap makes the time linear
    in the length of the words instead of quadratic. Keep it small: the time is exponential in the cap.
    """
    if abs(len(first) - len(second)) > max_distance:
        return max_distance + 1
    prefix_length = count_common_prefix(first, second)
    first = first[prefix_length:]
    second = second[prefix_length:]
    if not (first and second):
        return len(first) + len(second)
    if max_distance == 0:
        return 1
    candidates = [(first[1:], second), (first, second[1:]), (first[1:], second[1:])]
    if first[:2] == second[1::-1]:
        candidates.append((first[2:], second[2:]))
    return 1 + min(get_edit_distance(*rest, max_distance - 1) for rest in candidates)


def find_closest_word(word: str, candidates: Mapping[str, int]) -> str | None:
    """Return the most likely correction of a mistyped word, or None if no candidate is close enough.

    The smallest edit distance wins, then the same first letter, then the most frequent word.

    Args:
        candidates: The number of entries that contain each candidate word.
    """
    max_distance = get_max_edit_distance(word)
    letters = set(word)
    matches = []
    for candidate, entry_count in candidates.items():
        # Each letter missing from the candidate costs one edit. This cheap test rules out most candidates.
        if candidate == word or len(letters.difference(candidate)) > max_distance:
            continue
        if (edits := get_edit_distance(word, candidate, max_distance)) <= max_distance:
            matches.append((edits, candidate[0] != word[0], -entry_count, candidate))
    return min(matches)[-1] if matches else None

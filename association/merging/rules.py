"""Pure rules for finding duplicates and choosing values."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import date
from itertools import combinations
from os.path import commonprefix

from cms.core.french import UNKNOWN_DATE


# Candidate pairs: only records that share a blocking key are compared.
def pairs(blocks: Iterable[Collection[int]], max_block_size: int) -> Iterator[tuple[int, int]]:
    """Yield every (smaller, greater) pair of members of each block.

    Blocks larger than max_block_size are skipped, because a key shared by many records is no evidence.
    """
    for members in blocks:
        if 1 < len(members) <= max_block_size:
            yield from combinations(sorted(members), 2)


# Overlapping periods. A period includes its start date and excludes its end date.


def group_overlapping_periods(periods: Sequence[tuple[date, date | None]]) -> list[list[int]]:
    """Group the periods that overlap, directly or through others.

    Args:
        periods: (start, end) pairs. The end is None for an ongoing period.

    Returns:
        Lists of indexes into periods, each sorted by start date.
    """
    groups: list[list[int]] = []
    group_end = date.min
    for position in sorted(range(len(periods)), key=lambda index: periods[index][0]):
        start, end = periods[position]
        if not groups or start >= group_end:
            groups.append([])
            group_end = date.min
        groups[-1].append(position)
        group_end = max(group_end, end or date.max)
    return groups


def get_covering_period(periods: Sequence[tuple[date, date | None]]) -> tuple[date, date | None]:
    """Return the earliest known start and the latest end, which is None if a period is ongoing."""
    starts = [start for start, _ in periods if start != UNKNOWN_DATE]
    ends = [end for _, end in periods]
    return min(starts, default=UNKNOWN_DATE), None if None in ends else max(filter(None, ends))


# Fuzzy matching of words.


def edit_distance(first: str, second: str, max_distance: int) -> int:
    """Return the number of insertions, deletions, substitutions and adjacent swaps between two words.

    This is the optimal string alignment distance, capped at max_distance + 1. The cap makes the time linear
    in the length of the words instead of quadratic.
    """
    if abs(len(first) - len(second)) > max_distance:
        return max_distance + 1
    prefix_length = len(commonprefix([first, second]))
    first, second = first[prefix_length:], second[prefix_length:]
    if not (first and second):
        return len(first) + len(second)
    if max_distance == 0:
        return 1
    candidates = [(first[1:], second), (first, second[1:]), (first[1:], second[1:])]
    if first[:2] == second[1::-1]:
        candidates.append((first[2:], second[2:]))
    return 1 + min(edit_distance(*rest, max_distance - 1) for rest in candidates)


def get_typo_tolerance(word: str) -> int:
    """Return the number of typos allowed in a word: 0, then 1 from four characters, and 2 from eight."""
    return 0 if len(word) < 4 else 1 if len(word) < 8 else 2


def is_near_match(first: str, second: str) -> bool:
    """Return whether two words are equal, or differ by no more typos than both allow."""
    max_typos = min(get_typo_tolerance(first), get_typo_tolerance(second))
    return first == second or (max_typos > 0 and edit_distance(first, second, max_typos) <= max_typos)


# Choosing the more complete of two values.

#: The values that a form saves when nothing is known.
EMPTY_VALUES = (None, "", "unknown", False)


def is_empty(values: Iterable) -> bool:
    """Return whether all the values of a field are empty. A field may span several columns."""
    return all(value in EMPTY_VALUES for value in values)


def is_second_more_complete(first: tuple, second: tuple) -> bool:
    """Return whether the second tuple of values of a field is more complete than the first.

    The criteria, in order: more non-empty columns; more accented characters, which nobody adds by mistake and
    which upper case often drops; mixed case; longer text. On a tie, the first wins.
    """
    return get_completeness_key(second) > get_completeness_key(first)


def get_completeness_key(values: tuple) -> tuple[int, int, bool, int]:
    """Return the sort key that is_second_more_complete() compares."""
    filled = [str(value) for value in values if value not in EMPTY_VALUES]
    text = " ".join(filled)
    chars = [char for char in text if char.isalpha()]
    is_mixed_case = any(char.islower() for char in chars) and any(char.isupper() for char in chars)
    return (len(filled), sum(not char.isascii() for char in chars), is_mixed_case, len(text))

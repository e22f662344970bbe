"""Pure rules for finding duplicates and choosing values."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import combinations

from cms.core.french import UNKNOWN_DATE
from cms.core.words import get_edit_distance, get_max_edit_distance


# Candidate pairs: only records that share a blocking key are compared.
def pairs(blocks: Iterable[Collection[int]], max_block_size: int) -> Iterator[tuple[int, int]]:
    """Yield every (smaller, greater) pair of members of each block.

    Blocks larger than max_block_size are skipped, because a key shared by many records is no evidence.
    """
    for members in blocks:
        if 1 < len(members) <= max_block_size:
            yield from combinations(sorted(members), 2)


# Scores.


@dataclass(frozen=True)
class Similarity:
    """How alike two records are: a score from 0 to 100, and its reason codes, strongest first."""

    score: int
    reasons: tuple[str, ...]


NO_SIMILARITY = Similarity(0, ())


def score_reasons(reasons: Collection[str], points_by_reason: Mapping[str, int]) -> Similarity:
    """Add up the points of the reasons, which may be negative, and keep the total between 0 and 100."""
    points = sum(points_by_reason[reason] for reason in reasons)
    strongest_first = sorted(reasons, key=lambda reason: -points_by_reason[reason])
    return Similarity(score=max(0, min(100, points)), reasons=tuple(strongest_first))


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
    start_on = min(starts, default=UNKNOWN_DATE)
    end_on = None if None in ends else max(filter(None, ends))
    return start_on, end_on


# Fuzzy matching of words.


def is_near_match(first: str, second: str) -> bool:
    """Return whether two words are equal, or differ by no more typos than both allow."""
    max_typos = min(get_max_edit_distance(first), get_max_edit_distance(second))
    return first == second or (max_typos > 0 and get_edit_distance(first, second, max_typos) <= max_typos)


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
    accent_count = sum(1 for char in chars if not char.isascii())
    return (len(filled), accent_count, is_mixed_case, len(text))

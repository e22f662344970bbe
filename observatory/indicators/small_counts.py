"""The smallest count of patients that may be published, and the masking of smaller counts."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

#: Counts of patients or cases below this are not published.
MIN_PUBLISHED_PATIENTS = 5
MASKED_LABEL = "masqué"


def is_too_small_to_publish(count: Decimal | int) -> bool:
    """Return whether a count of patients or cases could identify somebody. Zero can be published."""
    return 0 < count < MIN_PUBLISHED_PATIENTS


def get_suppressed_cells(counts: Mapping[Any, int]) -> set:
    """Return the keys of the counts that must be masked when they are published with their total.

    Counts from 1 to 4 are masked. So that they cannot be deduced from the total, the next smallest are masked
    too, until at least two are masked and they add up to at least five.
    """
    hidden = {key for key, count in counts.items() if is_too_small_to_publish(count)}
    if not hidden:
        return hidden
    others = [key for key in counts if key not in hidden]
    others.sort(key=lambda key: (counts[key] == 0, counts[key]))  # Zeros come last.
    for next_smallest in others:
        hidden_total = sum(counts[key] for key in hidden)
        if len(hidden) >= 2 and hidden_total >= MIN_PUBLISHED_PATIENTS:
            break
        hidden.add(next_smallest)
    return hidden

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
    others = sorted(
        (key for key in counts if key not in hidden), key=lambda key: (not counts[key], counts[key])
    )
    while (
        hidden and others and (len(hidden) < 2 or sum(counts[key] for key in hidden) < MIN_PUBLISHED_PATIENTS)
    ):
        hidden.add(others.pop(0))
    return hidden

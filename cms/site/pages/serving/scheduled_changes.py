"""The registry of times when the site changes without a database write, so that cached pages expire.

Content that depends on today's date needs no registration: the cache already expires at midnight, local time.
This is for content that starts or ends at a time of day, such as a banner shown from 18:00.
"""

from collections.abc import Callable
from datetime import datetime

_sources: list[Callable[[datetime], datetime | None]] = []


def register(source: Callable[[datetime], datetime | None]) -> Callable[[datetime], datetime | None]:
    """Register a function that returns the time of the first change after a given time, or None.

    The function is called once a minute, so it should run no more than one cheap query.
    """
    _sources.append(source)
    return source


def get_next_change(after: datetime) -> datetime | None:
    """Return the earliest change after the given time among all registered sources, or None."""
    moments = [source(after) for source in _sources]
    return min((moment for moment in moments if moment), default=None)

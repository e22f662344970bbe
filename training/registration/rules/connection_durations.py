"""Durations of video-conference connections, and how much of them falls within a half-day."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

ONE_MINUTE = timedelta(minutes=1)
#: Zoom and Teams round durations, which therefore differ slightly from the time between joining and leaving.
ROUNDING_TOLERANCE = 2 * ONE_MINUTE
CLOCK_DURATION_PATTERN = re.compile(r"(\d{1,2}):(\d{2})(?::\d{2})?")
DURATION_WITH_UNITS_PATTERN = re.compile(
    r"(?:(\d{1,2})\s*h(?:rs?|eures?|ours?)?)?[\s,]*"
    r"(?:(\d{1,4})\s*m(?:ins?|inutes?|n)?)?[\s,.]*"
    r"(?:(\d{1,6})\s*s(?:ecs?|econde?s?)?)?[.]?",
    re.IGNORECASE,
)
#: No real duration is longer. The limit avoids running the regular expression on a cell of thousands of
#: characters.
MAX_DURATION_LENGTH = 40


def parse_duration_minutes(text: str) -> int | None:
    """Parse a duration into whole minutes, or return None if the text is not a duration.

    The accepted formats are "83" (minutes), "1 h 23 min 5 s", "1h 23m 5s" and "01:23:05".
    """
    text = " ".join(text.split())
    if text.isascii() and text.isdecimal() and len(text) <= 4:
        return int(text)
    if clock := CLOCK_DURATION_PATTERN.fullmatch(text):
        return int(clock[1]) * 60 + int(clock[2])
    if len(text) > MAX_DURATION_LENGTH:
        return None
    match = DURATION_WITH_UNITS_PATTERN.fullmatch(text)
    if not match or not any(match.groups()):
        return None
    hours, minutes, seconds = (int(part or 0) for part in match.groups())
    return hours * 60 + minutes + seconds // 60


@dataclass(frozen=True)
class Connection:
    """Time spent connected between two moments.

    The duration is shorter than the period when a log gives only a total, without the time of each break.
    """

    start: datetime
    end: datetime
    duration: timedelta


@dataclass(frozen=True)
class ConnectedMinutes:
    """The bounds of a connection time. They differ only when the log does not say when the breaks were."""

    minimum: int
    maximum: int


def count_minutes(connections: Iterable[Connection], start: datetime, end: datetime) -> ConnectedMinutes:
    """Count the minutes that a person was connected between two moments. Two devices at once count once."""
    certain = uncertain = minimum = timedelta()
    counted_until = start
    for connection in sorted(connections, key=lambda connection: connection.start):
        first = max(connection.start, start)
        last = min(connection.end, end)
        if last <= first:
            continue
        breaks = connection.end - connection.start - connection.duration
        if breaks > ROUNDING_TOLERANCE:
            minimum = max(minimum, last - first - breaks)
            uncertain += min(last - first, connection.duration)
        elif last > counted_until:
            certain += last - max(first, counted_until)
            counted_until = last
    return ConnectedMinutes(
        minimum=max(certain, minimum) // ONE_MINUTE,
        maximum=min(certain + uncertain, end - start) // ONE_MINUTE,
    )

"""The check-in period of a half-day and the minimum connection time. Datetimes are aware."""

from datetime import datetime, timedelta
from decimal import Decimal

#: Check-in opens shortly before a half-day starts and closes shortly after it ends.
CHECK_IN_BEFORE_START = timedelta(minutes=45)
CHECK_IN_AFTER_END = timedelta(minutes=45)
#: A remote participant must be connected for at least this share of a half-day to count as present.
MIN_CONNECTION_RATIO = Decimal("0.8")


def is_check_in_open(starts_at: datetime, ends_at: datetime, now: datetime) -> bool:
    """Return whether the trainer can record attendance for a half-day at the time `now`."""
    return starts_at - CHECK_IN_BEFORE_START <= now <= ends_at + CHECK_IN_AFTER_END


def has_connected_long_enough(minutes: int, starts_at: datetime, ends_at: datetime) -> bool:
    """Return whether a connection of this many minutes counts as attending the half-day."""
    slot_minutes = Decimal((ends_at - starts_at).total_seconds()) / 60
    return Decimal(minutes) >= slot_minutes * MIN_CONNECTION_RATIO

"""When somebody who has not answered is written to again."""

from collections.abc import Iterable
from datetime import date, timedelta

#: An automatic reminder never comes sooner than this after another e-mail about the same request.
MIN_PAUSE = timedelta(days=2)
#: A reminder that is later than this, because the worker or the module was off, is dropped.
MAX_DELAY = timedelta(days=7)


def get_next_reminder(schedule: Iterable[timedelta], deadline: date | None, last_sent: date) -> date | None:
    """Return the day of the next automatic reminder, or None if none is left.

    Args:
        schedule: The offsets of the reminders from the deadline, negative before it.
    """
    if deadline is None:
        return None
    days = [deadline + offset for offset in schedule]
    return min((day for day in days if day >= last_sent + MIN_PAUSE), default=None)

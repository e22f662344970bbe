"""The days of a cycle, counted from its opening."""

from datetime import timedelta

from dateutil.relativedelta import relativedelta

REMINDER, CALLS, CLOSING = timedelta(days=4), timedelta(days=7), timedelta(days=9)
INTERVALS = {"fortnightly": timedelta(days=15), "monthly": relativedelta(months=1)}


def next_opening(last_on, cadence, today):
    """The day of the next cycle, today at the earliest; None while asleep. last_on: None before any."""
    if cadence not in INTERVALS:
        return None
    return max(last_on + INTERVALS[cadence], today) if last_on else today

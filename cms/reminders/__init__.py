"""Pure rules that decide when somebody who has not answered is reminded.

They do not record what was sent. Put the name or the number of the reminder in the `key` given to
`cms.mail.services.queue_email`: a job can then run twice, or on two workers, and still send one e-mail.

Do not rename a reminder: its key would change, and it would be sent again. Keys are purged with their
messages, after twelve months by default. A reminder that can stay due for longer needs a `max_delay`, or a
row of its own such as `GuidelineReminder`. Some records keep the date of their reminder in a column instead:
registrations, improvements, and those that staff remind by hand, which give it to `can_remind()`.
"""

from collections.abc import Mapping
from datetime import date, timedelta

from dateutil.relativedelta import relativedelta


def get_due_reminder[Name](
    schedule: Mapping[Name, timedelta | relativedelta],
    deadline: date,
    on: date,
    *,
    last_sent: date | None = None,
    max_delay: timedelta | None = None,
) -> Name | None:
    """Return the name of the reminder that is due on a day, or None.

    A reminder stays due until the next one is, so a job that missed some days sends only the latest.
    The dates may all be datetimes instead.

    Args:
        schedule: The offset of each reminder from the deadline (negative before it), earliest first.
        last_sent: When the person was asked or last reminded. Reminders up to then are skipped.
        max_delay: A reminder that is this late is dropped. By default, the last one stays due for ever.
    """
    for name, offset in reversed(list(schedule.items())):
        due = deadline + offset
        if due <= on:
            is_redundant = last_sent is not None and due <= last_sent
            is_stale = max_delay is not None and on >= due + max_delay
            return None if is_redundant or is_stale else name
    return None


def get_reminder_number(start: date, on: date, *, every_days: int) -> int:
    """Number a reminder that repeats without end: 0 until `every_days` after the start, then 1, and so on."""
    return max((on - start).days, 0) // every_days


def can_remind(last_sent: date | None, on: date, *, min_days: int) -> bool:
    """Check that staff may write to somebody again: `min_days` have passed since the last e-mail, if any."""
    return last_sent is None or (on - last_sent).days >= min_days

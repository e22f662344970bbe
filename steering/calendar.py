"""When an agreement ends, and when somebody is reminded. Pure."""

from datetime import date

from dateutil.relativedelta import relativedelta

WEEK, LAST_CALL = 7, 30


def term_end(last_on: date | None, tacit: bool, on: date) -> date | None:
    """The last day of the term that runs on a day: renewed tacitly, an agreement goes on a year at a time.

    None for one without an end.
    """
    if last_on is None or not tacit:
        return last_on
    years = max(on.year - last_on.year, 0)
    end = last_on + relativedelta(years=years)
    return end if end >= on else last_on + relativedelta(years=years + 1)


def renewal_alert(end: date | None, months: int, on: date) -> int:
    """Which alert is due on a day: 0 none, 1 from so many months before the end, 2 in its last thirty days
    and after.
    """
    if end is None:
        return 0
    if (end - on).days <= LAST_CALL:
        return 2
    return int(on >= end - relativedelta(months=months))


def weeks_late(due_on: date, on: date) -> int | None:
    """Whole weeks since something was due; None before. Reminders are numbered by it, and never pile up."""
    return (on - due_on).days // WEEK if on >= due_on else None

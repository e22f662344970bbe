"""The pure rule that computes the end of an agreement's term."""

from datetime import date

from dateutil.relativedelta import relativedelta


def get_term_end(last_on: date | None, renews_tacitly: bool, on: date) -> date | None:
    """Return the last day of the term that is running on a date, or None for an open-ended agreement.

    Args:
        last_on: The last day of the first term.
        renews_tacitly: Whether the agreement renews automatically, one year at a time.
    """
    if last_on is None or not renews_tacitly:
        return last_on
    years = max(on.year - last_on.year, 0)
    end = last_on + relativedelta(years=years)
    return end if end >= on else last_on + relativedelta(years=years + 1)

"""The delays after which a directory entry must be confirmed again."""

from datetime import date

from dateutil.relativedelta import relativedelta

#: Months after the last confirmation at which contacts are reminded, the public page shows « à vérifier »,
#: and staff phone the facility.
REMIND_AFTER_MONTHS = 11
DOUBTFUL_AFTER_MONTHS = 12
CALL_AFTER_MONTHS = 13


def have_months_elapsed(known_on: date, months: int, on: date) -> bool:
    """Return whether at least `months` months separate `known_on` from `on`.

    An entry confirmed on 20 November is 12 months old on the next 20 November.
    """
    return known_on + relativedelta(months=months) <= on

"""Working days in France: Monday to Friday, without the public holidays (Code du travail, L3133-1). Pure."""

from datetime import timedelta

from dateutil.easter import easter

#: (month, day) of those that never move.
FIXED = ((1, 1), (5, 1), (5, 8), (7, 14), (8, 15), (11, 1), (11, 11), (12, 25))
#: Easter Monday, Ascension Day, Whit Monday: days after Easter.
MOVING = (1, 39, 50)


def is_public_holiday(day):
    return (day.month, day.day) in FIXED or (day - easter(day.year)).days in MOVING


def is_working(day):
    return day.weekday() < 5 and not is_public_holiday(day)


def working_days_before(day, count):
    """The last day that leaves `count` whole working days before a day."""
    while count > 0:
        day -= timedelta(days=1)
        count -= is_working(day)
    return day

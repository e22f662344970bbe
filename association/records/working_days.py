"""Public holidays and working days in France (Code du travail, L3133-1, L3134-13 and L3422-2)."""

from datetime import date, timedelta
from functools import cache

from holidays import country_holidays

#: The departments that have holidays of their own, by INSEE code, with their subdivision in the library.
HOLIDAY_SUBDIVISION_BY_DEPARTMENT = {"67": "6AE", "68": "6AE"} | {
    code: code for code in ("57", "971", "972", "973", "974", "976")
}


def is_public_holiday(day: date, department: str | None = None) -> bool:
    """Return whether a day is a public holiday nationwide, or in the department with this INSEE code."""
    return day in _get_holidays(day.year, HOLIDAY_SUBDIVISION_BY_DEPARTMENT.get(department))


@cache
def _get_holidays(year: int, subdivision: str | None) -> frozenset[date]:
    return frozenset(country_holidays("FR", subdiv=subdivision, years=year))


def is_working_day(day: date, department: str | None = None) -> bool:
    return day.weekday() < 5 and not is_public_holiday(day, department)


def working_days_before(day: date, count: int, department: str | None = None) -> date:
    """Return the last day that leaves `count` whole working days before a day."""
    while count > 0:
        day -= timedelta(days=1)
        if is_working_day(day, department):
            count -= 1
    return day

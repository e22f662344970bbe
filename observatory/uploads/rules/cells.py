"""Parsers for the dates, numbers and yes/no values in cells. Each raises ValueError on invalid input."""

import re
from datetime import date, timedelta

from association.records.names import normalize_for_search
from observatory.uploads.rules.identifiers import FIRST_YEAR

MAX_CELL_VALUE = 500
TIME_SUFFIX_PATTERN = r"(?:[ T]\d{1,2}[:h]\d\d(?::\d\d)?)?"
FRENCH_DATE_PATTERN = re.compile(rf"(\d\d?)[/.-](\d\d?)[/.-](\d{{4}}|\d\d){TIME_SUFFIX_PATTERN}", re.ASCII)
ISO_DATE_PATTERN = re.compile(rf"(\d{{4}})-(\d\d)-(\d\d){TIME_SUFFIX_PATTERN}", re.ASCII)
SERIAL_DATE_PATTERN = re.compile(r"([345]\d{4})(?:[.,]\d+)?", re.ASCII)
NUMBER_PATTERN = re.compile(r"\d{1,7}(?:[.,]\d{1,20})?", re.ASCII)
#: Day 0 of spreadsheet serial dates.
SPREADSHEET_EPOCH = date(1899, 12, 30)
YES_WORDS = {"oui", "o", "1", "x", "vrai", "true", "tenue", "realisee", "atteint", "cloturee", "terminee"}
NO_WORDS = {"non", "n", "0", "faux", "false", "annulee", "reportee", "prevue", "non tenue", "non atteint"}


def parse_date_cell(text: str, today: date) -> date:
    """Parse a date from 2006 to a year after today: « 16/03/2020 », « 2020-03-16 17:30 » or « 43906 »."""
    if match := FRENCH_DATE_PATTERN.fullmatch(text):
        day = date(int(match[3]) + (2000 if len(match[3]) == 2 else 0), int(match[2]), int(match[1]))
    elif match := ISO_DATE_PATTERN.fullmatch(text):
        day = date(*map(int, match.groups()))
    elif match := SERIAL_DATE_PATTERN.fullmatch(text):
        day = SPREADSHEET_EPOCH + timedelta(days=int(match[1]))
    else:
        raise ValueError
    if day.year < FIRST_YEAR or day > today + timedelta(days=366):
        raise ValueError
    return day


def parse_number_cell(text: str, maximum: int = MAX_CELL_VALUE, whole: bool = True) -> int | float | None:
    """Parse a number from 0 to the maximum, such as « 2 120 » or « 12,0 ». Return None for an empty cell.

    Args:
        whole: Whether to accept integers only. Otherwise fractions are rounded to one decimal.
    """
    if not text:
        return None
    compact = "".join(text.split())
    if not NUMBER_PATTERN.fullmatch(compact):
        raise ValueError
    number = float(compact.replace(",", "."))
    if number > maximum or (whole and not number.is_integer()):
        raise ValueError
    return int(number) if number.is_integer() else round(number, 1)


def parse_yes_no_cell(text: str) -> int | None:
    """Return 1 for yes, 0 for no and None for an empty cell."""
    if not text:
        return None
    word = normalize_for_search(text)
    if word not in YES_WORDS and word not in NO_WORDS:
        raise ValueError
    return int(word in YES_WORDS)

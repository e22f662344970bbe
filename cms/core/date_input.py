"""Conversion of dates and times typed in French to a numeric format.

Nothing is guessed: text that is not understood is returned unchanged. The form field then rejects it, as it
rejects a date that does not exist.
"""

import re

from cms.core.cleaners import fold_text, normalize_line

MONTH_NAMES = (
    "janvier", "fevrier", "mars", "avril", "mai", "juin",
    "juillet", "aout", "septembre", "octobre", "novembre", "decembre",
)  # fmt: skip
WEEKDAY_PREFIX_PATTERN = r"(?:(?:le\s+)?(?:[a-z]+di|dimanche),?\s+)?"
DATE_PATTERN = re.compile(
    WEEKDAY_PREFIX_PATTERN + r"(\d{1,2})(?:er)?[\s./-]+(\d{1,2}|[a-z]{3,}\.?)[\s./-]+(\d{4}|(?<!-)\d{2})"
)
TIME_PATTERN = re.compile(r"(\d{1,2})\s*(?:h(?:eures?)?|[:.](?=\s*\d))\s*(\d{2})?(?:\s*min)?")
DATETIME_PATTERN = re.compile(rf"(.+\d)(?:,|\s+a)?\s+({TIME_PATTERN.pattern})")


def normalize_date_input(text: str) -> str:
    """Convert "jeudi 14 janvier 2027", "14 janv. 2027" or "14.1.2027" to "14/01/2027"."""
    match = DATE_PATTERN.fullmatch(_simplify(text))
    if not match:
        return text
    day, month, year = match.groups()
    if not month.isdecimal():
        candidates = [name for name in MONTH_NAMES if name.startswith(month.rstrip("."))]
        if len(candidates) != 1:
            return text
        month = MONTH_NAMES.index(candidates[0]) + 1
    return f"{day:0>2}/{month:0>2}/{year}"


def normalize_time_input(text: str) -> str:
    """Convert "16h30", "16 h 30" or "16.30" to "16:30", and "16 h" to "16:00"."""
    match = TIME_PATTERN.fullmatch(_simplify(text))
    return f"{match[1]}:{match[2] or '00'}" if match else text


def normalize_datetime_input(text: str) -> str:
    """Convert "14 janvier 2027 à 16 h 30" to "14/01/2027 16:30"."""
    match = DATETIME_PATTERN.fullmatch(_simplify(text))
    return f"{normalize_date_input(match[1])} {normalize_time_input(match[2])}" if match else text


def _simplify(text: str) -> str:
    """Fold case and accents, and collapse whitespace, on which the patterns would take quadratic time."""
    return normalize_line(fold_text(text))

"""Cell widgets for the catalogue's spreadsheets: references, numbers, dates and times."""

import re
from datetime import date, datetime, time

from cms.backoffice.fields import IMPLAUSIBLE_DATE_MESSAGE, parse_plausible_date
from cms.core.cleaners import normalize_unicode
from cms.imports.widgets import CellWidget, DateCellWidget, DecimalCellWidget, MultilineTextCellWidget

COURSE_REFERENCE_PATTERN = re.compile(r"F0*([1-9]\d{0,9})(?:\s*[–-].*)?", re.IGNORECASE)
DATE_PATTERN = r"(\d{1,4}[/.-]\d{1,2}[/.-]\d{1,4}|(?:[^\W\d]+\s+)?\d{1,2}(?:er)?\s+[^\W\d]+\.?\s+\d{4})"
TIME_PATTERN = r"(\d{1,2})(?:\s*[h:]\s*(\d{2})?)?"
DATE_AND_TIME_PATTERN = re.compile(
    rf"{DATE_PATTERN}(?:\s*(?:T|à|,)?\s*{TIME_PATTERN}(?::\d\d)?)?", re.IGNORECASE
)

DURATION_PATTERN = re.compile(r"(\d{1,3})\s*h(?:eures?)?\s*(\d\d)?", re.IGNORECASE)
BULLET_PATTERN = re.compile(r"^\s{0,20}[•·*–-]\s+", re.MULTILINE)


class CourseReference(CellWidget):
    """The network's reference of a course, such as F00012. Any text after a dash is ignored."""

    def clean(self, value, row=None, **kwargs):
        if not value:
            return None
        if not (match := COURSE_REFERENCE_PATTERN.fullmatch(value)):
            raise ValueError(
                "La référence d’une formation est la lettre F suivie d’un numéro, par exemple F00012."
            )
        return int(match[1])

    def render(self, value, obj=None, **kwargs):
        return f"F{value:05d}" if value else ""


def clean_code(text: str) -> str:
    """Normalise a provider's code to a slug, deterministically: « ONC 2027/4 » becomes ONC-2027-4.

    Raises:
        ValueError: The result is empty or longer than 60 characters.
    """
    ascii_text = normalize_unicode("NFKD", text).encode("ascii", "ignore").decode()
    code = re.sub(r"[^A-Za-z0-9_]+", "-", ascii_text).strip("-")
    if not code:
        raise ValueError("La référence doit contenir des lettres ou des chiffres.")
    if len(code) > 60:
        raise ValueError("Cette référence dépasse 60 caractères.")
    return code


class WholeNumber(DecimalCellWidget):
    """A whole number, within bounds."""

    def __init__(self, minimum, maximum):
        super().__init__(0, minimum, maximum)

    def clean(self, value, row=None, **kwargs):
        if not value:
            return None
        if re.search(r"[.,]0*[1-9]", value):
            raise ValueError("Saisissez un nombre entier.")
        return int(super().clean(value))


class HoursCellWidget(DecimalCellWidget):
    """A duration in hours, written as « 3,5 » or « 3 h 30 »."""

    def clean(self, value, row=None, **kwargs):
        if match := DURATION_PATTERN.fullmatch(value):
            value = f"{int(match[1]) + int(match[2] or 0) / 60:.2f}"
        return super().clean(value)


class ObjectivesCellWidget(MultilineTextCellWidget):
    """A list of objectives, one per line. Leading bullets are removed."""

    def clean(self, value, row=None, **kwargs):
        return super().clean(BULLET_PATTERN.sub("", value))


class LocalDateTime(CellWidget):
    """A date and time in the site's time zone, cleaned to a naive ISO string.

    A cell that has only a date takes the time passed to the constructor.
    """

    def __init__(self, alone: time) -> None:
        super().__init__()
        self.alone = alone

    def clean(self, value, row=None, **kwargs):
        if not value:
            return None
        if not (match := DATE_AND_TIME_PATTERN.fullmatch(" ".join(value.split()))):
            raise ValueError("Indiquez la date puis l’heure, par exemple 01/02/2027 9:00.")
        day, hour, minute = match.groups()
        return datetime.combine(parse_day(day), parse_time(hour, minute) if hour else self.alone).isoformat()

    def render(self, value, obj=None, **kwargs):
        return f"{datetime.fromisoformat(value):%d/%m/%Y %H:%M}" if value else ""


def parse_day(text: str) -> date:
    day = DateCellWidget().clean(text)
    if not parse_plausible_date(day.isoformat()):
        raise ValueError(IMPLAUSIBLE_DATE_MESSAGE)
    return day


def parse_time(hour: str, minute: str | None) -> time:
    try:
        return time(int(hour), int(minute or 0))
    except ValueError:
        raise ValueError(f"{hour}:{minute or '00'} n’est pas une heure valide.") from None

"""The columns of the registration import file, in which each row registers a person for a session."""

import re
from datetime import datetime, time

from import_export import resources

from association.people.imports.shared_columns import NOT_IMPORTED_HELP_TEXT, behalf_columns, person_columns
from cms.backoffice.fields import IMPLAUSIBLE_DATE_MESSAGE, parse_plausible_date
from cms.imports.columns import Column
from cms.imports.widgets import CellWidget, DateCellWidget, TextCellWidget

COURSE_REFERENCE_PATTERN = re.compile(r"F0*([1-9]\d{0,9})(?:\s*[–-].*)?", re.IGNORECASE)
DATE_PATTERN = r"(\d{1,4}[/.-]\d{1,2}[/.-]\d{1,4}|(?:[^\W\d]+\s+)?\d{1,2}(?:er)?\s+[^\W\d]+\.?\s+\d{4})"
TIME_PATTERN = r"(\d{1,2})(?:\s*[h:]\s*(\d{2})?)?"
DATE_AND_TIME_PATTERN = re.compile(
    rf"{DATE_PATTERN}(?:\s*(?:T|à|,)?\s*{TIME_PATTERN}(?::\d\d)?)?", re.IGNORECASE
)


class CourseReference(CellWidget):
    """The network's reference of a course, such as F00012. Any text after a dash is ignored."""

    def clean(self, value: str, row: object = None, **kwargs: object) -> int | None:
        if not value:
            return None
        if not (match := COURSE_REFERENCE_PATTERN.fullmatch(value)):
            raise ValueError(
                "La référence d’une formation est la lettre F suivie d’un numéro, par exemple F00012."
            )
        return int(match[1])

    def render(self, value: int | None, obj: object = None, **kwargs: object) -> str:
        return f"F{value:05d}" if value else ""


class LocalDateTime(CellWidget):
    """A date and time in the site's time zone, cleaned to a naive ISO string.

    A cell that has only a date gives midnight.
    """

    def clean(self, value: str, row: object = None, **kwargs: object) -> str | None:
        if not value:
            return None
        if not (match := DATE_AND_TIME_PATTERN.fullmatch(" ".join(value.split()))):
            raise ValueError("Indiquez la date puis l’heure, par exemple 01/02/2027 9:00.")
        day, hour, minute = match.groups()
        parsed_day = DateCellWidget().clean(day)
        if parsed_day is None or not parse_plausible_date(parsed_day.isoformat()):
            raise ValueError(IMPLAUSIBLE_DATE_MESSAGE)
        return datetime.combine(parsed_day, parse_time(hour or "0", minute)).isoformat()

    def render(self, value: str | None, obj: object = None, **kwargs: object) -> str:
        return f"{datetime.fromisoformat(value):%d/%m/%Y %H:%M}" if value else ""


def parse_time(hour: str, minute: str | None) -> time:
    try:
        return time(int(hour), int(minute or 0))
    except ValueError:
        raise ValueError(f"{hour}:{minute or '00'} n’est pas une heure valide.") from None


class RegistrationResource(resources.Resource):
    """The import columns: the session, the person's identifiers and their needs.

    The registration list exports the same headings, so the export of one session can be used to register the
    same group for another.
    """

    course = Column(
        "Formation : référence",
        "course",
        widget=CourseReference(),
        required=True,
        help="Référence indiquée sur la fiche de la formation, par exemple F00012.",
        example="F00012",
        aliases=("référence formation", "référence de la formation"),
    )
    title = Column(
        "Formation",
        "title",
        widget=TextCellWidget(),
        help=NOT_IMPORTED_HELP_TEXT,
        example="Annoncer une maladie grave",
    )
    session = Column(
        "Session",
        "session",
        widget=LocalDateTime(),
        required=True,
        help="Date du premier jour, avec l’heure si deux sessions commencent ce jour-là.",
        example="12/03/2027",
        aliases=("premier jour", "date", "début"),
    )
    person_reference, rpps, email = person_columns()[:3]
    last_name = Column(
        "Nom", "last_name", widget=TextCellWidget(), help=NOT_IMPORTED_HELP_TEXT, example="Exemple"
    )
    first_name = Column(
        "Prénom", "first_name", widget=TextCellWidget(), help=NOT_IMPORTED_HELP_TEXT, example="Camille"
    )
    reference, finess, siret = behalf_columns(
        "Établissement de la personne : référence (O00012), FINESS ou SIRET. Par défaut : celui de son "
        "poste principal."
    )[:3]
    ticket_type = Column(
        "Billet",
        "ticket_type",
        widget=TextCellWidget(80),
        help="Intitulé du billet, si la formation en propose. Par défaut : le premier billet sur place.",
    )
    needs = Column(
        "Aménagement",
        "needs",
        widget=TextCellWidget(300),
        essential=True,
        help="Aménagement à prévoir pour l’accueil de la personne.",
    )
    diet = Column("Régime alimentaire", "diet", widget=TextCellWidget(120), essential=True)

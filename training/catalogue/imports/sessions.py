"""The spreadsheet import of sessions, one per row, which applies the same rules as the session form.

Each row is compared with the database, not with the other rows, so it gives the same result when it is
corrected and rechecked alone. Conflicts between two rows of a file are rejected at write time.
"""

from collections.abc import Sequence
from datetime import date, datetime, time
from types import SimpleNamespace

from django.utils.timezone import localtime, make_aware
from import_export import resources

from association.organisations.imports.widgets import DepartmentWidget
from cms.core.cleaners import clean_website
from cms.core.dated import today
from cms.imports.columns import Column
from cms.imports.formats import INFO, LineReader, LineResult
from cms.imports.records import RecordFormat, State
from cms.imports.widgets import ChoiceCellWidget, MultilineTextCellWidget, TextCellWidget, ValidatedCellWidget
from training.catalogue.conflicts import get_holiday_warnings
from training.catalogue.imports import half_days
from training.catalogue.imports.cells import (
    CourseReference,
    LocalDateTime,
    WholeNumber,
    clean_code,
)
from training.catalogue.imports.courses import provider_column
from training.catalogue.imports.half_day_cells import MODALITY_BY_LABEL, HalfDays
from training.catalogue.imports.recorded_courses import CourseIdentifier, RecordedCourses, RecordedSessions
from training.catalogue.models import CourseSession, SessionSlot
from training.catalogue.rules import get_changed_values
from training.catalogue.services import check_rows_distinguishable, set_dates
from training.charter.services.years import update_funding_years


# The video-conference link has no column, because it is for registered participants only.
class SessionResource(resources.Resource):
    """The columns of the session spreadsheet: those that identify the course, then the session's own."""

    reference = Column(
        "Formation : référence",
        "reference",
        widget=CourseReference(),
        help=(
            "Par exemple F00012. À défaut, indiquez l’organisme, avec sa référence de la formation ou le "
            "titre."
        ),
        example="F00012",
        aliases=("référence formation", "référence de la formation"),
    )
    provider = provider_column(help="Si la référence sur le site n’est pas indiquée.")
    course_code = Column(
        "Formation : référence de l’organisme",
        "course_code",
        widget=ValidatedCellWidget(clean_code),
        help="Référence dans le catalogue de l’organisme.",
        aliases=("code de la formation",),
    )
    title = Column(
        "Formation",
        "title",
        widget=TextCellWidget(),
        help="Titre de la formation. Il sert à la retrouver en l’absence de référence.",
        example="Annoncer une maladie grave",
        aliases=("titre", "titre de la formation"),
    )
    code = Column(
        "Référence de la session",
        "code",
        widget=ValidatedCellWidget(clean_code),
        help="Référence attribuée par l’organisme. À défaut, la session est reconnue par son premier jour.",
        aliases=("code de la session", "session"),
    )
    slots = Column(
        "Demi-journées",
        "slots",
        widget=HalfDays(),
        help=(
            "Date et horaires de chaque demi-journée, séparées par des points-virgules. Elles remplacent "
            "celles de la session. Précisions entre crochets : 13/03/2027 9:00-12:30 [salle : Hôpital ; "
            "commune : Villeneuve ; intervenants : Anne Martin], ou [À distance]."
        ),
        example="12/03/2027 9:00-12:30 ; 12/03/2027 13:30-17:00",
        aliases=("dates", "horaires"),
    )
    modality = Column(
        "Modalité",
        "modality",
        widget=ChoiceCellWidget(CourseSession.Modality, synonyms=MODALITY_BY_LABEL),
        help=", ".join(CourseSession.Modality.labels) + ". Vide : Sur place.",
        example="Sur place",
    )
    place = Column("Salle ou établissement", "place", widget=TextCellWidget(160), aliases=("lieu", "salle"))
    address = Column("Adresse", "address", widget=MultilineTextCellWidget(300))
    city = Column("Commune", "city", widget=TextCellWidget(100), example="Paris", aliases=("ville",))
    department = Column(
        "Département",
        "department",
        widget=DepartmentWidget(),
        help="Numéro ou nom du département.",
        example="75",
    )
    room_seats = Column(
        "Places dans la salle",
        "room_seats",
        widget=WholeNumber(1, 10_000),
        help="Capacité d’accueil de la salle.",
    )
    capacity = Column(
        "Places",
        "capacity",
        widget=WholeNumber(1, 10_000),
        help="Laissez vide pour ne pas limiter le nombre de places.",
        aliases=("capacité",),
    )
    external_seats_taken = Column(
        "Places réservées hors du site",
        "external_seats_taken",
        widget=WholeNumber(0, 10_000),
        aliases=("places prises par ailleurs",),
        help="Inscriptions reçues par un partenaire, par téléphone ou sur papier.",
    )
    opens_at = Column(
        "Ouverture des inscriptions",
        "opens_at",
        widget=LocalDateTime(time(0, 0)),
        help="Date et, si nécessaire, heure : 01/02/2027 9:00. Laissez vide pour ouvrir immédiatement.",
    )
    closes_at = Column(
        "Fin des inscriptions",
        "closes_at",
        widget=LocalDateTime(time(23, 59)),
        help="Même format. Sans heure, le jour indiqué est inclus. Par défaut : début de la session.",
    )
    registration_url = Column(
        "Page d’inscription",
        "registration_url",
        widget=ValidatedCellWidget(clean_website),
        help="À renseigner si les inscriptions se font sur un autre site.",
    )


#: The session fields in the spreadsheet, apart from those that identify the course.
IMPORTED_FIELDS = (
    "code", "slots", "modality", "place", "address", "city", "department", "room_seats", "capacity",
    "external_seats_taken", "opens_at", "closes_at", "registration_url",
)  # fmt: skip
DATETIME_FIELDS = ("opens_at", "closes_at")
#: The values used for a new session's empty cells, and for any cell that contains « (vide) ».
BLANK_VALUES = dict.fromkeys(IMPORTED_FIELDS, "") | {
    "slots": [],
    "modality": CourseSession.Modality.ON_SITE.value,
    "department": None,
    "room_seats": None,
    "capacity": None,
    "external_seats_taken": 0,
    "opens_at": None,
    "closes_at": None,
}
#: A date more years ahead than this is probably a typing error.
MAX_YEARS_AHEAD = 3


class SessionsFormat(RecordFormat):
    name = "course-sessions"
    label = "Sessions de formation (notre tableur)"
    description = (
        "Dates, lieux et places des formations, avec une session par ligne. Les formations doivent déjà "
        "être enregistrées. Une session existante est reconnue par sa référence ou, à défaut, par son "
        "premier jour."
    )
    model = CourseSession
    resource_class = SessionResource
    is_exportable = True
    singular_noun, plural_noun = "session", "sessions"
    is_noun_feminine = True
    icon = "date"

    locked_relations = ("course",)
    related_fields = frozenset({"slots"})
    derived_fields = ("starts_at", "ends_at")
    prefetched_relations = ("course",)
    child_models = (SessionSlot,)
    record_noun = "la session"

    def get_reader(self, headings):
        return SessionReader(SessionResource(), headings)

    def lock_dependencies(self, batch, rows):
        super().lock_dependencies(batch, rows)
        check_rows_distinguishable(
            rows,
            batch,
            get_key=lambda values: (values["course"], get_first_day(values["slots"])),
            description="deux sessions d’une même formation ont le même premier jour",
        )

    def get_new_values(self, row):
        values = super().get_new_values(row)
        return values | {name: _parse_datetime(values[name]) for name in DATETIME_FIELDS if name in values}

    def apply(self, session, values):
        super().apply(session, values)
        if "slots" in values:
            set_dates(session, [half_days.build_slot(session, *slot) for slot in values["slots"]])

    def write_related(self, written, user):
        half_days.replace_half_days(
            {session: values["slots"] for session, values in written if "slots" in values}
        )
        update_funding_years({session.course_id for session, _ in written})

    def export_rows(self):
        sessions = CourseSession.objects.select_related("course").prefetch_related("slots__trainers__person")
        data = SessionResource().export(
            [_build_export_row(session) for session in sessions.order_by("course", "starts_at", "pk")]
        )
        return data.headers, list(data)


class SessionReader(LineReader):
    def compare(self, line_results, cells_list):
        identifiers = [_get_identifier(cells) for cells in cells_list]
        recorded = RecordedCourses(identifiers)
        keys = [self._find_course(*pair, recorded) for pair in zip(identifiers, line_results, strict=True)]
        sessions = RecordedSessions({key for key in keys if key})
        for line_result, cells, key in zip(line_results, cells_list, keys, strict=True):
            line_result.title = recorded.known[key].title if key else cells.get("title") or ""
            if not line_result.is_rejected:
                self._compare(line_result, cells, key, sessions)

    def _find_course(
        self, identifier: CourseIdentifier, line_result: LineResult, recorded: RecordedCourses
    ) -> int | None:
        """Return the id of a row's course. Add an error to `line_result` if none or several match."""
        key = recorded.find(identifier, line_result)
        if key or line_result.is_rejected:
            return key
        if identifier.provider and (identifier.code or identifier.title):
            line_result.add_error(
                "Cette formation est introuvable pour cet organisme : importez d’abord les formations."
            )
        else:
            line_result.add_error(
                "Indiquez la référence de la formation sur le site, ou l’organisme et sa propre référence."
            )
        return None

    def _compare(
        self, line_result: LineResult, cells: dict, course_id: int, sessions: RecordedSessions
    ) -> None:
        session = sessions.find(
            course_id, cells.get("code") or "", get_first_day(cells.get("slots")), line_result
        )
        if line_result.is_rejected:
            return
        current = _get_current_values(session) if session else BLANK_VALUES
        imported = {
            name: BLANK_VALUES[name] if cells[name] is None else cells[name]
            for name in IMPORTED_FIELDS
            if name in cells
        }
        if imported.get("slots"):
            try:
                imported["slots"] = half_days.complete_half_days(
                    imported["slots"], current["slots"], sessions.teams[course_id]
                )
            except ValueError as error:
                line_result.add_error(str(error), "Demi-journées")
                return
        changed = get_changed_values(current, imported)
        values = current | {name: new for name, (_, new) in changed.items()}
        if values["opens_at"] and values["closes_at"] and values["closes_at"] <= values["opens_at"]:
            line_result.add_error(
                "La fin des inscriptions doit être postérieure à leur ouverture.", "Fin des inscriptions"
            )
            return
        if session and "slots" in changed and session.pk in sessions.ids_with_attendance:
            line_result.add_error(
                "Les demi-journées de cette session ne peuvent plus être modifiées : des présences y sont "
                "enregistrées.",
                "Demi-journées",
            )
            return
        first = get_first_day(values["slots"])
        line_result.values = values | {"course": course_id}
        line_result.keys = [f"session:{session.pk}"] if session else []
        if session is None or "code" in changed:
            identity = f"code:{values['code'].casefold()}" if values["code"] else first
            line_result.keys.append(f"session:{course_id}/{identity}")
        line_result.title = f"{line_result.title[:200]}, {_format_first_day(first)}"
        if session:
            line_result.object_id, line_result.changes = session.pk, changed
        line_result.state = State.NEW if session is None else State.CHANGED if changed else State.UNCHANGED
        self._warn(line_result, values, session)

    def _warn(self, line_result: LineResult, values: dict, session: CourseSession | None) -> None:
        first = get_first_day(values["slots"])
        if session is None and first is None:
            line_result.add_warning(
                "Cette session n’a pas de date : elle sera enregistrée comme « date à fixer ».",
                "Demi-journées",
            )
        if first and date.fromisoformat(first).year > today().year + MAX_YEARS_AHEAD:
            line_result.add_warning("Cette date est lointaine : vérifiez l’année.", "Demi-journées")
        for warning in get_holiday_warnings({(date.fromisoformat(day), None) for day, *_ in values["slots"]}):
            line_result.add_warning(warning, "Demi-journées")
        if values["room_seats"] and values["room_seats"] < (values["capacity"] or 0):
            line_result.add_warning(
                "Le nombre de places de la session dépasse la capacité de la salle.", "Places dans la salle"
            )
        if values["capacity"] and values["external_seats_taken"] > values["capacity"]:
            line_result.add_warning(
                "Le nombre de places réservées dépasse le nombre de places : vérifiez ces deux valeurs.",
                "Places réservées hors du site",
            )
        if session and session.cancelled_on:
            line_result.add_message(INFO, "Cette session est annulée. L’import ne la rétablit pas.")


def get_first_day(slots: Sequence[list] | None) -> str | None:
    """Return the ISO date of the first staged half-day, or None if there is none."""
    return slots[0][0] if slots else None


def _parse_datetime(text: str | None) -> datetime | None:
    """Parse a naive ISO string as a datetime in the site's time zone."""
    return make_aware(datetime.fromisoformat(text)) if text else None


def _get_identifier(cells: dict) -> CourseIdentifier:
    return CourseIdentifier(
        cells.get("reference"),
        cells.get("provider"),
        cells.get("course_code") or "",
        cells.get("title") or "",
    )


def _format_first_day(iso_day: str | None) -> str:
    return f"{date.fromisoformat(iso_day):%d/%m/%Y}" if iso_day else "date à fixer"


def _get_current_values(session: CourseSession) -> dict[str, object]:
    """Return a session's spreadsheet values, in the format of staged rows."""
    values = {
        name: getattr(session, name)
        for name in IMPORTED_FIELDS
        if name not in ("slots", "department", *DATETIME_FIELDS)
    }
    return values | {
        "department": session.department_id,
        "slots": [half_days.as_staged(slot) for slot in session.slots.all()],
        **{name: _serialise_datetime(getattr(session, name)) for name in DATETIME_FIELDS},
    }


def _serialise_datetime(moment: datetime | None) -> str | None:
    """Format a datetime as a naive ISO string in the site's time zone, truncated to the minute."""
    return moment and localtime(moment).replace(tzinfo=None, second=0, microsecond=0).isoformat()


def _build_export_row(session: CourseSession) -> SimpleNamespace:
    return SimpleNamespace(
        reference=session.course_id,
        provider=session.course.provider_id,
        course_code=session.course.code,
        title=session.course.title,
        **_get_current_values(session),
    )

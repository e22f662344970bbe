"""The spreadsheet import of courses, one per row, which lets a partner update its catalogue each year.

Each row is compared with the database, not with the other rows, so it gives the same result when it is
corrected and rechecked alone. Conflicts between two rows of a file are rejected at write time.
"""

from collections.abc import Sequence
from decimal import Decimal
from types import SimpleNamespace

from import_export import resources

from association.people.models import Profession
from association.records.names import normalize_for_search
from cms.core.cleaners import clean_email, clean_website
from cms.imports.columns import Column
from cms.imports.formats import INFO, LineReader, LineResult
from cms.imports.records import WRITE_BATCH_SIZE, RecordFormat, State, to_json_value
from cms.imports.widgets import (
    ChoiceCellWidget,
    EuroCellWidget,
    LookupCellWidget,
    MultilineTextCellWidget,
    MultipleLookupCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
)
from cms.site.pages.models import Theme
from training.catalogue.imports.cells import (
    CourseReference,
    HoursCellWidget,
    ObjectivesCellWidget,
    clean_code,
)
from training.catalogue.imports.recorded_courses import CourseIdentifier, RecordedCourses
from training.catalogue.models import Course, TrainingProvider
from training.catalogue.rules import as_text, get_changed_values, is_formatted, text_to_html
from training.catalogue.services import check_rows_distinguishable
from training.charter.models import FundingCharter
from training.charter.services.import_undo import delete_unused_versions
from training.charter.services.versions import update_charters


def provider_column(**options) -> Column:
    return Column(
        "Organisme",
        "provider",
        widget=LookupCellWidget(
            TrainingProvider,
            by=("name",),
            missing="Aucun organisme de formation ne s’appelle « {} » : corrigez ce nom, ou "
            "ajoutez d’abord l’organisme à la liste.",
        ),
        example="Institut de formation d’Exemple",
        aliases=("organisme de formation",),
        **options,
    )


class CourseResource(resources.Resource):
    """The columns of the course spreadsheet. Trainers and guidelines are set in the back office only."""

    reference = Column(
        "Référence",
        "reference",
        widget=CourseReference(),
        help="Référence attribuée par le site (F00012). Laissez vide pour une nouvelle formation.",
        aliases=("référence formation", "référence de la formation"),
    )
    provider = provider_column(help="Nom figurant dans la liste des organismes.")
    code = Column(
        "Référence de l’organisme",
        "code",
        widget=ValidatedCellWidget(clean_code),
        help=(
            "Référence dans le catalogue de l’organisme (lettres, chiffres et tirets). Elle permet de "
            "retrouver la formation lors des imports suivants."
        ),
        example="ONC-12",
        aliases=("code", "code de la formation"),
    )
    title = Column(
        "Titre",
        "title",
        widget=TextCellWidget(160),
        help="Sans nom de médicament, de marque ni d’entreprise. 160 caractères au plus.",
        example="Annoncer une maladie grave",
        aliases=("intitulé", "titre de la formation"),
    )
    kind = Column(
        "Nature",
        "kind",
        widget=ChoiceCellWidget(Course.Kind),
        help=" ; ".join(Course.Kind.labels) + ". Vide : Formation.",
        example="Formation",
    )
    summary = Column(
        "Résumé",
        "summary",
        widget=TextCellWidget(300),
        help="Une ou deux phrases affichées dans le catalogue. 300 caractères au plus.",
        example="Une journée pour s’exercer à l’annonce.",
    )
    objectives = Column(
        "Objectifs",
        "objectives",
        widget=ObjectivesCellWidget(2000),
        help="Un objectif par ligne dans la cellule.",
        example="Choisir ses mots",
    )
    programme = Column(
        "Programme",
        "programme",
        widget=MultilineTextCellWidget(20_000),
        help=(
            "Texte brut, avec une ligne vide entre les paragraphes. La mise en forme se fait ensuite sur "
            "la fiche."
        ),
    )
    themes = Column(
        "Thèmes",
        "themes",
        widget=MultipleLookupCellWidget(Theme, by=("name", "slug")),
        help="Thèmes et localisations, séparés par des points-virgules. Ils remplacent ceux de la fiche.",
        aliases=("thèmes et localisations", "thème"),
    )
    professions = Column(
        "Professions",
        "professions",
        widget=MultipleLookupCellWidget(Profession, by=("code", "label")),
        help="Libellés ou codes, séparés par des points-virgules. Ils remplacent ceux de la fiche.",
        example="Médecin",
        aliases=("professions concernées", "profession", "public"),
    )
    prerequisites = Column("Prérequis", "prerequisites", widget=TextCellWidget(300), help="Vide : aucun.")
    hours = Column(
        "Durée en heures",
        "hours",
        widget=HoursCellWidget(2, Decimal("0.25"), 999),
        help="Exemples : 7 ; 3,5 ; 3 h 30.",
        example="7",
        aliases=("durée", "heures"),
    )
    evaluation = Column(
        "Évaluation", "evaluation", widget=TextCellWidget(200), help="Modalités d’évaluation des acquis."
    )
    price = Column(
        "Prix par personne",
        "price",
        widget=EuroCellWidget(20_000),
        help="En euros (0 si la formation est gratuite).",
        example="0",
        aliases=("prix", "tarif"),
    )
    price_note = Column(
        "Précision sur le prix",
        "price_note",
        widget=TextCellWidget(200),
        help="Prise en charge, tarif des adhérents.",
    )
    dpc_action = Column(
        "N° d’action de DPC", "dpc_action", widget=TextCellWidget(30), aliases=("dpc", "n° dpc")
    )
    complements = Column(
        "Complémentarité",
        "complements",
        widget=TextCellWidget(300),
        help="Apport de cette formation par rapport à l’offre de formation continue existante.",
    )
    contact_email = Column(
        "Adresse e-mail",
        "contact_email",
        widget=ValidatedCellWidget(clean_email),
        help="Adresse de contact d’un service, plutôt que d’une personne.",
        example="formations@exemple.fr",
        aliases=("e-mail", "courriel", "contact"),
    )
    accessibility_contact = Column(
        "Accessibilité",
        "accessibility_contact",
        widget=TextCellWidget(200),
        help="Contact pour les demandes d’aménagement.",
        example="Référente handicap : 05 00 00 00 00",
    )
    website = Column(
        "Page de l’organisme",
        "website",
        widget=ValidatedCellWidget(clean_website),
        help="Pour une formation d’un autre organisme.",
        aliases=("site internet", "lien"),
    )


#: The course fields in the spreadsheet, apart from the network's reference.
IMPORTED_FIELDS = tuple(name for name in CourseResource.fields if name != "reference")
M2M_FIELDS = ("themes", "professions")
#: The values used for a new course's empty cells, and for any cell that contains « (vide) ».
BLANK_VALUES = {name: [] if name in M2M_FIELDS else "" for name in IMPORTED_FIELDS} | {
    "provider": None,
    "hours": None,
    "kind": Course.Kind.TRAINING.value,
    "price": "0.00",
}
REQUIRED_FIELDS = (
    "provider",
    "title",
    "summary",
    "objectives",
    "hours",
    "contact_email",
    "accessibility_contact",
)
#: The fields that are signed in a charter. The site shows a change to them only once an amendment is signed.
SIGNED_FIELDS = {"title", "kind", "provider", "themes"}


class CoursesFormat(RecordFormat):
    name = "courses"
    label = "Formations (notre tableur)"
    description = (
        "Catalogue du réseau ou d’un partenaire, avec une formation par ligne. Une formation existante est "
        "reconnue par sa référence sur le site ou, à défaut, par son organisme et la référence de "
        "celui-ci, puis par son organisme et son titre. L’import ne publie rien : la mise en ligne "
        "nécessite un dossier de financement signé."
    )
    model = Course
    resource_class = CourseResource
    is_exportable = True
    singular_noun, plural_noun = "formation", "formations"
    is_noun_feminine = True
    icon = "clipboard-list"

    locked_relations = ("provider",)
    related_fields = frozenset(M2M_FIELDS)
    derived_fields = ("search_text",)
    record_noun = "la formation"

    @property
    def child_models(self):
        return [FundingCharter]

    def get_reader(self, headings):
        return CourseReader(CourseResource(), headings)

    def lock_dependencies(self, batch, rows):
        super().lock_dependencies(batch, rows)
        check_rows_distinguishable(
            rows,
            batch,
            get_key=lambda values: (values["provider"], normalize_for_search(values["title"])),
            description="deux formations d’un même organisme ont le même titre",
        )

    def get_new_values(self, row):
        values = super().get_new_values(row)
        return values | ({"programme": text_to_html(values["programme"])} if "programme" in values else {})

    def prepare(self, course):
        if course.pk:
            course.prepare_for_save(())

    def create(self, courses):
        taken_slugs = set(Course.objects.values_list("slug", flat=True))
        for course in courses:
            course.prepare_for_save(taken_slugs)
            taken_slugs.add(course.slug)
        super().create(courses)

    def write_related(self, written, user):
        """Write the themes and professions, then update the charters. Signed content is never changed."""
        _write_m2m_fields(written)
        update_charters(courses=[course for course, _ in written], user=user)

    def restore_related(self, restored, effects, user):
        """Restore the themes and professions, and withdraw the unused charters that the import opened.

        If someone has worked on the charter of a course to delete, the undo later raises ProtectedError.
        """
        _write_m2m_fields(restored)
        courses = Course.objects.filter(pk__in=[effect.object_id for effect in effects])
        delete_unused_versions(
            courses=list(courses), since=min(effect.written_at for effect in effects), user=user
        )
        update_charters(courses=[course for course, _ in restored], user=user)

    def export_rows(self):
        courses = Course.objects.order_by("provider", "pk").prefetch_related(*M2M_FIELDS)
        rows = [SimpleNamespace(reference=course.pk, **_get_current_values(course)) for course in courses]
        data = CourseResource().export(rows)
        return data.headers, list(data)


class CourseReader(LineReader):
    def compare(self, line_results, cells_list):
        identifiers = [_get_identifier(cells) for cells in cells_list]
        recorded = RecordedCourses(identifiers)
        keys = [self._find(*pair, recorded) for pair in zip(identifiers, line_results, strict=True)]
        matched = Course.objects.filter(pk__in={key for key in keys if key}).prefetch_related(*M2M_FIELDS)
        courses = {course.pk: course for course in matched}
        online = set(matched.online().values_list("pk", flat=True))
        for line_result, cells, key in zip(line_results, cells_list, keys, strict=True):
            line_result.title = cells.get("title") or str(courses.get(key, ""))
            self._compare(line_result, cells, courses.get(key))
            if not line_result.is_rejected and key in online and SIGNED_FIELDS & line_result.changes.keys():
                line_result.add_message(
                    INFO,
                    "Cette formation est en ligne : un avenant à son dossier de financement sera créé. Le "
                    "site affichera la version actuelle jusqu’à la signature de l’avenant.",
                )

    def _find(
        self, identifier: CourseIdentifier, line_result: LineResult, recorded: RecordedCourses
    ) -> int | None:
        """Return the id of the course that a row refers to, or None for a new course.

        A known title with a different code may be last year's course or another one, so the row is excluded
        until the user decides.
        """
        key = recorded.find(identifier, line_result)
        if key is None and not line_result.is_rejected and (namesakes := recorded.get_same_title(identifier)):
            line_result.is_included = False
            line_result.add_warning(
                f"Cet organisme a déjà la formation {namesakes[0]}, sous la référence "
                f"« {namesakes[0].code} » : la ligne est ignorée. S’il s’agit de la même formation, "
                "saisissez la nouvelle référence sur sa fiche, puis importez à nouveau le fichier. Sinon, "
                "incluez la ligne dans l’import.",
                "Référence de l’organisme",
                identifier.code,
            )
        return key

    def _compare(self, line_result: LineResult, cells: dict, course: Course | None) -> None:
        current = _get_current_values(course) if course else BLANK_VALUES
        imported = {
            name: BLANK_VALUES[name] if value is None else to_json_value(value)
            for name, value in cells.items()
        }
        imported.pop("reference", None)
        changed = get_changed_values(current, imported)
        values = current | {name: new for name, (_, new) in changed.items()}
        for name in REQUIRED_FIELDS:
            if not values[name]:
                line_result.add_error(
                    "Cette colonne est obligatoire pour une formation.", self.columns[name].column_name
                )
        if line_result.is_rejected:
            return
        if course:
            line_result.object_id, line_result.changes = course.pk, changed
        line_result.values = values
        line_result.keys = _get_unique_keys(line_result, course)
        line_result.state = State.NEW if course is None else State.CHANGED if changed else State.UNCHANGED
        self._warn(line_result, imported, course)

    def _warn(self, line_result: LineResult, imported: dict, course: Course | None) -> None:
        if course is None and "price" not in imported:
            line_result.add_warning(
                "Aucun prix n’est indiqué : la formation sera affichée comme gratuite.",
                "Prix par personne",
            )
        if "programme" in line_result.changes and is_formatted(course.programme):
            line_result.add_warning(
                "Le texte de la cellule remplacera le programme, dont les titres, les listes et les liens "
                "seront perdus. Videz la cellule pour conserver le programme actuel.",
                "Programme",
            )


def _write_m2m_fields(written: Sequence[tuple[Course, dict]]) -> None:
    """Replace the themes and professions of each course whose values include them."""
    for name in M2M_FIELDS:
        through = getattr(Course, name).through
        ids_by_course = {course.pk: values[name] for course, values in written if name in values}
        through.objects.filter(course__in=list(ids_by_course)).delete()
        column = through._meta.get_field(Course._meta.get_field(name).m2m_reverse_field_name()).attname
        through.objects.bulk_create(
            [
                through(course_id=course, **{column: key})
                for course, keys in ids_by_course.items()
                for key in keys
            ],
            batch_size=WRITE_BATCH_SIZE,
        )


def _get_identifier(cells: dict) -> CourseIdentifier:
    return CourseIdentifier(
        cells.get("reference"), cells.get("provider"), cells.get("code") or "", cells.get("title") or ""
    )


def _get_unique_keys(line_result: LineResult, course: Course | None) -> list[str]:
    """Return the keys that stop two rows from writing the same course, or the same code or title."""
    values = line_result.values
    keys = [f"course:{course.pk}"] if course else []
    if course is None or line_result.changes.keys() & {"provider", "code", "title"}:
        identity = (
            f"code:{values['code'].casefold()}"
            if values["code"]
            else f"title:{normalize_for_search(values['title'])}"
        )
        keys.append(f"course:{values['provider']}/{identity}")
    return keys


def _get_current_values(course: Course) -> dict[str, object]:
    """Return a course's spreadsheet values, in the format of staged rows."""
    values = {
        name: to_json_value(getattr(course, name))
        for name in IMPORTED_FIELDS
        if name not in (*M2M_FIELDS, "provider")
    }
    lists = {name: sorted(related.pk for related in getattr(course, name).all()) for name in M2M_FIELDS}
    return values | lists | {"provider": course.provider_id, "programme": as_text(course.programme)}

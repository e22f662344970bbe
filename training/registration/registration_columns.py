"""The columns of the registration import file, in which each row registers a person for a session."""

from datetime import time

from import_export import resources

from association.people.imports.shared_columns import NOT_IMPORTED_HELP_TEXT, behalf_columns, person_columns
from cms.imports.columns import Column
from cms.imports.widgets import TextCellWidget
from training.catalogue.imports.cells import CourseReference, LocalDateTime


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
        widget=LocalDateTime(time(0, 0)),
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
    needs = Column(
        "Aménagement",
        "needs",
        widget=TextCellWidget(300),
        help="Aménagement à prévoir pour l’accueil de la personne.",
    )
    diet = Column("Régime alimentaire", "diet", widget=TextCellWidget(120))

"""The columns of the memberships spreadsheet, in which one row holds the history of one membership."""

from import_export import resources

from association.membership.imports.colleges import CollegeWidget
from association.membership.rules.lifecycle import ENDING_EVENTS
from association.organisations.identifiers import clean_siret
from association.organisations.imports.widgets import (
    ORGANISATION_NAME_HELP,
    TOWN_HEADING_ALIASES,
    OrganisationReferenceWidget,
    clean_and_pad_finess,
)
from cms.core.cleaners import clean_rna
from cms.imports.columns import Column
from cms.imports.widgets import (
    ChoiceCellWidget,
    DateCellWidget,
    StartDateCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
)

DATE_FORMAT_HELP = "jj/mm/aaaa."


class EndingChoices:
    """The ways in which a membership can end, in the form that the Choice widget expects."""

    choices = [(kind.value, kind.label) for kind in ENDING_EVENTS]
    values = [kind.value for kind in ENDING_EVENTS]


class MembershipResource(resources.Resource):
    """The columns of a membership: organisation, college, application, admission and end."""

    reference = Column(
        "Référence",
        "reference",
        widget=OrganisationReferenceWidget(),
        help="Celle de l’organisation (O00012) ; à défaut, un de ses numéros, ou son nom et sa commune.",
        example="O00012",
        aliases=("référence organisation", "organisation : référence"),
    )
    finess = Column(
        "N° FINESS", "finess", widget=ValidatedCellWidget(clean_and_pad_finess), aliases=("finess",)
    )
    siret = Column("N° SIRET", "siret", widget=ValidatedCellWidget(clean_siret), aliases=("siret",))
    rna = Column("N° RNA", "rna", widget=ValidatedCellWidget(clean_rna), aliases=("rna",))
    organisation = Column(
        "Organisation",
        "organisation",
        widget=TextCellWidget(),
        help=ORGANISATION_NAME_HELP,
        example="Centre hospitalier d’Exemple",
        aliases=("nom", "raison sociale", "nom reçu", "établissement", "structure", "adhérent", "organisme"),
    )
    city = Column("Commune", "city", widget=TextCellWidget(), aliases=TOWN_HEADING_ALIASES[1:])
    college = Column(
        "Collège",
        "college",
        widget=CollegeWidget(),
        ask_if_missing=True,
        help="Nom ou nom court. L’import propose de créer les collèges qui manquent. Laissez vide pour "
        "compléter des adhérents déjà enregistrés.",
    )
    college_since = Column(
        "Collège depuis le",
        "college_since",
        widget=StartDateCellWidget(),
        help=(
            f"{DATE_FORMAT_HELP} Obligatoire pour un changement de collège. Par défaut, la date de "
            "candidature."
        ),
    )
    college_decision = Column("Décision sur le collège", "college_decision", widget=TextCellWidget(200))
    applied_on = Column(
        "Candidature le",
        "applied_on",
        widget=StartDateCellWidget(),
        help=f"{DATE_FORMAT_HELP} Par défaut, la date d’admission.",
        example="10/01/2024",
        aliases=("date de candidature",),
    )
    admitted_on = Column(
        "Admission le",
        "admitted_on",
        widget=StartDateCellWidget(),
        ask_if_missing=True,
        help=f"{DATE_FORMAT_HELP} L’organisation est membre dès ce jour, même sans signature. Une année "
        "suffit : si vous l’ignorez, prenez la première qui est certaine.",
        example="15/03/2024",
        aliases=(
            *("adhérent depuis", "membre depuis", "date d’adhésion", "adhésion le", "année d’adhésion"),
            *("adhérent depuis le", "membre depuis le", "date d’admission", "date d’entrée"),
        ),
    )
    admission_decision = Column(
        "Décision d’admission",
        "admission_decision",
        widget=TextCellWidget(200),
        help="Instance, date et numéro.",
        example="CA du 15 mars 2024, n° 2024-03",
    )
    ending = Column(
        "Fin : nature",
        "ending",
        widget=ChoiceCellWidget(EndingChoices),
        help=", ".join(kind.label for kind in ENDING_EVENTS)
        + ". Pour une fusion, utilisez la fiche de l’adhésion.",
    )
    ended_on = Column(
        "Fin le",
        "ended_on",
        widget=DateCellWidget(),
        help=f"{DATE_FORMAT_HELP} Dernier jour de l’adhésion, inclus, ou date du refus.",
        aliases=("date de fin", "date de sortie", "jusqu’au"),
    )
    ending_decision = Column("Fin : décision", "ending_decision", widget=TextCellWidget(200))
    ending_reason = Column("Fin : motif", "ending_reason", widget=TextCellWidget())

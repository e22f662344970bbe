"""The columns of the memberships spreadsheet, in which one row holds the history of one membership."""

from import_export import resources

from association.membership.models import College
from association.membership.rules.founding_texts import TextKind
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
    LookupCellWidget,
    StartDateCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
)

DATE_FORMAT_HELP = "jj/mm/aaaa."


class EndingChoices:
    """The ways in which a membership can end, in the form that the Choice widget expects."""

    choices = [(kind.value, kind.label) for kind in ENDING_EVENTS]
    values = [kind.value for kind in ENDING_EVENTS]


#: Column name prefix → (kind of text, French name, the word « signé » in agreement with that name).
SIGNATURE_COLUMN_TEXTS = {
    "agreement": (TextKind.FOUNDING_AGREEMENT, "Convention", "signée"),
    "charter": (TextKind.NETWORK_CHARTER, "Charte", "signée"),
    "statutes": (TextKind.STATUTES, "Statuts", "signés"),
    "rules": (TextKind.INTERNAL_RULES, "Règlement intérieur", "signé"),
}


def signature_columns(name: str) -> tuple[Column, Column, Column, Column]:
    """Return the columns for the signature of one text: version, date, signatory and capacity."""
    _, label, signed = SIGNATURE_COLUMN_TEXTS[name]
    return (
        Column(
            f"{label} : version",
            f"{name}_version",
            widget=TextCellWidget(30),
            help="Facultatif si une seule version est enregistrée.",
            example="1",
        ),
        Column(
            f"{label} : {signed} le",
            f"{name}_on",
            widget=DateCellWidget(),
            help=DATE_FORMAT_HELP,
            example="01/02/2024",
        ),
        Column(
            f"{label} : signataire",
            f"{name}_by",
            widget=TextCellWidget(120),
            help="Laissez vide, ainsi que sa qualité, si le signataire est inconnu.",
            example="Camille Exemple",
        ),
        Column(f"{label} : qualité", f"{name}_as", widget=TextCellWidget(120), example="directrice générale"),
    )


class MembershipResource(resources.Resource):
    """The columns of a membership: organisation, college, application, admission, signatures and end."""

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
        aliases=("nom", "raison sociale", "nom reçu", "établissement", "structure", "adhérent"),
    )
    city = Column("Commune", "city", widget=TextCellWidget(), aliases=TOWN_HEADING_ALIASES[1:])
    college = Column(
        "Collège",
        "college",
        widget=LookupCellWidget(College, by=("name", "short_name", "slug"), ask_if_unknown=True),
        ask_if_missing=True,
        help="Nom ou nom court. Laissez vide pour compléter des adhérents déjà enregistrés.",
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
    )
    admitted_on = Column(
        "Admission le",
        "admitted_on",
        widget=StartDateCellWidget(),
        ask_if_missing=True,
        help=f"{DATE_FORMAT_HELP} L’organisation est membre dès ce jour, même sans signature. Laissez vide "
        "si la candidature est en attente.",
        example="15/03/2024",
        aliases=("adhérent depuis", "membre depuis", "date d’adhésion", "adhésion le"),
    )
    admission_decision = Column(
        "Décision d’admission",
        "admission_decision",
        widget=TextCellWidget(200),
        help="Instance, date et numéro.",
        example="CA du 15 mars 2024, n° 2024-03",
    )
    agreement_version, agreement_on, agreement_by, agreement_as = signature_columns("agreement")
    charter_version, charter_on, charter_by, charter_as = signature_columns("charter")
    statutes_version, statutes_on, statutes_by, statutes_as = signature_columns("statutes")
    rules_version, rules_on, rules_by, rules_as = signature_columns("rules")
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
    )
    ending_decision = Column("Fin : décision", "ending_decision", widget=TextCellWidget(200))
    ending_reason = Column("Fin : motif", "ending_reason", widget=TextCellWidget())

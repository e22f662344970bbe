"""Columns that several import formats share: a person, an organisation, and start and end dates."""

from association.organisations.identifiers import clean_siret
from association.organisations.imports.widgets import (
    ORGANISATION_NAME_HELP,
    TOWN_HEADING_ALIASES,
    OrganisationReferenceWidget,
    clean_and_pad_finess,
)
from association.people.imports.cells import PersonReference
from association.people.rules.rpps import clean_rpps
from cms.core.cleaners import clean_email, clean_rna
from cms.imports.columns import Column
from cms.imports.widgets import DateCellWidget, LastDayCellWidget, TextCellWidget, ValidatedCellWidget

NOT_IMPORTED_HELP_TEXT = "Pour information : cette colonne n’est pas importée."
ON_BEHALF_PREFIX = "Au titre de : "
IDENTIFIER_CLEANERS = {"finess": clean_and_pad_finess, "siret": clean_siret, "rna": clean_rna}


def organisation_columns() -> tuple[Column, ...]:
    """Return the columns that identify an organisation: reference, FINESS, SIRET, RNA, name and town."""
    return (
        Column(
            "Organisation : référence",
            "organisation__pk",
            widget=OrganisationReferenceWidget(),
            help="O00012 ; à défaut, un de ses numéros, ou son nom et sa commune.",
            example="O00012",
            aliases=("référence organisation", "référence de l’organisation"),
        ),
        *_identifier_columns("N° "),
        Column(
            "Organisation",
            "organisation",
            widget=TextCellWidget(),
            help=ORGANISATION_NAME_HELP,
            example="Centre hospitalier d’Exemple",
            aliases=("établissement", "structure", "adhérent", "raison sociale", "nom reçu"),
        ),
        Column("Commune", "organisation__city", widget=TextCellWidget(), aliases=TOWN_HEADING_ALIASES[1:]),
    )


def behalf_columns(help: str) -> tuple[Column, ...]:
    """Return the columns that identify the organisation that the row's person represents."""
    return (
        Column(
            f"{ON_BEHALF_PREFIX}référence",
            "organisation__pk",
            widget=OrganisationReferenceWidget(),
            help=help,
            aliases=("référence organisation", "organisation : référence"),
        ),
        *_identifier_columns(ON_BEHALF_PREFIX),
        Column("Organisation", "organisation", widget=TextCellWidget(), help=NOT_IMPORTED_HELP_TEXT),
    )


def _identifier_columns(prefix: str) -> list[Column]:
    return [
        Column(
            f"{prefix}{name.upper()}",
            f"organisation__{name}",
            widget=ValidatedCellWidget(check),
            aliases=(name,),
        )
        for name, check in IDENTIFIER_CLEANERS.items()
    ]


def person_columns() -> tuple[Column, ...]:
    """Return the columns that identify a person: reference, RPPS number, e-mail address and name."""
    return (
        Column(
            "Personne : référence",
            "person__pk",
            widget=PersonReference(),
            help="P00012 ; à défaut, le n° RPPS, l’adresse e-mail ou le nom.",
            example="P00012",
            aliases=("référence personne", "référence de la personne"),
        ),
        Column("N° RPPS", "person__rpps", widget=ValidatedCellWidget(clean_rpps), aliases=("rpps",)),
        Column(
            "Adresse e-mail",
            "person__preferred_email",
            widget=ValidatedCellWidget(clean_email),
            aliases=("e-mail", "courriel", "mail"),
        ),
        Column(
            "Personne",
            "person",
            widget=TextCellWidget(),
            help="Nom de la personne. Il sert à l’identifier si la ligne n’a ni numéro ni adresse e-mail.",
            example="Camille Exemple",
            aliases=("nom", "nom et prénom"),
        ),
        Column("Prénom", widget=TextCellWidget(), help="Si le prénom est dans une colonne séparée."),
    )


def term_columns(until: str) -> tuple[Column, Column]:
    """Return the start date and end date columns.

    Args:
        until: The French clause that ends the help text « vide tant que … », such as « la personne représente
            ».
    """
    help = f"jj/mm/aaaa, dernier jour inclus ; vide tant que {until}."
    return (
        Column(
            "À partir du",
            "start_on",
            widget=DateCellWidget(),
            required=True,
            help="jj/mm/aaaa.",
            example="10/01/2024",
        ),
        Column("Jusqu’au", "end_on", widget=LastDayCellWidget(), help=help),
    )

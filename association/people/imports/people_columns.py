"""The columns of the people spreadsheet, which has one row per person and affiliation."""

import re

from association.custom_fields.imports import CustomFieldsResource
from association.organisations.identifiers import clean_siret
from association.organisations.imports.widgets import (
    ORGANISATION_NAME_HELP,
    TOWN_HEADING_ALIASES,
    OrganisationReferenceWidget,
    clean_and_pad_finess,
)
from association.people.imports.cells import PersonReference
from association.people.models import Affiliation, Person, Profession, Specialty
from association.people.rules.rpps import clean_rpps
from cms.core.cleaners import WRAPPED_EMAIL_PATTERN, clean_email, clean_phone
from cms.imports.columns import Column
from cms.imports.widgets import (
    CellWidget,
    ChoiceCellWidget,
    LastDayCellWidget,
    MultilineTextCellWidget,
    MultipleLookupCellWidget,
    StartDateCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
    YesNoCellWidget,
)

TITLE_SYNONYMS = {
    "Docteur": Person.Title.DOCTOR,
    "Professeur": Person.Title.PROFESSOR,
    "Prof.": Person.Title.PROFESSOR,
    "Madame": Person.Title.MRS,
    "Mlle": Person.Title.MRS,
    "Monsieur": Person.Title.MR,
    "Mr": Person.Title.MR,
}
GENDER_SYNONYMS = {"Féminin": Person.Gender.WOMAN, "Masculin": Person.Gender.MAN, "H": Person.Gender.MAN}


class EmailListWidget(CellWidget):
    """A widget for a list of e-mail addresses, the preferred one first."""

    def clean(self, value, row=None, **kwargs):
        text = WRAPPED_EMAIL_PATTERN.sub(r"\1", value)
        text = re.sub(r"(@[\w.-]+)\s*\|+", r"\1 ", text)  # Elsewhere, "|" is a valid character of an address.
        addresses = [
            clean_email(address).lower() for address in re.split(r"[\s;,]+(?:/\s)?", text) if address
        ]
        return list(dict.fromkeys(addresses))

    def render(self, value, obj=None, **kwargs):
        return " ; ".join(value or ())


class PersonResource(CustomFieldsResource):
    """A person's details followed by one affiliation. A person with three affiliations has three rows."""

    custom_fields_model = Person
    exported_headings = ("Déclaration valable jusqu’au", "Compte")

    person_reference = Column(
        "Référence",
        "person_reference",
        widget=PersonReference("Une référence"),
        help="Référence interne (P00012). Laissez vide pour une nouvelle personne.",
        aliases=("référence personne",),
    )
    title = Column(
        "Civilité",
        "title",
        widget=ChoiceCellWidget(Person.Title, synonyms=TITLE_SYNONYMS),
        essential=False,
        help="Dr, Pr, Mme ou M.",
        example="Dr",
    )
    last_name = Column(
        "Nom",
        "last_name",
        widget=TextCellWidget(80),
        required=True,
        help="Nom d’exercice.",
        example="Exemple",
        aliases=("nom d’exercice",),
    )
    first_name = Column(
        "Prénom",
        "first_name",
        widget=TextCellWidget(80),
        required=True,
        help="Prénom d’exercice.",
        example="Camille",
        aliases=("prénom d’exercice",),
    )
    gender = Column(
        "Genre",
        "gender",
        widget=ChoiceCellWidget(Person.Gender, synonyms=GENDER_SYNONYMS),
        essential=False,
        help="Femme ou Homme. Facultatif.",
    )
    rpps = Column(
        "N° RPPS",
        "rpps",
        widget=ValidatedCellWidget(clean_rpps),
        help="11 chiffres. L’import ne remplace pas un numéro déjà enregistré.",
        aliases=("rpps", "numéro rpps"),
    )
    professions = Column(
        "Professions",
        "professions",
        widget=MultipleLookupCellWidget(Profession, by=("code", "label"), ask_if_unknown=True),
        help="Libellés ou codes, séparés par des points-virgules ; remplacent ceux de la fiche.",
        example="Médecin",
        aliases=("profession",),
    )
    specialties = Column(
        "Spécialités",
        "specialties",
        widget=MultipleLookupCellWidget(Specialty, by=("code", "label"), ask_if_unknown=True),
        help="Libellés ou codes (SM36), séparés par des points-virgules ; remplacent ceux de la fiche.",
        aliases=("spécialité",),
    )
    palliative_care = Column(
        "Soins palliatifs", "palliative_care", widget=YesNoCellWidget(), help="oui ou non."
    )
    phone = Column(
        "Téléphone",
        "phone",
        widget=ValidatedCellWidget(clean_phone),
        help="10 chiffres.",
        example="01 99 00 00 00",
        aliases=("tél", "numéro de téléphone"),
    )
    emails = Column(
        "Adresses e-mail",
        "emails",
        widget=EmailListWidget(),
        help="Séparées par des points-virgules, l’adresse préférée en premier. Les adresses existantes sont "
        "conservées.",
        example="camille.exemple@exemple.invalid",
        aliases=("adresse e-mail", "e-mail", "courriel", "mail", "email"),
    )
    reference = Column(
        "Organisation : référence",
        "reference",
        widget=OrganisationReferenceWidget(),
        help="Celle de l’organisation (O00012) ; à défaut, un de ses numéros, ou son nom et sa commune.",
        aliases=("référence organisation",),
    )
    finess = Column(
        "Organisation : FINESS",
        "finess",
        widget=ValidatedCellWidget(clean_and_pad_finess),
        aliases=("finess", "n° finess"),
    )
    siret = Column(
        "Organisation : SIRET",
        "siret",
        widget=ValidatedCellWidget(clean_siret),
        aliases=("siret", "n° siret"),
    )
    organisation = Column(
        "Organisation",
        "organisation",
        widget=TextCellWidget(),
        help=ORGANISATION_NAME_HELP,
        example="Centre hospitalier d’Exemple",
        aliases=("établissement", "structure", "employeur", "raison sociale", "nom reçu"),
    )
    city = Column("Organisation : commune", "city", widget=TextCellWidget(), aliases=TOWN_HEADING_ALIASES)
    function = Column("Fonction", "function", widget=TextCellWidget(120), example="Praticien hospitalier")
    service = Column("Service", "service", widget=TextCellWidget(120), example="Oncologie")
    practice_mode = Column(
        "Mode d’exercice",
        "practice_mode",
        widget=ChoiceCellWidget(Affiliation.PracticeMode),
        essential=False,
        help="Salarié (S), Libéral (L) ou Bénévole (B).",
        example="Salarié",
    )
    start_on = Column(
        "Depuis le",
        "start_on",
        widget=StartDateCellWidget(),
        help="jj/mm/aaaa, ou l’année. Laissez vide si la date est inconnue.",
    )
    end_on = Column(
        "Jusqu’au",
        "end_on",
        widget=LastDayCellWidget(),
        help="jj/mm/aaaa, dernier jour inclus.",
    )
    source = Column("Source", "source", widget=TextCellWidget(200), help="Origine de l’information.")
    notes = Column(
        "Notes internes", "notes", widget=MultilineTextCellWidget(), help="N’indiquez aucune donnée de santé."
    )

"""The columns of the members' workbook, which are borrowed from the formats that read its parts."""

from collections.abc import Iterable
from copy import copy

from import_export import resources

from association.custom_fields.imports import CustomColumn
from association.membership.dues.imports import DueResource, DuesFormat
from association.membership.imports.membership_columns import MembershipResource
from association.membership.representatives.imports import RepresentativeResource
from association.membership.representatives.models import Representative
from association.organisations.imports.organisations import OrganisationsFormat
from association.people.imports.people_columns import PersonResource
from cms.core.modules import is_available
from cms.imports.columns import Column, normalise_label
from cms.imports.widgets import TextCellWidget

REFERENCE = "Référence"
NAME = "Organisation"
TOWN = "Commune"
YEAR = "Année de cotisation"
IDENTIFIERS = (REFERENCE, "N° FINESS", "N° SIRET", "N° RNA")
#: Column of the organisations' format → column of the workbook, for those that identify an organisation.
IDENTITY_HEADINGS = {"Raison sociale": NAME} | {heading: heading for heading in (*IDENTIFIERS, TOWN)}
#: The fields of an organisation that only its own import sets.
OMITTED_FIELDS = (
    *("display_name", "parent_id", "latitude", "longitude", "closed_on", "source", "source_date"),
    *("requires_service_code", "requires_order_number"),
)
#: Column of the dues → the column of the workbook that gives it for the year before.
PREVIOUS_YEAR_HEADINGS = {
    heading: f"Année précédente : {heading.lower()}"
    for heading in ("Montant", "Appelée le", "Reçu", "Reçu le")
}
ROLE_LABELS = {Representative.Kind.HOLDER: "Représentant", Representative.Kind.DEPUTY: "Suppléant"}
#: Field of a person → the end of its heading, and the other headings that it has for the holder.
PERSON_COLUMNS = {
    "last_name": ("nom", ("représentant", "titulaire", "représentant titulaire", "représentant légal")),
    "first_name": ("prénom", ("prénom",)),
    "title": ("civilité", ("civilité",)),
    "function": ("fonction", ("fonction",)),
    "emails": ("e-mail", ("mail représentant", "courriel représentant", "email représentant")),
    "phone": ("téléphone", ("portable", "tél représentant")),
    "person_reference": ("référence", ()),
}
#: The heads of an organisation, who represent it by default → their function, in the masculine and feminine.
#: Each function is the heading of a column of names.
FUNCTIONS_BY_OFFICE = {"Direction": ("Directeur", "Directrice"), "Présidence": ("Président", "Présidente")}
FUNCTION_ALIASES = {
    "Directeur": (
        *("direction", "directeur général", "direction générale", "dg", "directeur d’établissement"),
        *("directeur / directrice", "directeur(trice)", "directeur(rice)", "chef d’établissement"),
    ),
    "Directrice": ("directrice générale",),
    "Président": ("présidence", "président(e)", "président / présidente"),
    "Présidente": (),
}
#: The end of the heading of a detail of a director or a president → the word that spreadsheets put first.
OFFICER_DETAILS = {"prénom": "prénom", "e-mail": "mail", "téléphone": "tél"}
CORRESPONDENT_EMAIL = "Correspondant : e-mail"
ORGANISATION_ALIASES = {
    "phone": ("standard", "tél standard", "tél accueil", "tél établissement"),
    "email": ("mail standard", "mail accueil", "mail établissement"),
}
#: The columns that are offered, besides the custom fields. The others are only read under their own heading.
LISTED_HEADINGS = frozenset(
    {
        *(NAME, TOWN, "N° FINESS", "N° SIRET", "Collège", "Admission le", "Fin : nature", "Fin le"),
        *("Directeur", "Président", "Représentant : nom", "Représentant : prénom", "Représentant : fonction"),
        *("Représentant : e-mail", "Représentant : téléphone"),
        *("Suppléant : nom", "Suppléant : prénom", "Suppléant : e-mail"),
        *("Correspondant : nom", CORRESPONDENT_EMAIL, "Correspondant : téléphone"),
        *("E-mail de facturation", "Formation : e-mail", "Code service Chorus Pro", "N° d’engagement"),
        *(YEAR, "Montant", "Appelée le", "Reçu", "Reçu le"),
        *("Type", "Secteur", "Adresse", "Code postal", "Organisation : téléphone"),
        *("Organisation : adresse e-mail", "Site internet", "Notes internes"),
    }
)


class WorkbookResource(resources.Resource):
    """The columns of the workbook, in the order in which a heading of a file is matched with them.

    Attributes:
        headings: Part of a line → {column of the format that reads it: column of the workbook}. The parts are
            "organisation", "membership", "dues", "previous dues", and ("person", kind) and ("term", kind)
            for each kind of representative.
    """

    def __init__(self):
        super().__init__()
        self.headings = {"organisation": dict(IDENTITY_HEADINGS), "dues": {}, "previous dues": {}}
        self._taken = set()
        self._add_all("membership", MembershipResource().fields.values())
        for heading in IDENTITY_HEADINGS.values():
            del self.headings["membership"][heading]
        for kind, label in ROLE_LABELS.items():
            self._add_representative(kind, label)
        for office in FUNCTIONS_BY_OFFICE:
            self._add_officer(office)
        if is_available(DuesFormat):
            self._add_dues()
        self._add_organisation()

    def get_import_order(self):
        return list(self.fields)

    def _add_representative(self, kind: str, label: str) -> None:
        columns = PersonResource.fields
        is_holder = kind == Representative.Kind.HOLDER
        for name, (ending, aliases) in PERSON_COLUMNS.items():
            options = {"aliases": aliases} if is_holder else {"aliases": (), "example": ""}
            self._add(("person", kind), columns[name], f"{label} : {ending}", required=False, **options)
        self._add(
            ("term", kind),
            RepresentativeResource().fields["start_on"],
            f"{label} : désigné le",
            required=False,
            example="",
            help="jj/mm/aaaa. Par défaut, la date de l’import.",
        )

    def _add_officer(self, office: str) -> None:
        """Add the columns that workbook_people.py copies to those of the representative."""
        subjects = []
        for function in FUNCTIONS_BY_OFFICE[office]:
            help_text = "Prénom et NOM. Cette personne est le représentant, avec cette fonction."
            column = Column(
                function, widget=TextCellWidget(), help=help_text, aliases=FUNCTION_ALIASES[function]
            )
            self._add(office, column, function)
            subjects += [function, *FUNCTION_ALIASES[function]]
        for ending, word in OFFICER_DETAILS.items():
            heading = f"{office} : {ending}"
            aliases = [f"{word} {subject}" for subject in subjects]
            self._add(office, Column(heading, widget=TextCellWidget(), aliases=aliases), heading)

    def _add_dues(self) -> None:
        self._add_all("dues", (column for name, column in DueResource.fields.items() if name != "reference"))
        for name, heading in PREVIOUS_YEAR_HEADINGS.items():
            options = {"aliases": (), "example": "", "help": "Si le tableur a deux années côte à côte."}
            self._add("previous dues", self.fields[name], heading, exact_heading_only=True, **options)

    def _add_organisation(self) -> None:
        for column in OrganisationsFormat().columns():
            if column.attribute in ("email", "phone"):
                # These are published, and a bare « Téléphone » is often that of the representative.
                heading = f"Organisation : {column.column_name.lower()}"
                self._add("organisation", column, heading, aliases=ORGANISATION_ALIASES[column.attribute])
            elif column.attribute == "notes":
                aliases = ("remarques", "remarque", "commentaires", "commentaire", "observations", "notes")
                self._add("organisation", column, column.column_name, aliases=aliases)
            elif column.column_name not in IDENTITY_HEADINGS and column.attribute not in OMITTED_FIELDS:
                heading = column.column_name
                if normalise_label(heading) in self._taken:  # A custom field can have any name.
                    heading = f"Organisation : {heading}"
                self._add("organisation", column, heading, ask_if_missing=False)

    def _add_all(self, part: str, columns: Iterable[Column]) -> None:
        for column in columns:
            self._add(part, column, column.column_name)

    def _add(self, part: object, column: Column, heading: str, **changes: object) -> None:
        self.headings.setdefault(part, {})[column.column_name] = heading
        self.fields[heading] = copy(column)
        if heading not in LISTED_HEADINGS and not isinstance(column, CustomColumn):
            changes |= {"is_listed": False, "exact_heading_only": True}
        vars(self.fields[heading]).update(changes, column_name=heading)
        self._taken.update(map(normalise_label, (heading, *self.fields[heading].aliases)))

"""The columns into which the two FINESS+ JSON files are flattened. The headings are not from the files."""

from import_export import resources

from association.organisations.identifiers import clean_finess, clean_siret
from cms.core.cleaners import clean_email, clean_phone
from cms.imports.columns import Column
from cms.imports.widgets import DateCellWidget, TextCellWidget, ValidatedCellWidget


class FinessStructuresResource(resources.Resource):
    """One row per site, or per legal entity that is already recorded."""

    finess = Column(
        "N° FINESS", widget=ValidatedCellWidget(clean_finess), required=True, help="9 caractères."
    )
    nature = Column("Nature", widget=TextCellWidget(), help="« entité juridique », ou rien pour un site.")
    entity = Column("N° FINESS de l’entité juridique", widget=TextCellWidget(9))
    name = Column("Nom", widget=TextCellWidget(200), essential=True, help="Gardé tel quel.")
    siret = Column("N° SIRET", widget=ValidatedCellWidget(clean_siret), help="14 chiffres.")
    shared = Column("SIRET commun à plusieurs sites", widget=TextCellWidget(), help="oui, ou rien.")
    number = Column("Numéro", widget=TextCellWidget(15))
    street_type = Column("Type de voie", widget=TextCellWidget(20))
    street = Column("Voie", widget=TextCellWidget(120))
    postal_line = Column("Code postal et commune", widget=TextCellWidget(120), help="75651 PARIS CEDEX 13.")
    department = Column("Département", widget=TextCellWidget(3))
    x = Column("X", widget=TextCellWidget(40), help="Longitude en degrés, ou Lambert-93 en mètres.")
    y = Column("Y", widget=TextCellWidget(40), help="Latitude en degrés, ou Lambert-93 en mètres.")
    phone = Column("Téléphone", widget=ValidatedCellWidget(clean_phone))
    email = Column("Adresse e-mail", widget=ValidatedCellWidget(clean_email))
    category = Column("Catégorie", widget=TextCellWidget(10), help="Code FINESS de la catégorie.")
    closed_on = Column("Fermé le", widget=DateCellWidget(), help="jj/mm/aaaa.")
    state = Column("Statut", widget=TextCellWidget(), help="« inactif », ou rien.")
    source = Column("Source", widget=TextCellWidget(200))
    source_date = Column("Date du fichier", widget=DateCellWidget())


class LicenceResource(FinessStructuresResource):
    """One row per site that holds, or held, a cancer licence. Only a new site has its name and address."""

    licences = Column(
        "Autorisations en cours",
        widget=TextCellWidget(),
        help="code, numéro, début, fin ; séparées par « | ».",
    )

"""The import format for the network's own spreadsheet of organisations, and the base of related formats."""

from __future__ import annotations

from django.db.models import prefetch_related_objects
from django.utils.functional import SimpleLazyObject
from import_export import resources

from association.custom_fields.imports import (
    CustomFieldsFormatMixin,
    CustomFieldsResource,
    CustomValuesColumn,
)
from association.organisations.contact_details import CONTACT_DETAILS, ContactDetail
from association.organisations.identifiers import clean_siret
from association.organisations.imports.contacts import (
    StagedContactWidget,
    build_contact_columns,
    compare_contact,
    get_contact_digests,
    pop_contacts,
    replace_contact,
)
from association.organisations.imports.organisation_matching import (
    get_answered_organisations,
    get_organisation_answer_key,
)
from association.organisations.imports.widgets import (
    NEW_ORGANISATION_ANSWER,
    DepartmentWidget,
    LegalEntityWidget,
    ReferenceOrNewWidget,
    clean_and_pad_finess,
    clean_postcode_or_department,
)
from association.organisations.models import Department, Organisation, OrganisationContact, OrganisationType
from association.organisations.outlines import get_department_outlines
from association.organisations.rules.display_names import recase_facility_name
from association.organisations.rules.duplicates import (
    OrganisationFeatures,
    can_be_same_organisation,
    get_namesake_key,
)
from association.organisations.rules.legal_names import is_legal_entity_name
from association.organisations.rules.places import get_postcode_department
from association.organisations.services.contacts import set_billing_email
from association.organisations.services.duplicates import COMPARED_COLUMNS, build_features_from_input
from association.organisations.services.name_index import OrganisationNameIndex
from association.organisations.services.organisation_import import create_organisations
from association.organisations.territory import department_codes
from association.organisations.towns import find_department_for_town, find_town, get_postal_town_name
from cms.core.cleaners import clean_rna
from cms.core.dated import today
from cms.imports.columns import Column
from cms.imports.formats import INFO, NAMESAKE_KEY_PREFIX, LineResult
from cms.imports.keyed_records import KeyedFormat, KeyedReader
from cms.imports.models import ImportRow
from cms.imports.records import State
from cms.imports.widgets import (
    AmbiguousCellError,
    CellWidget,
    ChoiceCellWidget,
    DateCellWidget,
    DecimalCellWidget,
    LookupCellWidget,
    MultilineTextCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
    YesNoCellWidget,
)

POSITION_HELP = (
    "Degrés WGS84, avec virgule ou point. Indiquez les deux valeurs ; par défaut, le centre de la commune."
)
#: The everyday words that spreadsheets use for each kind of organisation.
KIND_SYNONYMS = {
    **dict.fromkeys(("établissement", "association", "société", "organisme"), Organisation.Kind.LEGAL_ENTITY),
    **dict.fromkeys(("site", "antenne"), Organisation.Kind.SITE),
    **dict.fromkeys(("autre", "collectif", "de fait", "autre (de fait)"), Organisation.Kind.OTHER),
}
SECTOR_SYNONYMS = {
    **dict.fromkeys(("EPS", "établissement public"), Organisation.Sector.PUBLIC),
    **dict.fromkeys(("ESPIC", "PSPH", "privé non lucratif", "PNL"), Organisation.Sector.NON_PROFIT),
    **dict.fromkeys(("privé lucratif", "privé commercial"), Organisation.Sector.PRIVATE),
}


def build_contact_column(detail: ContactDetail) -> Column:
    return Column(
        detail.label,
        detail.name,
        widget=ValidatedCellWidget(detail.clean),
        help=detail.help,
        example=detail.example,
        aliases=detail.aliases,
    )


class OrganisationResource(resources.Resource):
    """The columns of the spreadsheet. A row is matched by the first of its four identifiers that is known."""

    reference = Column(
        "Référence",
        "pk",
        widget=ReferenceOrNewWidget(),
        help="Référence interne (O00012). Pour une nouvelle organisation, laissez vide ou écrivez "
        "« nouvelle ».",
        aliases=("référence organisation",),
    )
    finess = Column(
        "N° FINESS",
        "finess",
        widget=ValidatedCellWidget(clean_and_pad_finess),
        help="9 caractères ; le zéro de tête perdu par un tableur est rétabli.",
        example="750000010",
        aliases=("finess", "numéro finess"),
    )
    siret = Column(
        "N° SIRET",
        "siret",
        widget=ValidatedCellWidget(clean_siret),
        help="14 chiffres.",
        aliases=("siret", "numéro siret"),
    )
    rna = Column(
        "N° RNA",
        "rna",
        widget=ValidatedCellWidget(clean_rna),
        help="Pour une association : W suivi de 9 chiffres.",
        aliases=("rna", "numéro rna"),
    )
    name = Column(
        "Raison sociale",
        "name",
        widget=TextCellWidget(200),
        required=True,
        help="Nom officiel. Obligatoire pour une nouvelle organisation.",
        example="CENTRE HOSPITALIER D’EXEMPLE",
        aliases=("organisation", "établissement", "structure", "adhérent", "nom reçu", "nom"),
    )
    display_name = Column(
        "Nom affiché",
        "display_name",
        widget=TextCellWidget(200),
        help="Nom affiché sur le site public. Par défaut, la raison sociale.",
        example="Centre hospitalier d’Exemple",
    )
    short_name = Column("Sigle", "short_name", widget=TextCellWidget(40), example="CH Exemple")
    kind = Column(
        "Personnalité juridique",
        "kind",
        widget=ChoiceCellWidget(Organisation.Kind, synonyms=KIND_SYNONYMS, ask_if_unknown=True),
        ask_if_missing=True,
        help="Entité juridique : un établissement, une association. Site géographique : l’une des adresses "
        "d’un établissement. Sans personnalité morale : un collectif sans statuts. Si la cellule est "
        "vide, elle est déduite du nom ou vous est demandée.",
        example="Entité juridique",
        aliases=("nature",),
    )
    type = Column(
        "Type",
        "type_id",
        widget=LookupCellWidget(OrganisationType, by=("label", "code"), ask_if_unknown=True),
        help="Un libellé ou un code de la liste « Types d’organisation ».",
    )
    parent = Column(
        "Entité juridique",
        "parent_id",
        widget=LegalEntityWidget(),
        help="Pour un site : la référence, le FINESS ou le SIRET d’une entité déjà enregistrée.",
    )
    sector = Column(
        "Secteur",
        "sector",
        widget=ChoiceCellWidget(Organisation.Sector, synonyms=SECTOR_SYNONYMS, ask_if_unknown=True),
        help="Public, Privé d’intérêt collectif, Privé ou Non renseigné.",
        example="Public",
        aliases=("public / privé", "secteur public / privé"),
    )
    cancer_status = Column(
        "Statut en cancérologie",
        "cancer_status",
        widget=ChoiceCellWidget(Organisation.CancerStatus),
        help="Autorisé, Associé, Ni autorisé ni associé, Non renseigné. Jamais affiché sur le site public.",
    )
    is_regional_referral_centre = Column(
        "Pôle régional de recours",
        "is_regional_referral_centre",
        widget=YesNoCellWidget(),
        help="oui ou non.",
        aliases=("pôle régional",),
    )
    locals().update(build_contact_columns())
    service_code = Column(
        "Code service Chorus Pro", "service_code", widget=TextCellWidget(100), aliases=("code service",)
    )
    order_number = Column(
        "N° d’engagement",
        "order_number",
        widget=TextCellWidget(50),
        help="Celui de la cotisation de l’année en cours.",
        aliases=("engagement", "engagement juridique", "n° EJ", "bon de commande"),
    )
    requires_service_code = Column(
        "Exige un code service", "requires_service_code", widget=YesNoCellWidget(), help="oui ou non."
    )
    requires_order_number = Column(
        "Exige un n° d’engagement", "requires_order_number", widget=YesNoCellWidget(), help="oui ou non."
    )
    street = Column("Adresse", "street", widget=TextCellWidget(200), example="1 avenue de l’Exemple")
    address_extra = Column(
        "Complément d’adresse", "address_extra", widget=TextCellWidget(200), aliases=("complément",)
    )
    postcode = Column(
        "Code postal",
        "postcode",
        widget=ValidatedCellWidget(clean_postcode_or_department),
        help="5 chiffres ; ou les 2 du département.",
        example="75000",
        aliases=("cp",),
    )
    city = Column("Commune", "city", widget=TextCellWidget(100), example="Paris", aliases=("ville",))
    department = Column(
        "Département",
        "department_id",
        widget=DepartmentWidget(),
        help="Nom ou numéro. Par défaut, il est déduit du code postal ou de la commune.",
        aliases=("dépt", "dpt"),
    )
    latitude = Column("Latitude", "latitude", widget=DecimalCellWidget(5, -90, 90), help=POSITION_HELP)
    longitude = Column("Longitude", "longitude", widget=DecimalCellWidget(5, -180, 180), help=POSITION_HELP)
    locals().update({detail.name: build_contact_column(detail) for detail in CONTACT_DETAILS})
    closed_on = Column(
        "Fermé le", "closed_on", widget=DateCellWidget(), help="jj/mm/aaaa.", aliases=("fermée le",)
    )
    source = Column("Source", "source", widget=TextCellWidget(200), help="Origine de l’information.")
    source_date = Column(
        "Date de la source", "source_date", widget=DateCellWidget(), essential=False, help="jj/mm/aaaa."
    )
    notes = Column("Notes internes", "notes", widget=MultilineTextCellWidget())


class CustomOrganisationResource(CustomFieldsResource, OrganisationResource):
    """The same columns, followed by the custom fields."""

    custom_fields_model = Organisation
    exported_headings = (
        *("Activité suspendue à partir du", "Reprise le", "Année du n° d’engagement"),
        *("Adhésion", "Collège", "Membre depuis le", "Jusqu’au", "Éléments manquants"),
        *("Entrée par le réseau", "Entité juridique adhérente", "Reste dû", "Trop-perçu"),
        *("Représentant", "E-mail du représentant", "Téléphone du représentant"),
        *("Suppléants", "E-mails des suppléants"),
    )


Kind = Organisation.Kind
Role = OrganisationContact.Role
#: The fields of a line that are compared with existing organisations to detect duplicates.
FEATURE_FIELDS = frozenset(COMPARED_COLUMNS) - {"pk", "latitude", "longitude"}


class BaseOrganisationFormat(KeyedFormat):
    """The base class of the import formats that write organisations."""

    model = Organisation
    record_resource_class = OrganisationResource
    singular_noun = "organisation"
    plural_noun = "organisations"
    is_noun_feminine = True
    icon = "group"
    derived_fields = ("display_name", "search_text")
    out_of_scope_label = "hors de votre région"

    def title(self, values, record):
        return str(record or values.get("display_name") or values.get("name") or "")

    def get_display_name(self, name: str) -> str:
        """Return the name to show for a new organisation. The official registers are in capitals."""
        return recase_facility_name(name)

    def get_out_of_scope_rows(self, rows):
        located = rows.filter(state=State.NEW, values__department__isnull=False).exclude(
            values__department=None
        )
        codes = department_codes()
        return located.exclude(values__department__in=codes) if codes else rows.none()

    def create(self, records):
        create_organisations(records)

    def prepare(self, record):
        record.prepare_for_save()

    def check_record(self, values, record, line_result, reader):
        if record is None and not values.get("display_name") and values.get("name"):
            values["display_name"] = self.get_display_name(values["name"])
        latitude = values.get("latitude", getattr(record, "latitude", None))
        longitude = values.get("longitude", getattr(record, "longitude", None))
        if (latitude is None) != (longitude is None):
            line_result.add_warning("Position non importée : il faut à la fois la latitude et la longitude.")
            for name in ("latitude", "longitude"):
                values.pop(name, None)


class LocatedLineReader(KeyedReader):
    """A line reader for files of facilities, which loads the departments and their outlines once."""

    def __init__(self, record_format, headings):
        super().__init__(record_format, headings)
        self.departments = {record.code: str(record) for record in Department.objects.all()}
        self.outlines = get_department_outlines()

    def report_position_outside(
        self, line_result: LineResult, code: str, column: str, *position: object
    ) -> None:
        """Add a message that the coordinates are ignored because they are outside the department."""
        line_result.add_message(
            INFO,
            f"Position hors du département ({self.departments[code]}) : elle n’est pas reprise.",
            column,
            " ; ".join(map(str, position)),
        )


class OrganisationsFormat(CustomFieldsFormatMixin, BaseOrganisationFormat):
    name = "organisations"
    label = "Organisations (notre tableur)"
    description = (
        "Importe les organisations, une par ligne. Chaque fiche est identifiée par sa référence, sinon par "
        "son n° FINESS, SIRET ou RNA, sinon par son nom et sa commune."
    )
    resource_class = CustomOrganisationResource
    is_exportable = True
    keys = {"reference": "pk", "finess": "finess", "siret": "siret", "rna": "rna", "namesake": "name"}
    # An import made before the billing address became a contact has it under "billing_email".
    related_fields = frozenset({*Role.values, "billing_email"})
    child_models = (OrganisationContact,)
    #: The kind of a new organisation whose line gives none. If it is empty, it is deduced or asked for.
    default_kind = ""

    def get_display_name(self, name):
        """Keep the name as it was typed, even in capitals."""
        return name

    def get_field_values(self, line, cells, line_result, reader):
        values = dict(cells)
        values.update(pop_contacts(values, line_result))
        if len(values.get("postcode") or "") == 2:
            department = reader.departments.find(values.pop("postcode"))
            default_values = {"department": department} if department else {}
            values = default_values | values
        has_identifier = "reference" in values or any(map(values.get, ("finess", "siret", "rna")))
        if not has_identifier and values.get("name"):
            values["namesake"] = get_namesake_key(_build_features(values))
        return values

    def get_reader(self, headings):
        return OrganisationReader(self, headings)

    def record_columns(self):
        return {
            **super().record_columns(),
            **{role.value: Column(role.label, widget=StagedContactWidget()) for role in Role},
            "order_year": Column("Année du n° d’engagement", widget=CellWidget()),
            "custom_values": CustomValuesColumn(Organisation),
        }

    def write(self, rows, audit_builder):
        written = super().write(rows, audit_builder)
        for row, effect in zip(rows, written.effects, strict=True):
            for role, (old, new) in _get_contact_changes(row).items():
                replace_contact(Organisation(pk=effect.object_id), role, old, new)
        digests = get_contact_digests([effect.object_id for effect in written.effects])
        for effect in written.effects:
            effect.undo_data["contacts"] = digests.get(effect.object_id)
        return written

    def write_related(self, written, user):
        for record, values in written:
            if "billing_email" in values:
                set_billing_email(organisation=record, email=values["billing_email"])

    def get_related_changes(self, effects):
        at_stake = [effect for effect in effects if effect.before is None or _get_contact_changes(effect.row)]
        digests = get_contact_digests([effect.object_id for effect in at_stake])
        return {
            effect.object_id: "les contacts de « {} » ont changé depuis."
            for effect in at_stake
            if effect.undo_data["contacts"] != digests.get(effect.object_id)
        }

    def restore_related(self, to_restore, effects, user):
        super().restore_related(to_restore, effects, user)
        for effect in effects:
            if effect.before is not None:
                for role, (old, new) in _get_contact_changes(effect.row).items():
                    replace_contact(Organisation(pk=effect.object_id), role, new, old)

    def find_records_by_key(self, values_list):
        """Look up records by identifier, and by name and town for the lines that have no identifier."""
        identified = [{k: v for k, v in values.items() if k != "namesake"} for values in values_list]
        names = SimpleLazyObject(OrganisationNameIndex)
        values_by_name = {
            _get_name_and_town(values): values for values in values_list if values.get("namesake")
        }
        pks = {
            name_and_town: names.find_exact(_build_features(values))
            for name_and_town, values in values_by_name.items()
        } | get_answered_organisations(values_by_name)
        records = Organisation.objects.in_bulk(set(pks.values()) - {None})
        namesakes = {
            values_by_name[name_and_town]["namesake"]: records[pk]
            for name_and_town, pk in pks.items()
            if pk in records
        }
        records_by_key = super().find_records_by_key(identified) | {"namesake": namesakes}
        if any(role in values for values in values_list for role in Role.values):
            matches = [record for by_value in records_by_key.values() for record in by_value.values()]
            prefetch_related_objects(matches, "contacts")
        return records_by_key | {"names": names}

    def check_record(self, values, record, line_result, reader):
        if (custom_values := reader.resource.pop_custom_values(values, record)) is not None:
            values["custom_values"] = custom_values
        if values.get("reference") and (record is None or record.pk != values["reference"]):
            line_result.add_error(
                "Aucune organisation ne porte cette référence.", "Référence", f"O{values['reference']:05d}"
            )
        if record is None:
            self._deduce_kind(values, line_result, reader)
            if not values.get("name"):
                line_result.add_error("Obligatoire pour une nouvelle organisation.", "Raison sociale")
        if record:
            _date_order_number(values, record, line_result)
        self._check_parent(values, record, line_result)
        self._deduce_department(values, record, line_result, reader)
        _spell_town(values, record)
        super().check_record(values, record, line_result, reader)
        town = [values.get(name) or "" for name in ("postcode", "city", "department")]
        if record is None and town[1] and not values.get("latitude") and find_town(*town) is None:
            line_result.add_warning(
                "L’organisation n’apparaîtra pas sur la carte : corrigez la commune, ou son code postal.",
                "Commune",
                town[1],
            )

    def _deduce_kind(self, values: dict, line_result: LineResult, reader: OrganisationReader) -> None:
        """Infer a missing kind: a line with a parent is a site, and some names indicate a legal entity.

        So does an RNA number. Otherwise the user is asked, once for all the organisations of the file.
        """
        if values.get("kind"):
            return
        if values.get("parent"):
            values["kind"] = Kind.SITE.value
        elif self.default_kind:
            values["kind"] = self.default_kind
        elif values.get("rna") or is_legal_entity_name(values.get("name") or ""):
            values["kind"] = Kind.LEGAL_ENTITY.value
            line_result.add_message(
                INFO, "Personnalité juridique déduite : entité juridique.", "Personnalité juridique"
            )
        elif not line_result.has_error_in(("Référence", "Personnalité juridique")):
            ambiguity = AmbiguousCellError(
                "Quelle est la personnalité juridique ? Elle ne peut pas être déduite du nom. Un "
                "établissement ou une association qui adhère en son nom est une entité juridique.",
                Kind.labels,
                is_likely=False,
                is_shared=True,
            )
            subject = ", ".join(filter(None, _get_name_and_town(values))) if values.get("name") else ""
            values.update(reader.resolve_ambiguous_cell("kind", subject, ambiguity, line_result))

    def _deduce_department(
        self, values: dict, record: Organisation | None, line_result: LineResult, reader: OrganisationReader
    ) -> None:
        """Infer a missing department from a new postcode or, if there is no postcode, from the town."""
        postcode = values.get("postcode")
        if "department" in values or (postcode and record and record.postcode == postcode):
            return
        if not postcode:
            has_location = record is not None and bool(record.postcode or record.department_id)
            town = values.get("city")
            if town and not has_location and (code := find_department_for_town(town, reader.region)):
                values["department"] = code
                line_result.add_message(INFO, f"Département déduit de la commune : {code}.", "Commune", town)
            return
        code = get_postcode_department(postcode)
        if department := reader.departments.find(code):
            values["department"] = department
            line_result.add_message(
                INFO, f"Département déduit du code postal : {code}.", "Code postal", postcode
            )
        else:
            line_result.add_warning(
                f"Aucun département ne commence par {code} : corrigez-le.", "Code postal", postcode
            )

    def _check_parent(self, values: dict, record: Organisation | None, line_result: LineResult) -> None:
        parent = values.get("parent", record.parent_id if record else None)
        kind = values.get("kind", record.kind if record else None)
        if not parent:
            return
        if kind and kind != Kind.SITE:
            line_result.add_error("Seul un site peut dépendre d’une entité juridique.", "Entité juridique")
        if record and parent == record.pk:
            line_result.add_error("Une organisation ne peut pas dépendre d’elle-même.", "Entité juridique")

    def compare_namesakes(self, line_result, earlier, line):
        if line_result.object_id or "reference" in line_result.values:
            return
        if can_be_same_organisation(_build_features(line_result.values), _build_features(earlier)):
            line_result.add_question(
                f"C’est sans doute l’organisation de la ligne {line} : sans réponse de votre part, une "
                "seule sera créée.",
                "Référence",
                [(NEW_ORGANISATION_ANSWER, "Non : ce sont deux organisations")],
                value=", ".join(filter(None, _get_name_and_town(line_result.values))),
                is_likely=False,
            )

    def export_rows(self):
        data = self.resource_class().export(
            list(Organisation.objects.prefetch_related("contacts").order_by("pk"))
        )
        return data.headers, list(data)


class OrganisationReader(KeyedReader):
    def __init__(self, record_format, headings):
        super().__init__(record_format, headings)
        self.departments = self.resource.fields["department"].widget
        self.region = department_codes()

    def _match(self, line_result, values, records_by_key):
        """Match a line to its record. If there is none, ask whether a similar organisation is meant."""
        record = super()._match(line_result, values, records_by_key)
        if record and "namesake" in values:
            del values["name"]  # It is only another spelling of the stored name.
        is_new = record is None and "reference" not in values and bool(values.get("name"))
        if is_new and "namesake" not in values:
            line_result.keys.append(f"{NAMESAKE_KEY_PREFIX}:{get_namesake_key(_build_features(values))}")
        if is_new and (similar := records_by_key["names"].find_similar(_build_features(values))):
            line_result.add_question(
                "Est-ce une organisation déjà enregistrée ?",
                self.columns["reference"].column_name,
                [*records_by_key["names"].choices(similar), (NEW_ORGANISATION_ANSWER, "Non : en créer une")],
                value=", ".join(filter(None, _get_name_and_town(values))),
                remember=get_organisation_answer_key(*_get_name_and_town(values)),
            )
        return record

    def _changes(self, values, record):
        contacts = {
            role: compare_contact(record, role, values[role]) for role in Role.values if role in values
        }
        changed = {role: [old, new] for role, (old, new) in contacts.items() if old != new}
        return super()._changes(values, record) | changed


def _get_contact_changes(row: ImportRow) -> dict[str, list]:
    """Return role → [old contact, new contact], for those that a staged row writes."""
    if row.state == State.CHANGED:
        return {role: row.changes[role] for role in Role.values if role in row.changes}
    return {role: [None, row.values[role]] for role in Role.values if role in row.values}


def _date_order_number(values: dict, record: Organisation, line_result: LineResult) -> None:
    """Give a new order number the current year, unless it may have stayed in the spreadsheet from before."""
    number = values.get("order_number", record.order_number)
    if number == record.order_number:
        return
    year = today().year
    if (record.order_year or 0) >= year:
        warning = f"La fiche garde son n° d’engagement de {record.order_year}, {record.order_number}."
    elif number and record.invoices.filter(order_number=number, issued_on__year__lt=year).exists():
        warning = "Ce n° d’engagement a servi une année passée : il n’est pas importé."
    else:
        values["order_year"] = year if number else None
        return
    line_result.add_warning(warning, "N° d’engagement", values.pop("order_number"))


def _spell_town(values: dict, record: Organisation | None) -> None:
    """Give the town of a line its official spelling, unless it is written as on the record."""
    if values.get("city") and not (record and record.city == values["city"]):
        postcode = values.get("postcode", record.postcode if record else "")
        department = values.get("department", record.department_id if record else "")
        values["city"] = get_postal_town_name(postcode, values["city"], department)


def _get_name_and_town(values: dict) -> tuple[str, str]:
    return values["name"], values.get("city") or values.get("postcode") or ""


def _build_features(values: dict) -> OrganisationFeatures:
    return build_features_from_input(**{name: values[name] for name in FEATURE_FIELDS if values.get(name)})

"""The import format for the published file of health facilities (Eurostat GISCO, derived from FINESS).

A value is repaired only when the correction is certain. Otherwise the user is warned, and nothing is guessed.
"""

from __future__ import annotations

from functools import cache

from import_export import resources

from association.organisations import registers
from association.organisations.imports.manual_fields import skip_manual_fields
from association.organisations.imports.organisations import BaseOrganisationFormat, LocatedLineReader
from association.organisations.imports.widgets import clean_and_pad_finess
from association.organisations.models import FinessCategory, Organisation
from association.organisations.rules.display_names import recase_street
from association.organisations.rules.places import clean_postcode, get_postcode_department, is_within_outline
from association.organisations.towns import get_postal_town_name
from association.records.names import normalize_for_search
from cms.core.cleaners import clean_email, clean_phone, clean_website
from cms.imports.columns import Column
from cms.imports.formats import INFO, LineResult
from cms.imports.widgets import DateCellWidget, DecimalCellWidget, TextCellWidget, ValidatedCellWidget


class FacilityResource(resources.Resource):
    """The columns of the file, with its own headings and one row per site. Others are stored but not read."""

    finess = Column(
        "id",
        widget=ValidatedCellWidget(clean_and_pad_finess),
        required=True,
        help="N° FINESS du site ; le zéro de tête perdu est rétabli.",
        example="750000010",
    )
    name = Column(
        "hospital_name",
        widget=TextCellWidget(200),
        required=True,
        help="Nom du site, conservé tel quel. Le nom affiché en est déduit.",
        example="CENTRE HOSPITALIER D'EXEMPLE",
    )
    site_name = Column(
        "site_name", widget=TextCellWidget(200), help="Lieu ou site ; repris en complément d’adresse."
    )
    latitude = Column("lat", widget=DecimalCellWidget(5, -90, 90), help="Degrés WGS84.", example="48.85660")
    longitude = Column("lon", widget=DecimalCellWidget(5, -180, 180), help="Degrés WGS84.", example="2.34280")
    street = Column("street", widget=TextCellWidget(180), example="AVENUE DE L'EXEMPLE")
    house_number = Column("house_number", widget=TextCellWidget(15), help="Numéro dans la rue.", example="1")
    postcode = Column(
        "postcode",
        widget=ValidatedCellWidget(clean_postcode),
        required=True,
        help="5 chiffres ; le département en est déduit.",
        example="75000",
    )
    city = Column("city", widget=TextCellWidget(100), required=True, example="PARIS")
    category = Column(
        "facility_type",
        widget=TextCellWidget(200),
        help="Libellé de la catégorie FINESS ; le type en est déduit.",
        example="Centre Hospitalier (C.H.)",
    )
    sector = Column("public_private", widget=TextCellWidget(40), help="public ou private.", example="public")
    phone = Column(
        "tel",
        widget=ValidatedCellWidget(clean_phone),
        help="Le zéro de tête perdu est rétabli.",
        example="199000000",
    )
    email = Column("email", widget=ValidatedCellWidget(clean_email))
    website = Column("url", widget=ValidatedCellWidget(clean_website))
    source_date = Column(
        "ref_date",
        widget=DateCellWidget(),
        essential=False,
        help="Date de référence, jj/mm/aaaa.",
        example="06/03/2020",
    )


Sector = Organisation.Sector
SECTOR_BY_CELL_VALUE = {"public": Sector.PUBLIC, "private": Sector.PRIVATE}


class FacilitiesFormat(BaseOrganisationFormat):
    name = "facilities"
    label = "Établissements de santé (fichier publié d’après FINESS)"
    description = (
        "Le fichier européen des établissements de santé, tel que publié. Chaque ligne est un site, "
        "identifié par son n° FINESS. Les noms affichés, personnalités juridiques et types déjà "
        "enregistrés ne sont pas modifiés."
    )
    icon = "site"
    resource_class = FacilityResource
    keys = {"finess": "finess"}
    create_only_fields = frozenset({"display_name", "kind", "type"})
    loosely_compared_fields = frozenset({"name", "street", "address_extra", "city"})

    def get_file_notes(self, matched_headings, unused):
        return [
            *super().get_file_notes(matched_headings, unused),
            (
                "Ce fichier ne contient pas les entités juridiques : indiquez-les ensuite sur la fiche de "
                "chaque site."
            ),
        ]

    def get_reader(self, headings):
        return FacilityReader(self, headings)

    def get_field_values(self, line, cells, line_result, reader):
        values = {name: cells[name] for name in COPIED_COLUMNS if name in cells}
        for name in ("finess", "name"):
            heading = reader.headings[reader.columns[name].column_name]
            if not line.cells[heading]:
                line_result.add_error("Cette valeur est obligatoire.", heading)
        self._check_padded_finess(line.cells[reader.headings["id"]], values, line_result)
        values |= {"kind": Organisation.Kind.SITE, "source": registers.EUROSTAT_REGISTER_NAME}
        if cells.get("site_name"):
            values["address_extra"] = cells["site_name"]
        if cells.get("street"):
            values["street"] = recase_street(f"{cells.get('house_number') or ''} {cells['street']}")
        if values.get("city"):
            values["city"] = get_postal_town_name(values.get("postcode") or "", values["city"])
        self._set_location(values, line_result, reader)
        self._set_classification(cells, values, line_result, reader)
        return values

    def _check_padded_finess(self, received: str, values: dict, line_result: LineResult) -> None:
        """Accept a FINESS number with a restored leading zero only if its prefix matches the postcode."""
        if not values.get("finess") or len(received) != 8:
            return
        restored = values["finess"]
        postcode = values.get("postcode") or ""
        if restored[:2] == postcode[:2]:
            line_result.add_message(INFO, f"Zéro de tête du n° FINESS rétabli : {restored}.", "id", received)
        else:
            line_result.add_error(
                "Il manque un chiffre à ce n° FINESS, et ce n’est pas le zéro de tête.", "id", received
            )

    def _set_location(self, values: dict, line_result: LineResult, reader: FacilityReader) -> None:
        """Derive the department from the postcode, and discard coordinates that fall outside it."""
        if not values.get("postcode"):
            return
        code = get_postcode_department(values["postcode"])
        if code not in reader.departments:
            line_result.add_warning(
                f"Département {code} inconnu : ignorez la ligne ou corrigez-la.",
                "postcode",
                values["postcode"],
            )
            return
        values["department"] = code
        outline = reader.outlines.get(code)
        if not outline or values.get("latitude") is None or values.get("longitude") is None:
            return
        latitude = values["latitude"]
        longitude = values["longitude"]
        if not is_within_outline(float(longitude), float(latitude), outline):
            reader.report_position_outside(line_result, code, "lat, lon", latitude, longitude)
            del values["latitude"], values["longitude"]

    def _set_classification(
        self, cells: dict, values: dict, line_result: LineResult, reader: FacilityReader
    ) -> None:
        """Set the organisation type from the FINESS category, and the sector from its label."""
        category = cells.get("category")
        if category:
            is_known, organisation_type = reader.type_of(category)
            if not is_known:
                line_result.add_warning(
                    "Catégorie inconnue : choisissez le type sur la fiche.", "facility_type", category
                )
            elif organisation_type:
                values["type"] = organisation_type
        sector_label = cells.get("sector")
        if sector_label and sector_label.lower() in SECTOR_BY_CELL_VALUE:
            values["sector"] = SECTOR_BY_CELL_VALUE[sector_label.lower()]
        elif sector_label:
            line_result.add_warning(
                "Secteur inconnu : écrivez « public » ou « private ».", "public_private", sector_label
            )

    def check_record(self, values, record, line_result, reader):
        # The file only distinguishes public from private. Staff know which private facilities are non-profit.
        if record and record.sector == Sector.NON_PROFIT and values.get("sector") == Sector.PRIVATE:
            del values["sector"]
        skip_manual_fields(values, record, line_result)
        super().check_record(values, record, line_result, reader)


#: The columns that are copied unchanged to the field of the same name.
COPIED_COLUMNS = (
    "finess",
    "name",
    "latitude",
    "longitude",
    "postcode",
    "city",
    "phone",
    "email",
    "website",
    "source_date",
)


class FacilityReader(LocatedLineReader):
    """A line reader that also loads the FINESS categories, by label."""

    def __init__(self, record_format, headings):
        super().__init__(record_format, headings)
        self.types = {
            normalize_for_search(label): type_id
            for label, type_id in FinessCategory.objects.values_list("label", "default_type_id")
        }
        # A file has thousands of lines but only a few distinct labels.
        self.type_of = cache(self._look_up_category)

    def _look_up_category(self, label: str) -> tuple[bool, int | None]:
        """Return whether the category is known, and the id of its default organisation type, if any."""
        return normalize_for_search(label) in self.types, self.types.get(normalize_for_search(label))

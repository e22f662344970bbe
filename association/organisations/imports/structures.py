"""The import format for the FINESS+ structures file, which creates and updates organisations."""

from __future__ import annotations

from association.organisations.imports.finess_columns import FinessStructuresResource
from association.organisations.imports.finess_structures import (
    INACTIVE_CELL,
    LEGAL_ENTITY_CELL,
    STRUCTURES_FORMAT_NAME,
    FinessStructuresStream,
)
from association.organisations.imports.finess_values import (
    expand_street_type,
    resolve_coordinates,
    split_postal_line,
)
from association.organisations.imports.forms import DepartmentsUploadForm, SitesUploadForm
from association.organisations.imports.manual_fields import skip_manual_fields
from association.organisations.imports.organisations import BaseOrganisationFormat, LocatedLineReader
from association.organisations.models import FinessCategory, Organisation
from association.organisations.rules.display_names import recase_street
from association.organisations.rules.places import get_postcode_department, is_within_outline
from association.organisations.towns import get_postal_town_name
from cms.imports.formats import INFO, LineResult
from cms.imports.streams import StreamedFormat
from cms.imports.widgets import DecimalCellWidget

Kind = Organisation.Kind
#: The columns that are copied unchanged to the field of the same name.
COPIED_COLUMNS = ("finess", "siret", "name", "phone", "email", "closed_on", "source", "source_date")
COORDINATE_WIDGETS = {"latitude": DecimalCellWidget(5, -90, 90), "longitude": DecimalCellWidget(5, -180, 180)}


class FinessPlusFormat(StreamedFormat, BaseOrganisationFormat):
    name = STRUCTURES_FORMAT_NAME
    label = "FINESS+ : structures (fichier national JSON)"
    description = (
        "Le fichier « finess-structures » de l’Agence du numérique en santé, .json ou .json.gz, tel que "
        "publié chaque jour. Chaque site est identifié par son n° FINESS, sinon par son SIRET ; une entité "
        "juridique déjà enregistrée est mise à jour, aucune n’est créée."
    )
    extensions = (".json", ".json.gz")
    resource_class = FinessStructuresResource
    upload_form_class: type[DepartmentsUploadForm] = SitesUploadForm
    keys = {"finess": "finess", "siret": "siret"}
    create_only_fields = frozenset({"display_name", "kind", "type"})
    loosely_compared_fields = frozenset({"name", "street", "city"})
    icon = "site"
    # The activities file has no names or addresses, so its import reads those of new sites here.
    is_file_kept = True

    def can_import(self, user):
        """Also allow those who keep the licences, as the two national files go together."""
        return super().can_import(user) or user.has_perm("organisations.change_treatmentlicence")

    def open_stream(self, file, options):
        return FinessStructuresStream(file, options)

    def get_reader(self, headings):
        return FinessStructuresReader(self, headings)

    def get_field_values(self, line, cells, line_result, reader):
        values = {name: cells[name] for name in COPIED_COLUMNS if cells.get(name)}
        values["kind"] = Kind.LEGAL_ENTITY if cells.get("nature") == LEGAL_ENTITY_CELL else Kind.SITE
        if not cells.get("name"):
            line_result.add_error("Cette valeur est obligatoire.", "Nom")
        if cells.get("shared") and values.pop("siret", None):
            line_result.add_message(
                INFO, "Plusieurs sites portent ce n° SIRET : il n’est pas repris.", "N° SIRET"
            )
        if cells.get("state") == INACTIVE_CELL and "closed_on" not in values:
            line_result.add_warning(
                "Inactif dans le fichier, sans date de fermeture : ignorez la ligne s’il est fermé.", "Statut"
            )
        if cells.get("state") not in (None, "", INACTIVE_CELL):
            line_result.add_error(
                "État inconnu : videz cette cellule si la structure est ouverte.", "Statut", cells["state"]
            )
        if values["kind"] == Kind.SITE:
            self._set_address(cells, values)
            self._set_location(cells, values, line_result, reader)
            self._set_classification(cells, values, line_result, reader)
        return values

    def _set_address(self, cells: dict, values: dict) -> None:
        """Set the street, postcode and city from the address cells."""
        street_type = expand_street_type(cells.get("street_type") or "")
        street = " ".join(part for part in (cells.get("number"), street_type, cells.get("street")) if part)
        if street:
            values["street"] = recase_street(street)
        postal_line = split_postal_line(cells.get("postal_line") or "")
        if postal_line.postcode:
            town = get_postal_town_name(postal_line.postcode, postal_line.town)
            values |= {"postcode": postal_line.postcode, "city": town[:100]}

    def _set_location(
        self, cells: dict, values: dict, line_result: LineResult, reader: FinessStructuresReader
    ) -> None:
        """Set the department and the coordinates, which are discarded if they fall outside it."""
        code = cells.get("department") or (
            get_postcode_department(values["postcode"]) if "postcode" in values else ""
        )
        if code not in reader.departments:
            line_result.add_warning(
                f"Le département {code} n’est pas enregistré : ignorez la ligne ou corrigez-la.",
                "Département",
            )
            return
        values["department"] = code
        x = _parse_coordinate(cells.get("x"))
        y = _parse_coordinate(cells.get("y"))
        if not x and not y:
            return
        position = resolve_coordinates(x or 0, y or 0)
        outline = reader.outlines.get(code)
        if position is None:
            line_result.add_message(INFO, "Position illisible : elle n’est pas reprise.", "X", f"{x} ; {y}")
        elif outline and not is_within_outline(position[1], position[0], outline):
            reader.report_position_outside(line_result, code, "X", cells.get("x"), cells.get("y"))
        else:
            for (name, widget), degrees in zip(COORDINATE_WIDGETS.items(), position, strict=True):
                values[name] = widget.clean(f"{degrees:.7f}")

    def _set_classification(
        self, cells: dict, values: dict, line_result: LineResult, reader: FinessStructuresReader
    ) -> None:
        """Set the organisation type from the FINESS category."""
        category = cells.get("category")
        if category and category not in reader.types:
            line_result.add_warning(
                "Catégorie inconnue : choisissez le type sur la fiche.", "Catégorie", category
            )
        elif category and reader.types[category]:
            values["type"] = reader.types[category]

    def check_record(self, values, record, line_result, reader):
        if record and record.closed_on and values.get("name") and not values.get("closed_on"):
            line_result.add_warning(
                "Ce site est ouvert d’après le fichier, mais fermé d’après sa fiche : vérifiez sa situation.",
                "Fermé le",
            )
        if record and record.closed_on and values.get("closed_on"):
            del values["closed_on"]  # The closing date entered by staff takes precedence.
        skip_manual_fields(values, record, line_result)
        super().check_record(values, record, line_result, reader)


class FinessStructuresReader(LocatedLineReader):
    """A line reader that also loads the FINESS categories, by code."""

    def __init__(self, record_format, headings):
        super().__init__(record_format, headings)
        self.types = dict(FinessCategory.objects.values_list("code", "default_type_id"))

    def _changes(self, values, record):
        """Report no change if only the source or its date differs, as in a newer file with the same data."""
        changes = super()._changes(values, record)
        return changes if changes.keys() - {"source", "source_date"} else {}

    def _match(self, line_result, values, records_by_key):
        """Match by FINESS number, then by SIRET, which may only match a site that has no FINESS number.

        A legal entity has the SIRET of its head office, so a site with the same SIRET is not that entity.
        """
        finess_match = records_by_key["finess"].get(values.get("finess"))
        siret_match = records_by_key["siret"].get(values.get("siret"))
        siret_is_taken = siret_match is not None and bool(
            siret_match.kind == Kind.LEGAL_ENTITY or siret_match.finess or finess_match
        )
        if siret_is_taken and (finess_match is None or siret_match.pk != finess_match.pk):
            line_result.add_message(
                INFO, f"Ce n° SIRET est celui de « {siret_match} » : il n’est pas repris.", "N° SIRET"
            )
            del values["siret"]
            line_result.keys = [key for key in line_result.keys if not key.startswith("siret:")]
        return super()._match(line_result, values, records_by_key)


def _parse_coordinate(text: str | None) -> float:
    """Return the number in a cell, or 0 if it is empty, invalid or implausibly large."""
    try:
        number = float((text or "0").replace(",", "."))
    except ValueError:
        return 0
    return number if abs(number) < 1e9 else 0

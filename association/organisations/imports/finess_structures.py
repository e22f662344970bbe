"""The parser for the FINESS+ structures file (.json or .json.gz), which lists legal entities and sites."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator
from typing import TYPE_CHECKING

from association.organisations import registers
from association.organisations.imports.finess_columns import FinessStructuresResource
from association.organisations.imports.finess_json import JsonNode, iter_legal_entities, read_generation_date
from association.organisations.imports.finess_values import (
    ACTIVE_STATE,
    INACTIVE_STATE,
    format_file_date_suffix,
    get_finess_department,
    get_town_department,
)
from association.organisations.imports.site_filter import FinessSiteFilter
from association.organisations.rules.places import get_postcode_department
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count
from cms.imports.file_validation import MAX_ROWS
from cms.imports.models import ImportBatch
from cms.imports.reading import FileLine

if TYPE_CHECKING:
    from django.core.files import File


STRUCTURES_FORMAT_NAME = "finess-plus"
#: The usage code of the physical address. The other addresses are the head office or a mailing address.
PHYSICAL_ADDRESS_CODE = "03"
LEGAL_ENTITY_CELL = "entité juridique"
INACTIVE_CELL = "inactif"
WRONG_FILE_MESSAGE = (
    "Ce fichier JSON n’est pas celui des structures de FINESS+ (« finess-structures ») : aucune entité "
    "juridique n’y est décrite comme attendu."
)


class FinessStructuresStream:
    """A structures file, read once to validate it and count its rows, then again to produce its lines."""

    headings = [column.column_name for column in FinessStructuresResource.fields.values()]

    def __init__(self, file: File, options: dict) -> None:
        self._file = file
        self._filter = FinessSiteFilter(options)
        self._day = read_generation_date(file, WRONG_FILE_MESSAGE)
        sirets: Counter[str] = Counter()
        self.rows = 0
        site_count = 0
        for _, entity in iter_legal_entities(file, WRONG_FILE_MESSAGE):
            if "informationsGeneralesPMEJ" not in entity:
                raise BusinessRuleError(WRONG_FILE_MESSAGE)
            if self._is_existing_entity(_get_general_information(entity)):
                self.rows += 1
            for site in map(FinessSite, entity.nodes("ege")):
                site_count += 1
                if site.is_selected(self._filter):
                    self.rows += 1
                    if self.rows <= MAX_ROWS:  # A larger file is rejected anyway.
                        sirets[site.siret] += 1
        del sirets[""]
        # A SIRET that several selected sites share cannot identify any of them.
        self._shared = {siret for siret, count in sirets.items() if count > 1}
        if not self.rows:
            raise self._filter.build_empty_error()
        self.notes = [
            f"Fichier FINESS+{format_file_date_suffix(self._day)} : "
            f"{format_large_count(site_count, 'site lu', 'sites lus')}, "
            f"{format_large_count(self.rows, 'ligne retenue', 'lignes retenues')}.",
            (
                "Les sites ne sont pas rattachés automatiquement à leur entité juridique : "
                "indiquez-la sur leur "
                "fiche."
            ),
        ]

    def lines(self) -> Iterator[FileLine]:
        """Yield a line for each existing legal entity and selected site, numbered by position in the file."""
        number = 0
        for _, entity in iter_legal_entities(self._file, WRONG_FILE_MESSAGE):
            general = _get_general_information(entity)
            number += 1
            if self._is_existing_entity(general):
                yield FileLine(number, self._key_by_heading(_build_entity_cells(general, entity)))
            for site in map(FinessSite, entity.nodes("ege")):
                number += 1
                if site.is_selected(self._filter):
                    shared = "oui" if site.siret in self._shared else ""
                    yield FileLine(number, self._key_by_heading(site.cells(general) | {"shared": shared}))

    def _is_existing_entity(self, general: JsonNode) -> bool:
        return general.text("numFinessPm") in self._filter.entities

    def _key_by_heading(self, cells: dict[str, str]) -> dict[str, str]:
        cells |= {"source": registers.FINESS_REGISTER_NAME, "source_date": self._day}
        return {
            column.column_name: cells.get(name, "")
            for name, column in FinessStructuresResource.fields.items()
        }


def find_sites_in_latest_file(numbers: Collection[str]) -> dict[str, dict[str, str]]:
    """Return FINESS number → cells, for those of these sites that the latest structures file describes.

    A file that awaits review counts too, because one that changes nothing cannot be confirmed.
    """
    statuses = (ImportBatch.Status.READY, ImportBatch.Status.CONFIRMED)
    batch = (
        ImportBatch.objects.filter(format=STRUCTURES_FORMAT_NAME, status__in=statuses)
        .exclude(file="")
        .first()
    )
    if batch is None or not numbers:
        return {}
    sites = {}
    with batch.file.open("rb") as file:
        for _, entity in iter_legal_entities(file, WRONG_FILE_MESSAGE):
            for site in map(FinessSite, entity.nodes("ege")):
                if site.finess in numbers:
                    sites[site.finess] = site.cells(_get_general_information(entity))
            if len(sites) == len(numbers):
                break
    sirets = Counter(cells["siret"] for cells in sites.values())
    for cells in sites.values():
        cells["shared"] = "oui" if sirets[cells["siret"]] > 1 else ""
    return sites


def _get_general_information(entity: JsonNode) -> JsonNode:
    return entity.node("informationsGeneralesPMEJ")


def _build_entity_cells(general: JsonNode, entity: JsonNode) -> dict[str, str]:
    closed_on = general.day("dateFermeture")
    return {
        "finess": general.text("numFinessPm"),
        "nature": LEGAL_ENTITY_CELL,
        "name": (general.text("denominationLonguePmSmsse") or general.text("denominationPm"))[:200],
        "closed_on": closed_on,
        "state": _get_state_cell(entity),
    }


class FinessSite:
    """A site (ege) in the file. Only the values needed to select it are read up front."""

    def __init__(self, node: JsonNode) -> None:
        self.node = node
        self.general = node.node("informationsGeneralesEGE")
        self.finess = self.general.text("numFinessEge")
        self.siret = self.general.text("siret")[:30]
        self.category = node.text("categorieEntiteGeographiqueExercice")
        self.closed_on = self.general.day("dateFermeture")
        addresses = node.nodes("adresse")
        self.address = next(
            (address for address in addresses if address.text("usageAdresse") == PHYSICAL_ADDRESS_CODE), None
        )

    @property
    def department(self) -> str:
        if self.address is None:
            return get_finess_department(self.finess)
        town = self.address.text("cogCommune")
        postcode = self.address.text("codePostal")
        return get_town_department(town) if len(town) == 5 else get_postcode_department(postcode)

    def is_selected(self, site_filter: FinessSiteFilter) -> bool:
        """Return whether the site is selected for import."""
        closed = bool(self.closed_on) or self.node.text("etatObjet") == INACTIVE_STATE
        return site_filter.accepts_site(self.finess, self.siret, self.department, self.category, closed)

    def cells(self, entity: JsonNode) -> dict[str, str]:
        """Return field name → cell text for the site, given the general information of its legal entity."""
        telecom = next(
            (contact.node("telecom") for contact in self.node.nodes("contact") if "telecom" in contact), None
        )
        cells = {
            "finess": self.finess,
            "entity": entity.text("numFinessPm"),
            "name": (self.general.text("nomEgeLong") or self.general.text("nomEgeCourt"))[:200],
            "siret": self.siret,
            "department": self.department,
            "category": self.category,
            "closed_on": self.closed_on,
            "state": _get_state_cell(self.node),
        }
        if telecom is not None:
            cells |= {"phone": telecom.text("telephone"), "email": telecom.text("courriel")}
        if self.address is None:
            return cells
        return cells | self._address_cells(self.address)

    def _address_cells(self, address: JsonNode) -> dict[str, str]:
        coordinates = address.node("coordonneesGeographique")
        # Despite their names, the « directions » are the degrees, and overseas the only usable position.
        x = coordinates.text("directionLongitude")
        y = coordinates.text("directionLatitude")
        if not (x.strip("0.") and y.strip("0.")):
            x = coordinates.text("coordonneeX")
            y = coordinates.text("coordonneeY")
        postcode = address.text("codePostal")
        line = address.text("ligneAcheminement")
        return {
            "number": address.text("numeroVoie"),
            "street_type": address.text("typeVoie"),
            "street": address.text("libelleVoie"),
            "postal_line": line if line.startswith(postcode) else f"{postcode} {line}".strip(),
            "x": x,
            "y": y,
        }


def _get_state_cell(node: JsonNode) -> str:
    """Return "" for an active structure, INACTIVE_CELL for an inactive one, or else the unknown code."""
    state = node.text("etatObjet")
    return {ACTIVE_STATE: "", INACTIVE_STATE: INACTIVE_CELL}.get(state, state)

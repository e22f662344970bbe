"""The public search of drug sheets, by text, initial letter, route, cancer site and audience."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from string import ascii_uppercase
from typing import TYPE_CHECKING

from cms.core.cleaners import fold_text, normalize_text
from cms.site.pages.audiences import Audience
from cms.site.pages.layout.navigation import filter_public_pages
from knowledge.drugs.models.drugs import Drug
from knowledge.facets import FacetedFilter

if TYPE_CHECKING:
    from knowledge.drugs.models.drug_sheets import DrugSheetPage, DrugSheetQuerySet


ROUTE = "voie"
LOCALISATION = "localisation"
PUBLIC = "public"
INITIAL = "lettre"
AUDIENCE_LABELS = {"patients": Audience.PATIENTS.label, "professionals": Audience.PROFESSIONALS.label}


@dataclass
class DrugSearchRow:
    """The searchable values of a drug.

    Attributes:
        audiences: The audiences that have a sheet for this drug.
        localisations: The slugs of the cancer sites that it treats.
    """

    pk: int
    search_text: str
    route: str
    audiences: set = field(default_factory=set)
    localisations: set = field(default_factory=set)


class DrugSearch:
    """The drug search described by a query string."""

    def __init__(self, sheets: DrugSheetQuerySet, query: Mapping[str, str]) -> None:
        self.text = normalize_text(query.get("q", ""))[:100]
        rows, self._localisations = _load_rows(sheets)
        words = fold_text(self.text).split()
        matching_rows = [row for row in rows if all(word in row.search_text for word in words)]
        chosen = {name: query.get(name, "") for name in (ROUTE, LOCALISATION, PUBLIC, INITIAL)}
        self._facets = FacetedFilter(
            matching_rows,
            {
                ROUTE: lambda row: (row.route,),
                LOCALISATION: lambda row: row.localisations,
                PUBLIC: lambda row: row.audiences,
                INITIAL: lambda row: (row.search_text[:1].upper(),),
            },
            chosen,
        )
        self.matching_ids = [row.pk for row in self._facets.filter_rows()]
        self.total_sheet_count = sum(len(row.audiences) for row in rows)

    @property
    def facets(self):
        return [
            self._facets.facet(PUBLIC, "Fiche pour", "Tout le monde", AUDIENCE_LABELS),
            self._facets.facet(LOCALISATION, "Localisation", "Toutes", self._localisations),
            self._facets.facet(ROUTE, "Voie", "Toutes", dict(Drug.Route.choices)),
        ]

    @property
    def initials(self):
        rows = self._facets.filter_rows(leaving=INITIAL)
        chosen = self._facets.selected.get(INITIAL, "")
        known = sorted({row.search_text[:1].upper() for row in rows} | ({chosen} & set(ascii_uppercase)))
        return self._facets.facet(INITIAL, "Lettre", "Toutes", {initial: initial for initial in known})

    @property
    def public(self) -> str:
        """The selected audience, or "" if the sheets of both are shown."""
        return self._facets.selected.get(PUBLIC, "")

    @property
    def is_filtered(self):
        return bool(self._facets.selected)

    def with_sheets(
        self, drug_ids: Sequence[int], sheets: DrugSheetQuerySet
    ) -> list[tuple[Drug, list[DrugSheetPage]]]:
        """Return a (drug, sheets to display) pair for each drug id, in the same order."""
        listed_sheets = sheets.for_listing().filter(drug__in=drug_ids).order_by("variant")
        if self.public:
            listed_sheets = listed_sheets.filter(variant=self.public)
        by_drug = defaultdict(list)
        for sheet in listed_sheets:
            by_drug[sheet.drug_id].append(sheet)
        return [(by_drug[drug_id][0].drug, by_drug[drug_id]) for drug_id in drug_ids if drug_id in by_drug]


def _load_rows(sheets: DrugSheetQuerySet) -> tuple[list[DrugSearchRow], dict[str, str]]:
    """Return the drugs that have a public sheet, sorted by name, and their cancer sites as {slug: name}."""
    public_sheets = filter_public_pages(sheets).filter(drug__isnull=False)
    rows: dict[int, DrugSearchRow] = {}
    columns = ("drug", "drug__search_text", "drug__route", "variant")
    sorted_sheets = public_sheets.order_by("drug__search_text", "drug")
    for drug_id, text, route, variant in sorted_sheets.values_list(*columns):
        rows.setdefault(drug_id, DrugSearchRow(drug_id, text, route)).audiences.add(variant)
    drug_localisations = Drug.localisations.through.objects.filter(
        drug__in=public_sheets.order_by().values("drug")
    )
    names = {}
    localisations = drug_localisations.order_by("theme__order").values_list(
        "drug", "theme__slug", "theme__name"
    )
    for drug_id, slug, name in localisations:
        rows[drug_id].localisations.add(slug)
        names[slug] = name
    return list(rows.values()), names

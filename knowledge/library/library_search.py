"""Search of the document library by text, with facets for type, theme, audience and publisher."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from django.db.models.functions import Coalesce

from cms.core.cleaners import fold_text, normalize_text
from cms.site.pages.audiences import Audience
from knowledge.facets import FacetedFilter
from knowledge.library.models.resources import Resource

KIND = "nature"
THEME = "theme"
PUBLIC = "public"
PUBLISHER = "editeur"
AUDIENCE_LABELS = {
    Audience.PATIENTS.value: Audience.PATIENTS.label,
    Audience.PROFESSIONALS.value: Audience.PROFESSIONALS.label,
}


@dataclass
class SearchRow:
    """The searchable text and the facet values of one resource."""

    pk: int
    text: str
    kind: str
    audiences: set
    publishers: set
    themes: set = field(default_factory=set)


class LibrarySearch:
    """A library search built from query parameters.

    Attributes:
        matching_ids: The IDs of the matching resources, latest first.
        total_count: The number of resources in the library.
    """

    def __init__(self, query: Mapping[str, str]) -> None:
        self.text = normalize_text(query.get("q", ""))[:100]
        rows, self._themes = _load_search_rows()
        self._rows = {row.pk: row for row in rows}
        words = fold_text(self.text).split()
        matching_rows = [row for row in rows if all(word in row.text for word in words)]
        chosen = {name: query.get(name, "") for name in (KIND, THEME, PUBLIC, PUBLISHER)}
        self._facets = FacetedFilter(
            matching_rows,
            {
                KIND: lambda row: (row.kind,),
                THEME: lambda row: row.themes,
                PUBLIC: lambda row: row.audiences,
                PUBLISHER: lambda row: row.publishers,
            },
            chosen,
        )
        self.matching_ids = [row.pk for row in self._facets.filter_rows()]
        self.total_count = len(rows)
        self._publishers = sorted({name for row in rows for name in row.publishers}, key=fold_text)

    @property
    def facets(self):
        return [
            self._facets.facet(KIND, "Nature", "Toutes", dict(Resource.Kind.choices)),
            self._facets.facet(THEME, "Thème", "Tous", self._themes),
            self._facets.facet(PUBLIC, "Public", "Tout le monde", AUDIENCE_LABELS),
            self._facets.facet(PUBLISHER, "Éditeur", "Tous", {name: name for name in self._publishers}),
        ]

    @property
    def is_filtered(self) -> bool:
        return bool(self._facets.selected)

    def load_resources(self, resource_ids: Sequence[int]) -> list[tuple[Resource, list[str]]]:
        """Return (resource with its document, theme names) for each ID, in the given order."""
        resources = Resource.objects.select_related("document").in_bulk(resource_ids)
        themes = {pk: [name for slug, name in self._themes.items() if slug in self._rows[pk].themes]
                  for pk in resources}  # fmt: skip
        return [(resources[pk], themes[pk]) for pk in resource_ids if pk in resources]


def _load_search_rows() -> tuple[list[SearchRow], dict[str, str]]:
    """Return a row for each resource in the library, latest first, and {slug: name} for their themes.

    A resource intended for everyone matches every audience filter.
    """
    resources = Resource.objects.in_library()
    columns = (
        "pk",
        Coalesce("document__title", "link_title"),
        "description",
        "kind",
        "audience",
        "publisher",
        "co_publishers",
    )
    rows_by_id = {}
    for pk, title, description, kind, audience, publisher, co_publishers in resources.values_list(*columns):
        audiences = set(AUDIENCE_LABELS) if audience == Audience.EVERYONE else {audience}
        publishers = {name.strip() for name in (publisher, *co_publishers.split(",")) if name.strip()}
        text = fold_text(" ".join((title, description, *publishers)))
        rows_by_id[pk] = SearchRow(pk, text, kind, audiences, publishers)
    theme_links = Resource.themes.through.objects.filter(resource__in=resources.order_by().values("pk"))
    names = {}
    order = ("theme__kind", "theme__order", "theme__name")
    for pk, slug, name in theme_links.order_by(*order).values_list("resource", "theme__slug", "theme__name"):
        rows_by_id[pk].themes.add(slug)
        names[slug] = name
    return list(rows_by_id.values()), names

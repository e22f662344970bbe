"""The public search of guidelines, with filters and their counts.

A network has at most a few hundred guidelines, so they are loaded at once and counted in Python.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from django.apps import apps
from django.utils import timezone

from cms.site.pages.audiences import Audience
from cms.site.pages.layout.navigation import filter_public_pages
from knowledge.facets import Facet, FacetChoice
from knowledge.guidelines.rules import PublicStatus

if TYPE_CHECKING:
    from wagtail.models import Page

    from knowledge.guidelines.models.guidelines import GuidelinePage


#: The listing does not show these columns, so they are not loaded.
DEFERRED_FIELDS = ("method", "update_procedure", "patient_summary", "search_description", "draft_title")


def get_published_guidelines(index: Page) -> list[GuidelinePage]:
    """Return the published guidelines below the index, by cancer site and title, with `public_status` set."""
    model = apps.get_model("knowledge.GuidelinePage")
    today = timezone.localdate()
    pages = filter_public_pages(model.objects.child_of(index)).defer_streamfields().defer(*DEFERRED_FIELDS)
    pages = pages.select_related("lifecycle__current_version", "localisation").prefetch_related("themes")
    rows = list(pages.order_by("localisation__order", "title"))
    for row in rows:
        row.public_status = row.lifecycle.public_status_on(today)
    return [row for row in rows if row.public_status]


#: Maps each facet name to (label, function that returns the values of a guideline as {slug: label}).
FACETS = {
    "nature": ("Nature", lambda row: {row.family: row.get_family_display()}),
    "localisation": (
        "Localisation",
        lambda row: {row.localisation.slug: row.localisation.name} if row.localisation else {},
    ),
    "theme": ("Thème", lambda row: {theme.slug: theme.name for theme in row.themes.all()}),
    "etat": ("Statut", lambda row: {row.public_status.value: row.public_status.label}),
    "public": ("Public", lambda row: {row.audience: Audience(row.audience).label}),
}


def parse_filters(query: Mapping[str, str]) -> dict[str, str]:
    """Return the filters in a query string, as {facet: value}. An unknown value matches nothing."""
    return {name: value for name in FACETS if (value := query.get(name, "")[:80])}


def filter_guidelines(
    rows: list[GuidelinePage], filters: dict[str, str], ignored_facet: str | None = None
) -> list[GuidelinePage]:
    """Return the guidelines that match every filter except that of `ignored_facet`."""
    wanted = [(FACETS[name][1], value) for name, value in filters.items() if name != ignored_facet]
    matching = [row for row in rows if all(value in values(row) for values, value in wanted)]
    # Withdrawn guidelines are only listed when the visitor filters by status.
    if "etat" in filters or ignored_facet == "etat":
        return matching
    return [row for row in matching if not is_withdrawn(row)]


def is_withdrawn(row: GuidelinePage) -> bool:
    return row.public_status == PublicStatus.WITHDRAWN


def build_facets(rows: list[GuidelinePage], filters: dict[str, str]) -> list[Facet]:
    """Build the facets, counting the results of each value combined with the other active filters."""
    result = []
    for name, (label, values) in FACETS.items():
        labels = {}
        counts = {}
        for row in rows:
            labels |= values(row)
        for row in filter_guidelines(rows, filters, ignored_facet=name):
            for value in values(row):
                counts[value] = counts.get(value, 0) + 1
        chosen = filters.get(name, "")
        choices = [
            FacetChoice(value, text, counts.get(value, 0), value == chosen) for value, text in labels.items()
        ]
        if name in ("theme",):
            choices.sort(key=lambda choice: choice.label)
        if len(choices) > 1 or chosen:
            result.append(Facet(name, label, "Tous", choices))
    return result

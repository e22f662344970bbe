"""The year and category filters of the news index, computed from a single aggregate query."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from cms.core.query_filters import get_chosen


@dataclass(frozen=True)
class ArchiveChoice:
    """A year or category to filter by, with the number of news pages that it would show."""

    value: str
    label: str
    count: int
    chosen: bool


class NewsArchive:
    """The available filters, the selected ones, and the number of matching news pages.

    Args:
        rows: Tuples of (year, category slug or None, category name, number of news pages).
        year: The year from the query string. Some news page must have it.
        category: The category slug from the query string. Some news page must have it.
    """

    def __init__(
        self, rows: Iterable[tuple[int, str | None, str | None, int]], year: str = "", category: str = ""
    ) -> None:
        self.rows = list(rows)
        names_by_slug = {slug: name for _, slug, name, _ in self.rows if slug}
        self.year = get_chosen("Année", year, [row_year for row_year, *_ in self.rows])
        self.category = get_chosen("Catégorie", category, names_by_slug)
        self.category_name = names_by_slug.get(category, "")
        self._names = names_by_slug

    def conditions(self) -> dict[str, int | str]:
        """Return the QuerySet.filter() arguments for the selected year and category."""
        lookups = {}
        if self.year:
            lookups["published_on__year"] = self.year
        if self.category:
            lookups["category__slug"] = self.category
        return lookups

    @property
    def count(self) -> int:
        return self._count(self.year, self.category)

    def years(self) -> list[ArchiveChoice]:
        """Return the selected year and those that have news in the selected category, latest first."""
        all_years = sorted({year for year, *_ in self.rows}, reverse=True)
        choices = [
            ArchiveChoice(str(y), str(y), self._count(y, self.category), y == self.year) for y in all_years
        ]
        return [choice for choice in choices if choice.count or choice.chosen]

    def categories(self) -> list[ArchiveChoice]:
        """Return the selected category and those that have news in the selected year, in row order."""
        choices = [
            ArchiveChoice(slug, name, self._count(self.year, slug), slug == self.category)
            for slug, name in self._names.items()
        ]
        return [choice for choice in choices if choice.count or choice.chosen]

    def _count(self, year: int | None, category: str | None) -> int:
        return sum(
            number
            for row_year, slug, _, number in self.rows
            if (year is None or row_year == year) and (category is None or slug == category)
        )

"""The year and category filters of the news index, computed from a single aggregate query."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from cms.core.query_filters import get_chosen


@dataclass(frozen=True)
class NewsCount:
    """The number of news pages in a year and a category, which is None for those that have none."""

    year: int
    category_slug: str | None
    category_name: str | None
    count: int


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
        year: The year from the query string. Some news page must have it.
        category: The category slug from the query string. Some news page must have it.
    """

    def __init__(self, rows: Iterable[NewsCount], year: str = "", category: str = "") -> None:
        self.rows = list(rows)
        names_by_slug = {row.category_slug: row.category_name for row in self.rows if row.category_slug}
        self.year = get_chosen("Année", year, [row.year for row in self.rows])
        self.category = get_chosen("Catégorie", category, names_by_slug)
        self.category_name = names_by_slug.get(category, "")
        self._names = names_by_slug

    def conditions(self) -> dict[str, int | str]:
        """Return the QuerySet.filter() arguments for the selected year and category."""
        lookups: dict[str, int | str] = {}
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
        all_years = sorted({row.year for row in self.rows}, reverse=True)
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
        rows = self.rows
        if year is not None:
            rows = [row for row in rows if row.year == year]
        if category is not None:
            rows = [row for row in rows if row.category_slug == category]
        return sum(row.count for row in rows)

"""Lenient pagination: an invalid page number shows the first or last page instead of an error."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from django.core.paginator import Page, Paginator
from django.db.models import QuerySet


class ListPage(Page):
    def elided_page_range(self) -> Iterator[int | str]:
        """Return the page numbers to show: the first, the last, and those next to the current one."""
        return self.paginator.get_elided_page_range(self.number, on_each_side=1, on_ends=1)


def paginate(
    rows: QuerySet | Sequence, number: int | str | None, per_page: int, count: int | None = None
) -> ListPage:
    """Return one page of rows: the first if `number` is not an integer, the last if it is out of range.

    Args:
        count: The total number of rows, if already known. It saves a COUNT query.
    """
    paginator = Paginator(rows, per_page)
    if count is not None:
        paginator.count = count
    page = paginator.get_page(number)
    return ListPage(page.object_list, page.number, paginator)

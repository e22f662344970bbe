"""The agenda list: filters read from the query string, and entries grouped by month."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime
from itertools import groupby
from operator import attrgetter
from typing import TYPE_CHECKING

from django.http import QueryDict
from django.utils import timezone

from cms.core.query_filters import get_chosen
from cms.site.pages.agenda import AgendaEntry, AgendaQuery
from cms.site.pages.audiences import Audience

if TYPE_CHECKING:
    from cms.site.pages.models import Theme


class AgendaFilters:
    """The agenda filters read from a query string.

    Args:
        parameters: request.GET.
        themes: All the themes that can be selected.
    """

    def __init__(self, parameters: QueryDict, themes: Iterable[Theme] = ()) -> None:
        self.themes = list(themes)
        audience = get_chosen("Public", parameters.get("public"), Audience)
        self.audience = None if audience == Audience.EVERYONE else audience
        self.theme = get_chosen("Thème", parameters.get("theme"), self.themes, attrgetter("slug"))
        self.past = parameters.get("quand", "") == "passes"

    @property
    def is_filtered(self) -> bool:
        return bool(self.audience or self.theme)

    @property
    def audiences(self) -> list[Audience]:
        return [choice for choice in Audience if choice is not Audience.EVERYONE]

    def search(self, now: datetime) -> AgendaQuery:
        """Build the agenda query for these filters."""
        audiences = self.audience.includes if self.audience else ()
        return AgendaQuery(
            now,
            past=self.past,
            audiences=tuple(audience.value for audience in audiences),
            theme=self.theme.pk if self.theme else None,
        )


def group_entries_by_month(entries: Iterable[AgendaEntry]) -> list[tuple[date, list[AgendaEntry]]]:
    """Group sorted entries as (first day of the month, entries) pairs, keeping their order.

    An entry that spans several months is listed under the month in which it starts.
    """
    months = groupby(entries, key=lambda entry: timezone.localdate(entry.starts_at).replace(day=1))
    return [(month, list(month_entries)) for month, month_entries in months]

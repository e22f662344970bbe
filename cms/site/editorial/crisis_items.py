"""The items of a crisis page, filtered by source, theme and audience, grouped by month or theme."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from itertools import groupby

from django.utils.formats import date_format
from django.utils.functional import cached_property

from cms.core.query_filters import get_chosen
from cms.site.pages.audiences import Audience
from cms.site.pages.layout.pagination import paginate

PER_PAGE = 20
#: A list of up to this many items is read at a glance, so no filters are shown.
MAX_ITEMS_WITHOUT_FILTERS = 5
NO_THEME = "Sans thème"


@dataclass
class CrisisItemGroup:
    title: str
    items: list = field(default_factory=list)


@dataclass
class CrisisItemFilter:
    """A drop-down filter of the list.

    Attributes:
        name: The query string parameter.
        all_label: The label of the option that filters nothing.
        options: (value, label) pairs.
        chosen: The selected value, or an empty string.
    """

    name: str
    label: str
    all_label: str
    options: list
    chosen: str


class CrisisItemListing:
    """The items of a crisis page, filtered and paginated by GET parameters."""

    def __init__(self, items: Iterable, params: Mapping[str, str]) -> None:
        self.all_items = sorted(items, key=lambda item: (item.day, item.pk or 0), reverse=True)
        self.params = params
        self.by_theme = params.get("par") == "theme"

    @cached_property
    def choices(self) -> list[CrisisItemFilter]:
        sources = sorted({item.source for item in self.all_items}, key=str.casefold)
        themes = {item.theme.slug: item.theme.name for item in self.all_items if item.theme}
        audiences = [
            (audience.value, audience.label) for audience in Audience if audience != Audience.EVERYONE
        ]
        return [
            self._build_filter("organisme", "Organisme", "Tous", [(source, source) for source in sources]),
            self._build_filter("theme", "Thème", "Tous", sorted(themes.items(), key=lambda pair: pair[1])),
            self._build_filter("public", "Public", "Tous", audiences),
        ]

    def _build_filter(
        self, name: str, label: str, all_label: str, options: list[tuple[str, str]]
    ) -> CrisisItemFilter:
        selected = get_chosen(label, self.params.get(name), dict(options))
        return CrisisItemFilter(name, label, all_label, options, selected or "")

    @cached_property
    def is_filtered(self) -> bool:
        return any(choice.chosen for choice in self.choices)

    @property
    def is_customised(self) -> bool:
        """Return whether the visitor applied a filter or grouped the items by theme."""
        return self.is_filtered or self.by_theme

    @property
    def shows_filters(self) -> bool:
        return self.is_customised or len(self.all_items) > MAX_ITEMS_WITHOUT_FILTERS

    @cached_property
    def items(self):
        """Return the filtered items, latest first. Items meant for everyone match every audience."""
        source, theme, audience = (choice.chosen for choice in self.choices)
        audiences = Audience(audience).includes if audience else list(Audience)
        items = [item for item in self.all_items if item.audience in audiences]
        if source:
            items = [item for item in items if item.source == source]
        if theme:
            items = [item for item in items if item.theme and item.theme.slug == theme]
        return items

    @cached_property
    def page_obj(self):
        ordered = sorted(self.items, key=_get_theme_heading) if self.by_theme else self.items
        return paginate(ordered, self.params.get("page"), PER_PAGE)

    @property
    def groups(self) -> list[CrisisItemGroup]:
        """Return the items of the current page of results, grouped by theme or by month."""
        get_heading = _get_theme_heading if self.by_theme else _get_month_heading
        return [
            CrisisItemGroup(heading, list(items)) for heading, items in groupby(self.page_obj, get_heading)
        ]


def _get_theme_heading(item):
    return item.theme.name if item.theme else NO_THEME


def _get_month_heading(item):
    return date_format(item.day, "F Y").capitalize()

"""The kinds of search result, each of which is a facet of the site search."""

from dataclasses import dataclass


@dataclass(frozen=True)
class SearchKind:
    """A kind of search result.

    Attributes:
        slug: The value used in URLs.
        label: The facet label, in the plural.
        order: Breaks ties between results, lowest first.
        icon: The name of an SVG file in templates/icons, without its extension.
        personal: Whether the results are people, who can be searched for but are never listed (see
            cms.site.search.persons).
        is_featured: Whether a result ranks first when its title has every term, or a synonym of it.
        is_archive: Whether the results rank after all the others, however well they match.
    """

    slug: str
    label: str
    order: int
    icon: str = "document"
    personal: bool = False
    is_featured: bool = False
    is_archive: bool = False

    @property
    def icon_template(self) -> str:
        return f"icons/{self.icon}.svg"


PAGE_SEARCH_KIND = SearchKind("pages", "Pages", order=30)
EVENT_SEARCH_KIND = SearchKind("rendez-vous", "Rendez-vous", order=75, icon="calendar")
NEWS_SEARCH_KIND = SearchKind("actualites", "Actualités", order=80)
NEWSLETTER_SEARCH_KIND = SearchKind("newsletters", "Newsletters", order=90, is_archive=True)

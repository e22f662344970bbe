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
        weight: Multiplies the scores: above 1 for the main pages of a subject, below for passing content.
        is_directory: Whether the results are many similar records, of which only the best rank among pages.
    """

    slug: str
    label: str
    order: int
    icon: str = "document"
    personal: bool = False
    weight: float = 1.0
    is_directory: bool = False

    @property
    def icon_template(self) -> str:
        return f"icons/{self.icon}.svg"


PAGE_SEARCH_KIND = SearchKind("pages", "Pages", order=30)
EVENT_SEARCH_KIND = SearchKind("rendez-vous", "Rendez-vous", order=75, icon="calendar", weight=0.85)
NEWS_SEARCH_KIND = SearchKind("actualites", "Actualités", order=80, weight=0.8)
NEWSLETTER_SEARCH_KIND = SearchKind("newsletters", "Newsletters", order=90, weight=0.2)

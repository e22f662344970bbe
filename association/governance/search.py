"""The site search source for the governing bodies that have a public page."""

from collections.abc import Iterable, Iterator

from association.governance.bodies import public_directory
from association.governance.models import Body, GovernancePage
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search import registry

BODY_SEARCH_KIND = SearchKind("instances", "Instances", order=55, icon="user")


def get_search_entries(ids: Iterable[int]) -> Iterator[registry.Entry]:
    """Yield the search entries of the published bodies among these ids, if the governance page is public."""
    page = filter_public_pages(GovernancePage.objects.all()).first()
    page_url = page.get_url() if page else None
    if not page_url:
        return
    for body in public_directory.get_published_bodies().filter(pk__in=ids):
        yield registry.Entry(
            body.pk,
            BODY_SEARCH_KIND,
            title=body.name,
            url=f"{page_url}{body.slug}/",
            text=body.mission,
            keywords=f"{body.short_name} {body.get_kind_display()} gouvernance",
        )


registry.register(
    registry.Source(
        "bodies", model=Body, kinds=(BODY_SEARCH_KIND,), entries=get_search_entries, page_type=GovernancePage
    )
)

"""Search sources for the public views that are neither a page nor a record, such as a finder or a form."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from urllib.parse import urljoin

from wagtail.models import Page

from cms.site.pages.audiences import Audience
from cms.site.pages.indexing.search_kinds import PAGE_SEARCH_KIND, SearchKind
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search import registry


@dataclass(frozen=True)
class SearchableView:
    """A view with a fixed URL and text. The other attributes are those of registry.Entry.

    Attributes:
        path: The URL, relative to that of the page, or to the site if it starts with a slash.
    """

    path: str
    title: str
    text: str
    keywords: str = ""
    audience: str = Audience.EVERYONE
    kind: SearchKind = PAGE_SEARCH_KIND


def register_views(name: str, page_type: type[Page], views: Sequence[SearchableView]) -> None:
    """Give each view its own search result, for as long as the page of this type is public."""

    def get_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
        page = filter_public_pages(page_type.objects.all()).first()
        page_url = page.get_url() if page else None
        if not page_url:
            return
        for number, view in enumerate(views):
            if number in ids:
                yield registry.Entry(
                    number,
                    view.kind,
                    title=view.title,
                    url=urljoin(page_url, view.path),
                    text=view.text,
                    keywords=view.keywords,
                    audience=view.audience,
                )

    source = registry.Source(
        name,
        model=page_type,
        kinds=tuple({view.kind for view in views}),
        entries=get_entries,
        page_type=page_type,
        fixed_ids=range(len(views)),
    )
    registry.register(source)

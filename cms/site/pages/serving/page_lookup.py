"""Page routing that fetches all the levels of a URL path in one query.

Wagtail runs two queries per level: one for the Page row and one for its specific model.
"""

import re
from collections.abc import Sequence
from itertools import accumulate

from django.db.models.expressions import RawSQL
from django.http import Http404, HttpRequest
from wagtail.contrib.routable_page.models import RoutablePageMixin
from wagtail.models import Page

from cms.patches.wagtail_internals import cache_parent
from cms.site.pages.layout.navigation import filter_public_pages

#: Deeper paths fall back to Wagtail's routing, one level at a time.
MAX_PREFETCHED_LEVELS = 6
#: Whether a page has a translation or an easy-read version. The ORM would take longer to write it than the
#: database to run it.
HAS_VERSIONS = RawSQL("EXISTS (SELECT 1 FROM pages_standardpage WHERE original_id = wagtailcore_page.id)", ())


def record_walked_page(request: HttpRequest, page: Page) -> None:
    """Add a page to those that routing went through, from which the breadcrumbs are made."""
    walked = getattr(request, "pages_walked", ())
    request.pages_walked = (*walked, page)  # type: ignore[attr-defined]


def find_child(request: HttpRequest, page: Page, slugs: Sequence[str]) -> Page | None:
    """Return the child page that has the first slug, or None if there is none or the path is too deep.

    The pages for all the slugs are fetched together and cached on the request. The specific fields of an
    intermediate page are deferred, unless it is routable.
    """
    if not slugs or len(slugs) > MAX_PREFETCHED_LEVELS:
        return None
    url_path = f"{page.url_path}{slugs[0]}/"
    if url_path not in getattr(request, "prefetched_pages", {}):
        request.prefetched_pages = _fetch_pages_along_path(page, slugs)
    child = request.prefetched_pages.get(url_path)
    if child is None:
        return None
    cache_parent(child, page)  # As in Wagtail, this saves a query for the parent.
    is_intermediate = len(slugs) > 1 and not issubclass(child.specific_class, RoutablePageMixin)
    return child.specific_deferred if is_intermediate else child.specific


def _fetch_pages_along_path(page: Page, slugs: Sequence[str]) -> dict[str, Page]:
    """Return the existing pages along a path of slugs below a page, by url_path."""
    url_paths = list(accumulate((f"{slug}/" for slug in slugs), initial=page.url_path))[1:]
    # The filter on slug uses an index. The one on url_path then keeps only the exact matches.
    pages = Page.objects.filter(slug__in=set(slugs), url_path__in=url_paths).order_by()
    return {descendant.url_path: descendant for descendant in pages.annotate(has_versions=HAS_VERSIONS)}


# Lookup of a page by its path, for views served below it (feeds, calendars).

#: The characters that Wagtail accepts in a page path. Some others would cause a PostgreSQL error.
PAGE_PATH_PATTERN = re.compile(r"[\w\-/]+")


def get_public_page_or_404[PageT: Page](request: HttpRequest, path: str, *models: type[PageT]) -> PageT:
    """Return the live, unrestricted page of one of these types at a path, or raise Http404.

    Wagtail's URL pattern does not match dots, so files such as flux.rss have Django views that call this.
    """
    route = Page.route_for_request(request, path) if PAGE_PATH_PATTERN.fullmatch(path) else None
    page = route.page if route else None
    if not isinstance(page, models):
        raise Http404
    if not filter_public_pages(type(page).objects.filter(pk=page.pk)).exists():
        raise Http404
    return page

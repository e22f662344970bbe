"""Menu items, and helpers to find which pages are public."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.db.models import F, Q
from django.http import HttpRequest
from wagtail.models import Page

from cms.core.modules import filter_available_pages
from cms.site.pages.restrictions.page_restrictions import IsUnrestricted

if TYPE_CHECKING:
    from wagtail.query import PageQuerySet


@dataclass(frozen=True)
class MenuItem:
    """A link in a menu.

    Attributes:
        url: May be empty for an item that has children.
        current: The aria-current value: "page" on that page, "true" below it, "" elsewhere.
    """

    title: str
    url: str
    current: str = ""
    children: tuple = ()


def filter_public_pages[PagesT: "PageQuerySet"](pages: PagesT) -> PagesT:
    """Filter a queryset to the live pages that no view restriction covers, and whose module is on.

    Wagtail's public() takes two queries and does not follow aliases.
    """
    return filter_available_pages(pages).live().filter(IsUnrestricted(F("pk")))


def get_public_page_ids(pages: Iterable[Page]) -> set[int]:
    """Return the ids of the public pages among these, in one query (none if there are no pages)."""
    page_ids = {page.pk for page in pages}
    if not page_ids:
        return set()
    return set(filter_public_pages(Page.objects.filter(pk__in=page_ids)).values_list("pk", flat=True))


def make_menu_item(
    page: Page, request: HttpRequest, title: str = "", children: Iterable[MenuItem] = ()
) -> MenuItem:
    """Build the menu item for a page. The title defaults to the page's title."""
    url = page.get_url(request) or ""
    return MenuItem(title or page.title, url, get_aria_current(url, request), tuple(children))


def get_aria_current(url: str, request: HttpRequest) -> str:
    """Return "page" if the request is for this URL, "true" if it is for one below it, and "" otherwise."""
    # Every page is below the home page, which a menu may link to.
    if not url or not request.path.startswith(url) or (url == "/" and request.path != url):
        return ""
    return "page" if request.path == url else "true"


def fetch_menu_pages(
    root: Page | None, page_ids: Iterable[int] = (), page_types: Iterable[type[Page]] = ()
) -> list[Page]:
    """Return the public pages with these ids or types and, if `root` is given, those of its default menu."""
    condition = Q(pk__in=page_ids) | Page.objects.all().type_q(*page_types)
    if root:
        condition |= Q(show_in_menus=True, path__startswith=root.path, depth__lte=root.depth + 2)
    return list(filter_public_pages(Page.objects.filter(condition)).order_by("path"))


def build_default_menu(root: Page | None, public_pages: Iterable[Page]) -> list[dict]:
    """Return the menu of a site that has composed none, as the stored blocks of a menu.

    It has the pages that have `show_in_menus` set, down to two levels below the home page.
    """
    if root is None:
        return []
    pages = [page for page in public_pages if page.show_in_menus]
    return [
        make_menu_entry(page, [child for child in pages if child.is_child_of(page)])
        for page in pages
        if page.is_child_of(root)
    ]


def make_menu_entry(page: Page, children: Iterable[Page] = ()) -> dict:
    """Return the stored block of a menu entry that follows the titles of its pages."""
    links = [make_menu_link(child) for child in children]
    return {
        "type": "entry",
        "id": _get_block_id(page),
        "value": {"page": page.pk, "label": "", "links": links},
    }


def make_menu_link(page: Page) -> dict:
    """Return the stored block of a link in a submenu."""
    return {"type": "item", "id": _get_block_id(page), "value": {"page": page.pk, "label": "", "url": ""}}


def _get_block_id(page: Page) -> str:
    """Return an id that is the same at each request, so that a form can tell whether the menu changed."""
    return str(page.translation_key)

"""The site map for visitors: a tree of the public pages, of a readable size and fetched in one query."""

from __future__ import annotations

from dataclasses import dataclass, field

from django.http import HttpRequest
from wagtail.models import Site

from cms.site.pages.layout.navigation import filter_public_pages

#: Limits on the levels below the home page, the children shown per page, and the total number of pages.
MAX_TREE_DEPTH = 3
MAX_CHILDREN_PER_PAGE = 25
MAX_TREE_PAGES = 120


@dataclass
class SiteMapNode:
    """A page in the site map tree. `branches` are its children, and `more` counts those left out."""

    title: str
    url: str
    branches: list = field(default_factory=list)
    more: int = 0


def get_site_map_tree(request: HttpRequest) -> list[SiteMapNode]:
    """Return the site map nodes directly under the home page of the request's site."""
    site = Site.find_for_request(request)
    if site is None:
        return []
    home = site.root_page
    pages = filter_public_pages(home.get_descendants().filter(depth__lte=home.depth + MAX_TREE_DEPTH))
    root_node = SiteMapNode(home.title, home.get_url(request))
    by_path = {home.path: root_node}
    page_count = 0
    for page in pages.defer("search_description").order_by("depth", "path"):
        parent = by_path.get(page.path[: -page.steplen])
        model = page.specific_class
        if parent is None or not getattr(model, "listed_in_site_map", True):
            continue
        if len(parent.branches) >= MAX_CHILDREN_PER_PAGE or page_count >= MAX_TREE_PAGES:
            parent.more += 1
            continue
        page_count += 1
        by_path[page.path] = SiteMapNode(page.title, page.get_url(request) or "")
        parent.branches.append(by_path[page.path])
    return root_node.branches

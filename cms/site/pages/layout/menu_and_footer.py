"""The menu, footer and social network links of every page, cached until the database changes."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from django.http import HttpRequest
from wagtail.models import Page, Site

from cms.core.shared_cache import cached
from cms.site.pages.blocks.chosen_objects import iter_chosen_ids
from cms.site.pages.blocks.menu_and_footer import SOCIAL_NETWORKS
from cms.site.pages.layout.navigation import MenuItem, build_default_menu, fetch_menu_pages, get_aria_current
from cms.site.pages.models import AlertBanner, NetworkSettings
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from cms.site.pages.sections import site_sections


@dataclass(frozen=True)
class SocialAccount:
    name: str
    url: str
    icon: str


def get_site_frame(request: HttpRequest, network: NetworkSettings) -> SiteFrame:
    """Return a copy of the cached SiteFrame, with the menu items for the current URL marked.

    The copy also has `place`, a string that identifies the marked items and keys the cached menu fragment.
    """
    frame = cached(f"frame of {request.get_host()}", lambda: SiteFrame(request, network))
    frame.menu = [_mark_current(item, request) for item in frame.menu]
    entries = (entry for item in frame.menu for entry in (item, *item.children))
    frame.place = " ".join(f"{entry.current} {entry.url}" for entry in entries if entry.current)
    return frame


def _mark_current(item: MenuItem, request: HttpRequest) -> MenuItem:
    children = tuple(_mark_current(child, request) for child in item.children)
    is_current_group = not item.url and any(child.current for child in children)
    return MenuItem(
        item.title, item.url, "true" if is_current_group else get_aria_current(item.url, request), children
    )


class SiteFrame:
    """The menu and footer of a site. It is the same for every visitor and is cached across requests.

    Attributes:
        menu: The configured entries or, if there are none, the pages that have `show_in_menus` set.
        footer: (title, links) for each column that has at least one link.
        legal: The links to the legal pages that are public.
        contact: The link to the contact page, or None.
        privacy: The link to the privacy page, or None.
        social: The network's social network accounts.
        shows_newsletter_form: Whether the footer offers the newsletter, if there is one.
    """

    def __init__(self, request: HttpRequest, network: NetworkSettings) -> None:
        settings = MenuAndFooterSettings.for_network(network)
        menu = [block["value"] for block in settings.menu.raw_data]
        footer = [block["value"] for block in settings.footer.raw_data]
        social = [block["value"] for block in settings.social.raw_data]
        page_ids = {
            *iter_chosen_ids([menu, footer], "page"),
            *network.get_footer_page_ids(),
            AlertBanner.for_network(network).link_page_id,
        }
        root = None if menu else _get_root_page(request)
        pages = fetch_menu_pages(root, set(filter(None, page_ids)), site_sections.get_section_models())
        site_sections.record_section_pages(request, pages)
        menu = menu or [block["value"] for block in build_default_menu(root, pages)]
        self._items = {page.pk: MenuItem(page.title, page.get_url(request) or "") for page in pages}
        entries = (self._build_entry(raw_entry) for raw_entry in menu)
        self.menu = [entry for entry in entries if entry]
        columns = ((column["title"], self._build_links(column["links"])) for column in footer)
        self.footer = [(title, links) for title, links in columns if links]
        self.legal = [
            self._items[page_id] for page_id in network.get_footer_page_ids() if page_id in self._items
        ]
        self.contact = self._items.get(network.contact_page_id)
        self.privacy = self._items.get(network.privacy_page_id)
        names = dict(SOCIAL_NETWORKS)
        self.social = [
            SocialAccount(names[account["kind"]], account["url"], f"icons/social/{account['kind']}.svg")
            for account in social
            if account["kind"] in names
        ]
        self.shows_newsletter_form = settings.shows_newsletter_form
        self._public_ids = set(self._items)
        del self._items  # Each request copies the frame.

    def get_public_ids(self, pages: Iterable[Page]) -> set[int]:
        """Return the ids of the public pages among these, without a query.

        Unlike get_public_page_ids(), this knows only the pages that the menu, footer or banner link to.
        """
        return {page.pk for page in pages} & self._public_ids

    def _build_entry(self, entry: dict) -> MenuItem | None:
        """Build a menu item from raw block data, or return None if it has neither a URL nor links."""
        page = self._items.get(entry.get("page"))
        links = tuple(self._build_links(entry.get("links") or []))
        if page:
            return MenuItem(entry["label"] or page.title, page.url, children=links)
        # The title of a page that is no longer public is not shown: its first link names the submenu.
        return MenuItem(entry["label"] or links[0].title, "", children=links) if links else None

    def _build_links(self, links: list[dict]) -> list[MenuItem]:
        """Build menu items from raw link blocks, leaving out links to pages that are not public."""
        items = []
        for link in (block["value"] for block in links):
            page = self._items.get(link.get("page"))
            if page:
                items.append(MenuItem(link["label"] or page.title, page.url))
            elif link.get("url"):
                items.append(MenuItem(link["label"], link["url"]))
        return items


def _get_root_page(request: HttpRequest) -> Page | None:
    site = Site.find_for_request(request)
    return site.root_page if site else None

"""Helpers to check that no admin link leads to a page that its user is denied."""

import re
from html import unescape
from urllib.parse import urljoin, urlsplit

from tests.project.routes import get_route_pattern
from tests.project.visitors import DENIED, classify_response

LINK = re.compile(r'<a\b[^>]*?\shref="([^"]+)"')
#: Wagtail's parent page chooser. Users who cannot create pages are never linked to it.
PAGE_CREATE_URL_PREFIX = "/admin/pages/create/"


def extract_admin_links(text, url):
    """Return the admin URLs linked from the HTML of the page at `url`."""
    if url.startswith(PAGE_CREATE_URL_PREFIX):
        return set()
    links = {urljoin(url, unescape(link)).partition("#")[0] for link in LINK.findall(text)}
    return {link for link in links if link.startswith("/admin/")}


def get_links_denied_by_table(visitor, links, table):
    """Return the links whose URL pattern permissions.tsv denies to a visitor.

    Another object with the same URL pattern may still be accessible.
    """
    return {
        link
        for link in links
        if table.get((get_route_pattern(urlsplit(link).path), "GET"), {}).get(visitor.name) == DENIED
    }


def is_link_denied(visitor, link):
    with visitor.request("get", link) as response:
        return classify_response(response, link) == DENIED

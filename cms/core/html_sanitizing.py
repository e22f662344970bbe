"""Sanitising, by nh3, of HTML that a caller has first arranged with lxml."""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING

import nh3

if TYPE_CHECKING:
    from lxml.html import HtmlElement

URL_SCHEMES = {"ftp", "http", "https", "mailto", "tel"}
#: Wagtail and our filters find tags with regular expressions, which these characters would mislead in a URL.
URL_ESCAPES = str.maketrans({"<": "%3C", ">": "%3E", "\n": "", "\r": ""})


def sanitize_element(element: HtmlElement, tags: frozenset[str]) -> str:
    """Return an element as safe HTML, which has only these tags and no attribute but the URL of a link."""
    from lxml import html

    source = html.tostring(element, encoding="unicode", with_tail=False)
    return _get_cleaner(tags).clean(source).replace("&nbsp;", "\u00a0")


@cache
def _get_cleaner(tags: frozenset[str]) -> nh3.Cleaner:
    return nh3.Cleaner(
        tags=set(tags),
        attributes={"*": set(), "a": {"href"}},
        attribute_filter=lambda tag, name, value: value.translate(URL_ESCAPES),
        url_schemes=URL_SCHEMES,
        link_rel=None,
    )

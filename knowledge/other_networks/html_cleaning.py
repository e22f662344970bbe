"""Parsing and sanitising of HTML from other sites, like the page editor does for pasted content.

lxml is used because it runs in linear time, whereas Python's own parser can take minutes on crafted input.
"""

from __future__ import annotations

import re
from html import escape
from typing import TYPE_CHECKING

from cms.core.html_sanitizing import sanitize_element
from cms.core.rich_text import BLOCK_TAGS, STRUCK_TAGS
from cms.core.symbol_fonts import translate_private_use
from cms.site.pages.syndication.feed_items import INVALID_XML_CHARACTER_PATTERN, clean_xml_text
from knowledge.other_networks.items import resolve_http_url

if TYPE_CHECKING:
    from lxml.html import HtmlElement


#: The tags that the rich text editor produces in a paragraph block.
ALLOWED_TAGS = frozenset(
    {"a", "p", "br", "h2", "h3", "b", "strong", "i", "em", "ol", "ul", "li", "sup", "sub"}
)
HIDING_STYLE_PATTERN = re.compile(r"line-through|display: ?none", re.IGNORECASE)
#: Longer output is discarded. It can far exceed the input, because each link is expanded to an absolute URL.
MAX_HTML_LENGTH = 500_000


def parse_html(content: bytes) -> HtmlElement:
    """Parse a UTF-8 HTML page or fragment, even a malformed one, and return its root element."""
    from lxml import html

    parser = html.HTMLParser(encoding="utf-8", remove_comments=True, remove_pis=True)
    return html.document_fromstring(b"<body>" + content, parser=parser)


def sanitize_imported_html(text: str, base_url: str) -> str:
    """Return HTML reduced to the tags allowed in a paragraph block, with absolute links.

    Returns:
        The sanitised HTML, or "" if it exceeds MAX_HTML_LENGTH characters.
    """
    root = parse_html(clean_xml_text(text or "").encode())
    urls_length = 0
    for element in list(root.iter()):
        if not _is_shown(element):
            element.clear(keep_tail=True)
            element.tag = "span"
        element.text = _clean_text(element.text)
        element.tail = _clean_text(element.tail)
        link = element.get("href")
        # nh3 reopens each distinct unclosed tag in every paragraph: attributes would multiply them.
        element.attrib.clear()
        if element.tag == "a":
            url = resolve_http_url(base_url, link) or base_url
            element.set("href", url)
            # nh3 may repeat the link in each element that it contains.
            copy_count = sum(1 for _ in element.iter())
            urls_length += len(escape(url)) * copy_count
        elif element.tag not in ALLOWED_TAGS:
            _flatten(element)
        if urls_length > MAX_HTML_LENGTH:
            return ""
    html = sanitize_element(root, ALLOWED_TAGS).strip()
    return html if len(html) <= MAX_HTML_LENGTH else ""


def _is_shown(element: HtmlElement) -> bool:
    """Return whether an element's text is meant to be read: it is not code, struck out or hidden."""
    is_hidden = element.get("hidden") is not None or HIDING_STYLE_PATTERN.search(element.get("style", ""))
    return element.tag not in {"script", "style", *STRUCK_TAGS} and not is_hidden


def _clean_text(text: str | None) -> str:
    return INVALID_XML_CHARACTER_PATTERN.sub(" ", translate_private_use(text or ""))


def _flatten(element: HtmlElement) -> None:
    """Make plain text of an element, apart from its neighbours: two cells must not become one number."""
    if element.tag in ("td", "th"):
        if element.getprevious() is not None:
            element.text = f" | {element.text}"
    elif element.tag == "tr":
        element.text = f" {element.text}"
        element.append(element.makeelement("br"))
    elif element.tag in BLOCK_TAGS:
        element.text = f" {element.text}"
        element.tail = f" {element.tail}"
    element.tag = "span"

"""Parsing and sanitising of HTML from other sites, like the page editor does for pasted content.

lxml is used because it runs in linear time, whereas Python's own parser can take minutes on crafted input.
"""

from __future__ import annotations

import re
from html import escape
from typing import TYPE_CHECKING

from cms.core.rich_text import BLOCK_TAGS, STRUCK_TAGS
from cms.core.symbol_fonts import translate_private_use
from cms.site.pages.syndication.feed_items import clean_xml_text
from knowledge.other_networks.items import resolve_http_url

if TYPE_CHECKING:
    from lxml.html import HtmlElement


#: The tags that the rich text editor produces in a paragraph block.
ALLOWED_TAGS = {"a", "p", "br", "h2", "h3", "b", "strong", "i", "em", "ol", "ul", "li", "sup", "sub"}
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

    The output is rebuilt from bare tags and escaped text. lxml's serializer leaves some attributes unchanged,
    and such an attribute can mislead the regular expression with which Wagtail finds links.

    Returns:
        The sanitised HTML, or "" if it exceeds MAX_HTML_LENGTH characters.
    """
    from lxml import etree

    if not text:
        return ""
    fragments, length = [], 0
    walk = etree.iterwalk(parse_html(clean_xml_text(text).encode()), events=("start", "end"))
    for event, element in walk:
        is_shown = _is_shown(element)
        if event == "end":
            fragments += [_end_tag(element) * is_shown, _escape_text(element.tail)]
        elif is_shown:
            fragments += [_start_tag(element, base_url), _escape_text(element.text)]
        else:
            walk.skip_subtree()
            continue
        length += sum(map(len, fragments[-2:]))
        if length > MAX_HTML_LENGTH:
            return ""
    return clean_xml_text("".join(fragments))


def _is_shown(element) -> bool:
    """Return whether an element's text is meant to be read: it is not code, struck out or hidden."""
    is_hidden = element.get("hidden") is not None or HIDING_STYLE_PATTERN.search(element.get("style", ""))
    return element.tag not in {"script", "style", *STRUCK_TAGS} and not is_hidden


def _start_tag(element, base: str) -> str:
    if element.tag == "a":
        return f'<a href="{escape(resolve_http_url(base, element.get("href")) or base)}">'
    if element.tag in ALLOWED_TAGS:
        return f"<{element.tag}>"
    if element.tag in ("td", "th"):
        return "" if element.getprevious() is None else " | "
    return " " * (element.tag in BLOCK_TAGS)


def _end_tag(element) -> str:
    if element.tag in ALLOWED_TAGS:
        return "" if element.tag == "br" else f"</{element.tag}>"
    return "<br>" if element.tag == "tr" else " " * (element.tag in BLOCK_TAGS - {"td", "th"})


def _escape_text(text: str | None) -> str:
    return escape(translate_private_use(text or ""), quote=False)

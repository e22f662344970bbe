"""Reads the HTML of other sites, and cleans their texts as the editor of pages cleans what is pasted into it.

By lxml, in a time that grows with their length: Python's own parser spends minutes on a text made for that.
"""

from html import escape

from cms.pages.feed_items import readable
from knowledge.other_networks.items import address

#: cms.pages.blocks.TEXT_FEATURES, as tags.
KEPT = {"a", "p", "br", "h2", "h3", "b", "strong", "i", "em", "ol", "ul", "li"}
#: Characters of a cleaned text, beyond which it is not kept: each of its links may grow by a whole address.
LONGEST = 500_000


def parsed(content):
    """The root element of a page or a text, in UTF-8, whatever is wrong with it."""
    from lxml import html

    parser = html.HTMLParser(encoding="utf-8", remove_comments=True, remove_pis=True)
    return html.document_fromstring(b"<body>" + content, parser=parser)


def clean(text, base):
    """The text with what a paragraph of ours may hold, and nothing else; its links lead to their site.

    It is written anew, of bare tags and escaped texts: lxml's own writer leaves some attributes as they came,
    and Wagtail finds links with a pattern that such an attribute misleads. Empty beyond LONGEST.
    """
    from lxml import etree

    if not text:
        return ""
    written, length = [], 0
    for event, element in etree.iterwalk(parsed(readable(text).encode()), events=("start", "end")):
        tag = element.tag
        if event == "end":
            written += [f"</{tag}>" * (tag in KEPT and tag != "br"), escape(element.tail or "", quote=False)]
        elif tag not in ("script", "style"):
            link = f' href="{escape(address(base, element.get("href")) or base)}"' if tag == "a" else ""
            written += [f"<{tag}{link}>" * (tag in KEPT), escape(element.text or "", quote=False)]
        length += sum(map(len, written[-2:]))
        if length > LONGEST:
            return ""
    return readable("".join(written))

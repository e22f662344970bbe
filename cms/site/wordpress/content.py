"""Conversion of HTML to the blocks of a page's body, in their stored (JSON) form.

The output is rebuilt from an allow list: no tag or attribute of the source is copied.
"""

import re
from collections.abc import Callable, Iterator
from html import escape
from itertools import groupby
from textwrap import shorten
from typing import NamedTuple
from urllib.parse import unquote

import lxml.html
from lxml.html import HtmlElement

from cms.core.rich_text import STRUCK_TAGS, html_to_text
from cms.site.pages.tables import INLINE_TAGS, clean_table
from cms.site.wordpress.shortcodes import BLOCK_TAGS

HEADING_TAGS = {"h1": "h2", "h2": "h2", "h3": "h3", "h4": "h3", "h5": "h3", "h6": "h3"}
EMBED_TAGS = {"iframe", "embed", "object", "video", "audio"}
#: The elements that are removed with their content, and how the report names them.
REMOVED_TAGS = {
    "script": "Un script",
    "form": "Un formulaire",
    "svg": "Un dessin SVG",
    **dict.fromkeys(STRUCK_TAGS, "Un passage barré"),
}
VIDEO_URL_PATTERN = re.compile(r"https?://([\w-]+\.)?(youtube(-nocookie)?|youtu|vimeo|dailymotion)\.\w+/\S+")
SAFE_URL_PATTERN = re.compile(r"https?://|mailto:|tel:|/|#", re.IGNORECASE)
EDGE_SPACE_PATTERN = re.compile(r"^(?:\s|<br/>)+|(?<!\s)(?:\s|<br/>)+$")
#: The text of a table that is neither in its caption nor in a cell of one of its rows.
STRAY_TEXT_XPATH = (
    "self::*[count(.//text()[normalize-space()]) > "
    "count((caption | tr/td | tr/th | */tr/td | */tr/th)//text()[normalize-space()])]"
)

MISSING_FILE_NOTE = "Le fichier {} est manquant."

Block = tuple[str, object]


class Target(NamedTuple):
    """Where a URL of the old site leads: to a "page", a "document" or an "image", or only to a URL."""

    url: str
    kind: str = ""
    pk: int = 0
    description: str = ""


class Converter:
    """The converter of one post.

    Args:
        resolve: Returns the target of a URL.
        warn: Receives a French sentence for each part that is changed or left out.
    """

    def __init__(self, resolve: Callable[[str], Target], warn: Callable[[str], None]) -> None:
        self.resolve = resolve
        self.warn = warn
        #: The pictures and media met inside a text. They become blocks after it.
        self.media: list[Block] = []

    def convert(self, html: str) -> list[dict]:
        root = lxml.html.document_fromstring(f"<html><body>{html}</body></html>").body
        for element in root.xpath(".//comment() | .//style | .//noscript"):
            element.drop_tree()
        for element in list(root.iter(*REMOVED_TAGS)):
            self.warn(f"{REMOVED_TAGS[element.tag]} n’est pas repris.")
            element.drop_tree()
        blocks = []
        for kind, run in groupby(self.convert_children(root), key=lambda block: block[0]):
            values = [value for _, value in run]
            if kind == "paragraph":
                values = ["".join(values)]
            blocks += [{"type": kind, "value": value} for value in values]
        return blocks

    def convert_children(self, parent: HtmlElement) -> Iterator[Block]:
        """Yield the blocks inside an element. Each run of inline content is a paragraph."""
        line = _escape_text(parent.text)
        for child in parent:
            if re.fullmatch(BLOCK_TAGS, child.tag) or child.xpath(".//p | .//hr | .//table | .//h2 | .//h3"):
                yield from self.make_paragraph(line)
                yield from self.convert_element(child)
                line = ""
            else:
                line += self.render_inline(child)
                if self.media and not html_to_text(line):
                    yield from self.make_paragraph("")
            line += _escape_text(child.tail)
        yield from self.make_paragraph(line)

    def convert_element(self, element: HtmlElement) -> Iterator[Block]:
        tag = element.tag
        classes = set(element.classes)
        link = next(element.iter("a"), None)
        if tag in HEADING_TAGS:
            yield from self.make_paragraph(self.render_children(element), HEADING_TAGS[tag])
        elif tag in ("ul", "ol") and not classes & {"blocks-gallery-grid", "wp-block-gallery"}:
            yield from self.make_paragraph(self.render_list(element), "")
        elif tag == "table" and not element.xpath(STRAY_TEXT_XPATH):
            yield from self.convert_table(element)
        elif tag == "blockquote" and not element.xpath(".//a | .//img | .//li") and _get_text(element):
            author = abridge(_pop_text(element, "cite"), 120, self.warn)
            yield "quote", {"text": _get_text(element).strip('«»“”" \u00a0'), "author": author}
        elif tag == "details" and not element.xpath(".//table | .//details"):
            title = abridge(_pop_text(element, "summary"), 160, self.warn) or "En savoir plus"
            blocks = list(self.convert_children(element))
            text = "".join(value for kind, value in blocks if kind == "paragraph")
            text_without_headings = re.sub(r"<(/?)h[23]>", r"<\1p>", text)
            yield "accordion", {"folds": [{"title": title, "text": text_without_headings}]}
            yield from (block for block in blocks if block[0] != "paragraph")
        elif "wp-block-file" in classes and link is not None:
            yield self.make_media(link.get("href", ""), _get_text(link))
        elif "wp-block-button" in classes and link is not None:
            yield self.make_button(link)
        elif len(element.findall(".//img")) == 1 and (tag == "figure" or "wp-caption" in classes):
            yield from self.convert_figure(element)
        else:
            yield from self.convert_container(element)

    def convert_container(self, element: HtmlElement) -> Iterator[Block]:
        if element.tag == "table":
            self.warn("Un tableau mal formé devient une suite de paragraphes.")
        # A link around several paragraphs goes before them.
        if _is_link(element):
            yield self.make_link(element.get("href"), "En savoir plus")
        yield from self.convert_children(element)

    def convert_figure(self, figure: HtmlElement) -> Iterator[Block]:
        """Yield a picture, with the figure's text as its caption unless it is long or contains a link."""
        blocks = list(self.convert_children(figure))
        pictures = [value for kind, value in blocks if kind == "picture"]
        text = "".join(value for kind, value in blocks if kind == "paragraph")
        if pictures and "<a " not in text:
            caption = html_to_text(text)
            if len(caption) <= 250:
                pictures[0]["caption"] = caption
                blocks = [block for block in blocks if block[0] != "paragraph"]
        yield from blocks

    def convert_table(self, table: HtmlElement) -> Iterator[Block]:
        """Yield a table block, then its pictures and media, which a cell cannot hold."""
        caption = _pop_text(table, "caption")
        self.render_children(table)
        if self.media:
            self.warn("Les images d’un tableau sont placées après lui.")
        for link in table.iterfind(".//a[@href]"):
            target = self.resolve(link.get("href"))
            link.set("href", target.url)
            if not _get_text(link) and target.kind != "image":
                link.text = target.description or target.url
        if cells := clean_table(lxml.html.tostring(table, encoding="unicode", with_tail=False)):
            yield "table", {"caption": caption, "cells": cells, "row_titles": False}
        yield from self.make_paragraph("")

    def make_paragraph(self, html: str, tag: str = "p") -> Iterator[Block]:
        """Yield a text unless it is blank, then its media. A URL alone on its line is an embed."""
        html = EDGE_SPACE_PATTERN.sub("", html)
        media = self.media
        self.media = []
        text = html_to_text(html)
        if "<a " not in html and re.fullmatch(r"https?://\S+", text):
            yield self.make_media(text)
        elif text:
            yield "paragraph", f"<{tag}>{html}</{tag}>" if tag else html
        yield from media

    def render_list(self, element: HtmlElement) -> str:
        if element.get("start", "1") != "1":
            self.warn("La numérotation d’une liste repart de 1.")
        items = [escape(element.text or "").strip()]
        for child in element:
            items.append(self.render_children(child) if child.tag == "li" else self.render_inline(child))
            items.append(escape(child.tail or "").strip())
        html = "".join(f"<li>{item}</li>" for item in items if item)
        return f"<{element.tag}>{html}</{element.tag}>"

    def render_children(self, element: HtmlElement) -> str:
        parts = (self.render_inline(child) + _escape_text(child.tail) for child in element)
        return EDGE_SPACE_PATTERN.sub("", _escape_text(element.text) + "".join(parts))

    def render_inline(self, element: HtmlElement) -> str:
        """Return an element as rich text. Its pictures and media are added to `self.media`."""
        tag = element.tag
        if tag in ("br", "hr"):
            return "<br/>"
        if tag == "img":
            return self.add_picture(element)
        if tag in EMBED_TAGS and (urls := element.xpath("@src | @data | source/@src")):
            self.media.append(self.make_media(urls[0], element.get("title", "")))
            return " "
        if tag in ("ul", "ol"):
            return self.render_list(element)
        html = _escape_text(element.text)
        html += "".join(self.render_inline(child) + _escape_text(child.tail) for child in element)
        if _is_link(element):
            return self.render_link(self.resolve(element.get("href")), html)
        if tag in INLINE_TAGS and html.strip():
            return f"<{INLINE_TAGS[tag]}>{html}</{INLINE_TAGS[tag]}>"
        return f"{html}<br/>" if re.fullmatch(BLOCK_TAGS, tag) else html

    def render_link(self, target: Target, html: str) -> str:
        if not html_to_text(html):  # The link is around a picture, and picture blocks have no link.
            if target.kind == "image":
                return html
            html = escape(target.description or target.url)
        if target.kind in ("page", "document"):
            return f'<a linktype="{target.kind}" id="{target.pk}">{html}</a>'
        if SAFE_URL_PATTERN.match(target.url):
            return f'<a href="{escape(target.url)}">{html}</a>'
        self.warn(f"Le lien « {target.url[:150]} » n’est pas valide : seul son texte est repris.")
        return html

    def add_picture(self, element: HtmlElement) -> str:
        """Add a picture block to `self.media`. Return the text that stands for it in the line, if any."""
        alt = " ".join(element.get("alt", "").split())
        if {"emoji", "wp-smiley"} & set(element.classes):
            return escape(alt)
        target = self.resolve(element.get("data-src") or element.get("src", ""))
        if target.kind == "image":
            alt = abridge(alt or target.description, 255, self.warn)
            image = {"image": target.pk, "alt_text": alt, "decorative": not alt}
            self.media.append(("picture", {"image": image, "caption": ""}))
        else:
            self.warn(MISSING_FILE_NOTE.format(unquote(target.url)[:200]))
        return " "

    def make_media(self, url: str, title: str = "") -> Block:
        """Return the block for an embedded URL. The site embeds nothing from another host, so it links."""
        target = self.resolve(url)
        if target.kind == "document":
            return "document", {"title": "", "documents": [target.pk]}
        if VIDEO_URL_PATTERN.fullmatch(target.url):
            watch_url = re.sub(
                r"youtube(?:-nocookie)?\.com/embed/([\w-]+).*", r"youtube.com/watch?v=\1", target.url
            )
            return "video", {"title": abridge(title, 120, self.warn) or "Vidéo", "url": watch_url}
        if not target.kind:
            self.warn(f"Le contenu intégré {target.url[:150]} devient un lien.")
        return self.make_link(url, title or target.description or url)

    def make_link(self, url: str, label: str) -> Block:
        return "paragraph", f"<p>{self.render_link(self.resolve(url), escape(label))}</p>"

    def make_button(self, link: HtmlElement) -> Block:
        target = self.resolve(link.get("href", ""))
        label = _get_text(link)
        if 0 < len(label) <= 80 and target.kind == "page":
            return "button", {"label": label, "page": target.pk, "url": ""}
        if 0 < len(label) <= 80 and re.match("https?://", target.url):
            return "button", {"label": label, "page": None, "url": target.url}
        return self.make_link(link.get("href", ""), label)


def abridge(text: str, width: int, warn: Callable[[str], None]) -> str:
    """Return a text that fits a field. A longer one is cut between two words, and reported."""
    if len(text) > width:
        warn(f"Une légende, un titre ou un résumé est abrégé à {width} caractères.")
    return shorten(text, width, placeholder="…")


def _is_link(element: HtmlElement) -> bool:
    return element.tag == "a" and element.get("href", "").strip("# ") != ""


def _escape_text(text: str | None) -> str:
    return escape(re.sub(r"[ \t\r\n]+", " ", text or ""), quote=False)


def _get_text(element: HtmlElement) -> str:
    return html_to_text(lxml.html.tostring(element, encoding="unicode", with_tail=False))


def _pop_text(element: HtmlElement, tag: str) -> str:
    """Remove the first child that has this tag, and return its text."""
    child = element.find(tag)
    if child is None:
        return ""
    child.drop_tree()
    return _get_text(child)

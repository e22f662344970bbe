"""Conversion of HTML to a tree of plain values, which `templates/cms/documents/html_parts.typ` renders."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import TYPE_CHECKING

from cms.core.rich_text import SCRIPT_CHARACTERS, format_script
from cms.documents.pdf import to_template_value

if TYPE_CHECKING:
    from lxml.html import HtmlElement


NODE_TYPES = {"b": "strong", "strong": "strong", "i": "emph", "em": "emph"} | dict.fromkeys(
    ("p", "div", "section", "figure", "blockquote", "details", "dl", "dd", "header", "aside"), "par"
)
INLINE_NODE_TYPES = {"strong", "emph", "break", "aside", "sup", "sub", "link"}
#: These elements only make sense on screen. The text next to them, or a replacement note, gives their
#: content.
SKIPPED_TAGS = {"svg", "script", "video", "button", "noscript"}
REPLACEMENT_NOTES = {
    "img": "Image : voir sur le site.",
    "form": "Formulaire à remplir sur le site.",
}


def html_to_parts(html: str) -> list[str | dict]:
    """Convert HTML to a list of strings and {"tag", "children"} nodes.

    The tags are par, line, strong, emph, sup, sub, aside, break, link, heading, list, enum, table, box,
    picture (an <img> with `data-file`) and contents (an element with `data-contents`). Headings are
    renumbered so that no level is skipped (PDF/UA-1). An external link is followed by its URL. A link to the
    `id` of a heading or a paragraph stays a link, except in what is repeated: headings and table headers.
    """
    from lxml.html import fragment_fromstring

    root = fragment_fromstring(html, create_parent="div")
    for link in root.xpath(".//a[starts-with(@href, 'http')][not(contains(., @href))]"):
        link.tail = f" ({link.get('href')}){link.tail or ''}"
    ranks: list[str] = []
    for heading in root.iter("h2", "h3", "h4", "h5"):
        if to_template_value(heading.text_content()).strip():
            ranks = [*(rank for rank in ranks if rank < heading.tag), heading.tag]
            heading.set("level", str(len(ranks) + 1))
    targets = {target.get("id"): target for target in reversed(root.xpath(".//*[@id][@level or self::p]"))}
    for link in root.xpath(".//a[starts-with(@href, '#')][not(ancestor::thead or ancestor::*[@level])]"):
        label = link.get("href").removeprefix("#")
        if label in targets and link.text_content().strip():
            link.set("to", label)
            targets[label].set("label", label)
    return _convert_block(root)


def _convert_block(element: HtmlElement) -> list[str | dict]:
    """Convert the children of an element that starts and ends a line, such as a paragraph or a cell."""
    return _trim_spaces(_convert_children(element))


def _trim_spaces(parts: list[str | dict]) -> list[str | dict]:
    """Remove the spaces that a browser ignores but Typst would print, such as a template's indentation."""
    previous = " "
    texts = list(_find_texts(parts))
    for siblings, index in texts:
        if isinstance(siblings[index], dict):  # A line break.
            previous = " "
            continue
        if previous.endswith(" "):
            siblings[index] = siblings[index].lstrip(" ")
        previous = siblings[index] or previous
    for siblings, index in reversed(texts):
        if isinstance(siblings[index], str) and siblings[index]:
            siblings[index] = siblings[index].rstrip(" ")
            break
    return [part for part in parts if part]


def _find_texts(parts: list) -> Iterator[tuple[list, int]]:
    """Yield the list and the index of each string and line break, including those inside inline nodes."""
    for index, part in enumerate(parts):
        if isinstance(part, str) or part["tag"] == "break":
            yield parts, index
        elif _is_inline(part):
            yield from _find_texts(part["children"])


def _convert_children(element: HtmlElement) -> list[str | dict]:
    parts: list[str | dict] = [_collapse_whitespace(element.text)]
    for child in element:
        parts += [*_convert_element(child), _collapse_whitespace(child.tail)]
    parts = [part for part in parts if part]
    if not all(map(_is_inline, parts)):
        # Whitespace between two paragraphs would otherwise become an empty third one.
        parts = [part for part in _group_inline_parts(parts) if _has_content(part)]
    return parts


def _group_inline_parts(parts: Iterable[str | dict]) -> Iterator[str | dict]:
    """Yield the parts, wrapping each run of inline parts in a "line" node."""
    for inline, group in groupby(parts, _is_inline):
        run = list(group)
        yield from _node("line", run) if inline else run


def _is_inline(part: str | dict) -> bool:
    return isinstance(part, str) or part["tag"] in INLINE_NODE_TYPES


def _has_content(part: str | dict) -> bool:
    if isinstance(part, str):
        return bool(part.strip())
    if part["tag"] in ("table", "list", "enum", "picture", "contents"):
        return True
    return any(map(_has_content, part["children"]))


def _collapse_whitespace(text: str | None) -> str:
    return re.sub(r"[ \n\r\t]+", " ", text or "")


def _node(tag: str, children: list, **attributes: object) -> list[str | dict]:
    if tag not in INLINE_NODE_TYPES | {"list", "enum", "table"}:
        children = _trim_spaces(children)
    return [{"tag": tag, "children": children, **attributes}]


def _convert_marked_element(element: HtmlElement) -> list[str | dict]:
    """Return the node of an element whose role an attribute gives, or else an empty list."""
    if file := element.get("data-file"):
        return _node("picture", [], file=file, alt=element.get("alt"), width=int(element.get("width")))
    if element.get("data-contents") is not None:
        return _node("contents", [])
    if element.get("to"):
        return _node("link", _convert_children(element), to=element.get("to"))
    if level := element.get("level"):
        return _node("heading", _convert_children(element), level=int(level), label=element.get("label"))
    if label := element.get("label"):
        return _node("par", _convert_children(element), label=label)
    return []


def _convert_element(element: HtmlElement) -> list[str | dict]:
    tag = element.tag
    classes = element.get("class", "").split()
    if not isinstance(tag, str) or tag in SKIPPED_TAGS:
        return []
    if nodes := _convert_marked_element(element):
        return nodes
    if tag in REPLACEMENT_NOTES:
        return _node("par", _node("emph", [REPLACEMENT_NOTES[tag]]))
    if tag == "br":
        return _node("break", [])
    if tag in SCRIPT_CHARACTERS:
        return _convert_script(element)
    if tag in ("ul", "ol") and not element.get("data-part"):
        items = [_convert_block(item) for item in element.findall("li")]
        return _node("list" if tag == "ul" else "enum", items)
    if tag == "table":
        return _convert_table(element)
    if tag in ("summary", "dt", "figcaption") or "alert__title" in classes:
        return _node("par", _node("strong", _convert_children(element)))
    if "alert" in classes:
        return _node("box", _convert_children(element), warns="alert--warning" in classes)
    is_aside = tag == "span" and any(name in classes for name in ("meta", "tag", "picture__credit"))
    kind = "aside" if is_aside else NODE_TYPES.get(tag)
    kind = element.get("data-part", kind)  # The parts of a decision tree name themselves.
    return _node(kind, _convert_children(element)) if kind else _convert_children(element)


def _convert_script(element: HtmlElement) -> list[str | dict]:
    """Return a superscript or subscript, in Unicode where possible: copied or read aloud, 10⁹ stays 10⁹."""
    text = _collapse_whitespace(element.text_content())
    if set(text.strip()) <= SCRIPT_CHARACTERS[element.tag].keys() and element.find(".//a[@to]") is None:
        return [format_script(text, element.tag)]
    return _node(element.tag, _convert_children(element))


def _convert_table(element: HtmlElement) -> list[str | dict]:
    """Return a table whose children are its rows of cells. Every row must fill the width of the table."""
    rows = [[_convert_cell(cell) for cell in row.iterchildren("th", "td")] for row in element.iter("tr")]
    caption = [_convert_block(child) for child in element.findall("caption")]
    # Typst never breaks a header: one that could be taller than a page is printed as ordinary rows.
    header_rows = len(element.xpath("thead[string-length(normalize-space()) < 600][count(.//br) < 30]/tr"))
    return _node("table", rows, header_rows=header_rows, caption=caption) if any(rows) else []


def _convert_cell(cell: HtmlElement) -> dict:
    spans = {name: int(cell.get(name, 1)) for name in ("colspan", "rowspan")}
    return {"children": _convert_block(cell), "is_title": cell.tag == "th", **spans}

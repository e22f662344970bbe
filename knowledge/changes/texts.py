"""The text of a page, cut into the sections and lines that two versions are compared by."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from html import unescape
from typing import Any

from cms.core.rich_text import html_to_text
from cms.site.pages import tables
from knowledge.changes.heading_numbers import read_numbers
from knowledge.guidelines.sections import (
    HEADING_PATTERN,
    HTML_KEY_BY_BLOCK,
    TECHNICAL_KEYS,
    TEXT_BLOCKS,
    get_headings,
)
from knowledge.guidelines.tree_outline import CONTINUATION_PATTERN, PART_TITLE_PATTERN

LINE_END_PATTERN = re.compile(r"(</(?:p|h\d)>|</?(?:li|ul|ol)\b[^<>]*>)")
LINK_PATTERN = re.compile(r"<a\s[^<>]*>")
#: Numbers in round brackets, with the tags that open just before them.
BRACKETED_PATTERN = re.compile(r"((?:<sup>|<a\s[^<>]*>){0,2})\(((?:[\d\s,;–-]|</?(?:a|sup)\b[^<>]*>)+)\)")
#: The other blocks whose every text is public. Of the rest, readers are only told that they changed.
READABLE_BLOCKS = ("quote", "accordion", "picture", "figures", "chart", "timeline", "button")


@dataclass(frozen=True)
class Line:
    """A paragraph, an item of a list, a row of a table or a branch of a tree.

    Attributes:
        context: The table or the tree that it is in. It is shown, but not compared.
        fingerprint: What identifies an image or a document. It is compared, but not shown.
        links: The targets of its links, except those within the page.
        wording: How a row of a table is shown, with the headings of its columns, which are not compared.
    """

    text: str
    context: str = ""
    fingerprint: str = ""
    links: tuple[str, ...] = ()
    wording: str = ""

    @property
    def displayed_text(self) -> str:
        return self.wording or self.text


@dataclass(eq=False)
class TextSection:
    """A heading of the text, or a field of the page, with its own lines."""

    anchor: str
    title: str
    lines: list[Line] = field(default_factory=list)
    number: str = ""
    #: The word before its number, such as "chapitre".
    number_word: str = ""
    parent: TextSection | None = None
    #: Whether an author wrote the heading. Any other section is the same as long as it keeps its title.
    is_heading: bool = False

    @property
    def lines_with_title(self) -> list[Line]:
        """A copy of its lines, after its title if an author wrote it."""
        return [Line(self.title), *self.lines] if self.is_heading else list(self.lines)


def split_text(text: str | None, context: str = "") -> list[Line]:
    """Return the lines of a plain text."""
    return [Line(part.strip(), context) for part in (text or "").splitlines() if part.strip()]


def split_html(html: str | None, context: str = "") -> list[Line]:
    """Return the lines of a rich text. A nested item has bullets, and its parent as its context."""
    lines = []
    depth = 0
    items: dict[int, str] = {}
    for part in LINE_END_PATTERN.split(html or ""):
        if part.startswith(("<ul", "<ol")):
            depth += 1
        elif part in ("</ul>", "</ol>"):
            depth -= 1
        elif words := _read_html(part):
            items[depth] = words
            parent = items.get(depth - 1, "") if depth > 1 else ""
            bullets = "•" * (depth - 1)
            lines.append(Line(f"{bullets} {words}".strip(), context or parent, links=_get_links(part)))
    return lines


def _read_html(html: str) -> str:
    """Return the words of some HTML. A raised or linked « (2) » is a citation, and is written « [2] »."""

    def write_citation(match: re.Match[str]) -> str:
        if "<sup>" not in match[0] and 'href="#' not in match[0]:
            return match[0]
        numbers = re.sub(r"<[^<>]*>", "", match[2])
        return f"{match[1].replace('<sup>', '')}[{numbers}]"

    return html_to_text(BRACKETED_PATTERN.sub(write_citation, html))


def _get_links(html: str) -> tuple[str, ...]:
    """Return the address, page or document that each link leads to, whatever the section."""
    targets = []
    for tag in LINK_PATTERN.findall(html):
        attributes = dict(re.findall(r'([\w-]+)="([^"]*)"', tag))
        if "linktype" in attributes:
            targets.append(f"{attributes['linktype']} {attributes.get('id')}")
        elif address := unescape(attributes.get("href", "")).partition("#")[0]:
            targets.append(address)
    return tuple(targets)


def join_values(*values: object) -> Line:
    """Return the values that are not empty, as one line."""
    return Line(" – ".join(str(value) for value in values if value))


def get_body_sections(blocks: Iterable[dict]) -> list[TextSection]:
    """Return the sections of the raw blocks of a guideline, with the anchors that they have on its page."""
    blocks = list(blocks)
    headings = iter(get_headings(blocks)[1:])
    sections = [TextSection("recommandations", "Recommandations")]
    parents: dict[int, TextSection] = {}
    for block in blocks:
        if block["type"] not in TEXT_BLOCKS:
            sections[-1].lines += get_block_lines(block)
            continue
        context = {"references": "Références", "notes": "Notes"}.get(block["type"], "")
        start, *rest = HEADING_PATTERN.split(block["value"] or "")
        sections[-1].lines += split_html(start, context)
        for text in rest[2::3]:
            heading = next(headings)
            parents = {level: parent for level, parent in parents.items() if level < heading.level}
            section = TextSection(
                anchor=heading.anchor,
                title=heading.title,
                lines=split_html(text, context),
                parent=parents[max(parents)] if parents else None,
                is_heading=True,
            )
            parents[heading.level] = section
            sections.append(section)
    _separate_numbers(sections[1:])
    return sections


def _separate_numbers(sections: list[TextSection]) -> None:
    """Move the number of each heading out of its title."""
    families: dict[TextSection | None, list[TextSection]] = {}
    for section in sections:
        families.setdefault(section.parent, []).append(section)
    headings = {section: section.title for section in sections}
    first_children = {parent: children[0].title for parent, children in families.items()}
    for parent, siblings in families.items():
        titles = read_numbers(
            [headings[section] for section in siblings],
            parent=headings[parent] if parent else "",
            children=[first_children.get(section, "") for section in siblings],
        )
        for section, numbered in zip(siblings, titles, strict=True):
            if numbered:
                section.number_word = numbered.word
                section.number = numbered.number
                section.title = numbered.title


def get_block_lines(block: dict) -> list[Line]:
    """Return the lines of a raw block that is not rich text."""
    value = block["value"]
    if block["type"] == "table":
        return _get_table_lines(value)
    if block["type"] == "tree":
        return _get_tree_lines(value)
    if block["type"] == "callout":
        title = value.get("title")
        return split_text(title) + split_html(value.get("text"), f"Encadré « {title} »" if title else "")
    if block["type"] in READABLE_BLOCKS:
        return list(_get_nested_lines(value, HTML_KEY_BY_BLOCK.get(block["type"])))
    label = "Document joint" if block["type"] == "document" else "Contenu inséré"
    fingerprint = re.sub(r'"id": "[^"]*"', "", json.dumps(value, sort_keys=True, default=str))
    return [Line(label, fingerprint=fingerprint)]


def _get_nested_lines(value: Any, html_key: str | None, key: str = "") -> Iterator[Line]:
    if isinstance(value, dict):
        for child_key, child in value.items():
            if child_key not in TECHNICAL_KEYS:
                yield from _get_nested_lines(child, html_key, child_key)
    elif isinstance(value, list):
        for child in value:
            yield from _get_nested_lines(child, html_key)
    elif isinstance(value, str):
        yield from split_html(value) if key == html_key else split_text(value)
    elif key == "image" and value:
        yield Line("Image", fingerprint=str(value))
    elif key in ("page", "document") and value:
        yield Line("Page liée" if key == "page" else "Document joint", links=(f"{key} {value}",))


def _get_table_lines(value: dict) -> list[Line]:
    """Return a line for each row. A cell that spans several rows is repeated in each.

    A cell that spans several columns reads « idem » after the first.
    """
    table = tables.read_table(value.get("cells") or "")
    texts: list[dict[int, str]] = [{} for _ in table.rows]
    for rank, row in enumerate(table.rows):
        for cell in row:
            text = _read_html(cell.html)
            columns = range(cell.column, cell.column + cell.colspan)
            for spanned in texts[rank : rank + cell.rowspan]:
                spanned.update(dict.fromkeys(columns, "idem" if text else ""))
                spanned[cell.column] = text
    links = [_get_links("".join(cell.html for cell in row)) for row in table.rows]
    headings = _get_column_headings(table)
    name = value.get("caption") or "Tableau"
    lines = split_text(value.get("caption"))
    for rank, cells in enumerate(texts):
        text = " | ".join(text for _, text in sorted(cells.items()))
        wording = _describe_row(cells, headings if rank >= table.header_row_count else {})
        # Authors often leave unmarked a first row that is a header.
        context = f"{name} ({_describe_row(texts[0], {})})" if rank and not headings else name
        lines.append(Line(text, context, links=links[rank], wording=wording))
    return lines + split_text(value.get("source"), name)


def _get_column_headings(table: tables.Table) -> dict[int, list[str]]:
    """Return the header cells above each column, from the top."""
    headings: dict[int, list[str]] = {}
    for cell in (cell for row in table.head for cell in row if cell.html):
        for column in range(cell.column, cell.column + cell.colspan):
            headings.setdefault(column, []).append(_read_html(cell.html))
    return headings


def _describe_row(cells: dict[int, str], headings: dict[int, list[str]]) -> str:
    """Return a row as « Molécule : oxaliplatine ; Dose : 85 mg/m² »."""
    parts = []
    for column, text in sorted(cells.items()):
        heading = f"{', '.join(headings[column])} : " if column in headings else ""
        parts.append(heading + (text or "(vide)"))
    return " ; ".join(parts)


def _spell_out_common_parts(line: str) -> str:
    """Return a line of an outline with the words of the page in place of its brackets."""
    if title := PART_TITLE_PATTERN.fullmatch(line):
        heading = f"Partie commune « {title[1].strip()} »"
        line = f"{heading} : {title[2]}" if title[2] else heading
    if continuation := CONTINUATION_PATTERN.search(line):
        start = line[: continuation.start()].strip()
        return f"{start} (continuer à « {continuation[1].strip()} »)".strip()
    return line


def _get_tree_lines(value: dict) -> list[Line]:
    """Return a line for each line of the outline, with its common part and its question as its context."""
    name = f"Arbre « {value['title']} »"
    lines = [Line(name)]
    part = name
    questions: dict[int, str] = {}
    outline = [line.strip() for line in (value.get("outline") or "").splitlines() if line.strip()]
    has_common_parts = any(PART_TITLE_PATTERN.fullmatch(line) for line in outline[1:])
    for line in outline:
        if title := PART_TITLE_PATTERN.fullmatch(line):
            part = f"{name}, partie commune « {title[1]} »"
        depth = len(line) - len(line.lstrip("-"))
        text = re.sub(r"\s*(?:\s-+>|->|→)\s*", " → ", line[depth:].strip())
        if has_common_parts:
            text = _spell_out_common_parts(text)
        questions[depth] = text
        context = f"{part} : {questions[depth - 1]}" if depth - 1 in questions else part
        lines.append(Line(f"{'•' * depth} {text}".strip(), context))
    image_lines = _get_nested_lines(value.get("image"), html_key=None, key="image")
    return [*lines, *image_lines, *split_html(value.get("text"), name)]

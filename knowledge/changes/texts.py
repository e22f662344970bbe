"""The text of a page, cut into the sections and lines that two versions are compared by."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from cms.core.rich_text import html_to_text
from cms.site.pages import tables
from knowledge.guidelines.sections import HEADING_PATTERN, TECHNICAL_KEYS, TEXT_BLOCKS, get_headings
from knowledge.guidelines.tree_outline import PART_TITLE_PATTERN

LINE_END_PATTERN = re.compile(r"</(?:p|h\d)>|</?li\b[^<>]*>")
#: « 4.4 », « IV. » or « b) » before a title, but not the quantity of « 6 mois de FOLFOX » or of « 50 Gy ».
SECTION_NUMBER_PATTERN = re.compile(
    r"((?:\d+|[IVX]+|[A-Za-z](?=[.)]))(?:\.\w{1,3})*)(?:[.)]\s+|\s+(?![a-zà-ÿµ%\d]|(?:Gy|M?UI|G/L|FU)\b))"
)
#: The blocks whose every text is public. Of the others, readers are only told that they changed.
READABLE_BLOCKS = ("callout", "quote", "accordion", "picture", "figures", "chart", "timeline", "button")


@dataclass(frozen=True)
class Line:
    """A paragraph, an item of a list, a row of a table or a branch of a tree.

    Attributes:
        context: The table or the tree that it is in. It is shown, but not compared.
        fingerprint: What identifies an image or a document. It is compared, but not shown.
    """

    text: str
    context: str = ""
    fingerprint: str = ""


@dataclass(eq=False)
class TextSection:
    """A heading of the text, or a field of the page, with its own lines."""

    anchor: str
    title: str
    lines: list[Line] = field(default_factory=list)
    number: str = ""
    parent: "TextSection | None" = None
    #: Whether an author wrote the heading. Any other section is the same as long as it keeps its title.
    is_heading: bool = False


def split_text(text: str | None, context: str = "") -> list[Line]:
    """Return the lines of a rich or plain text."""
    text = text or ""
    is_html = re.search(r"</\w+>", text)
    parts = map(html_to_text, LINE_END_PATTERN.split(text)) if is_html else text.splitlines()
    return [Line(part.strip(), context) for part in parts if part.strip()]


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
        sections[-1].lines += split_text(start, context)
        for text in rest[2::3]:
            heading = next(headings)
            parents = {level: parent for level, parent in parents.items() if level < heading.level}
            number = SECTION_NUMBER_PATTERN.match(heading.title)
            section = TextSection(
                anchor=heading.anchor,
                title=heading.title[number.end() :] if number else heading.title,
                lines=split_text(text, context),
                number=number[1] if number else "",
                parent=parents[max(parents)] if parents else None,
                is_heading=True,
            )
            parents[heading.level] = section
            sections.append(section)
    return sections


def get_block_lines(block: dict) -> list[Line]:
    """Return the lines of a raw block that is not rich text."""
    value = block["value"]
    if block["type"] == "table":
        return _get_table_lines(value)
    if block["type"] == "tree":
        return _get_tree_lines(value)
    if block["type"] in READABLE_BLOCKS:
        return list(_get_nested_lines(value))
    label = "Document joint" if block["type"] == "document" else "Contenu inséré"
    fingerprint = re.sub(r'"id": "[^"]*"', "", json.dumps(value, sort_keys=True, default=str))
    return [Line(label, fingerprint=fingerprint)]


def _get_nested_lines(value: Any, key: str = "") -> Iterator[Line]:
    if isinstance(value, dict):
        for child_key, child in value.items():
            if child_key not in TECHNICAL_KEYS:
                yield from _get_nested_lines(child, child_key)
    elif isinstance(value, list):
        for child in value:
            yield from _get_nested_lines(child)
    elif isinstance(value, str):
        yield from split_text(value)
    elif key == "image" and value:
        yield Line("Image", fingerprint=str(value))


def _get_table_lines(value: dict) -> list[Line]:
    """Return a line for each row. A cell that spans several rows is repeated in each."""
    table = tables.read_table(value.get("cells") or "")
    texts: list[dict[int, str]] = [{} for _ in table.rows]
    for rank, row in enumerate(table.rows):
        for cell in row:
            for spanned in texts[rank : rank + cell.rowspan]:
                spanned.update(dict.fromkeys(range(cell.column, cell.column + cell.colspan), ""))
                spanned[cell.column] = html_to_text(cell.html)
    rows = [" | ".join(text for _, text in sorted(row.items())) for row in texts]
    name = value.get("caption") or "Tableau"
    lines = split_text(value.get("caption"))
    lines += [Line(row, name) for row in rows[:1]]
    lines += [Line(row, f"{name} ({rows[0]})") for row in rows[1:]]
    return lines + split_text(value.get("source"), name)


def _get_tree_lines(value: dict) -> list[Line]:
    """Return a line for each line of the outline, with its common part and its question as its context."""
    name = f"Arbre « {value['title']} »"
    lines = [Line(name)]
    part = name
    questions: dict[int, str] = {}
    for line in filter(None, map(str.strip, (value.get("outline") or "").splitlines())):
        if title := PART_TITLE_PATTERN.fullmatch(line):
            part = f"{name}, partie commune « {title[1]} »"
        depth = len(line) - len(line.lstrip("-"))
        text = re.sub(r"\s*(?:\s-+>|->|→)\s*", " → ", line[depth:].strip())
        questions[depth] = text
        context = f"{part} : {questions[depth - 1]}" if depth - 1 in questions else part
        lines.append(Line(f"{'•' * depth} {text}".strip(), context))
    return [*lines, *_get_nested_lines(value.get("image"), "image"), *split_text(value.get("text"), name)]

"""Tables with merged cells and header rows, which are stored as HTML.

Every function also accepts plain text, as the starter pages have and as a field without JavaScript sends:
lines of tab-separated cells, the first of which is the header.
"""

from __future__ import annotations

from collections.abc import Callable
from copy import deepcopy
from dataclasses import dataclass
from html import escape
from typing import TYPE_CHECKING

from wagtail.whitelist import check_url

from cms.core.html_sanitizing import sanitize_element
from cms.core.rich_text import BLOCK_TAGS, html_to_text
from cms.site.pages.rules import parse_table

if TYPE_CHECKING:
    from lxml.html import HtmlElement

MAX_ROWS = 500
MAX_COLUMNS = 30
INLINE_TAGS = {"b": "b", "strong": "b", "i": "i", "em": "i", "sup": "sup", "sub": "sub"}
CELL_TAGS = frozenset({"a", *INLINE_TAGS.values()})
#: Line ends in the source are only spaces, and lxml refuses the other control characters.
SPACES = dict.fromkeys([*range(32), 0xFFFE, 0xFFFF], " ")
#: What plain text says of a place that a merged cell covers. Repeating its text could double a dose.
MERGED_CELL = "(cellule fusionnée)"


@dataclass
class Cell:
    """A cell, whose `html` is safe to display and whose `column` counts from 0."""

    html: str
    column: int
    colspan: int = 1
    rowspan: int = 1

    @property
    def can_be_row_title(self) -> bool:
        return self.column == 0 and self.html != ""

    @property
    def spans(self) -> str:
        """The HTML attributes of a merged cell, each after a space."""
        spans = {"colspan": self.colspan, "rowspan": self.rowspan}
        return "".join(f' {name}="{span}"' for name, span in spans.items() if span > 1)


@dataclass(frozen=True)
class Table:
    rows: list[list[Cell]]
    header_row_count: int

    @property
    def head(self) -> list[list[Cell]]:
        return self.rows[: self.header_row_count]

    @property
    def body(self) -> list[list[Cell]]:
        return self.rows[self.header_row_count :]


def read_table(source: str, format_text: Callable[[str], str] = str) -> Table:
    """Read a table, and pad its short rows.

    The header is the first rows that are in a <thead> or hold only <th>, and those merged with them.

    Args:
        format_text: Changes each piece of text, before it is escaped.
    """
    from lxml import etree, html

    if not source.lstrip().lower().startswith("<table"):
        return _read_text_table(source, format_text)
    parser = html.HTMLParser(encoding="utf-8", remove_comments=True, remove_pis=True)
    root = html.document_fromstring(source.encode(), parser=parser)
    etree.strip_elements(root, "script", "style", with_tail=False)
    elements = root.xpath("//tr[count(ancestor::table) = 1]")
    rows = _read_rows(elements, format_text)
    return Table(rows, _count_header_rows(elements, rows))


def _read_text_table(source: str, format_text: Callable[[str], str]) -> Table:
    rows = []
    for line in parse_table(source):
        texts = [escape(format_text(text), quote=False) for text in line]
        rows.append([Cell(text, column) for column, text in enumerate(texts)])
    return Table(rows, header_row_count=1)


def _read_rows(elements: list[HtmlElement], format_text: Callable[[str], str]) -> list[list[Cell]]:
    """Place the cells of each <tr> in the columns that the merged cells above leave free."""
    rows: list[list[Cell]] = [[] for _ in elements]
    free_from: dict[int, int] = {}  # For each column, the first row that no cell covers yet.
    holes = []
    for top, element in enumerate(elements):
        left = 0
        for child in element.iterchildren("td", "th"):
            while left <= MAX_COLUMNS and free_from.get(left, 0) > top:
                left += 1
            covered_offsets = (
                offset for offset in range(MAX_COLUMNS) if free_from.get(left + offset, 0) > top
            )
            free_width = next(covered_offsets, MAX_COLUMNS)
            colspan = _get_span(child, "colspan", free_width)
            rowspan = _get_span(child, "rowspan", len(rows) - top)
            cell = Cell(_read_cell(child, format_text), left, colspan, rowspan)
            rows[top].append(cell)
            left += cell.colspan
            free_from |= dict.fromkeys(range(cell.column, left), top + cell.rowspan)
        holes += [(top, column) for column in range(left, MAX_COLUMNS) if free_from.get(column, 0) <= top]
    for top, column in holes:
        if column in free_from:
            rows[top].append(Cell("", column))
    return rows


def _count_header_rows(elements: list[HtmlElement], rows: list[list[Cell]]) -> int:
    """Return the number of header rows, or 0 if they would leave the table without a body."""
    count = 0
    for top, element in enumerate(elements):
        is_merged_with_header = top < count
        if not is_merged_with_header and not element.xpath("parent::thead or not(td)"):
            break
        height = max((cell.rowspan for cell in rows[top]), default=1)
        count = max(count, top + height)
    return count if count < len(rows) else 0


def _get_span(cell: HtmlElement, name: str, limit: int) -> int:
    value = cell.get(name, "").strip()[:5]
    return max(1, min(int(value), limit)) if value.isdecimal() else 1


def _read_cell(cell: HtmlElement, format_text: Callable[[str], str]) -> str:
    """Return the safe HTML of a cell, with a <br> between its lines."""
    cell = deepcopy(cell)
    for element in cell.iter():
        element.text = format_text((element.text or "").translate(SPACES))
        element.tail = format_text((element.tail or "").translate(SPACES))
    for element in reversed(list(cell.iter())):
        _flatten(element)
    lines = (line.strip() for line in sanitize_element(cell, CELL_TAGS).split("\n"))
    return "<br>".join(line for line in lines if line)


def _flatten(element: HtmlElement) -> None:
    """Make an element inline: a block becomes a line, and a list item starts with its bullet or number."""
    if element.tag == "li":
        _add_list_marker(element)
    if element.tag in BLOCK_TAGS:
        element.text = f"\n{element.text}"
        element.tail = f"\n{element.tail}"
    is_link = element.tag == "a" and bool(check_url(element.get("href", "")))
    if element.tag in INLINE_TAGS and element.text_content().strip():
        element.tag = INLINE_TAGS[element.tag]
    elif not is_link:
        element.tag = "span"


def _add_list_marker(item: HtmlElement) -> None:
    if item.xpath("parent::ol"):
        number = int(item.xpath("count(preceding-sibling::li)")) + 1
        marker = f"{number}."
    else:
        marker = "◦" if item.xpath("ancestor::li") else "•"
    # The first words stay on the line of the marker, even if they are in a paragraph.
    for text in item.xpath(".//text()"):
        if text.is_tail:
            text.getparent().tail = text.lstrip()
        else:
            text.getparent().text = text.lstrip()
        if text.strip():
            break
    item.text = f"{marker} {item.text}"


def clean_table(source: str) -> str:
    """Return any HTML table in the stored format, or "" if it has no text.

    It keeps merged cells, header rows, bold, italics, superscripts, subscripts and links. The paragraphs,
    list items and nested cells of a cell become its lines. Pictures and the caption are left out.
    """
    table = read_table(source)
    if not any(cell.html for row in table.rows for cell in row):
        return ""
    head = f"<thead>{_write_rows(table.head, 'th')}</thead>" if table.head else ""
    return f"<table>{head}<tbody>{_write_rows(table.body, 'td')}</tbody></table>"


def _write_rows(rows: list[list[Cell]], tag: str) -> str:
    lines = ("".join(f"<{tag}{cell.spans}>{cell.html}</{tag}>" for cell in row) for row in rows)
    return "".join(f"<tr>{line}</tr>" for line in lines)


def get_width(rows: list[list[Cell]]) -> int:
    """Return the number of columns of these rows."""
    return max((cell.column + cell.colspan for row in rows for cell in row), default=0)


def table_to_text(source: str, separator: str) -> str:
    """Return a table as plain text: a line for each row, with `separator` between its cells."""
    rows = read_table(source).rows
    columns = range(min(get_width(rows), MAX_COLUMNS))
    lines = []
    for row in rows:
        texts = {cell.column: html_to_text(cell.html.replace("<br>", "\u00a0; ")) for cell in row}
        lines.append(separator.join(texts.get(column, MERGED_CELL) for column in columns))
    return "\n".join(lines)

"""The tables of the TablePress plugin, as HTML.

Each is a post whose content is its rows in JSON. Its custom fields hold its options, its hidden rows and
columns, and the IDs by which `[table id=3 /]` names it. The format is that of TablePress 1.5 to 3.3
(models/model-table.php and classes/class-render.php).

The IDs are missing if the plugin was off, or if WordPress.com wrote the export. They cannot be guessed from
the order of the tables, since users change them.
"""

import json
import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from html import escape
from itertools import takewhile

import lxml.html

from cms.site.pages.tables import MAX_COLUMNS, MAX_ROWS
from cms.site.wordpress.plugins import mark_loss
from cms.site.wordpress.wxr import FORBIDDEN_CHARACTER_PATTERN, Export, Post

POST_TYPE = "tablepress_table"
ID_FIELD = "_tablepress_export_table_id"
UNPLACED_TITLE = "Tableaux à replacer"
#: The block usually encloses its shortcode. This one does not.
EMPTY_BLOCK_PATTERN = re.compile(r"<!-- wp:tablepress/table (\{[^>]*\}) /-->")
#: What a cell holds when it is merged with the one on its left, with the one above, or with both.
COLSPAN = "#colspan#"
ROWSPAN = "#rowspan#"
SPANS = {COLSPAN, ROWSPAN, "#span#"}
#: The parameters with which TablePress's extensions choose the cells to display.
FILTER_PATTERN = re.compile(r"filter\w*|(row|column)_(filter\w*|order)")
#: An item of `hide_rows` or `hide_columns`: "3", "C", "3-6" or "C-F".
RANGE_PATTERN = re.compile(r"(\d{1,5}|[A-Z]{1,2})(?:\s*-\s*(\d{1,5}|[A-Z]{1,2}))?")


@dataclass(frozen=True)
class Cell:
    text: str
    colspan: int = 1
    rowspan: int = 1


def replace_empty_blocks(html: str) -> str:
    """Replace each block that has no saved shortcode with the one that it stands for."""

    def make_shortcode(match: re.Match[str]) -> str:
        attributes = _read_object(match[1])
        return f"[table id={attributes.get('id', '')} {attributes.get('parameters', '')} /]"

    return EMPTY_BLOCK_PATTERN.sub(make_shortcode, html)


def gather_unnumbered_tables(export: Export) -> list[Post]:
    """Return a draft page that shows the tables whose ID the export lacks, if there are any."""
    tables = [
        post for post in export.posts.values() if post.type == POST_TYPE and not post.get_meta(ID_FIELD)
    ]
    if not tables:
        return []
    content = "\n\n".join(f"[table id=post-{table.id} print_name=true /]" for table in tables)
    page = replace(
        tables[0],
        type="page",
        status="draft",
        title=UNPLACED_TITLE,
        slug="",
        content=content,
        excerpt="",
        meta={},
        restriction="",
    )
    return [page]


def is_displayed(table: Post, html: str) -> bool:
    """Tell whether the expanded HTML of a post holds a table."""
    return f'<table data-post="{table.id}">' in html


def render_table(
    attributes: dict[str, str], export: Export, expand: Callable[[str], str], warn: Callable[[str], None]
) -> str:
    """Return the table that a shortcode displayed, or the mark of its loss.

    Args:
        attributes: Those of the shortcode, which override the options of the table.
        expand: Expands the shortcodes of a cell.
        warn: Receives a French sentence for each part that is left out.
    """
    table_id = re.sub(r"[^\w-]", "", attributes["id"])
    name = f"tableau TablePress n° {table_id}"
    table = _find_table(table_id, export)
    if table is None:
        return mark_loss(f"le {name}, introuvable sous ce numéro dans l’export,", warn)
    stored_rows = _read_rows(table.content)
    visibility = _read_object(table.get_meta("_tablepress_table_visibility"))
    if not stored_rows or not visibility:
        return mark_loss(f"le {name}, illisible,", warn)
    rows = _get_visible_rows(stored_rows, visibility, attributes)
    if sum(map(len, rows)) < sum(map(len, stored_rows)):
        warn(f"Les lignes et les colonnes masquées du {name} ne sont pas reprises.")
    if not any(rows):
        return ""
    if len(rows) > MAX_ROWS or len(rows[0]) > MAX_COLUMNS:
        return mark_loss(f"le {name}, qui dépasse {MAX_ROWS} lignes ou {MAX_COLUMNS} colonnes,", warn)
    options = _read_object(table.get_meta("_tablepress_table_options")) | attributes
    rows = [[_render_cell(text, expand, warn) for text in row] for row in rows]
    html = _render_grid(table, rows, options)
    if any(map(FILTER_PATTERN.fullmatch, attributes)):
        mark = mark_loss(f"le filtre qui choisissait les lignes ou les colonnes du {name}", warn)
        html = f"<p>{mark}</p>{html}"
    if not _get_number(options, "print_description"):
        return html
    description = f"<p>{escape(table.excerpt)}</p>"
    is_above = options.get("print_description_position") == "above"
    return description + html if is_above else html + description


def _find_table(table_id: str, export: Export) -> Post | None:
    """Return the table that has an ID. It is not the number of its post."""
    for post in export.posts.values():
        if post.type == POST_TYPE and table_id in (post.get_meta(ID_FIELD) or f"post-{post.id}").split(","):
            return post
    return None


def _read_object(text: str) -> dict:
    with suppress(ValueError):
        if isinstance(value := json.loads(text), dict):
            return value
    return {}


def _read_rows(content: str) -> list[list[str]]:
    """Return rows of equal length, or none if the content is damaged."""
    try:
        rows = json.loads(content)
    except ValueError:
        return []
    if not isinstance(rows, list) or not all(isinstance(row, list) for row in rows):
        return []
    width = max(map(len, rows), default=0)
    return [[_read_text(value) for value in row] + [""] * (width - len(row)) for row in rows]


def _read_text(value: object) -> str:
    text = "" if value is None else str(value)
    return FORBIDDEN_CHARACTER_PATTERN.sub(" ", text.encode(errors="replace").decode())


def _get_number(options: dict, name: str) -> int:
    """Return an option that is a count or a boolean. A shortcode gives either as text."""
    value = str(options.get(name, "")).lower().rstrip("/")
    if value == "true":
        return 1
    return int(value[:5]) if value.isdecimal() else 0


def _get_visible_rows(rows: list[list[str]], visibility: dict, attributes: dict[str, str]) -> list[list[str]]:
    row_indexes = _get_visible_indexes("rows", len(rows), visibility, attributes)
    column_indexes = _get_visible_indexes("columns", len(rows[0]), visibility, attributes)
    return [[rows[row][column] for column in column_indexes] for row in row_indexes]


def _get_visible_indexes(axis: str, count: int, visibility: dict, attributes: dict[str, str]) -> list[int]:
    """Return the "rows" or "columns" that neither the table nor the shortcode hides, or that it shows."""
    flags = visibility.get(axis)
    hidden = {index for index, flag in enumerate(flags) if flag == 0} if isinstance(flags, list) else set()
    hidden |= _read_indexes(attributes.get(f"hide_{axis}", ""), count)
    hidden -= _read_indexes(attributes.get(f"show_{axis}", ""), count)
    return [index for index in range(count) if index not in hidden]


def _read_indexes(text: str, count: int) -> set[int]:
    """Return the indexes, from 0, of "all" or of a list such as "1,3-5" or "A,C-E"."""
    if text.rstrip("/") == "all":
        return set(range(count))
    indexes: set[int] = set()
    for first, last in RANGE_PATTERN.findall(text.upper()):
        start, end = sorted([_read_position(first), _read_position(last or first)])
        indexes.update(range(start - 1, min(end, count)))
    return indexes


def _read_position(text: str) -> int:
    if text.isdecimal():
        return int(text)
    position = 0
    for letter in text:
        position = position * 26 + ord(letter) - ord("A") + 1
    return position


def _render_cell(text: str, expand: Callable[[str], str], warn: Callable[[str], None]) -> str:
    """Return the HTML of a cell. The export has the formulas, but not their results."""
    if text.startswith("=") and text != "=":
        return mark_loss(f"le résultat de la formule « {text[:150]} »", warn)
    if text.startswith("'="):
        text = text[1:]
    html = expand(text.replace("\n", "<br>"))
    if "<" not in html:
        return html
    # A tag that its author left open, or closed twice, must not reach the other cells.
    body = lxml.html.document_fromstring(f"<html><body><div>{html}</div></body></html>").body
    return "".join(lxml.html.tostring(child, encoding="unicode") for child in body)


def _render_grid(table: Post, rows: list[list[str]], options: dict) -> str:
    """Return the <table>. The site's tables have no footer: its cells are in bold, as are row titles."""
    body_start = _get_number(options, "table_head")
    foot_start = max(body_start, len(rows) - _get_number(options, "table_foot"))
    has_row_titles = bool(_get_number(options, "first_column_th"))
    head = _render_rows(rows[:body_start], range(0))
    body = _render_rows(rows[body_start:foot_start], range(1 if has_row_titles else 0))
    foot = _render_rows(rows[foot_start:], range(MAX_COLUMNS))
    caption = f"<caption>{escape(table.title)}</caption>" if _get_number(options, "print_name") else ""
    return f'<table data-post="{table.id}">{caption}<thead>{head}</thead><tbody>{body}{foot}</tbody></table>'


def _render_rows(rows: list[list[str]], bold_columns: range) -> str:
    html = []
    for cells in _merge_cells(rows):
        html.append("<tr>")
        for column, cell in cells.items():
            text = f"<b>{cell.text}</b>" if column in bold_columns else cell.text
            html.append(f'<td colspan="{cell.colspan}" rowspan="{cell.rowspan}">{text}</td>')
        html.append("</tr>")
    return "".join(html)


def _merge_cells(rows: list[list[str]]) -> list[dict[int, Cell]]:
    """Return the cells of each row by column. A keyword that extends no cell gives an empty one.

    A merged cell never covers a text, so that no value is lost or moved to another column.
    """
    merged: list[dict[int, Cell]] = [{} for _ in rows]
    covered: set[tuple[int, int]] = set()
    for top, row in enumerate(rows):
        for left, text in enumerate(row):
            if (top, left) in covered:
                continue
            right = left + 1
            while right < len(row) and row[right] == COLSPAN and (top, right) not in covered:
                right += 1
            below = (rows[index][left:right] for index in range(top + 1, len(rows)))
            bottom = top + 1 + len(list(takewhile(_continues_cell_above, below)))
            covered.update((y, x) for y in range(top, bottom) for x in range(left, right))
            merged[top][left] = Cell("" if text in SPANS else text, right - left, bottom - top)
    return merged


def _continues_cell_above(texts: list[str]) -> bool:
    return texts[0] == ROWSPAN and set(texts) <= SPANS

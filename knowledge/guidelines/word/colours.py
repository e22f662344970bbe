"""The colours that may carry a meaning, which the site does not show.

Only the author knows what a colour means. So the usual decorations are left out, and the rest gets few draft
marks: one for each table, and one for each colour of the text.
"""

import re
from collections import defaultdict
from colorsys import rgb_to_hsv
from dataclasses import dataclass
from itertools import groupby, pairwise

from lxml.etree import _Element as Element

from cms.core.french import format_count
from cms.core.rich_text import format_script
from knowledge.guidelines.word.formats import Properties, find, is_on
from knowledge.guidelines.word.marks import make_mark, make_run

GREY = "gris"
#: The name of the hues below each angle, in degrees.
HUES = {15: "rouge", 46: "orange", 70: "jaune", 170: "vert", 255: "bleu", 300: "violet", 345: "rose"}
#: The colours of Word's highlighter, most of which also have a dark version. The others are greys.
HIGHLIGHTS = {
    "yellow": "jaune",
    "green": "vert",
    "cyan": "turquoise",
    "blue": "bleu",
    "magenta": "rose",
    "red": "rouge",
}
#: The gap between the channels of a colour, out of 255, from which it is not grey. Letters need a wider one.
MIN_FILL_CHROMA = 12
MIN_TEXT_CHROMA = 45
#: The lowest channel of a fill that passes for white, and of one pale enough for stripes.
MIN_WHITE_CHANNEL = 250
MIN_PALE_CHANNEL = 175
#: A colour that has this share of the characters is simply that of the document.
MIN_BASE_COLOUR_SHARE = 0.8
MAX_TITLE_LENGTH = 100
MAX_QUOTES = 5
MAX_QUOTE_LENGTH = 50
DECORATIVE_STYLE_PATTERN = re.compile(r"title|titre|heading|caption|légende|link|lien|quote", re.IGNORECASE)
#: Punctuation, a citation, a URL or an e-mail address.
DECORATIVE_TEXT_PATTERN = re.compile(r"[\s.,;:()«»]*|\[[\d\s,;–-]+\]|(https?://|www\.|[^\s@]+@)\S+")
LINK_XPATH = (
    "ancestor::w:hyperlink or w:rPr/w:rStyle/@w:val = 'citation' or preceding-sibling::w:r[w:fldChar][1]"
    "[w:fldChar/@w:fldCharType = 'separate']/preceding-sibling::w:r[w:instrText][1][contains(., 'HYPERLINK')]"
)


def name_colour(code: str, min_chroma: int = MIN_FILL_CHROMA) -> str:
    """Return the French name of a colour such as "92D050", or "" for white and for "auto"."""
    if not re.fullmatch("[0-9A-Fa-f]{6}", code):
        return ""
    channels = bytes.fromhex(code)
    if min(channels) >= MIN_WHITE_CHANNEL:
        return ""
    if max(channels) - min(channels) < min_chroma:
        return GREY
    hue = rgb_to_hsv(*channels)[0] * 360
    return next((name for limit, name in HUES.items() if hue < limit), "rouge")


def _read_text(runs: list[Element]) -> str:
    text = ""
    for run in runs:
        letters = "".join(find(run, "w:t/text()"))
        if not letters:
            letters = "(symbole)" * len(find(run, "w:sym"))
        if find(run, "w:rPr/w:vertAlign/@w:val = 'superscript'"):
            letters = format_script(letters, "sup")
        text += f" {letters}" if find(run, "w:br | w:tab") else letters
    return text.strip()


def _quote(passages: list[str]) -> str:
    quotes = []
    for passage in dict.fromkeys(passages):
        is_long = len(passage) > MAX_QUOTE_LENGTH
        text = passage[:MAX_QUOTE_LENGTH].rsplit(" ", 1)[0] + "…" if is_long else passage
        quotes.append(f"« {text} »")
    ellipsis = "…" if len(quotes) > MAX_QUOTES else ""
    return ", ".join(quotes[:MAX_QUOTES]) + ellipsis


def _add_mark(paragraph: Element, loss: str) -> None:
    mark = make_mark(f"{loss}. Si la couleur a un sens, écrivez-le")
    paragraph.append(make_run(f" {mark}"))


class TextColours:
    """The coloured passages of one document, by the French description of their colour."""

    def __init__(self) -> None:
        self.passages: dict[str, list[str]] = defaultdict(list)
        self.first_paragraphs: dict[str, Element] = {}
        self.length = 0

    def read(self, paragraph: Element, runs: dict[Element, Properties]) -> None:
        """Note the coloured passages of a rewritten paragraph, given the properties of its runs."""
        text = "".join(find(paragraph, ".//w:t/text()"))
        self.length += len(text)
        if paragraph.style.startswith("level") or find(paragraph, "ancestor::w:txbxContent"):
            return
        runs = {
            run: properties for run, properties in runs.items() if find(run, "w:t | w:sym | w:br | w:tab")
        }
        is_title = len(text) <= MAX_TITLE_LENGTH and _is_title(paragraph, runs)
        frame = find(paragraph, "string(parent::w:customXml/w:tcPr/w:shd/@w:fill)")
        for colour, group in groupby(runs, lambda run: _describe_colour(run, runs[run], frame, is_title)):
            passage = _read_text(list(group)) if colour else ""
            if not DECORATIVE_TEXT_PATTERN.fullmatch(passage):
                self.passages[colour].append(passage)
                self.first_paragraphs.setdefault(colour, paragraph)

    def add_marks(self) -> None:
        """Add one mark for each colour, to the first paragraph that has it."""
        for colour, passages in self.passages.items():
            if sum(map(len, passages)) < self.length * MIN_BASE_COLOUR_SHARE:
                count = format_count(len(passages), "passage")
                loss = f"le document Word a {count} {colour} ({_quote(passages)})"
                _add_mark(self.first_paragraphs[colour], loss)


def _is_title(paragraph: Element, runs: dict[Element, Properties]) -> bool:
    """Return whether a short paragraph is the title of a column, or a bold one of a row or a section."""
    if find(paragraph, "ancestor::w:tr[1]/w:trPr/w:tblHeader"):
        return True
    if paragraph.style != "text" or find(paragraph, "parent::w:tc/preceding-sibling::w:tc"):
        return False
    formats = [properties for run, properties in runs.items() if find(run, "normalize-space(w:t)")]
    colours = {name_colour(properties.get("color", "")) for properties in formats}
    is_bold = all(is_on(properties, "b") for properties in formats)
    return bool(formats) and is_bold and len(colours) == 1 and colours != {"rouge"}


def _describe_colour(run: Element, properties: Properties, frame: str, is_title: bool) -> str:
    """Describe the colour of a run, or return "" for a decoration. `frame` is the fill of a box around it."""
    highlight = properties.get("highlight", "none")
    if highlight not in ("none", "white"):
        return f"au surligneur {HIGHLIGHTS.get(highlight.removeprefix('dark').lower(), GREY)}"
    if is_title or DECORATIVE_STYLE_PATTERN.search(properties.get("name", "")):
        return ""
    colour = name_colour(properties.get("color", ""), MIN_TEXT_CHROMA)
    if colour not in ("", GREY) and not find(run, LINK_XPATH):
        return f"en {colour}"
    fill = name_colour(properties.get("shd", "")) or name_colour(frame)
    # In a cell, the shading of a paragraph counts as the fill of the cell.
    if fill not in ("", GREY) and not find(run, "ancestor::w:p[parent::w:tc]/w:pPr/w:shd"):
        return f"sur fond {fill}"
    return ""


@dataclass
class Cell:
    """A cell of a table. Its `fill` is a code such as "92D050", or "" if it is white."""

    paragraph: Element
    text: str
    fill: str
    is_first: bool
    is_bold: bool


def mark_coloured_cells(root: Element) -> None:
    """Add a mark to each table whose fills are not a decoration, and name the colour of its empty cells."""
    for table in find(root, "//w:tbl[.//w:shd][not(ancestor::w:txbxContent)]"):
        cells = _find_meaningful_cells(table)
        if not cells:
            continue
        texts: dict[str, list[str]] = {name_colour(cell.fill): [] for cell in cells}
        for cell in cells:
            if cell.text:
                texts[name_colour(cell.fill)].append(cell.text)
            else:
                cell.paragraph.append(make_run(f"({name_colour(cell.fill)})"))
        colours = [f"en {name} ({_quote(texts[name])})" if texts[name] else f"en {name}" for name in texts]
        _add_mark(cells[0].paragraph, f"ce tableau avait des cellules {', '.join(colours)}")


def _read_row(row: Element) -> list[Cell]:
    """Return the cells of a row, without those that continue a cell of the row above."""
    cells = []
    for column, element in enumerate(find(row, "w:tc | w:sdt/*/w:tc")):
        paragraphs = find(element, ".//w:p")
        if not paragraphs or find(element, "w:tcPr/w:vMerge[not(@w:val = 'restart')]"):
            continue
        texts = [_read_text(find(paragraph, ".//w:r")) for paragraph in paragraphs]
        cell = Cell(
            paragraph=paragraphs[-1],
            text=" ".join(texts).strip(),
            fill=_read_fill(element),
            is_first=column == 0,
            is_bold=not find(element, ".//w:r[normalize-space(w:t)][not(w:rPr/w:b)]"),
        )
        cells.append(cell)
    return cells


def _read_fill(cell: Element) -> str:
    """Return the fill that the author gave to a cell. That of a table style is always a decoration."""
    for shading in reversed(find(cell, "w:tcPr/w:shd | w:p/w:pPr/w:shd")):
        codes = find(shading, "@w:fill")
        if find(shading, "@w:val != 'clear' and @w:val != 'nil'"):  # Hatching or dots, black by default.
            codes += [find(shading, "string(@w:color[. != 'auto'])") or "D9D9D9"]
        if code := next(filter(name_colour, codes), ""):
            return code.upper()
    return ""


def _get_fills(cells: list[Cell]) -> set[str]:
    return {cell.fill for cell in cells}


def _find_meaningful_cells(table: Element) -> list[Cell]:
    """Return the filled cells of a table, except headers, stripes, and columns of text in one colour."""
    rows = [_read_row(row) for row in find(table, "w:tr | w:sdt/*/w:tr")]
    rows = [row for row in rows if row]
    header = rows.pop(0) if rows and not _has_swatch(rows[0]) else []
    has_columns = any(len(row) > 1 for row in rows)
    groups = groupby(rows, lambda row: has_columns and _is_title_row(row, header))
    sections = [list(section) for is_title, section in groups if not is_title]
    body = [row for section in sections for row in section]
    has_bar = any(map(_is_bar, body))
    patterns = {tuple(cell.fill for cell in row) for row in body}
    has_identical_rows = len(body) > 1 and len(patterns) == 1
    if has_identical_rows and not has_bar and not any(map(_has_swatch, body)):
        return []
    labels = [[_get_label_cells(row) for row in section] for section in sections]
    data = [[_get_data_cells(row) for row in section] for section in sections]
    marks_labels = not _is_plain_or_striped(labels)
    marks_data = not _is_plain_or_striped(data) or has_bar
    cells = []
    for row in body:
        if marks_labels:
            cells += _get_label_cells(row)
        if marks_data:
            cells += _get_data_cells(row)
    return [cell for cell in cells if cell.fill]


def _get_label_cells(row: list[Cell]) -> list[Cell]:
    return [cell for cell in row if cell.is_first]


def _get_data_cells(row: list[Cell]) -> list[Cell]:
    return [cell for cell in row if not cell.is_first]


def _has_swatch(row: list[Cell]) -> bool:
    """Return whether a row has a white cell and one that only holds a colour, as in a key or a calendar."""
    return "" in _get_fills(row) and any(cell.fill and not cell.text for cell in row)


def _is_bar(row: list[Cell]) -> bool:
    """Return whether a row has no text after its label, but a colour that is not that of the label."""
    label, *cells = row
    return not any(cell.text for cell in cells) and bool(_get_fills(cells) - {"", label.fill})


def _is_title_row(row: list[Cell], header: list[Cell]) -> bool:
    """Return whether a row is one merged cell, or is filled throughout, like the header or in bold."""
    if len(row) == 1:
        return row[0].is_first
    cells = row if row[0].text else row[1:]
    fills = _get_fills(cells)
    if len(fills) > 1 or "" in fills or not cells[0].text:
        return False
    return fills <= _get_fills(header) or all(cell.is_bold and cell.text for cell in cells)


def _is_plain_or_striped(sections: list[list[list[Cell]]]) -> bool:
    """Return whether rows have one fill, or alternate in each section between two pale shades of one hue."""
    rows = [row for section in sections for row in section]
    fills = {cell.fill for row in rows for cell in row}
    if len(fills) <= 1:
        return True
    if len(fills) > 2 or any(len(_get_fills(row)) > 1 for row in rows):
        return False
    shades = fills - {""}
    is_pale = all(min(bytes.fromhex(shade)) >= MIN_PALE_CHANNEL for shade in shades)
    alternates = all(
        _get_fills(above) != _get_fills(below)
        for section in sections
        for above, below in pairwise(filter(None, section))
    )
    hues = {name_colour(shade) for shade in shades}
    return is_pale and alternates and len(hues) == 1

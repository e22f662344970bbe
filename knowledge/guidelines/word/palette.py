"""The colours that Word shows, whether they come from a run, a style, a table style or the theme."""

import re
from colorsys import hls_to_rgb, rgb_to_hls
from dataclasses import dataclass

from docx.oxml.ns import qn
from lxml import etree
from lxml.etree import _Element as Element

from knowledge.guidelines.colours import GREY, name_colour
from knowledge.guidelines.word.formats import Formats, find

CODE_PATTERN = re.compile("[0-9A-Fa-f]{6}")
#: The colours of Word's highlighter (ECMA-376, 17.18.40).
HIGHLIGHTS = {
    "yellow": "FFFF00",
    "green": "00FF00",
    "cyan": "00FFFF",
    "blue": "0000FF",
    "magenta": "FF00FF",
    "red": "FF0000",
    "darkYellow": "808000",
    "darkGreen": "008000",
    "darkCyan": "008080",
    "darkBlue": "000080",
    "darkMagenta": "800080",
    "darkRed": "800000",
    "darkGray": "808080",
    "lightGray": "C0C0C0",
    "black": "000000",
}
#: The names that a document gives to the colours of its theme, where the theme has another.
THEME_NAMES = {
    "text1": "dk1",
    "text2": "dk2",
    "dark1": "dk1",
    "dark2": "dk2",
    "background1": "lt1",
    "background2": "lt2",
    "light1": "lt1",
    "light2": "lt2",
    "hyperlink": "hlink",
    "followedHyperlink": "folHlink",
}
#: The parts of a table that a style may format, with their bit in `w:tblLook`.
LOOK_BITS = {
    "firstRow": 0x20,
    "lastRow": 0x40,
    "firstColumn": 0x80,
    "lastColumn": 0x100,
    "noHBand": 0x200,
    "noVBand": 0x400,
}
DEFAULT_LOOK = "04A0"
CORNERS = {
    "nwCell": {"firstRow", "firstCol"},
    "neCell": {"firstRow", "lastCol"},
    "swCell": {"lastRow", "firstCol"},
    "seCell": {"lastRow", "lastCol"},
}
#: The lowest channel of a colour that passes for white.
MIN_WHITE_CHANNEL = 250
#: The highest channel of letters that pass for black, such as those of a text copied from the web.
MAX_BLACK_CHANNEL = 64
#: The widest gap between their channels. Word's « Vert foncé », 003300, is a colour.
MAX_BLACK_CHROMA = 40
#: What black hatching or dots look like.
HATCHING = "D9D9D9"
#: The style of links, which the site shows in its own colour.
LINK_STYLE_PATTERN = re.compile(r"(followed)?hyperlink|internet link|lien internet", re.IGNORECASE)
#: The styles that Word itself colours. A file has their English names, whatever the language of Word.
TITLE_STYLE_PATTERN = re.compile(r"heading \d|toc heading|title|subtitle|caption", re.IGNORECASE)
#: Their shades change with the version of Word.
DEFAULT_TITLE_COLOURS = ("bleu", GREY)


@dataclass(frozen=True)
class CellColours:
    """The codes of the colours of a cell, or "" for those that it lacks."""

    fill: str = ""
    border: str = ""
    style_fill: str = ""
    style_text: str = ""


class Palette:
    """The colours of one document. A code is like "92D050", and is "" for black letters and white paper."""

    def __init__(self, root: Element, formats: Formats) -> None:
        self.formats = formats
        self.theme = {
            etree.QName(entry).localname: find(entry, "string(a:srgbClr/@val | a:sysClr/@lastClr)")
            for entry in find(root, "a:theme/a:themeElements/a:clrScheme/*")
        }
        default_id = find(root, "string(*/w:style[@w:type = 'paragraph'][@w:default = '1']/@w:styleId)")
        self.default_styles = formats.get_ancestry(default_id)
        self.default_text = self.read_text(find(root, "w:styles/w:docDefaults/w:rPrDefault"))
        self.cells: dict[Element, CellColours] = {}
        for table in find(root, "//w:tbl"):
            self._read_table(table)

    def get_paragraph_sources(self, paragraph: Element) -> list[Element]:
        """Return what formats a paragraph, from the strongest to the weakest."""
        styles = self.formats.get_ancestry(find(paragraph, "string(w:pPr/w:pStyle/@w:val)"))
        return [paragraph, *(styles or self.default_styles)]

    def get_run_sources(self, run: Element) -> list[Element]:
        """Return what formats a run besides its paragraph, from the strongest to the weakest."""
        styles = self.formats.get_ancestry(find(run, "string(w:rPr/w:rStyle/@w:val)"))
        return [run, *(style for style in styles if not _is_link_style(style))]

    def read_text(self, sources: list[Element], default: str = "") -> str:
        """Return the colour of the letters. `default` applies if no source sets one, not even black."""
        element = _find_first(sources, "w:rPr/w:color")
        if element is None:
            return default
        code = self._resolve(element, "val", "themeColor", "theme")
        if not code or _is_black(code) or _is_default_of_titles(element, code):
            return ""
        return code

    def read_highlight(self, sources: list[Element]) -> str:
        element = _find_first(sources, "w:rPr/w:highlight")
        return "" if element is None else HIGHLIGHTS.get(element.get(qn("w:val")), "")

    def read_fill(self, sources: list[Element], path: str) -> str:
        """Return the colour of the first shading that the sources have at an XPath."""
        shading = _find_first(sources, path)
        if shading is None or shading.get(qn("w:val")) == "nil":
            return ""
        fill = self._resolve(shading, "fill", "themeFill", "themeFill")
        pattern = shading.get(qn("w:val"), "clear")
        if pattern == "clear":
            return fill
        ink = self._resolve(shading, "color", "themeColor", "theme")
        if pattern == "solid":
            return ink or fill
        has_black_ink = shading.get(qn("w:color"), "auto") in ("auto", "000000")
        return fill or (HATCHING if has_black_ink else ink)

    def read_border(self, sources: list[Element], path: str) -> str:
        """Return the colour of the first borders that the sources have at an XPath, unless it is grey."""
        borders = _find_first(sources, path)
        sides = [] if borders is None else find(borders, "*[@w:val != 'nil' and @w:val != 'none']")
        for side in sides:
            code = self._resolve(side, "color", "themeColor", "theme")
            if code and name_colour(code) != GREY and not _is_default_of_titles(side, code):
                return code
        return ""

    def _resolve(self, element: Element, name: str, theme_name: str, prefix: str) -> str:
        """Return the colour in an attribute, unless another one names a colour of the theme, which wins."""
        code = element.get(qn(f"w:{name}"), "")
        entry = element.get(qn(f"w:{theme_name}"), "")
        if theme_code := self.theme.get(THEME_NAMES.get(entry, entry)):
            tint = element.get(qn(f"w:{prefix}Tint"), "FF")
            shade = element.get(qn(f"w:{prefix}Shade"), "FF")
            code = _adjust_lightness(theme_code, int(tint, 16) / 255, int(shade, 16) / 255)
        code = code.removeprefix("#")
        if not CODE_PATTERN.fullmatch(code) or min(bytes.fromhex(code)) >= MIN_WHITE_CHANNEL:
            return ""
        return code.upper()

    def _read_table(self, table: Element) -> None:
        styles = self.formats.get_ancestry(find(table, "string(w:tblPr/w:tblStyle/@w:val)"))
        look = _read_look(table)
        row_band = _read_band_size([table, *styles], "w:tblPr/w:tblStyleRowBandSize/@w:val")
        column_band = _read_band_size([table, *styles], "w:tblPr/w:tblStyleColBandSize/@w:val")
        formats = [(part.get(qn("w:type")), part) for style in styles for part in find(style, "w:tblStylePr")]
        rows = [find(row, "w:tc | w:sdt/*/w:tc") for row in find(table, "w:tr | w:sdt/*/w:tr")]
        # In a wider table, a cell shares its borders with its neighbours.
        is_box = [len(row) for row in rows] == [1]
        for rank, row in enumerate(rows):
            row_ends = _get_ends(rank, len(rows), "Row", "firstRow" in look, "lastRow" in look)
            for column, cell in enumerate(row):
                column_ends = _get_ends(column, len(row), "Col", "firstColumn" in look, "lastColumn" in look)
                ends = [*row_ends, *column_ends]
                parts = [corner for corner, sides in CORNERS.items() if sides <= set(ends)] + ends
                if not row_ends and "noHBand" not in look:
                    parts.append(_name_band(rank, row_band, "firstRow" in look, "Horz"))
                if not column_ends and "noVBand" not in look:
                    parts.append(_name_band(column, column_band, "firstColumn" in look, "Vert"))
                sources = [element for part in parts for name, element in formats if name == part] + styles
                shading = "w:tcPr/w:shd | w:tblPr/w:shd"
                has_own_shading = _find_first([cell, table], shading) is not None
                borders = "w:tcPr/w:tcBorders | w:tblPr/w:tblBorders"
                self.cells[cell] = CellColours(
                    fill=self.read_fill([cell, table], shading),
                    border=self.read_border([cell, table], borders) if is_box else "",
                    style_fill="" if has_own_shading else self.read_fill(sources, shading),
                    style_text=self.read_text(sources),
                )


def _is_black(code: str) -> bool:
    channels = bytes.fromhex(code)
    return max(channels) <= MAX_BLACK_CHANNEL and max(channels) - min(channels) <= MAX_BLACK_CHROMA


def _is_link_style(style: Element) -> bool:
    return bool(LINK_STYLE_PATTERN.fullmatch(find(style, "string(w:name/@w:val)")))


def _is_default_of_titles(element: Element, code: str) -> bool:
    """Return whether a colour is the blue or the grey of one of Word's own styles of titles."""
    style_name = find(element, "string(ancestor::w:style/w:name/@w:val)")
    return bool(TITLE_STYLE_PATTERN.fullmatch(style_name)) and name_colour(code) in DEFAULT_TITLE_COLOURS


def _find_first(sources: list[Element], path: str) -> Element | None:
    return next((element for source in sources for element in find(source, path)), None)


def _adjust_lightness(code: str, tint: float, shade: float) -> str:
    """Return a colour of the theme, made lighter by a tint or darker by a shade. A value of 1 is neither."""
    hue, lightness, saturation = rgb_to_hls(*(channel / 255 for channel in bytes.fromhex(code)))
    lightness = lightness * shade * tint + 1 - tint
    return bytes(round(channel * 255) for channel in hls_to_rgb(hue, lightness, saturation)).hex()


def _read_look(table: Element) -> set[str]:
    """Return the options of a table's style that are ticked. Word 2007 only writes them as bits."""
    bits = int(find(table, "string(w:tblPr/w:tblLook/@w:val)") or DEFAULT_LOOK, 16)
    look = set()
    for name, bit in LOOK_BITS.items():
        value = find(table, f"string(w:tblPr/w:tblLook/@w:{name})")
        is_ticked = value in ("1", "true", "on") if value else bits & bit
        if is_ticked:
            look.add(name)
    return look


def _read_band_size(sources: list[Element], path: str) -> int:
    return max(int(_find_first(sources, path) or 1), 1)


def _get_ends(rank: int, count: int, axis: str, has_first: bool, has_last: bool) -> list[str]:
    """Return the parts of a table style that apply to a row or a column because it is the first or last."""
    ends = []
    if has_first and rank == 0:
        ends.append(f"first{axis}")
    if has_last and rank == count - 1:
        ends.append(f"last{axis}")
    return ends


def _name_band(rank: int, size: int, skips_first: bool, direction: str) -> str:
    position = rank - 1 if skips_first else rank
    return f"band{position // size % 2 + 1}{direction}"

"""Documents that are written once, as a list of blocks, and rendered as PDF or as Word (word.py)."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Literal

from cms.core.curve_scale import get_curve_scale
from cms.documents import pdf

#: A closed list of [longitude, latitude].
Ring = Sequence[Sequence[float]]


@dataclass(frozen=True)
class Block:
    """A heading, some text, a list, a table, a chart, a picture, or a row of key figures or signature boxes.

    Attributes:
        text: One line per paragraph or list item. For a picture, its alternative text.
        lead: Bold words that come before the text.
        rows: For a table, the headings and then at least one row. For signatures, (role, name, note) for each
            box, and for key figures (value, label, note). For named items and facts, (name, details). For
            bars and a map, (label, number written in French). For curves, (label, their values in words).
        parts: For rich text, the result of html_to_parts(). For curves, one or two, as the `year_curve` tag
            takes them, each with its "caption" and "scale". For a picture, a dictionary with its "file" as
            bytes and its "width" in millimetres.
        outlines: For a map, the outline of each area, by label.
    """

    kind: Literal[
        "heading", "subheading", "text", "rich_text", "note", "quote", "list", "named_items", "table",
        "facts", "key_figures", "bars", "map", "curves", "picture", "signatures", "page_break",
    ]  # fmt: skip
    text: str = ""
    lead: str = ""
    rows: Sequence[Sequence[str | int]] = ()
    parts: Sequence[str | dict] = ()
    outlines: Mapping[str, Sequence[Ring]] = field(default_factory=dict)


@dataclass(frozen=True)
class Cover:
    """The first page of a long document, which a table of contents follows.

    Attributes:
        logo: A PNG or an SVG file.
        outlines: The areas drawn under the title, by name.
        footnote: A line printed at the foot of every other page.
        logo_has_name: The network's name is in the logo, and is not printed beside it.
    """

    note: str
    logo: bytes
    outlines: Mapping[str, Sequence[Ring]]
    footnote: str = ""
    logo_has_name: bool = False


@dataclass(frozen=True)
class BlockDocument:
    """A title and its blocks. `reference` is printed at the top, beside the network's name."""

    title: str
    reference: str
    blocks: Sequence[Block]
    cover: Cover | None = None


def make_table(headings: Sequence[str], rows: Sequence[Sequence[str | int]]) -> Block:
    """Return a table without the columns that are empty in every row."""
    columns = [column for column in zip(headings, *rows, strict=True) if set(column[1:]) != {""}]
    return Block("table", rows=list(zip(*columns, strict=True)))


def make_picture(file: bytes, ratio: float, description: str) -> Block:
    """Return a JPEG or PNG picture that fits in 166 by 85 mm. `ratio` is its width over its height."""
    return Block("picture", description, parts=[{"file": file, "width": min(166, round(85 * ratio)) or 1}])


def _describe_points(curve: dict) -> str:
    return ", ".join(f"{point['text']} en {point['year']}" for point in curve["points"])


def _format_scale(curve: dict) -> list[str]:
    return [str(number) for number in get_curve_scale(curve)]


def make_curves(curves: Sequence[dict]) -> list[Block]:
    """Lay out curves two to a row, so that a page can break between the rows."""
    blocks = []
    for start in range(0, len(curves), 2):
        pair = [curve | {"scale": _format_scale(curve)} for curve in curves[start : start + 2]]
        rows = [(curve["label"], _describe_points(curve)) for curve in pair]
        blocks.append(Block("curves", parts=pair, rows=rows))
    return blocks


def render_pdf(document: BlockDocument) -> bytes:
    return pdf.compile("cms/documents/blocks.typ", asdict(document))


def render_png(block: Block) -> bytes:
    """Draw a chart or a map as it appears in the PDF."""
    return pdf.compile_png("cms/documents/drawing.typ", asdict(block))

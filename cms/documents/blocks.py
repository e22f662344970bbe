"""Documents that are written once, as a list of blocks, and rendered as PDF or as Word (word.py)."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Literal

from cms.documents import pdf

#: A closed list of [longitude, latitude].
Ring = Sequence[Sequence[float]]


@dataclass(frozen=True)
class Block:
    """A heading, some text, a list, a table, a chart, a map, or a row of key figures or of signature boxes.

    Attributes:
        text: One line per paragraph or list item. For a chart or a map, its title.
        lead: Bold words that come before the text.
        rows: For a table, the headings and then at least one row. For signatures, (role, name, note) for each
            box, and for key figures (value, label, note). For named items, (name, details). For bars and a
            map, (label, number written in French).
        parts: For rich text, the result of html_to_parts().
        outlines: For a map, the outline of each area, by label.
    """

    kind: Literal[
        "heading", "subheading", "text", "rich_text", "note", "quote", "list", "named_items", "table",
        "key_figures", "bars", "map", "signatures", "page_break",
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
        logo: A PNG or an SVG file. Word only shows the former.
        outlines: The areas drawn under the title, by name.
    """

    note: str
    logo: bytes
    outlines: Mapping[str, Sequence[Ring]]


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


def render_pdf(document: BlockDocument) -> bytes:
    return pdf.compile("cms/documents/blocks.typ", asdict(document))


def render_png(block: Block) -> bytes:
    """Draw a chart or a map as it appears in the PDF."""
    return pdf.compile_png("cms/documents/drawing.typ", asdict(block))

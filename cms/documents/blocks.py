"""Documents that are written once, as a list of blocks, and rendered as PDF or as Word (word.py)."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from typing import Literal

from cms.documents import pdf


@dataclass(frozen=True)
class Block:
    """A heading, some paragraphs, a numbered list, a table or a row of signature boxes.

    Attributes:
        text: One line per paragraph or list item.
        lead: Bold words that come before the text.
        rows: For a table, the headings and then at least one row. For signatures, (role, name, note) for each
            box.
    """

    kind: Literal["heading", "subheading", "text", "quote", "list", "table", "signatures"]
    text: str = ""
    lead: str = ""
    rows: Sequence[Sequence[str | int]] = ()


@dataclass(frozen=True)
class BlockDocument:
    """A title and its blocks. `reference` is printed at the top, beside the network's name."""

    title: str
    reference: str
    blocks: Sequence[Block]


def make_table(headings: Sequence[str], rows: Sequence[Sequence[str | int]]) -> Block:
    """Return a table without the columns that are empty in every row."""
    columns = [column for column in zip(headings, *rows, strict=True) if set(column[1:]) != {""}]
    return Block("table", rows=list(zip(*columns, strict=True)))


def render_pdf(document: BlockDocument) -> bytes:
    return pdf.compile("blocks", asdict(document))

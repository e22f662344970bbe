"""What the sources of indicators return, besides plain numbers."""

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal


@dataclass(frozen=True)
class Ratio:
    """The two terms of a rate or a mean. The denominator may be zero."""

    numerator: int | Decimal
    denominator: int | Decimal


@dataclass(frozen=True)
class ReportTable:
    """A table of the activity report.

    Attributes:
        display: A "table" goes to the annex. "bars", "map", "named_items", "facts" and "chapter_table" show
            the rows in the chapter. "picture" and "curves" have no rows.
    """

    title: str
    headings: list[str]
    rows: Sequence[Sequence[object]]
    display: str = "table"
    note: str = ""

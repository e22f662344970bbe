"""A sample spreadsheet and the result expected when it is uploaded to the import page."""

from collections.abc import Callable
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Spreadsheet:
    """A sample spreadsheet and its expected preview.

    Attributes:
        made: How the file was produced, in a few words.
        format: The import type.
        rows: {row number: expected preview}, as {column: text} or part of an error, question or warning.
        notes: Expected messages about the whole file.
    """

    made: str
    format: str
    content: bytes
    rows: dict
    notes: tuple = ()
    file_name: str = field(default="fichier.csv")
    #: Creates the records that the rows refer to.
    records: Callable = lambda: None
    #: The user's choices on the column mapping page, on top of the suggested ones: {heading: our column} and
    #: {our column: value for every row}.
    columns: dict = field(default_factory=dict)
    filled: dict = field(default_factory=dict)
    #: The state of the rows that are accepted.
    state: str = "new"
    #: The rows that the import offers to skip.
    elsewhere: tuple = ()


@dataclass(frozen=True)
class OtherFile:
    """A file that is not a supported spreadsheet. `refusal` is part of the expected error message."""

    made: str
    file_name: str
    content: bytes
    refusal: str

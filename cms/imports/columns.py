"""The columns of a format: django-import-export fields, with the help shown to users."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Self

from import_export.fields import Field

from cms.core.cleaners import fold_text
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from import_export.widgets import Widget


#: A cell with this text clears the field, whereas an empty cell leaves it unchanged.
CLEAR_FIELD_MARKER = "(vide)"
#: The answer that skips a cell whose value matches none of the choices.
SKIP_CELL_MARKER = "(non repris)"
#: The choice that maps a column of a file to a custom field, which is then created.
NEW_COLUMN_MARKER = "(nouveau champ)"


def normalise_label(text: str) -> str:
    """Lower-case a text and remove its accents and punctuation, to compare headings and choices."""
    return " ".join(re.findall(r"[a-z0-9]+", fold_text(text)))


class ColumnMappingError(BusinessRuleError):
    """The error raised when the user must map the columns of a file by hand."""

    @classmethod
    def for_missing_columns(cls, columns: Sequence[Column]) -> Self:
        """Build the error for columns that the file lacks."""
        names = ", ".join(f"« {column.column_name} »" for column in columns)
        return cls(f"Il manque {'la colonne' if len(columns) == 1 else 'les colonnes'} {names}.")


@dataclass(frozen=True)
class FileLabels:
    """The texts that describe a whole file rather than one of its rows. A CSV file has no sheet name."""

    file_name: str
    sheet_name: str
    headings: list[str]


@dataclass(frozen=True)
class ColumnMapping:
    """How the columns of a file are read."""

    #: File heading → format column.
    columns: dict[str, str]
    #: Format column → constant value for all lines.
    filled: dict[str, str]


class Column(Field):
    """One column of an import format.

    Attributes:
        help: One line of help, also written in the help worksheet of the template file.
        example: The cell of the example row in the template file.
        required: Whether a file cannot be analysed without this column.
        essential: Whether an unreadable cell rejects its line although the column may be left empty, because
            the line would otherwise say something else: another record, no end, a default. It is up to the
            widget by default: dates, choices, yes or no and references are essential.
        ask_if_missing: Whether the user is asked for one value for the whole file, if the column is missing
            and lines are rejected because of that.
        required_with: The name of another column. A value for the whole file in that one calls for this one.
        suggest_value: A function that suggests that value from the FileLabels of the file.
        exact_heading_only: Whether the column is suggested only for an identical heading, not for a similar
            one.
        is_listed: Whether the screens and the template file offer the column. One that is not is still read
            from a file that has its heading, such as an export.
        aliases: Other headings that are accepted for this column.
    """

    def __init__(
        self,
        heading: str,
        attribute: str | None = None,
        *,
        widget: Widget,
        help: str = "",
        example: str = "",
        required: bool = False,
        essential: bool | None = None,
        ask_if_missing: bool = False,
        required_with: str = "",
        suggest_value: Callable[[FileLabels], str] = lambda labels: "",
        exact_heading_only: bool = False,
        is_listed: bool = True,
        aliases: Sequence[str] = (),
    ) -> None:
        super().__init__(attribute=attribute, column_name=heading, widget=widget)
        self.help = help
        self.example = example
        self.required = required
        self.essential = getattr(widget, "is_essential", False) if essential is None else essential
        self.ask_if_missing = ask_if_missing
        self.required_with = required_with
        self.suggest_value = suggest_value
        self.exact_heading_only = exact_heading_only
        self.is_listed = is_listed
        self.aliases = aliases

    def display(self, value: object) -> str:
        """Format a stored value for the preview and the history."""
        text = self.widget.render(value)
        return "" if text is None else str(text)

    def display_change(self, old: object, new: object) -> list[str]:
        """Format the old and the new value of a change."""
        return [self.display(old), self.display(new)]


def index_columns_by_heading(columns: Iterable[Column]) -> dict[str, Column]:
    """Return normalised heading or alias → column."""
    return {
        normalise_label(name): column for column in columns for name in (column.column_name, *column.aliases)
    }


@dataclass(frozen=True)
class HeadingMatches:
    """The headings of a file, compared with the columns of a format."""

    #: Format column name → file heading.
    matched: dict[str, str]
    #: The file headings that match no column.
    unused: list[str]


def match_headings(headings: Iterable[str], columns: Sequence[Column]) -> HeadingMatches:
    """Match the headings of a file with the columns of a format.

    Raises:
        ColumnMappingError: A required column is missing, or two headings match the same column.
    """
    by_name = index_columns_by_heading(columns)
    matched: dict[str, str] = {}
    unused = []
    for heading in headings:
        column = by_name.get(normalise_label(heading))
        if column is None:
            unused.append(heading)
        elif column.column_name in matched:
            raise ColumnMappingError(
                f"Les colonnes « {matched[column.column_name]} » et « {heading} » correspondent au même "
                "champ."
            )
        else:
            matched[column.column_name] = heading
    if missing := [column for column in columns if column.required and column.column_name not in matched]:
        raise ColumnMappingError.for_missing_columns(missing)
    return HeadingMatches(matched, unused)

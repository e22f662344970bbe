"""The forms for mapping the columns of a file and for correcting one of its rows."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from django import forms

from cms.core.errors import BusinessRuleError
from cms.imports.analysis import SAMPLE_ROW_COUNT
from cms.imports.column_mapping import get_mapped_heading, suggest_column_mapping
from cms.imports.columns import NEW_COLUMN_MARKER, Column, ColumnMapping, FileLabels, match_headings
from cms.imports.file_validation import MAX_CELL_LENGTH
from cms.imports.widgets import ChoiceCellWidget, LookupCellWidget

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from cms.imports.formats import ImportFormat
    from cms.imports.models import ImportBatch, ImportRow


class CellField(forms.CharField):
    """An optional text field for one cell.

    Attributes:
        row_messages: The messages of the row about this cell.
        choices: The (cell text, label) pairs that these messages offer.
    """

    def __init__(self, *, row_messages: Sequence[dict] = (), **options: Any) -> None:
        super().__init__(required=False, strip=True, max_length=MAX_CELL_LENGTH, **options)
        self.row_messages = row_messages
        self.choices = [choice for message in row_messages for choice in message.get("choices", ())]

    def widget_attrs(self, widget: forms.Widget) -> dict[str, Any]:
        return {} if isinstance(widget, forms.Select) else super().widget_attrs(widget)


class MappingField(forms.ChoiceField):
    """The select that maps one column of the file. `samples` shows the first cells of that column."""

    samples = ""


class ColumnMappingForm(forms.Form):
    """The form that maps each column of a file, and sets a constant value for each column that it lacks."""

    def __init__(
        self,
        import_format: ImportFormat,
        batch: ImportBatch,
        *args: Any,
        user: User | None = None,
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        headings = batch.options.get("headings", [])
        mapping = batch.options.get("columns", {})
        columns = {column.column_name: column for column in import_format.columns()}
        suggested = suggest_column_mapping(import_format, headings) | mapping
        in_use = {*suggested.values(), *batch.options.get("filled", {})}
        columns = {name: column for name, column in columns.items() if column.is_listed or name in in_use}
        samples = [row.raw for row in batch.rows.order_by("line")[:SAMPLE_ROW_COUNT]]
        labels = FileLabels(batch.file_name, batch.options.get("sheet", ""), headings)
        self.always_read = {
            heading: ", ".join(filter(None, (cells.get(heading) for cells in samples)))
            for heading in batch.headings
            if import_format.is_always_read(heading)
        }
        choices = [("", "Ne pas importer"), *((name, name) for name in columns)]
        if label := import_format.get_new_column_label(user):
            choices.insert(1, (NEW_COLUMN_MARKER, label))
        self.columns = columns
        self.headings: dict[str, str] = {}
        self.missing_columns: dict[str, str] = {}
        self.needed_columns: set[str] = set()
        for heading in headings:
            field = MappingField(
                label=heading, choices=choices, required=False, initial=suggested.get(heading, "")
            )
            sample_cells = [cells.get(get_mapped_heading(heading, mapping)) for cells in samples]
            field.samples = ", ".join(filter(None, sample_cells))
            self._add(f"column_{len(self.fields)}", heading, field, self.headings)
        for name, column in columns.items():
            if name not in suggested.values():
                suggestion = column.suggest_value(labels)
                initial = batch.options.get("filled", {}).get(name) or suggestion
                cell_field = CellField(
                    label=name, help_text=column.help, initial=initial, widget=_get_form_widget(column)
                )
                if column.required or column.ask_if_missing or suggestion:
                    self.needed_columns.add(name)
                self._add(f"cell_{len(self.fields)}", name, cell_field, self.missing_columns)

    def _add(self, name: str, heading: str, field: forms.Field, names: dict[str, str]) -> None:
        self.fields[name] = field
        names[name] = heading

    def clean(self) -> None:
        """Ask for the constants that another one calls for, since every row would be refused without them."""
        if self.errors:
            return
        mapping = self.get_mapping()
        for name, column_name in self.missing_columns.items():
            other = self.columns[column_name].required_with
            is_given = self.cleaned_data[name] or column_name in mapping.columns.values()
            if mapping.filled.get(other) and not is_given:
                self.add_error(name, f"Ce champ est obligatoire avec « {other} ».")
                self.add_error(None, f"Remplissez aussi « {column_name} », plus bas.")

    @property
    def mapping_fields(self) -> list[forms.BoundField]:
        """The fields that map the columns of the file."""
        return [self[name] for name in self.headings]

    @property
    def needed_constant_fields(self) -> list[forms.BoundField]:
        """The fields for the missing columns that are required, asked for, or have a suggested value."""
        return [self[name] for name, column in self.missing_columns.items() if column in self.needed_columns]

    @property
    def other_fields(self) -> list[forms.BoundField]:
        """The fields for the other missing columns."""
        return [
            self[name] for name, column in self.missing_columns.items() if column not in self.needed_columns
        ]

    def get_mapping(self) -> ColumnMapping:
        """Return the choices. An empty constant is kept only for a needed column that is not mapped."""
        columns = {heading: self.cleaned_data[name] for name, heading in self.headings.items()}
        filled = {column_name: self.cleaned_data[name] for name, column_name in self.missing_columns.items()}
        empty = self.needed_columns - set(columns.values())
        constants = {
            column_name: cell for column_name, cell in filled.items() if cell or column_name in empty
        }
        return ColumnMapping(columns, constants)


def _get_form_widget(column: Column) -> forms.Select | type[forms.TextInput]:
    """Return a select for a column with few possible values, otherwise a text input."""
    widget = column.widget
    if not isinstance(widget, ChoiceCellWidget | LookupCellWidget):
        return forms.TextInput
    if isinstance(widget, LookupCellWidget) and not (widget.ask_if_unknown and widget.labels):
        return forms.TextInput
    choices = [(label, label) for label in widget.labels.values()]
    return forms.Select(choices=[("", ""), *choices])


class RowCorrectionForm(forms.Form):
    """The form that corrects one row.

    It has a field for each column of the format, including those that the file lacks, and for each extra cell
    after the last heading.
    """

    def __init__(
        self, import_format: ImportFormat, row: ImportRow, headings: list[str], *args: Any, **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.headings: dict[str, str] = {}
        self.absent_fields: set[str] = set()
        columns = {column.column_name: column for column in import_format.columns()}
        try:
            matched = match_headings(headings, list(columns.values())).matched
        except BusinessRuleError:
            matched = {}
        extra_headings = [heading for heading in row.raw if heading not in headings]
        absent = [] if import_format.is_streamed else [name for name in columns if name not in matched]
        messages_by_column: dict[str, list[dict]] = {}
        for message in row.messages:
            messages_by_column.setdefault(message["column"], []).append(message)
        for name, heading in matched.items():
            self._add(
                heading,
                row,
                messages_by_column.get(name) or messages_by_column.get(heading),
                columns[name].help,
            )
        for heading in extra_headings:
            self._add(heading, row, messages_by_column.get(heading), "Cette cellule est en trop : videz-la.")
        for name in absent:
            if not columns[name].is_listed and name not in messages_by_column:
                continue
            self._add(
                name,
                row,
                messages_by_column.get(name),
                columns[name].help,
                absent=name not in messages_by_column,
            )

    def _add(
        self,
        heading: str,
        row: ImportRow,
        row_messages: list[dict] | None,
        help_text: str,
        absent: bool = False,
    ) -> None:
        """Add the field of a cell. `absent` marks a column that the file lacks and no message is about."""
        name = f"cell_{len(self.fields)}"
        field = CellField(
            label=heading,
            initial=row.raw.get(heading, ""),
            help_text=help_text,
            row_messages=row_messages or (),
        )
        if absent:
            self.absent_fields.add(name)
        if field.choices:
            field.widget.attrs["list"] = f"{name}-choices"
        self.fields[name] = field
        self.headings[name] = heading

    @property
    def main_fields(self) -> list[forms.BoundField]:
        """The fields for the cells that the file has, or that a message is about."""
        return [field for field in self if field.name not in self.absent_fields]

    @property
    def other_fields(self) -> list[forms.BoundField]:
        """The fields for the remaining columns of the format."""
        return [field for field in self if field.name in self.absent_fields]

    def cells(self) -> dict[str, str]:
        """Return the corrected cells, as heading → text."""
        return {self.headings[name]: text for name, text in self.cleaned_data.items()}

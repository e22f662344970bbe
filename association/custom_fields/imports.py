"""The custom fields and tags as columns of an import format.

A format's resource inherits from `CustomFieldsResource`, and its reader calls `pop_custom_values()`. The
result is then compared, written and restored as one field, which `CustomValuesColumn` shows in the preview.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property
from types import SimpleNamespace
from typing import Any

from django.db.models import Model
from import_export import resources

from association.custom_fields.models import (
    DECIMAL_PLACES,
    MAX_NUMBER,
    MAX_TEXT_LENGTH,
    TAGS_LABEL,
    CustomField,
    CustomFieldSet,
    CustomValuesModel,
)
from association.custom_fields.rules import update_values
from association.custom_fields.services import get_or_create_field
from association.involvements.columns import TODAY_SUFFIX
from association.involvements.registry import get_all_involvements
from cms.imports import widgets
from cms.imports.columns import Column, index_columns_by_heading, normalise_label

TAGS_COLUMN = "custom_tags"
NUMBER_IN_TEXT_PATTERN = re.compile(r"(?<![\d.,])-?\d{1,9}(?: \d{3})?(?:[.,]\d{1,4})?(?!\d)")


def get_heading(field: CustomField, taken: Iterable[str]) -> str:
    """Return the heading of a field's column, with a suffix if a standard column has the same one."""
    is_taken = normalise_label(field.label) in map(normalise_label, taken)
    return f"{field.label} (champ personnalisé)" if is_taken else field.label


class TagsCellWidget(widgets.CellWidget):
    """A list of existing tags, cleaned to their keys."""

    def __init__(self, tags: Iterable[CustomField]) -> None:
        super().__init__()
        self.keys = {normalise_label(tag.label): tag.key for tag in tags}

    def clean(self, value, row=None, **kwargs):
        labels = widgets.split_cell_values(value)
        for label in labels:
            if normalise_label(label) not in self.keys:
                raise ValueError(
                    f"L’étiquette « {label} » n’existe pas : créez-la dans « Champs personnalisés ». "
                    "Séparez les étiquettes par des points-virgules."
                )
        return [self.keys[normalise_label(label)] for label in labels]


class NumberCellWidget(widgets.DecimalCellWidget):
    """A number. If the cell has words too, as in « env. 300 », the user confirms which number to keep."""

    def clean(self, value, row=None, **kwargs):
        numbers = NUMBER_IN_TEXT_PATTERN.findall(value)
        if numbers and any(map(str.isalpha, value)):
            raise widgets.AmbiguousCellError("Quel nombre faut-il retenir ?", dict.fromkeys(numbers[:5]))
        return super().clean(value)


def build_widget(field: CustomField) -> widgets.CellWidget:
    match field.kind:
        case CustomField.Kind.NUMBER:
            return NumberCellWidget(DECIMAL_PLACES, -MAX_NUMBER, MAX_NUMBER)
        case CustomField.Kind.DATE:
            return widgets.DateCellWidget()
        case CustomField.Kind.YES_NO:
            return widgets.YesNoCellWidget()
        case CustomField.Kind.CHOICE:
            return widgets.ChoiceCellWidget(SimpleNamespace(choices=field.options), ask_if_unknown=True)
    return widgets.TextCellWidget(MAX_TEXT_LENGTH)


class CustomColumn(Column):
    """The column of one custom field, or of the tags. `format_values` builds its cell in an export."""

    def __init__(self, heading: str, format_values: Callable[[Mapping], str], **options) -> None:
        super().__init__(heading, exact_heading_only=True, essential=False, **options)
        self.format_values = format_values

    def export(self, instance, **kwargs):
        return self.format_values(instance.custom_values)


class CustomFieldsResource(resources.Resource):
    """A resource whose last columns are the tags and the custom fields of `custom_fields_model`.

    Attributes:
        exported_headings: The columns that the list of these records exports, and that are never imported.
    """

    custom_fields_model: type[Model]
    exported_headings: Sequence[str] = ()

    def __init__(self, **kwargs) -> None:
        super().__init__(**kwargs)
        self.definitions = CustomFieldSet(self.custom_fields_model)
        taken = [*index_columns_by_heading(self.fields.values()), *self.exported_headings]
        if self.definitions.tags:
            self.fields[TAGS_COLUMN] = CustomColumn(
                TAGS_LABEL,
                self.definitions.format_tags,
                widget=TagsCellWidget(self.definitions.tags),
                help="Séparées par des points-virgules. Les étiquettes de la fiche sont conservées.",
                aliases=("étiquette", "tags"),
            )
        for field in self.definitions.fields:
            self.fields[field.key] = CustomColumn(
                get_heading(field, taken),
                lambda values, field=field: field.format(values.get(field.key)),
                widget=build_widget(field),
                help=f"{', '.join(label for _, label in field.options) or field.get_kind_display()}.",
            )

    def pop_custom_values(self, cells: dict, record: CustomValuesModel | None) -> dict[str, str] | None:
        """Remove the custom cells from a cleaned line, and return the record's values once they are applied.

        Tags are added to those of the record, and « (vide) » removes them all.

        Returns:
            None if the line has no custom cell.
        """
        changes = {field.key: cells.pop(field.key) for field in self.definitions.fields if field.key in cells}
        if TAGS_COLUMN in cells:
            keys = cells.pop(TAGS_COLUMN)
            changes |= self.definitions.get_tag_changes(()) if keys is None else dict.fromkeys(keys, True)
        if not changes:
            return None
        return update_values(record.custom_values if record else {}, changes)


class CustomFieldsFormatMixin:
    """A mixin for a format, with which a column of a file can become a text or number field."""

    def suggest_columns(self, headings):
        return dict.fromkeys(self.find_computed_headings(headings), "")

    def find_computed_headings(self: Any, headings: Iterable[str]) -> list[str]:
        """Return those that the list of these records exports, and that no column of the format reads."""
        summaries = [summary for involvement in get_all_involvements() for summary in involvement.columns]
        computed = {"À la date du", *self.resource_class.exported_headings}
        computed.update(summary.heading for summary in summaries)
        computed.difference_update(column.column_name for column in self.columns())
        return [heading for heading in headings if heading.removesuffix(TODAY_SUFFIX) in computed]

    def get_new_column_label(self, user):
        if not (user and user.has_perm("custom_fields.add_customfield")):
            return ""
        return f"Créer un champ personnalisé ({self.model._meta.verbose_name})"

    def create_column(self, heading, *, is_numeric):
        kind = CustomField.Kind.NUMBER if is_numeric else CustomField.Kind.TEXT
        field = get_or_create_field(model=self.model, label=heading, kind=kind)
        return self.resource_class().fields[field.key].column_name


class CustomValuesColumn(Column):
    """The description of a change of `custom_values`, in the preview and the history of an import."""

    def __init__(self, model: type[Model]) -> None:
        super().__init__("Champs personnalisés", widget=widgets.CellWidget())
        self.model = model

    @cached_property
    def definitions(self) -> CustomFieldSet:
        return CustomFieldSet(self.model)

    def display_change(self, old, new):
        changes = self.definitions.compare(old or {}, new or {})
        return [
            ", ".join(f"{label} : {pair[side]}" for label, pair in changes.items() if pair[side])
            for side in (0, 1)
        ]

"""The tags and the custom fields, as criteria of the lists. A workplace has those of its legal entity."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import DateField, FloatField, Model, Q, QuerySet
from django.db.models.functions import Cast

from association.custom_fields.models import CustomField, CustomFieldSet
from association.involvements.asking import Asking, Link, Period
from association.involvements.qualifiers import (
    Case,
    Cases,
    Choices,
    DateRange,
    NumberRange,
    Qualifier,
    Selection,
    Text,
)
from association.questions.criteria import Field, link_records, register_finder

TAG_CODE = "tag"
#: The annotations of a record's stored text, and of the number or the date that it stands for.
STORED = "custom_value"
TYPED = "typed_custom_value"
TYPED_KINDS: dict[str, tuple[type[NumberRange | DateRange], type[FloatField | DateField]]] = {
    CustomField.Kind.NUMBER: (NumberRange, FloatField),
    CustomField.Kind.DATE: (DateRange, DateField),
}


@dataclass(frozen=True)
class ExactValues(Selection):
    """The values in use of a text, a number or a date. One that no record has any more is no error."""

    field: CustomField

    def get_choices(self, asking: Asking) -> list[tuple[str, str]]:
        return [(value, self.field.format(value)) for value in self.field.get_used_values()]

    def get_labels(self, values: Sequence[str], asking: Asking) -> dict[str, str]:
        return {value: value for value in values} | super().get_labels(values, asking)

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        return rows.filter(Q((f"{STORED}__in", values)))


class CustomCriterion(Field):
    """A custom field. One without a list of choices is asked by words or bounds, or by its exact values."""

    def __init__(self, field: CustomField) -> None:
        self.field = field
        qualifiers = _build_qualifiers(field)
        super().__init__(f"le champ « {field.label} »", qualifiers[0], applies_to_sites=True)
        self.qualifiers = qualifiers

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        records = self.field.get_records().annotate(**{STORED: self.field.get_expression()})
        if self.field.kind in TYPED_KINDS:
            _, output_field = TYPED_KINDS[self.field.kind]
            records = records.annotate(**{TYPED: Cast(STORED, output_field())})
        return [Link(records, "pk")]


def _build_qualifiers(field: CustomField) -> list[Qualifier]:
    exact_values = ExactValues("equals", "Valeur exacte", field)
    if field.kind == CustomField.Kind.TEXT:
        return [Text(field.key, field.label, STORED), exact_values]
    if field.kind in TYPED_KINDS:
        range_class, _ = TYPED_KINDS[field.kind]
        return [range_class(field.key, field.label, TYPED), exact_values]
    return [Choices(field.key, field.label, STORED, field.options)]


@register_finder
def find_custom_criteria(model: type[Model]) -> Iterator[Field]:
    definitions = CustomFieldSet(model)
    if definitions.tags:
        cases = {tag.key: Case(tag.label, Q(custom_values__has_key=tag.key)) for tag in definitions.tags}
        get_links = link_records(Q(custom_values__has_any_keys=list(cases)))
        tags = Field("l’étiquette", Cases(TAG_CODE, "Étiquette", cases), get_links, applies_to_sites=True)
        tags.is_staff_controlled = True
        yield tags
    yield from map(CustomCriterion, definitions.fields)

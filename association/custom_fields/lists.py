"""The custom fields and tags in a list: its columns, export and filters, and the « Étiqueter » action."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial

import django_filters
from django import forms
from django.db.models import FloatField, Q, QuerySet, Value
from django.db.models.functions import Cast, Coalesce
from django.db.models.lookups import GreaterThanOrEqual, IContains, In, LessThanOrEqual
from wagtail.admin.widgets import AdminDateInput

from association.custom_fields import services
from association.custom_fields.forms import build_tags_field
from association.custom_fields.imports import get_heading
from association.custom_fields.models import MAX_LABEL_LENGTH, TAGS_LABEL, CustomField, CustomFieldSet
from cms.backoffice.filters import CHECKBOXES, DateFilter
from cms.backoffice.transitions import TransitionView
from cms.imports.columns import CLEAR_FIELD_MARKER


class CustomColumnsMixin:
    """Mixin for a `RecordViewSet`, which adds the custom fields to its export and to « Colonnes »."""

    def get_export_columns(self, user):
        columns = super().get_export_columns(user)
        definitions = CustomFieldSet(self.model)
        headings = [heading for heading, _ in columns]
        if definitions.tags:
            columns.append((TAGS_LABEL, lambda row: definitions.format_tags(row.custom_values)))
        return columns + [
            (
                get_heading(field, headings),
                lambda row, field=field: field.to_python(row.custom_values.get(field.key)),
            )
            for field in definitions.fields
        ]


class CustomFiltersMixin:
    """Mixin for a filter set, which adds a filter on tags and one or two filters per custom field."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        definitions = CustomFieldSet(self.queryset.model)
        if definitions.tags:
            self.filters["tags"] = _build_choice_filter(
                TAGS_LABEL,
                definitions.tag_choices,
                lambda keys: Q(custom_values__has_any_keys=keys),
            )
        for field in definitions.fields:
            self.filters.update(_build_filters(field))


def _apply_condition(build: Callable, queryset: QuerySet, name: str, value: object) -> QuerySet:
    return queryset.filter(build(value))


def _build_choice_filter(label: str, choices: Iterable, build: Callable) -> django_filters.Filter:
    return django_filters.MultipleChoiceFilter(
        label=label, choices=choices, widget=CHECKBOXES, method=partial(_apply_condition, build)
    )


def _build_filters(field: CustomField) -> dict[str, django_filters.Filter]:
    """Return the filters of one field, by URL parameter. A number or a date has one for each bound."""
    stored = field.get_expression()
    if field.kind == CustomField.Kind.TEXT:
        method = partial(_apply_condition, partial(IContains, stored))
        return {field.key: django_filters.CharFilter(label=field.label, method=method)}
    if field.kind == CustomField.Kind.NUMBER:
        stored = Cast(stored, FloatField())
        convert = float
        words = ("minimum", "maximum")
        build_filter = partial(django_filters.NumberFilter, localize=True)
    elif field.kind == CustomField.Kind.DATE:
        convert = str
        words = ("à partir du", "jusqu’au")
        build_filter = partial(DateFilter, widget=AdminDateInput)
    else:
        choices = [*field.options, (CLEAR_FIELD_MARKER, "Non renseigné")]
        stored = Coalesce(stored, Value(CLEAR_FIELD_MARKER), output_field=stored.output_field)
        return {field.key: _build_choice_filter(field.label, choices, partial(In, stored))}
    return {
        f"{field.key}_{suffix}": build_filter(
            label=f"{field.label} ({word})",
            method=partial(_apply_condition, lambda value, lookup=lookup: lookup(stored, convert(value))),
        )
        for suffix, word, lookup in zip(
            ("min", "max"), words, (GreaterThanOrEqual, LessThanOrEqual), strict=True
        )
    }


class TagsForm(forms.Form):
    def clean(self):
        data = super().clean()
        if not (self.errors or any(data.values())):
            raise forms.ValidationError("Indiquez au moins une étiquette.")
        return data


class TagView(TransitionView):
    """The action that adds or removes the tags of one record."""

    slug = "etiqueter"
    label = "Étiqueter"
    icon = "tag"
    button_label = "Enregistrer"
    form_class = TagsForm
    consequences = ["Les autres étiquettes de la fiche sont conservées."]
    success_message = "étiquettes enregistrées."
    service = staticmethod(services.change_tags)
    service_argument = "record"
    guard = staticmethod(services.check_not_erased)

    def can_create_tags(self) -> bool:
        return self.request.user.has_perm("custom_fields.add_customfield")

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        choices = CustomFieldSet(self.model).tag_choices
        if choices:
            form.fields["added"] = build_tags_field("Ajouter", choices)
        if self.can_create_tags():
            form.fields["new_label"] = forms.CharField(
                label="Nouvelle étiquette", max_length=MAX_LABEL_LENGTH, required=False
            )
        if choices:
            form.fields["removed"] = build_tags_field("Retirer", choices)
        return form

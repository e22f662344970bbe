"""The custom fields and tags in a list: its columns, export and filters, and the « Étiqueter » action."""

from __future__ import annotations

import django_filters
from django import forms
from django.db.models import QuerySet

from association.custom_fields import services
from association.custom_fields.forms import build_tags_field
from association.custom_fields.imports import get_heading
from association.custom_fields.models import MAX_LABEL_LENGTH, TAGS_LABEL, CustomFieldSet
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.transitions import TransitionView


class CustomColumnsMixin:
    """Mixin for a `RecordViewSet`, which adds the custom fields to its export and to « Colonnes »."""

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


class TagFilterMixin:
    """Mixin for the filter set of a list that takes no question, which adds a filter on tags."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if choices := CustomFieldSet(self.queryset.model).tag_choices:
            self.filters["tags"] = django_filters.MultipleChoiceFilter(
                label=TAGS_LABEL, choices=choices, widget=CHECKBOXES, method=_filter_by_tags
            )


def _filter_by_tags(queryset: QuerySet, name: str, keys: list[str]) -> QuerySet:
    return queryset.filter(custom_values__has_any_keys=keys)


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

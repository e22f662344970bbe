"""The custom fields and tags in the form of an organisation or a person."""

from django import forms
from wagtail.admin.forms.models import WagtailAdminModelForm
from wagtail.admin.panels import Panel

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
from cms.backoffice.fields import DatePickerField


def build_tags_field(label: str, choices: list[tuple[str, str]]) -> forms.Field:
    return forms.MultipleChoiceField(
        label=label, choices=choices, required=False, widget=forms.CheckboxSelectMultiple
    )


def build_form_field(field: CustomField) -> forms.Field:
    options = {"label": field.label, "required": False}
    match field.kind:
        case CustomField.Kind.TEXT:
            return forms.CharField(max_length=MAX_TEXT_LENGTH, **options)
        case CustomField.Kind.NUMBER:
            return forms.DecimalField(
                min_value=-MAX_NUMBER,
                max_value=MAX_NUMBER,
                decimal_places=DECIMAL_PLACES,
                localize=True,
                **options,
            )
        case CustomField.Kind.DATE:
            return DatePickerField(**options)
    return forms.ChoiceField(choices=[("", "Non renseigné"), *field.options], **options)


class CustomValuesForm(forms.Form):
    """The form for a record's tags and custom fields."""

    def __init__(self, data, record: CustomValuesModel):
        super().__init__(data, initial=dict(record.custom_values))
        self.record = record
        self.definitions = CustomFieldSet(type(record))
        if self.definitions.tags:
            self.fields["custom_tags"] = build_tags_field(TAGS_LABEL, self.definitions.tag_choices)
            self.initial["custom_tags"] = [
                tag.key for tag in self.definitions.tags if tag.key in record.custom_values
            ]
        for field in self.definitions.fields:
            self.fields[field.key] = build_form_field(field)
            if field.kind == CustomField.Kind.DATE:
                self.initial[field.key] = field.to_python(self.initial.get(field.key))

    def get_values(self) -> dict[str, str]:
        """Return the record's new `custom_values`."""
        changes = dict(self.cleaned_data)
        tag_changes = self.definitions.get_tag_changes(changes.pop("custom_tags", ()))
        return update_values(self.record.custom_values, changes | tag_changes)


class CustomFieldsModelForm(WagtailAdminModelForm):
    """The base form of a record whose panels include `CustomFieldsPanel`.

    The custom fields are in a nested form, because Wagtail appends to the page every field that no panel
    declared at startup.
    """

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.custom_form = CustomValuesForm(self.data if self.is_bound else None, self.instance)
        self.subforms = [self.custom_form]

    @property
    def media(self):
        return super().media + self.custom_form.media

    def clean(self):
        data = super().clean()
        if self.custom_form.is_valid():
            self.instance.custom_values = self.custom_form.get_values()
        else:
            self.add_error(None, "Corrigez les champs personnalisés.")
        return data


class CustomFieldsPanel(Panel):
    """The panel of a record's tags and custom fields. It is hidden if the network has none."""

    def __init__(self, heading="Champs personnalisés", **kwargs):
        super().__init__(heading=heading, **kwargs)

    class BoundPanel(Panel.BoundPanel):
        template_name = "association/custom_fields/backoffice/panel.html"

        def is_shown(self):
            return bool(self.form.custom_form.fields)

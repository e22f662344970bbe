"""The entry form shared by directory contacts and staff, and the form that accepts or refuses changes."""

from collections.abc import Sequence
from itertools import groupby

from django import forms
from django.core.exceptions import ValidationError
from django.db import models

from care.entries.services import changes
from care.entries.values import get_entry_values, serialize_value
from care.models import Entry
from cms.backoffice.fields import DateField
from cms.backoffice.filters import RelatedRecordsField
from cms.core.cleaners import normalize_line, normalize_multiline
from cms.core.fields import CleanedField

CONTACT_FIELDS = ("phone", "email", "professional_phone", "professional_email")
SUSPENSION_FIELDS = ("Suspension", Entry.SUSPENSION_FIELDS)


def native_date_field(label: str, **options) -> DateField:
    """Return a date field with the browser's date picker, for both the site and the back office."""
    return DateField(label=label, widget=forms.DateInput({"type": "date"}, "%Y-%m-%d"), **options)


class EntryForm(forms.Form):
    """The base form of an entry, prefilled with the values it will have once pending changes are accepted.

    Args:
        entry: The entry to edit, or None to create one.
        staff: Whether the user is staff. Their input counts as checked, and only they get the STAFF_FIELDS
            fields.

    Attributes:
        model: The directory's subclass of Entry.
        parts: The fieldsets, as (legend, field names) pairs.
        folded_parts: The legends of the fieldsets that are seldom needed. They come last, collapsed.
    """

    model: type[Entry]
    parts: Sequence[tuple[str, Sequence[str]]] = ()
    folded_parts: Sequence[str] = ()

    def __init__(self, *args, entry, user, staff, **kwargs):
        super().__init__(*args, **kwargs)
        self.entry = entry
        self.user = user
        self.staff = staff
        self.requested_values = (
            changes.get_requested_values(entry) if entry else get_entry_values(self.model())
        )
        shared = {
            name: value
            for name, value in self.requested_values.items()
            if staff or name not in self.model.STAFF_FIELDS
        }
        self.initial = dict(shared)
        for name in shared:
            if any(name in names for _, names in self.parts):
                self.fields[name] = self._field(self.model._meta.get_field(name))

    @staticmethod
    def _field(model_field: models.Field) -> forms.Field:
        if isinstance(model_field, models.DateField):
            return native_date_field(
                model_field.formfield().label, required=False, help_text=model_field.help_text
            )
        if isinstance(model_field, models.URLField):
            return model_field.formfield(assume_scheme="https")
        if model_field.many_to_many:
            return model_field.formfield(form_class=RelatedRecordsField, widget=forms.CheckboxSelectMultiple)
        if isinstance(model_field, models.IntegerField) and not model_field.choices:
            return model_field.formfield(validators=model_field.validators)
        return model_field.formfield(
            **{"widget": forms.Textarea({"rows": 3})} if isinstance(model_field, models.TextField) else {}
        )

    def fieldsets(self) -> list[tuple[str, list[forms.BoundField]]]:
        """Return the non-empty fieldsets, as (legend, bound fields) pairs."""
        fieldsets = [
            (legend, [self[name] for name in names if name in self.fields]) for legend, names in self.parts
        ]
        fieldsets.sort(key=lambda fieldset: fieldset[0] in self.folded_parts)
        return [(legend, fields) for legend, fields in fieldsets if fields]

    def clean(self):
        data = super().clean()
        for name in [name for name in self.requested_values if isinstance(data.get(name), str)]:
            model_field = self.model._meta.get_field(name)
            normalize = normalize_multiline if isinstance(model_field, models.TextField) else normalize_line
            data[name] = (
                self.requested_values[name]
                if normalize(self.requested_values[name]) == normalize(data[name])
                else normalize(data[name])
            )
            if isinstance(model_field, CleanedField):
                try:
                    data[name] = model_field.clean(data[name], None)
                except ValidationError as error:
                    self.add_error(name, error)
        self._check_suspension(data)
        if not self.errors:
            self._check_completeness(self.requested_values | self.values())
        # The form is long, so the first invalid field gets the focus.
        for field in [field for _, fields in self.fieldsets() for field in fields if field.errors][:1]:
            field.field.widget.attrs["autofocus"] = not field.use_fieldset
        return data

    def _check_suspension(self, data):
        begins = data.get("suspended_from")
        ends = data.get("suspended_until")
        if begins and not data.get("suspension_reason"):
            self.add_error("suspension_reason", "Indiquez le motif. Il sera affiché sur le site.")
        if ends and not (begins and begins < ends):
            self.add_error(
                "suspended_until", "La date de reprise doit être postérieure au début de la suspension."
            )

    def _check_completeness(self, values: dict[str, object]) -> None:
        """Add a form error for each problem that would prevent submitting the entry to the authority.

        Problems that a public entry already had are ignored, so that a phone number can still be corrected.
        Staff may save an incomplete draft. A contact may not, because staff only review a draft once its
        opening is requested.
        """
        is_public = self.entry is not None and self.entry.validated_on is not None
        if self.staff and not is_public:
            return
        existing_problems = self.model.get_submission_errors(self.requested_values) if is_public else {}
        for name, message in self.model.get_submission_errors(values).items():
            if existing_problems.get(name) != message:
                self.add_error(name if name in self.fields else None, message)

    def values(self) -> dict[str, object]:
        """Return the submitted values by field name, serialized as in entries/values.py."""
        return {
            name: serialize_value(value)
            for name, value in self.cleaned_data.items()
            if name in self.requested_values
        }

    def save(self) -> Entry:
        """Create the entry or propose its changes, and return it.

        Raises:
            BusinessRuleError: See create_entry() and propose() in services/changes.py.
        """
        values = self.values()
        author = {"checked": self.staff, "user": self.user}
        if self.entry is None:
            return changes.create_entry(model=self.model, values=values, **author)
        # Only the edited fields are sent, because a colleague may be changing other fields at the same time.
        edited = {name: value for name, value in values.items() if value != self.requested_values[name]}
        return changes.propose(entry=self.entry, values=edited, **author)


class ChangeReviewForm(forms.Form):
    """A form to review changes: a line with a reason is refused, and the others are accepted."""

    def __init__(self, *args, lines, **kwargs):
        super().__init__(*args, **kwargs)
        self.lines = lines
        for line in lines:
            self.fields[f"line_{line.pk}"] = forms.CharField(
                label="Motif du refus", max_length=300, required=False
            )

    def by_entry(self):
        """Group the lines by entry, as [(entry, [(line, bound field for its refusal reason)])]."""
        groups = []
        for entry, lines in groupby(self.lines, lambda line: line.entry):
            rows = [(line, self[f"line_{line.pk}"]) for line in lines]
            groups.append((entry, rows))
        return groups

    def other_fields(self):
        return [field for field in self.visible_fields() if not field.name.startswith("line_")]

    def refusal_reasons_by_change_id(self) -> dict[int, str]:
        """Return the refusal reasons by Change id. The lines of a suspension are refused together."""
        reasons = {line.pk: normalize_line(self.cleaned_data[f"line_{line.pk}"]) for line in self.lines}
        suspension_lines = [line for line in self.lines if line.field in Entry.SUSPENSION_FIELDS]
        refused = {line.entry_id: reasons[line.pk] for line in suspension_lines if reasons[line.pk]}
        reasons |= {line.pk: reasons[line.pk] or refused.get(line.entry_id) for line in suspension_lines}
        return {line_id: reason for line_id, reason in reasons.items() if reason}

"""Validation of free-text fields, which are rejected when they seem to identify a patient."""

from django import forms
from django.core.exceptions import ValidationError

from observatory.uploads.rules.identifiers import find_patient_identifier


def validate_no_patient_data(text: str) -> None:
    """Raise ValidationError if a text seems to identify a patient."""
    if hint := find_patient_identifier(text):
        raise ValidationError(
            f"Ce texte semble contenir {hint}. Il n’a pas été enregistré. Reformulez-le sans information "
            "sur une personne.",
            code="patient",
        )


def make_patient_free_text_field(label: str, max_length: int, rows: int = 4, **options) -> forms.CharField:
    """Return a textarea form field that rejects text that seems to identify a patient."""
    widget = forms.Textarea({"rows": rows})
    return forms.CharField(
        label=label, max_length=max_length, widget=widget, validators=[validate_no_patient_data], **options
    )

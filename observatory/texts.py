"""Free texts of the observatory: refused when they seem to speak of a patient."""

from django import forms
from django.core.exceptions import ValidationError

from observatory.deposits.rules.identifiers import hint_of_a_patient


def without_patient(text):
    """Validator of a free text."""
    if hint := hint_of_a_patient(text):
        raise ValidationError(
            f"Ce texte semble contenir {hint}. Décrivez la difficulté sans parler d’une personne\u00a0: rien "
            "n’est enregistré.",
            code="patient",
        )


def text_field(label, max_length, rows=4, **options):
    widget = forms.Textarea({"rows": rows})
    return forms.CharField(
        label=label, max_length=max_length, widget=widget, validators=[without_patient], **options
    )

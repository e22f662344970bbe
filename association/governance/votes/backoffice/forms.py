"""Forms of the actions on a decision."""

from django import forms

from association.people.backoffice.fields import PersonField
from cms.backoffice.fields import DatePickerField


class ResolutionTextForm(forms.Form):
    text = forms.CharField(
        label="Texte mis aux voix",
        max_length=4000,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Ce texte est affiché en séance et repris dans le procès-verbal. Après la convocation, "
        "celui-ci cite aussi le texte initial.",
    )


class DecisionFollowUpForm(forms.Form):
    owner = PersonField("Responsable", required=False)
    due_on = DatePickerField("Échéance", required=False)

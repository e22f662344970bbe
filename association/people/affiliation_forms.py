"""The form that starts a post, for staff and in Mon espace, and the one that ends it in Mon espace."""

from datetime import date

from django import forms

from association.people.models import Affiliation
from cms.backoffice.fields import NativeDateField, NativeLastDayField
from cms.core.dated import today
from cms.core.french import UNKNOWN_DATE


class BeginAffiliationForm(forms.Form):
    function = forms.CharField(label="Fonction", max_length=120, required=False)
    service = forms.CharField(label="Service", max_length=120, required=False)
    practice_mode = forms.ChoiceField(
        label="Mode d’exercice",
        choices=[("", "Non précisé"), *Affiliation.PracticeMode.choices],
        required=False,
    )
    start_on = NativeDateField(
        "À partir du", required=False, help_text="Laissez vide si la date est inconnue."
    )

    def clean_start_on(self) -> date:
        return self.cleaned_data["start_on"] or UNKNOWN_DATE


class EndAffiliationForm(forms.Form):
    on = NativeLastDayField(
        "Jusqu’au",
        initial=today,
        help_text="Dernier jour inclus. Pour un effet immédiat, indiquez la date d’hier.",
    )

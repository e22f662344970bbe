"""The action that closes or suspends an organisation, without the right to edit the rest of its record."""

from typing import Any

from django import forms

from association.organisations.models import Organisation
from association.organisations.services.closures import set_closure_dates
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView


class ClosureForm(forms.Form):
    closed_on = DatePickerField("Fermé le", required=False)
    suspended_from = DatePickerField("Activité suspendue à partir du", required=False)
    suspended_until = DatePickerField(
        "Reprise de l’activité le", required=False, help_text="Laissez vide si la date n’est pas connue."
    )

    def clean(self) -> None:
        dates = {name: self.cleaned_data.get(name) for name in self.fields}
        Organisation(**dates).validate_constraints()


class ClosureView(TransitionView):
    slug = "fermeture"
    label = "Fermeture ou suspension"
    button_label = "Enregistrer"
    icon = "calendar"
    permission_required = "close"
    form_class = ClosureForm
    service = staticmethod(set_closure_dates)
    service_argument = "organisation"
    success_message = "les dates sont enregistrées."
    consequences = [
        "Les annuaires publics en tiennent compte aussitôt. L’adhésion ne change pas.",
        "Pour annuler une fermeture ou une suspension, effacez sa date.",
    ]

    def get_initial(self) -> dict[str, Any]:
        return {name: getattr(self.object, name) for name in ClosureForm.base_fields}

"""The forms that ask to join a group and that answer, and the fields that name a newcomer.

An address that is on file under another name is refused, so a lead can learn that it is known, but not whose
it is.
"""

from typing import Any

from django import forms

from association.groups.models import JoinRequest
from association.people.rules.names import TITLE_PATTERN
from cms.core.cleaners import INVALID_NAME_MESSAGE, is_invalid_name, normalize_line
from cms.site.pages.public_forms.visitor_forms import EmailAddressForm


class NameField(forms.CharField):
    """A first or last name without « Dr » or « Mme », which is safe to repeat in an e-mail."""

    def __init__(self, label: str, **options: Any) -> None:
        super().__init__(label=label, max_length=80, **options)

    def to_python(self, value: Any) -> str:
        name = normalize_line(super().to_python(value) or "")
        title = TITLE_PATTERN.match(name)
        return name[title.end() :] if title else name

    def validate(self, value: str) -> None:
        super().validate(value)
        if is_invalid_name(value):
            raise forms.ValidationError(INVALID_NAME_MESSAGE)


class JoinRequestForm(EmailAddressForm):
    first_name = NameField(
        "Prénom", required=False, widget=forms.TextInput(attrs={"autocomplete": "given-name"})
    )
    last_name = NameField("Nom", widget=forms.TextInput(attrs={"autocomplete": "family-name"}))
    introduction = forms.CharField(
        label="Présentez-vous",
        max_length=1000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="Votre profession et votre établissement. N’indiquez aucune donnée de santé.",
    )


class JoinDecisionForm(forms.Form):
    warning = (
        "L’adresse e-mail est vérifiée, mais pas l’identité. Si vous acceptez, cette personne recevra les "
        "convocations et pourra lire les documents du groupe."
    )

    decision = forms.ChoiceField(
        label="Réponse",
        choices=[(JoinRequest.State.ACCEPTED, "Accepter"), (JoinRequest.State.DECLINED, "Refuser")],
        widget=forms.RadioSelect,
    )
    reason = forms.CharField(
        label="Motif du refus",
        max_length=1000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="En cas de refus, il est envoyé à la personne.",
    )

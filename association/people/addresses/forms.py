"""The form of a change of e-mail address."""

from __future__ import annotations

from typing import Any

from django import forms

from association.involvements.events import EventKind
from association.life_events.forms import EventForm
from association.life_events.models import LifeEvent
from association.people.addresses.services import check_can_replace
from cms.core.cleaners import canonical_email
from cms.core.errors import BusinessRuleError

CHECK_IDENTITY_ADVICE = (
    "Assurez-vous que la demande vient bien de la personne : cette adresse permettra d’agir en son nom."
)


class AddressForm(EventForm):
    former = forms.ChoiceField(label="Adresse perdue ou erronée", required=False, widget=forms.RadioSelect)
    address = forms.EmailField(label="Nouvelle adresse", max_length=254, help_text=CHECK_IDENTITY_ADVICE)

    field_order = ["former", "address", "on"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        person = self.record
        addresses = [email.address for email in person.emails.all()]
        if person.user:
            addresses.append(person.user.email)
        # An event that is being corrected has already removed its former address.
        addresses.append(self.initial.get("former") or "")
        choices = [(address, address) for address in dict.fromkeys(addresses) if address]
        former: Any = self.fields["former"]
        former.choices = [*choices, ("", "Aucune : elle garde ses autres adresses")]
        former.initial = person.preferred_email or ""

    def clean_address(self) -> str:
        return canonical_email(self.cleaned_data["address"])

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        user: Any = self.user
        if "former" in data and "address" in data:
            try:
                check_can_replace(
                    person=self.record, former=data["former"], address=data["address"], user=user
                )
            except BusinessRuleError as error:
                self.add_error("address", str(error))
        return data

    def build_event(self) -> LifeEvent:
        data = self.cleaned_data
        details = {"former": data["former"], "address": data["address"]}
        return LifeEvent(kind=EventKind.EMAIL, person=self.record, on=data["on"], details=details)

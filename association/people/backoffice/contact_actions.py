"""Back-office actions on a person's e-mail addresses, calendar feed and confirmation of details."""

from __future__ import annotations

from django import forms

from association.people.addresses.doors import drop_address
from association.people.backoffice.actions import PersonActionView
from association.people.models import PersonEmail
from association.people.personal_calendar.services import revoke_calendar_links
from association.people.services import account_detaching, affiliations
from cms.backoffice.fields import DatePickerField
from cms.core.dated import today


class RemoveAddressForm(forms.Form):
    email = forms.ModelChoiceField(label="Adresse", queryset=PersonEmail.objects.none(), empty_label=None)
    is_compromised = forms.BooleanField(
        label="Quelqu’un d’autre a accès à cette boîte e-mail",
        required=False,
        help_text="Les liens déjà envoyés à la personne (convocations, inscriptions) sont désactivés et sa "
        "fiche publique est dépubliée. Si un recueil de données ou une fiche d’annuaire utilise "
        "aussi cette adresse, modifiez-les.",
    )

    def __init__(self, *args, choices, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["email"].queryset = choices


class ConfirmProfileForm(forms.Form):
    how = forms.ChoiceField(
        label="Mode de confirmation",
        choices=[("phone", "Au téléphone"), ("paper", "Par écrit")],
        widget=forms.RadioSelect,
    )
    on = DatePickerField("Date", initial=today)


class RemoveEmailView(PersonActionView):
    slug = "retirer-adresse"
    label = "Retirer une adresse e-mail"
    icon = "cross"
    is_destructive = True
    form_class = RemoveAddressForm
    success_message = "l’adresse est retirée."
    consequences = [
        "Le réseau n’écrira plus à cette adresse, et ses liens ne fonctionneront plus. Un dernier e-mail le "
        "signale.",
        "Ce dont la personne a encore besoin lui est renvoyé, s’il lui reste une adresse.",
        "Pour remplacer une adresse, même de connexion, choisissez plutôt « Signaler un changement ».",
    ]

    @classmethod
    def is_possible(cls, record):
        return super().is_possible(record) and len(record.emails.all()) > 0

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"choices": self.object.emails.all()}

    def perform(self, data):
        remove = account_detaching.remove_compromised_email if data["is_compromised"] else drop_address
        return remove(email=data["email"], user=self.request.user)


class RevokeCalendarView(PersonActionView):
    slug = "revoquer-agenda"
    label = "Révoquer l’adresse de son agenda"
    icon = "calendar"
    is_destructive = True
    service = staticmethod(revoke_calendar_links)
    service_argument = "person"
    success_message = "l’adresse de son agenda est révoquée."
    consequences = [
        "Les agendas abonnés à cette adresse ne sont plus mis à jour, et les liens « Mon agenda » déjà "
        "envoyés ne fonctionnent plus.",
        "Aucun e-mail n’est envoyé. La personne trouvera le nouveau lien dans Mon espace et dans sa "
        "prochaine invitation.",
    ]


class ConfirmProfileView(PersonActionView):
    slug = "confirmer"
    label = "Enregistrer une confirmation"
    icon = "check"
    form_class = ConfirmProfileForm
    success_message = "la confirmation est enregistrée."
    consequences = [
        (
            "La personne a confirmé ses coordonnées et ses postes. "
            "Une nouvelle confirmation sera demandée "
            "dans un an."
        )
    ]

    def perform(self, data):
        return affiliations.confirm_affiliations(person=self.object, user=self.request.user, **data)

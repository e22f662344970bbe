"""« Renvoyer », for any row of « En cours » whose involvement has a `Resend`."""

from __future__ import annotations

from functools import cached_property
from html import unescape
from typing import Any

from django import forms
from django.db.models import Model
from django.utils.html import conditional_escape, strip_tags

from association.involvements.resending import ROW_PARAMETER, Resend, find_resend, get_row_key, send_again
from association.involvements.story import Story
from cms.backoffice.transitions import TransitionView
from cms.core.errors import get_refusal


class ResendForm(forms.Form):
    row = forms.ChoiceField(label="E-mail à renvoyer", widget=forms.RadioSelect)


class ResendView(TransitionView):
    label = "Renvoyer un e-mail"
    button_label = "Renvoyer"
    icon = "mail"
    permission_required = "view"
    form_class = ResendForm
    success_message = "l’e-mail est renvoyé."

    @cached_property
    def offers(self) -> dict[str, tuple[Resend, Model, str]]:
        """What the user may send the person again, with its row and its label, by key."""
        story = Story(self.object, self.request.user)
        offers = {}
        for involvement in story.involvements.values():
            resend = find_resend(involvement)
            if resend is None or not resend.is_allowed(self.request.user):
                continue
            for row in story.get_current_rows(involvement):
                if not get_refusal(resend.check, row, self.object):
                    markup = conditional_escape(involvement.describe(row, story.reading).text)
                    offers[get_row_key(involvement, row)] = (resend, row, unescape(strip_tags(markup)))
        return offers

    def get_form(self, form_class: Any = None) -> Any:
        form = super().get_form(form_class)
        field: Any = form.fields["row"]
        field.choices = [(key, label) for key, (_, _, label) in self.offers.items()]
        field.initial = self.request.GET.get(ROW_PARAMETER)
        return form

    def get_consequences(self) -> list[str]:
        address = self.object.preferred_email
        if not self.offers:
            return ["Cette personne n’attend aucun e-mail que vous puissiez lui renvoyer."]
        if not address:
            return ["Cette personne n’a pas d’adresse e-mail : ajoutez-en une sur sa fiche."]
        return [
            f"Le réseau écrit à {address}. Les liens déjà envoyés à cette adresse restent valables.",
            "Si elle est perdue ou erronée, remplacez-la plutôt avec « Signaler un changement ».",
        ]

    def perform(self, data: dict[str, Any]) -> Model:
        resend, row, _ = self.offers[data["row"]]
        send_again(resend=resend, row=row, person=self.object, user=self.request.user)
        return self.object

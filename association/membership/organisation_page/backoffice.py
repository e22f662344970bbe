"""The back-office action that sends a member the link to its page."""

from __future__ import annotations

from typing import Any

from django import forms
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.membership.models import Membership
from association.membership.organisation_page import services
from association.organisations.models import Organisation
from association.people.organisation_links import OrganisationLink
from cms.backoffice.transitions import ActionView


class SendPageLinkView(ActionView):
    """Send the link of a member's page to some of its representatives and contacts."""

    model = Membership
    label = "Envoyer le lien de sa page"
    button_label = "Envoyer le lien"
    icon = "mail"
    permission_required = "change"
    success_message = "l’envoi du lien est enregistré."
    consequences = [
        "Chacun reçoit son lien personnel, valable un an, qui s’ouvre sans compte.",
        "Les représentants et les correspondants voient toute la page. Un contact de facturation voit les "
        "factures, un contact de formation les formations suivies.",
    ]

    @cached_property
    def organisation(self) -> Organisation:
        return get_object_or_404(OrganisationLink.get_queryset(), pk=self.kwargs["pk"])

    def get_page_subtitle(self) -> str:
        return str(self.organisation)

    def get_back_url(self) -> str:
        return self.organisation.get_backoffice_url()

    def get_form(self, form_class: Any = None) -> forms.BaseForm:
        form = super().get_form(form_class)
        readers = services.get_readers(self.organisation)
        choices = [
            (address, ", ".join(filter(None, [recipient.name, role.lower(), address])))
            for address, (recipient, role) in readers.items()
        ]
        form.fields["addresses"] = forms.MultipleChoiceField(
            label="Destinataires",
            choices=choices,
            widget=forms.CheckboxSelectMultiple,
            help_text=""
            if choices
            else "Ajoutez d’abord un représentant ou un contact avec une adresse e-mail.",
            error_messages={"required": "Cochez au moins un destinataire."},
        )
        return form

    def perform(self, data: dict[str, Any]) -> None:
        services.send_page_links(
            organisation=self.organisation, addresses=data["addresses"], user=self.request.user
        )

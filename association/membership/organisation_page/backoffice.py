"""The back-office actions that send a member the link to its page."""

from __future__ import annotations

from typing import Any

from django import forms
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.membership.models import Due, Membership
from association.membership.organisation_page import services
from association.organisations.models import Organisation
from association.people.organisation_links import OrganisationLink
from cms.backoffice.transitions import ActionView
from cms.core.french import format_count


class AskOrderNumbersView(ActionView):
    """Ask the members that may need one for the order number of a year's dues."""

    model = Due
    label = "Demander les n° d’engagement"
    button_label = "Envoyer la demande"
    icon = "mail"
    permission_required = "manage"

    @cached_property
    def members(self) -> list[Organisation]:
        return services.get_members_without_order_number(self.kwargs["year"])

    def get_page_subtitle(self) -> str:
        return f"Cotisation {self.kwargs['year']}"

    def get_consequences(self) -> list[str]:
        if not self.members:
            return ["Aucun adhérent n’est à interroger."]
        return [
            "Sont proposés les établissements publics et ceux qui exigent un n° d’engagement, s’ils ne l’ont "
            "pas encore donné.",
            "Chacun reçoit un lien, sans compte, pour donner son n° d’engagement et son code service.",
            "Un appel déjà émis reçoit ces références tant qu’il n’est pas déposé sur Chorus Pro.",
        ]

    def get_form(self, form_class: Any = None) -> forms.BaseForm:
        form = super().get_form(form_class)
        recipients = services.get_order_recipients(self.members)
        choices = []
        for member in self.members:
            addresses = ", ".join(recipient.address for recipient in recipients[member.pk])
            choices.append((member.pk, f"{member} : {addresses or 'aucune adresse e-mail'}"))
        form.fields["members"] = forms.TypedMultipleChoiceField(
            label="Adhérents à interroger",
            choices=choices,
            coerce=int,
            initial=[key for key, rows in recipients.items() if rows],
            widget=forms.CheckboxSelectMultiple,
            error_messages={
                "required": "Cochez au moins un adhérent.",
                "invalid_choice": "Un adhérent vient de répondre : relisez la liste, puis confirmez.",
            },
        )
        return form

    def perform(self, data: dict[str, Any]) -> None:
        members = [member for member in self.members if member.pk in data["members"]]
        count = services.ask_order_numbers(
            year=self.kwargs["year"], organisations=members, user=self.request.user
        )
        self.success_message = f"{format_count(count, 'adhérent interrogé')}."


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

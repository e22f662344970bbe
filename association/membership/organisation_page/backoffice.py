"""The back-office action that sends a member the link to its page."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from django import forms
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.utils import get_valid_next_url_from_request

from association.finance.models import Invoice
from association.membership.models import Due, Membership
from association.membership.organisation_page import services
from association.organisations.models import Organisation
from association.people.organisation_links import OrganisationLink
from cms.backoffice.link_permissions import can_open_url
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
        return get_valid_next_url_from_request(self.request) or self.organisation.get_backoffice_url()

    def get_consequences(self) -> list[str]:
        sentences = super().get_consequences()
        call = services.get_call_to_correct(self.organisation)
        if call and call.rejected_on:
            sentences.append(
                f"À ceux qui voient les factures, l’e-mail annonce le rejet de l’appel {call.number} "
                f"(« {call.rejection_reason} ») et demande les bonnes références."
            )
        elif call:
            sentences.append(
                "À ceux qui voient les factures, l’e-mail demande le n° d’engagement de l’appel "
                f"{call.number}."
            )
        return sentences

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


def get_references_request_urls(invoices: Iterable[Invoice]) -> dict[int, str]:
    """Return, by primary key of the calls that lack references, the screen that asks the member for them."""
    lacking = services.get_invoices_lacking_references(list(invoices))
    dues = Due.objects.filter(invoice__in=lacking, invoice__organisation__in=OrganisationLink.get_queryset())
    query = {"next": reverse("invoice:chorus")}
    urls = {
        invoice: reverse("membership:page_link", args=[organisation], query=query)
        for invoice, organisation in dues.values_list("invoice", "invoice__organisation")
    }
    return {invoice: url for invoice, url in urls.items() if can_open_url(url)}

"""The billing details of organisations, which the accountant edits without access to the address book."""

import re
from typing import Any

from django import forms
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.utils import get_valid_next_url_from_request

from association.finance.customer_accounts import Account
from association.finance.services import chorus_pro
from association.finance.services.invoices import check_seller
from association.finance.services.sending import check_payment_instructions
from association.organisations.forms import OrderYearMixin
from association.organisations.models import Organisation
from cms.backoffice.link_permissions import link_if_allowed
from cms.backoffice.transitions import ActionView
from cms.core.errors import get_refusal
from cms.core.french import euros


def link_to_billing_details(
    organisation: Organisation, label: str, back_url: str, dues_year: int | None = None
) -> str:
    """Return a link to an organisation's billing details, or its label if the user may not edit them."""
    query = {"next": back_url}
    if dues_year:
        query["annee"] = str(dues_year)
    return link_if_allowed(reverse("invoice:customer", args=[organisation.pk], query=query), label)


def describe_missing_details(organisation: Organisation, dues_year: int | None = None) -> str:
    """Return what to complete before invoicing an organisation, such as « secteur, n° SIRET », or ""."""
    return ", ".join(chorus_pro.get_missing_details(organisation, dues_year))


def get_billing_warnings(organisation: Organisation, dues_year: int | None = None) -> list[str]:
    """Return the sentence that a preview shows if Chorus Pro could reject an organisation's invoice."""
    missing = describe_missing_details(organisation, dues_year)
    if not missing:
        return []
    return [f"À compléter pour Chorus Pro, où les clients publics exigent le dépôt : {missing}."]


def describe_credit(account: Account) -> list[str]:
    """Return the sentence that the preview of an invoice shows if its customer has a credit."""
    if not account.credit:
        return []
    sentence = f"Ce client a un trop-perçu de {euros(account.credit)}, à affecter ou à rembourser."
    return [link_if_allowed(reverse("payment:index", query={"credit": "yes"}), sentence)]


def get_seller_warnings() -> list[str]:
    """Return what the network must enter before it can invoice, as links to the settings concerned."""
    guards = {
        check_payment_instructions: ["finance", "financesettings"],
        check_seller: ["pages", "networksettings"],
    }
    warnings = []
    for guard, args in guards.items():
        if refusal := get_refusal(guard):
            settings_url = reverse("wagtailsettings:edit", args=args)
            warnings.append(link_if_allowed(settings_url, refusal))
    return warnings


class BillingDetailsForm(OrderYearMixin):
    billing_email = forms.EmailField(
        label="E-mail de facturation",
        required=False,
        max_length=254,
        help_text="Reçoit les appels de cotisation, les factures et les relances. À défaut, le représentant.",
    )

    class Meta:
        model = Organisation
        fields = (
            "billing_email",
            "sector",
            "siret",
            "service_code",
            "requires_service_code",
            "order_number",
            "order_year",
            "requires_order_number",
        )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.initial["billing_email"] = self.instance.billing_email


class CustomerActionView(ActionView):
    permission_required = "audit"
    button_label = "Enregistrer"

    def get_back_url(self):
        return get_valid_next_url_from_request(self.request) or reverse("invoice:chorus")


class BillingDetailsView(CustomerActionView):
    label = "Coordonnées de facturation"
    icon = "edit"
    form_class = BillingDetailsForm
    success_message = "les coordonnées de facturation sont enregistrées."
    consequences = [
        "Elles valent pour les prochaines factures et les relances.",
        "Les documents à déposer sur Chorus Pro reçoivent les références qui leur manquent, sauf ceux d’un "
        "exercice clôturé.",
    ]
    edits_record = True

    @cached_property
    def organisation(self) -> Organisation:
        return get_object_or_404(Organisation, pk=self.kwargs["pk"])

    def get_page_subtitle(self):
        return str(self.organisation)

    def get_form_kwargs(self):
        year = self.request.GET.get("annee", "")
        dues_year = int(year) if re.fullmatch("[0-9]{4}", year) else None
        return super().get_form_kwargs() | {"instance": self.organisation, "dues_year": dues_year}

    def perform(self, data):
        chorus_pro.update_customer(organisation=self.organisation, values=data, user=self.request.user)


class SectorsView(CustomerActionView):
    label = "Préciser les secteurs"
    icon = "edit"
    success_message = "les secteurs sont enregistrés."
    consequences = [
        "Les factures impayées des clients publics rejoindront la liste à déposer sur Chorus Pro."
    ]
    edits_record = True

    @cached_property
    def organisations(self) -> dict[str, Organisation]:
        return {f"sector_{row.pk}": row for row in chorus_pro.get_customers_of_unknown_sector()}

    def get_page_subtitle(self):
        return "" if self.organisations else "Le secteur de tous les clients est connu."

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        for name, organisation in self.organisations.items():
            form.fields[name] = forms.ChoiceField(
                label=", ".join(filter(None, (str(organisation), organisation.town))),
                choices=Organisation.Sector,
                initial=organisation.sector,
                required=False,
            )
        return form

    def perform(self, data):
        for name, sector in data.items():
            if sector and sector != Organisation.Sector.UNKNOWN:
                chorus_pro.update_customer(
                    organisation=self.organisations[name], values={"sector": sector}, user=self.request.user
                )

"""The fields with which a screen that invoices asks, in place, for the network's missing details."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django import forms
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils.html import format_html

from association.finance.models import FinanceSettings
from association.finance.rules import VAT_LEGAL_NOTICES, VatRegime
from association.finance.seller import get_network
from cms.backoffice.link_permissions import can_open_url, get_current_user
from cms.core.french import format_list
from cms.site.pages.models import NetworkSettings

if TYPE_CHECKING:
    from association.people.models import User


def describe_vat_notice(settings: FinanceSettings, *, is_training: bool) -> str:
    """Return, as HTML, what the invoices of a course or an event will say of VAT, and how to change it."""
    regime = settings.get_vat_regime(is_training)
    sentence = f"Les factures porteront la mention « {VAT_LEGAL_NOTICES[regime].rstrip('.')} »."
    if regime == VatRegime.FULL:
        sentence = f"Les factures porteront une TVA de {VatRegime.FULL.label}, comprise dans les prix."
    url = reverse("wagtailsettings:edit", args=["finance", "financesettings", settings.pk or 1])
    user = get_current_user()
    if not (user and user.has_perm("finance.change_financesettings") and can_open_url(url)):
        return format_html("{} L’administration du réseau peut changer ce régime de TVA.", sentence)
    return format_html(
        '{} <a href="{}" target="_blank" rel="noopener">Changer le régime de TVA (nouvel onglet)</a>',
        sentence,
        url,
    )


class SellerDetailsForm(forms.Form):
    """A base form that has a field for each missing detail that the user may set. See `complete_seller()`.

    Args:
        will_invoice: False makes these fields optional, for a submission that issues nothing.
    """

    def __init__(self, *args: Any, user: User, will_invoice: bool = True, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.will_invoice = will_invoice
        self.settings = FinanceSettings.current()
        self.network = get_network(self.settings)
        self.seller_field_names: list[str] = []
        #: The French names of the missing details that the user may not set.
        self.forbidden_details: list[str] = []
        self.add_identity_fields(user)
        self.add_finance_fields(user)

    def add_seller_field(self, name: str, label: str, *, required: bool, **options: Any) -> None:
        self.fields[name] = forms.CharField(label=label, required=required and self.will_invoice, **options)
        self.seller_field_names.append(name)

    def add_identity_fields(self, user: User) -> None:
        if self.network.address.strip():
            return
        if not user.has_perm("pages.change_networksettings"):
            self.forbidden_details.append("son adresse")
            return
        if self.network.name == NetworkSettings().name:
            self.add_seller_field("name", "Nom du réseau", required=True, max_length=120)
        widget = forms.Textarea(attrs={"rows": 2})
        self.add_seller_field("address", "Adresse postale", required=True, widget=widget)

    def add_finance_fields(self, user: User) -> None:
        if not user.has_perm("finance.change_financesettings"):
            if not self.network.siren:
                self.forbidden_details.append("son SIRET")
            if not self.settings.payment_instructions:
                self.forbidden_details.append("son IBAN")
            return
        if not self.settings.siret:
            self.add_seller_field(
                "siret",
                "SIRET du réseau",
                required=not self.network.siren,
                help_text="14 chiffres. Sans lui, un hôpital public ne peut pas payer : Chorus Pro l’exige.",
            )
        if not self.settings.payment_instructions:
            self.add_seller_field("iban", "IBAN du réseau", required=False)
            self.add_seller_field(
                "how_to_pay",
                "Autre moyen de paiement",
                required=False,
                help_text="Facultatif si l’IBAN est saisi. Par exemple, l’ordre et l’adresse pour un chèque.",
            )

    @property
    def seller_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.seller_field_names]

    @property
    def seller_refusal(self) -> str:
        """The sentence that names the missing details that only a colleague may set, or ""."""
        if not self.forbidden_details:
            return ""
        return (
            f"Pour facturer, il manque au réseau {format_list(self.forbidden_details)}. Demandez à "
            "l’administration du réseau d’ouvrir cette page : elle pourra y compléter ce qui manque."
        )

    def clean_setting(self, name: str) -> str:
        value = self.cleaned_data[name]
        return FinanceSettings._meta.get_field(name).clean(value, None) if value else ""  # type: ignore[union-attr]

    def clean_siret(self) -> str:
        siret = self.clean_setting("siret")
        if siret and not siret.startswith(self.network.siren or ""):
            raise ValidationError(f"Ce SIRET ne commence pas par le SIREN du réseau, {self.network.siren}.")
        return siret

    def clean_iban(self) -> str:
        return self.clean_setting("iban")

    def clean_how_to_pay(self) -> str:
        how_to_pay = self.cleaned_data["how_to_pay"]
        has_no_iban = self.cleaned_data.get("iban") == ""
        if self.will_invoice and has_no_iban and not how_to_pay:
            self.add_error("iban", "Indiquez comment payer : un IBAN, ou un autre moyen de paiement.")
        return how_to_pay

"""What « Mon organisation » and the page of a personal link share: invoices, order number, participation."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django import forms
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.functional import cached_property

from association.finance.customer_accounts import Account
from association.finance.links import InvoiceLink
from association.finance.models import FinanceSettings, Invoice
from association.finance.rules import MAX_ORDER_NUMBER_LENGTH
from association.finance.services.chorus_pro import get_corrected_since_rejection
from association.membership.confirmations.confirmed_parts import get_participation
from association.membership.organisation_page import services
from association.organisations.models import Organisation
from cms.core.cleaners import normalize_line
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module, is_enabled

if TYPE_CHECKING:
    from django.views.generic import TemplateView as ViewBase
else:
    ViewBase = object

MAX_SETTLED_INVOICES_SHOWN = 30


class OrderNumberForm(forms.Form):
    year = forms.TypedChoiceField(
        coerce=int,
        widget=forms.HiddenInput,
        error_messages={"invalid_choice": "Cette cotisation n’attend pas de n° d’engagement."},
    )
    order_number = forms.CharField(
        label="N° d’engagement ou de commande",
        max_length=MAX_ORDER_NUMBER_LENGTH,
        required=False,
        help_text="Il ne sera repris sur aucune autre facture.",
    )
    service_code = forms.CharField(
        label="Code service Chorus Pro",
        max_length=100,
        required=False,
        help_text="Si votre établissement en exige un. Il est repris sur vos prochaines factures.",
    )

    def __init__(self, *args: Any, organisation: Organisation, asked_year: str = "", **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        years = services.get_order_years(organisation)
        self.fields["year"].choices = [(year, str(year)) for year in years]  # type: ignore[attr-defined]
        year = next((year for year in years if str(year) == asked_year), years[0])
        self.year_shown = year
        self.is_asked_year_over = asked_year.isdecimal() and asked_year < str(year)
        #: Each year has its own form, so that a number is never carried to another by changing a field.
        self.other_years = [other for other in years if other != year]
        call = services.get_call(organisation, year)
        # Staff may have corrected the call since the organisation gave its references.
        self.initial = {
            "year": year,
            "order_number": getattr(call, "order_number", "") or organisation.get_order_number(year),
            "service_code": getattr(call, "service_code", "") or organisation.service_code,
        }

    def clean_order_number(self) -> str:
        return normalize_line(self.cleaned_data["order_number"])

    def clean_service_code(self) -> str:
        return normalize_line(self.cleaned_data["service_code"])


class OverviewMixin(ViewBase):
    """Give a page about an organisation its invoices and participation, and take its order number."""

    #: The Organisation, and the Access of the reader. A view may give either as a property.
    organisation: Any
    access: Any

    @cached_property
    def shows_invoices(self) -> bool:
        return self.access.sees_invoices and is_enabled(Module.BILLING)

    @cached_property
    def takes_order_number(self) -> bool:
        return self.shows_invoices and self.organisation.memberships.open().exists()

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context: dict[str, Any] = {"access": self.access, "account": None, "participation": None}
        if self.shows_invoices:
            context["account"] = self.get_account()
        if self.access.sees_training:
            training_only = not self.access.keeps_record
            context["participation"] = get_participation(self.organisation, training_only)
        context["order_form"] = self.get_order_form() if self.takes_order_number else None
        context["expects_order_number"] = self.expects_order_number()
        return super().get_context_data(**context | kwargs)

    def get_account(self) -> dict[str, object]:
        """Return what is owed, and each invoice with the path of its own page."""
        account = Account.of_ledger().for_organisation(self.organisation)
        unpaid = account.unpaid
        others = account.invoices.exclude(pk__in=[invoice.pk for invoice in unpaid])[
            :MAX_SETTLED_INVOICES_SHOWN
        ]
        return {
            "owed": account.owed,
            "credit": account.credit,
            "unpaid": [(invoice, InvoiceLink(invoice).path) for invoice in unpaid],
            "corrected": get_corrected_since_rejection(unpaid),
            "others": [(invoice, InvoiceLink(invoice).path) for invoice in others],
            "how_to_pay": FinanceSettings.current().payment_instructions,
        }

    def expects_order_number(self) -> bool:
        """Return whether the form of the order number is shown unfolded."""
        organisation = self.organisation
        is_public = organisation.sector == Organisation.Sector.PUBLIC
        is_asked = "order" in self.request.POST or "cotisation" in self.request.GET
        return is_public or organisation.requires_order_number or is_asked

    def get_order_form(self, data: Any = None) -> OrderNumberForm:
        asked_year = (data or {}).get("year") or self.request.GET.get("cotisation", "")
        return OrderNumberForm(data, organisation=self.organisation, asked_year=asked_year)

    def save_order_number(self) -> HttpResponse:
        """Save the form of the order number and redirect, or show the page again with its errors."""
        form = self.get_order_form(self.request.POST)
        if form.is_valid():
            try:
                call = services.give_order_number(organisation=self.organisation, **form.cleaned_data)
            except BusinessRuleError as error:
                form.add_error(None, str(error))
            else:
                self.report_order_number(call, form.cleaned_data)
                return redirect(f"{self.request.path}?cotisation={form.cleaned_data['year']}")
        return self.render_to_response(self.get_context_data(order_form=form))

    def report_order_number(self, call: Invoice | None, data: dict[str, Any]) -> None:
        if not data["order_number"]:
            messages.success(self.request, "Merci. Votre réponse est enregistrée.")
        elif call is None:
            text = f"Merci. Ces références figureront sur l’appel de cotisation {data['year']}."
            messages.success(self.request, text)
        elif call.is_imported:
            messages.success(self.request, "Merci. Ces références sont transmises au réseau.")
        elif (call.order_number, call.service_code) == (data["order_number"], data["service_code"]):
            messages.success(self.request, f"Merci. L’appel {call.number} porte désormais ces références.")
        else:
            messages.warning(
                self.request,
                f"Ces références sont enregistrées, mais l’appel {call.number} est déjà déposé ou "
                "comptabilisé : il ne change pas. Le réseau en est prévenu.",
            )

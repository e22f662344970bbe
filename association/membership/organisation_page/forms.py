"""The forms in which a member gives the references of its dues, or of one invoice."""

from typing import Any

from django import forms

from association.finance.models import Invoice
from association.finance.rules import MAX_ORDER_NUMBER_LENGTH
from association.membership.organisation_page import services
from association.organisations.models import Organisation
from cms.core.cleaners import normalize_line
from cms.forms.concurrent_edits import track_edits


class ReferencesForm(forms.Form):
    """An order number and a service code. Several contacts are asked at once, so their answers are merged."""

    order_number = forms.CharField(
        label="N° d’engagement ou de commande",
        max_length=MAX_ORDER_NUMBER_LENGTH,
        required=False,
        help_text="Il ne sera repris sur aucune autre facture.",
    )
    service_code = forms.CharField(label="Code service Chorus Pro", max_length=100, required=False)

    def clean_order_number(self) -> str:
        return normalize_line(self.cleaned_data["order_number"])

    def clean_service_code(self) -> str:
        return normalize_line(self.cleaned_data["service_code"])


class OrderNumberForm(ReferencesForm):
    """The references of the dues of one year, called or not."""

    year = forms.TypedChoiceField(
        coerce=int,
        widget=forms.HiddenInput,
        error_messages={"invalid_choice": "Cette cotisation n’attend pas de n° d’engagement."},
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
        self.call = call
        # Staff may have corrected the call since the organisation gave its references.
        self.initial = {
            "year": year,
            "order_number": getattr(call, "order_number", "") or organisation.get_order_number(year),
            "service_code": getattr(call, "service_code", "") or organisation.service_code,
        }
        track_edits(self)


class InvoiceReferencesForm(ReferencesForm):
    """The references of one issued invoice.

    Attributes:
        is_awaited: Whether the invoice cannot be deposited without an answer.
    """

    def __init__(self, data: Any = None, *, invoice: Invoice, is_awaited: bool = False) -> None:
        initial = {"order_number": invoice.order_number, "service_code": invoice.service_code}
        super().__init__(data, initial=initial, auto_id=f"id_%s_{invoice.pk}")
        self.invoice = invoice
        self.is_awaited = is_awaited
        track_edits(self)

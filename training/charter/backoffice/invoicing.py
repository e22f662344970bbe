"""The screens that invoice a funding line, and that tie a free invoice to one."""

from __future__ import annotations

from operator import itemgetter
from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import Model
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin import messages
from wagtail.admin.widgets.button import Button

from association.finance.backoffice.actions import seen_balance_field
from association.finance.backoffice.chorus_pro import SiretField
from association.finance.backoffice.customers import (
    describe_credit,
    get_billing_warnings,
    get_seller_warnings,
)
from association.finance.customer_accounts import Account
from association.finance.models import Invoice
from association.finance.querysets import WHOLE_LEDGER_PERMISSION
from association.finance.recipients import describe_invoice_recipients
from association.finance.rules import MAX_ORDER_NUMBER_LENGTH, Source, VatRegime
from association.finance.services.invoices import Customer
from association.finance.services.sending import NO_ADDRESS
from cms.backoffice import detail_buttons
from cms.backoffice.link_permissions import can_open_url
from cms.backoffice.transitions import ActionView
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import elide, euros
from training.charter.backoffice import payments
from training.charter.backoffice.row_actions import CharterRowActionView
from training.charter.ledger import SignedLine, get_signed_line, get_signed_lines
from training.charter.legal_routes import describe_legal_route
from training.charter.models import FundingInvoice, FundingLine
from training.charter.services import invoicing
from training.charter.services.content import get_charter_lines
from training.charter.services.legal import get_required_filings

if TYPE_CHECKING:
    from association.people.models import User


class InvoiceLineForm(forms.Form):
    customer_address = forms.CharField(
        label="Adresse postale", max_length=300, widget=forms.Textarea(attrs={"rows": 3})
    )
    email = forms.EmailField(
        label="Adresse e-mail",
        max_length=254,
        required=False,
        help_text="Elle reçoit la facture et les relances. Sans elle, envoyez le PDF vous-même.",
    )
    siret = SiretField(label="N° SIRET", required=False)
    order_number = forms.CharField(
        label="N° d’engagement ou de commande", max_length=MAX_ORDER_NUMBER_LENGTH, required=False
    )
    vat_regime = forms.ChoiceField(
        label="Régime de TVA",
        help_text="À 20 %, la TVA est comprise dans le montant signé.",
        choices=[choice for choice in VatRegime.choices if choice[0] != VatRegime.EXEMPT],
    )

    def __init__(self, *args: Any, customer: Customer, signed: SignedLine, **kwargs: Any) -> None:
        """Prefill the details of a customer, or leave them out if it is an organisation on file."""
        super().__init__(*args, **kwargs)
        for name in ("customer_address", "email", "siret"):
            if customer.organisation:
                del self.fields[name]
            else:
                self.initial[name] = getattr(customer, name)
        self.initial["vat_regime"] = invoicing.propose_vat_regime(signed.line)
        self.fields["amount"] = seen_balance_field(signed.left_to_invoice)


class InvoiceLineView(CharterRowActionView):
    rows = FundingLine.objects.select_related("charter__course", "funder")  # type: ignore[assignment]
    about = "funder"
    label = "Facturer ce financement"
    button_label = "Établir la facture"
    icon = "tag"
    form_class = InvoiceLineForm
    success_message = "la facture est établie."
    signed: SignedLine

    def user_has_permission(self, permission: str) -> bool:
        return self.request.user.has_perms(payments.INVOICE_PERMISSIONS)

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if self.user_has_permission(self.permission_required):
            try:
                self.signed = invoicing.check_can_invoice_line(self.row, get_signed_line(self.row))
            except BusinessRuleError as refusal:
                messages.warning(request, str(refusal))
                return redirect(self.get_back_url())
        return super().dispatch(request, *args, **kwargs)

    @cached_property
    def customer(self) -> Customer:
        return invoicing.propose_customer(self.signed.line.funder)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"customer": self.customer, "signed": self.signed}

    def get_consequences(self) -> list[str]:
        line = self.signed.line
        sentences = [
            *get_seller_warnings(),
            *self.get_warnings(),
            f"Une facture de {euros(self.signed.left_to_invoice)} TTC sera établie au nom "
            f"{elide('de', self.customer.customer_name)}, pour « {line.purpose} ». Ensuite, seul un avoir "
            "pourra la corriger.",
            "La fiche et le registre public suivront cette facture et ses paiements.",
        ]
        if self.signed.account and self.signed.account.amounts.to_refund:
            credit = euros(self.signed.account.amounts.to_refund)
            sentences.append(f"Les {credit} déjà payés par ce financeur y seront reportés.")
        else:
            account = Account.for_finance_staff(self.request.user).for_customer(self.customer)
            sentences += describe_credit(account)
        if self.customer.organisation:
            recipients = describe_invoice_recipients(self.customer)
            sentences.append(f"Elle sera envoyée à {recipients}." if recipients else NO_ADDRESS)
            sentences += get_billing_warnings(self.customer.organisation)
        return sentences

    def get_warnings(self) -> list[str]:
        """Return the reasons to think twice: the money may be invoiced, received, or not due."""
        line = self.signed.line
        charter = line.charter
        warnings = []
        if untied := invoicing.find_untied_invoices([line.funder], charter.year).get(line.funder):
            warnings.append(payments.describe_untied_invoices(untied, self.request.user))
        noted = self.signed.noted
        if noted and noted > self.signed.invoiced:
            warnings.append(
                f"Un montant reçu de {euros(noted)} est déjà saisi. Enregistrez ce paiement sur la "
                "facture : il ne comptera qu’une fois."
            )
        if payments.is_cancelled(charter.course):
            warnings.append("Toutes les dates sont annulées : vérifiez que cette somme reste due.")
        route = dict(get_required_filings(get_charter_lines(charter)))[line]
        if not self.row.filed_on and route.is_late(today(), line.filed_on):
            warnings.append(f"{describe_legal_route(line, route)}.")
        return warnings

    def get_detail_url(self, record: Any) -> str:
        return record.get_backoffice_url()

    def get_back_url(self) -> str:
        return reverse("course:inspect", args=[self.row.charter.course_id])

    def perform(self, data: dict[str, Any]) -> Invoice:
        return invoicing.invoice_line(line=self.row, user=self.request.user, **data)


class FreeInvoiceActionView(ActionView):
    """The base view for an action on a free invoice, by those who keep the accounts."""

    permission_required = "audit"
    icon = "link"

    def user_has_permission(self, permission: str) -> bool:
        return self.request.user.has_perm(WHOLE_LEDGER_PERMISSION)

    @cached_property
    def invoice(self) -> Invoice:
        return get_object_or_404(Invoice, pk=self.kwargs["pk"])

    def get_page_subtitle(self) -> str:
        return f"{self.invoice} · {self.invoice.customer_name} · {euros(self.invoice.total)}"

    def get_back_url(self) -> str:
        return self.invoice.get_backoffice_url()

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        invoice = {"url": self.get_back_url(), "label": str(self.invoice)}
        return [*self.breadcrumbs_items, invoice, *self.get_extra_breadcrumbs()]


class TieInvoiceView(FreeInvoiceActionView):
    label = "Rattacher à un financement"
    success_message = "la facture est rattachée au financement."
    consequences = [
        "Le financement et le registre public suivront cette facture et ses paiements.",
        "Si elle diffère du montant signé, le registre donnera les deux montants et retiendra le plus élevé.",
    ]

    @cached_property
    def lines(self) -> dict[str, SignedLine]:
        year = self.invoice.issued_on.year
        lines = get_signed_lines(charter__year__range=(year - 1, year + 1))
        return {
            reference: signed
            for reference, signed in lines.items()
            if not get_refusal(invoicing.check_takes_invoice, signed)
        }

    def get_form(self, form_class: type[forms.BaseForm] | None = None) -> forms.BaseForm:
        form = super().get_form(form_class)
        likely = []
        others = []
        for reference, signed in self.lines.items():
            choice = (reference, _describe_line(signed))
            if invoicing.is_made_out_to(self.invoice, signed.line.funder):
                likely.append(choice)
            else:
                others.append(choice)
        groups = [("De ce client", likely), ("D’autres financeurs", sorted(others, key=itemgetter(1)))]
        form.fields["line"] = forms.ChoiceField(
            label="Financement",
            choices=[("", "Choisissez"), *(group for group in groups if group[1])],
            initial=likely[0][0] if len(likely) == 1 else "",
            help_text="Seuls les financements d’un dossier signé sont proposés.",
        )
        return form

    def perform(self, data: dict[str, Any]) -> None:
        line = self.lines[data["line"]].line
        invoicing.tie_invoice(invoice=self.invoice, line=line, user=self.request.user)
        signed = get_signed_line(line)
        if signed and (gap := payments.describe_gap(signed)):
            messages.warning(self.request, gap)


def _describe_line(signed: SignedLine) -> str:
    line = signed.line
    parts = [str(line), f"{line.charter.course.title} ({line.charter.year})", f"{euros(line.amount)} signés"]
    if signed.invoiced:
        parts.append(f"{euros(signed.invoiced)} déjà facturés")
    if signed.is_withdrawn:
        parts.append("retiré")
    return " · ".join(parts)


class UntieInvoiceView(FreeInvoiceActionView):
    label = "Détacher du financement"
    success_message = "la facture est détachée du financement."
    consequences = ["Le financement et le registre public ne compteront plus cette facture ni ses paiements."]

    def perform(self, data: dict[str, Any]) -> None:
        invoicing.untie_invoice(invoice=self.invoice, user=self.request.user)


@detail_buttons.register
def get_funding_buttons(record: Model, user: User) -> list[Button]:
    """Return the buttons that lead from an invoice to its funding line."""
    if not isinstance(record, Invoice) or record.source == Source.DUES:
        return []
    ties = FundingInvoice.objects.filter(invoice=record.corrected_invoice_id or record.pk)
    course_id = ties.values_list("line__charter__course", flat=True).first()
    buttons = []
    if course_id and can_open_url(url := reverse("course:inspect", args=[course_id])):
        buttons.append(Button("Voir le financement", url=url, icon_name="clipboard-list", priority=20))
    if user.has_perm(WHOLE_LEDGER_PERMISSION) and not get_refusal(invoicing.check_is_free_invoice, record):
        label, name = (UntieInvoiceView.label, "untie") if course_id else (TieInvoiceView.label, "tie")
        url = reverse(f"fundingcharter:{name}", args=[record.pk])
        buttons.append(Button(label, url=url, icon_name="link", priority=21))
    return buttons

"""The screen that issues an invoice for something other than dues or a seat: a stand, a sponsor, a loan."""

import secrets
from datetime import timedelta
from hashlib import sha256

from django import forms
from django.core.cache import cache
from django.shortcuts import redirect
from wagtail.admin import messages

from association.finance.backoffice.actions import amount_field
from association.finance.backoffice.chorus_pro import SiretField
from association.finance.backoffice.customers import (
    describe_credit,
    get_billing_warnings,
    get_seller_warnings,
)
from association.finance.customer_accounts import Account
from association.finance.documents import get_amounts_data
from association.finance.models import MAX_AMOUNT, FinanceSettings, InvoiceLine
from association.finance.recipients import describe_invoice_recipients
from association.finance.rules import MAX_ORDER_NUMBER_LENGTH, Source, VatRegime, add_vat
from association.finance.services.invoices import Customer, check_can_invoice, issue_invoice
from association.finance.services.sending import NO_ADDRESS
from association.organisations.backoffice.organisations import OrganisationChooserViewSet
from association.organisations.models import Organisation
from association.organisations.rules.sectors import PUBLIC_SIREN_PREFIXES
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView
from cms.core.dated import today
from cms.core.french import ONE_CENT

LINE_COUNT = 4
PUBLIC_NOTICE = "Ce SIRET est celui d’un organisme public : la facture sera à déposer sur Chorus Pro."
#: The fields that describe a customer who has no record.
PLAIN_CUSTOMER_FIELDS = ("customer_name", "customer_address", "siret", "email")

#: How long a submission is remembered, so that it is not applied again.
SUBMISSION_SECONDS = 24 * 3600


class CustomerChooserViewSet(OrganisationChooserViewSet):
    """The chooser of organisations for those who invoice, who may not open the address book."""

    choose_permission = "finance.audit_invoice"
    register_widget = False


customer_chooser = CustomerChooserViewSet("customer_chooser")


class FreeInvoiceForm(forms.Form):
    """The form of a free invoice. Once valid, it has a `customer` and unsaved `lines`."""

    #: It tells a second submission of this form from a second, identical invoice.
    token = forms.CharField(widget=forms.HiddenInput, initial=secrets.token_urlsafe)
    organisation = forms.ModelChoiceField(
        Organisation.objects.all(), label="Client", required=False, widget=customer_chooser.widget_class
    )
    customer_name = forms.CharField(label="Nom", max_length=200, required=False)
    customer_address = forms.CharField(
        label="Adresse postale", max_length=400, required=False, widget=forms.Textarea(attrs={"rows": 3})
    )
    siret = SiretField(label="N° SIRET", required=False)
    email = forms.EmailField(label="Adresse e-mail", max_length=254, required=False)
    subject = forms.CharField(label="Objet", max_length=300, help_text="Par exemple, « Journée régionale ».")
    vat_regime = forms.ChoiceField(
        label="Régime de TVA",
        help_text="À 20 %, la TVA s’ajoute aux montants saisis.",
        choices=[choice for choice in VatRegime.choices if choice[0] != VatRegime.EXEMPT],
    )
    order_number = forms.CharField(
        label="N° d’engagement ou de commande", max_length=MAX_ORDER_NUMBER_LENGTH, required=False
    )
    due_on = DatePickerField("À payer au plus tard le")

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.line_fields = []
        for rank in range(1, LINE_COUNT + 1):
            label = f"label_{rank}"
            total = f"total_{rank}"
            self.fields[label] = forms.CharField(
                label=f"Désignation {rank}", max_length=300, required=rank == 1
            )
            self.fields[total] = amount_field(f"Montant HT {rank}", min_value=ONE_CENT, required=rank == 1)
            self.line_fields.append((self[label], self[total]))

    @property
    def shows_plain_customer(self) -> bool:
        """Whether the fields of a customer who has no record start unfolded."""
        lacks_organisation = self.is_bound and not self["organisation"].value()
        return lacks_organisation or bool(self["customer_name"].value())

    def clean_vat_regime(self) -> str:
        regime = self.cleaned_data["vat_regime"]
        if regime == VatRegime.FULL and not FinanceSettings.current().vat_number.strip():
            raise forms.ValidationError("Saisissez d’abord le n° de TVA du réseau dans les réglages.")
        return regime

    def clean(self):
        if not self.errors:
            self.customer = self.build_customer()
            self.lines = self.build_lines()

    def build_customer(self) -> Customer:
        data = self.cleaned_data
        plain = {name: data[name] for name in PLAIN_CUSTOMER_FIELDS if data[name]}
        if data["organisation"] and plain:
            raise forms.ValidationError(
                "Choisissez une organisation ou saisissez un client sans fiche, pas les deux."
            )
        if not (data["organisation"] or (data["customer_name"] and data["customer_address"])):
            raise forms.ValidationError(
                "Choisissez une organisation, ou saisissez le nom et l’adresse du client."
            )
        values = plain or vars(Customer.from_organisation(data["organisation"]))
        return Customer(**values | {"order_number": data["order_number"]})

    def build_lines(self) -> list[InvoiceLine]:
        labels = []
        nets = []
        for label_field, net_field in self.line_fields:
            label = self.cleaned_data[label_field.name]
            net = self.cleaned_data[net_field.name]
            if label and net:
                labels.append(label)
                nets.append(net)
            elif label or net:
                raise forms.ValidationError("Chaque ligne doit avoir une désignation et un montant.")
        totals = add_vat(nets, self.cleaned_data["vat_regime"])
        if sum(totals) > MAX_AMOUNT:
            raise forms.ValidationError("Le total est trop élevé : vérifiez les montants.")
        return [InvoiceLine(label=label, total=total) for label, total in zip(labels, totals, strict=True)]


class FreeInvoiceView(ActionView):
    """The form of a free invoice. It issues only what it has just shown as a preview, and only once."""

    label = "Créer une facture"
    icon = "plus"
    button_label = "Voir l’aperçu"
    permission_required = "audit"
    template_name = "association/finance/backoffice/free_invoice.html"
    form_class = FreeInvoiceForm
    success_message = "la facture est établie."

    def get_initial(self):
        settings = FinanceSettings.current()
        return {
            "vat_regime": settings.get_vat_regime(is_training=False),
            "due_on": today() + timedelta(days=settings.get_payment_days(Source.OTHER)),
        }

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "refusals": get_seller_warnings(),
            "has_vat_number": bool(FinanceSettings.current().vat_number.strip()),
            "digest": "",
        }

    def form_valid(self, form):
        digest = sha256(repr([form.cleaned_data, form.customer]).encode()).hexdigest()
        if self.request.POST.get("previewed") != digest:
            return self.render_to_response(
                self.get_context_data(form=form) | self.build_preview(form, digest)
            )
        key = f"free-invoice-{digest}"
        if not cache.add(key, True, timeout=SUBMISSION_SECONDS):
            messages.info(self.request, "Cette facture est déjà établie : la voici en tête de liste.")
            return redirect(self.get_back_url())
        response = super().form_valid(form)
        if form.errors:
            cache.delete(key)
        return response

    def build_preview(self, form: FreeInvoiceForm, digest: str) -> dict:
        customer = form.customer
        recipients = describe_invoice_recipients(customer)
        consequences = [
            "La facture sera numérotée. Ensuite, seul un avoir pourra la corriger.",
            f"Elle sera envoyée à {recipients}." if recipients else NO_ADDRESS,
        ]
        consequences += describe_credit(Account.for_finance_staff(self.request.user).for_customer(customer))
        if customer.organisation:
            consequences += get_billing_warnings(customer.organisation)
        if form.cleaned_data["siret"].startswith(PUBLIC_SIREN_PREFIXES):
            consequences.append(PUBLIC_NOTICE)
        return {
            "digest": digest,
            "amounts": get_amounts_data(form.lines, form.cleaned_data["vat_regime"]),
            "button_label": "Établir la facture",
            "consequences": consequences,
        }

    def perform(self, data):
        check_can_invoice()
        return issue_invoice(
            customer=self.form.customer,
            lines=self.form.lines,
            source=Source.OTHER,
            user=self.request.user,
            subject=data["subject"],
            vat_regime=data["vat_regime"],
            due_on=data["due_on"],
        )

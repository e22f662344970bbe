"""The list of invoices to deposit on Chorus Pro, and the form for the buyer's references."""

from django import forms
from django.urls import reverse

from association.finance.backoffice.actions import InvoiceTransition
from association.finance.models import FinanceSettings, Invoice
from association.finance.services import chorus_pro
from association.organisations.identifiers import clean_siret
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView
from cms.core.dated import today
from cms.core.french import euros


class DepositForm(forms.Form):
    invoices = forms.ModelMultipleChoiceField(
        Invoice.objects.all(), error_messages={"required": "Cochez les documents que vous avez déposés."}
    )
    deposited_on = DatePickerField("Date du dépôt", initial=today)


class DepositListView(ActionView):
    label, icon = "À déposer sur Chorus Pro", "upload"
    button_label = "Enregistrer le dépôt"
    permission_required = "manage"
    template_name = "association/finance/backoffice/chorus_pro.html"
    form_class = DepositForm
    success_message = "le dépôt est enregistré."

    def get_context_data(self, **kwargs):
        invoices = Invoice.objects.for_staff(self.request.user).to_deposit()
        invoices = invoices.select_related("organisation").order_by("issued_on", "pk")
        ticked = self.request.POST.getlist("invoices")
        return super().get_context_data(**kwargs) | {
            "rows": [
                {
                    "invoice": invoice,
                    "total": euros(invoice.sign(invoice.total)),
                    "missing": ", ".join(chorus_pro.get_missing_references(invoice)),
                    "ticked": str(invoice.pk) in ticked,
                }
                for invoice in invoices
            ],
            "lacks_siret": not FinanceSettings.current().siret,
        }

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        form.fields["invoices"].queryset = Invoice.objects.for_staff(self.request.user)
        return form

    def perform(self, data):
        chorus_pro.record_deposit(user=self.request.user, **data)

    def get_back_url(self):
        return reverse("invoice:chorus" if self.request.method == "POST" else "invoice:index")


class ReferencesForm(forms.Form):
    siret = forms.CharField(label="N° SIRET du client", required=False)
    service_code = forms.CharField(label="Code service", max_length=100, required=False)
    order_number = forms.CharField(label="N° d’engagement ou de commande", max_length=60, required=False)
    deposited_on = DatePickerField(
        "Date du dépôt sur Chorus Pro",
        required=False,
        help_text="Après un rejet, effacez-la pour déposer de nouveau.",
    )

    def clean_siret(self):
        try:
            return clean_siret(self.cleaned_data["siret"]) or ""
        except ValueError as error:
            raise forms.ValidationError(str(error)) from None


class CorrectReferencesView(InvoiceTransition):
    slug, label, icon = "references", "Références du client", "edit"
    button_label = "Enregistrer"
    service = staticmethod(chorus_pro.correct_references)
    guard = staticmethod(chorus_pro.check_not_for_person)
    form_class = ReferencesForm
    consequences = [
        "Ces références figureront sur ce document. Son numéro et ses montants ne changent pas.",
        "Pour les prochaines factures, saisissez-les aussi sur la fiche de l’organisation.",
    ]

    def get_initial(self):
        """Propose the organisation's references where the invoice has none."""
        invoice = self.object
        return {
            name: getattr(invoice, name) or getattr(invoice.organisation, name, None)
            for name in ReferencesForm.base_fields
        }

    def get_detail_url(self, record):
        return reverse("invoice:chorus") if "liste" in self.request.GET else super().get_detail_url(record)

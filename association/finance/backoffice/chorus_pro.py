"""The list of invoices to deposit on Chorus Pro, and the forms for a rejection and the buyer's references."""

from django import forms
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail import hooks
from wagtail.admin import messages

from association.finance.backoffice.actions import InvoiceTransition, ReasonForm
from association.finance.models import FinanceSettings, Invoice
from association.finance.rules import MAX_ORDER_NUMBER_LENGTH
from association.finance.services import chorus_pro
from association.organisations.identifiers import clean_siret
from cms.backoffice.fields import DatePickerField
from cms.backoffice.link_permissions import can_open_url, link_if_allowed
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.bulk import BulkTransitionView
from cms.core.dated import today
from cms.core.french import euros
from cms.core.refusals import shows_refusal_on_form


class SiretField(forms.CharField):
    def clean(self, value: str | None) -> str:
        try:
            return clean_siret(super().clean(value)) or ""
        except ValueError as error:
            raise forms.ValidationError(str(error)) from None


class BatchForm(forms.Form):
    """The ticked documents of the list, for a download."""

    invoices = forms.ModelMultipleChoiceField(
        Invoice.objects.all(),
        error_messages={"required": "Cochez les documents à mettre dans le lot."},
    )
    #: The page posts it too. Another initial value would pass for somebody else's edit.
    deposited_on = DatePickerField("Date du dépôt", initial=today, required=False)


class DepositForm(forms.Form):
    invoices = forms.ModelMultipleChoiceField(
        Invoice.objects.all(), error_messages={"required": "Cochez les documents que vous avez déposés."}
    )
    deposited_on = DatePickerField("Date du dépôt", initial=today)

    def clean(self):
        """Question the documents that lack a reference. It may have been typed on the portal."""
        lacking = {}
        for invoice in self.cleaned_data.get("invoices", ()):
            if invoice.deposited_on:
                continue
            if missing := chorus_pro.get_missing_references(invoice):
                lacking[invoice.number] = ", ".join(missing)
        # The box is named after the documents, so that it does not confirm others.
        name = "_".join(["confirm", *lacking])
        if lacking and not self.data.get(name):
            self.fields[name] = forms.BooleanField(
                label="Je confirme avoir déposé ces documents incomplets", required=False
            )
            details = ", ".join(f"{number} ({missing})" for number, missing in lacking.items())
            raise forms.ValidationError(
                f"Rien n’a été enregistré : il manque des références à {details}. "
                "Décochez ces documents, ou confirmez leur dépôt sous la liste."
            )


class DepositListView(ActionView):
    label = "À déposer sur Chorus Pro"
    icon = "upload"
    button_label = "Enregistrer le dépôt"
    permission_required = "manage"
    template_name = "association/finance/backoffice/chorus_pro.html"
    success_message = "le dépôt est enregistré."

    @cached_property
    def invoices(self) -> list[Invoice]:
        invoices = Invoice.objects.for_staff(self.request.user).to_deposit()
        return list(invoices.select_related("organisation", "corrected_invoice").order_by("issued_on", "pk"))

    @cached_property
    def ready_invoices(self) -> list[Invoice]:
        return [invoice for invoice in self.invoices if not chorus_pro.get_missing_references(invoice)]

    @cached_property
    def awaiting_order_number(self) -> set[Invoice]:
        """The documents for which the buyer has yet to answer about an order number."""
        finders = hooks.get_hooks("get_invoices_awaiting_order_number")
        return {invoice for find in finders for invoice in find(self.invoices)}

    def get_form_class(self):
        return BatchForm if "download" in self.request.POST else DepositForm

    def form_valid(self, form):
        return self.download_batch(form) if isinstance(form, BatchForm) else super().form_valid(form)

    @shows_refusal_on_form
    def download_batch(self, form: BatchForm) -> HttpResponse:
        content = chorus_pro.build_batch(form.cleaned_data["invoices"].order_by("issued_on", "pk"))
        return generated_file_response(content, f"lot_chorus_pro_{today():%Y%m%d}.zip", "application/zip")

    def get_ticked_keys(self) -> list[str]:
        """Return the posted ticks, or else those of a first batch, without what is rejected or awaited."""
        if self.request.method == "POST":
            return self.request.POST.getlist("invoices")
        ready = [invoice for invoice in self.ready_invoices if invoice not in self.awaiting_order_number]
        keys = [str(invoice.pk) for invoice in ready if invoice.is_factur_x and not invoice.rejected_on]
        return keys[: chorus_pro.MAX_BATCH_SIZE]

    def post(self, request, *args, **kwargs):
        if "complete" not in request.POST:
            return super().post(request, *args, **kwargs)
        chorus_pro.complete_references(invoices=self.invoices, user=request.user)
        messages.success(request, "Les documents sont complétés : téléchargez-les de nouveau.")
        return redirect(self.get_back_url())

    def get_complete_url(self, invoice: Invoice) -> str:
        """Return where to complete a document: on its customer if that lacks the SIRET, to type it once."""
        if invoice.organisation and not invoice.organisation.siret and not invoice.siret:
            url = reverse("invoice:customer", args=[invoice.organisation.pk])
            if can_open_url(url):
                return url
        return f"{reverse('invoice:references', args=[invoice.pk])}?liste"

    def get_context_data(self, **kwargs):
        has_siret = bool(FinanceSettings.current().siret)
        ticked = self.get_ticked_keys()
        deposited = Invoice.objects.for_staff(self.request.user).deposited().order_by("-deposited_on", "pk")
        corrected = chorus_pro.get_corrected_since_rejection(self.invoices)
        request_urls = {}
        for find in hooks.get_hooks("get_references_request_urls"):
            request_urls |= find(self.invoices)
        settings_url = reverse("wagtailsettings:edit", args=["finance", "financesettings"])
        return super().get_context_data(**kwargs) | {
            "rows": [
                {
                    "invoice": invoice,
                    "total": euros(invoice.sign(invoice.total)),
                    "missing": ", ".join(chorus_pro.get_missing_references(invoice)),
                    "awaits_order_number": invoice in self.awaiting_order_number,
                    "is_corrected": invoice in corrected,
                    "complete_url": self.get_complete_url(invoice),
                    "request_url": request_urls.get(invoice.pk, ""),
                    "ticked": str(invoice.pk) in ticked,
                }
                for invoice in self.invoices
            ],
            "deposited_rows": [
                {"invoice": invoice, "total": euros(invoice.sign(invoice.total))} for invoice in deposited
            ],
            "lacks_siret": not has_siret,
            "settings_link": link_if_allowed(settings_url, "saisissez-le dans l’onglet Réglages"),
            "ready_count": len(self.ready_invoices),
            "unknown_count": chorus_pro.get_customers_of_unknown_sector().count(),
            "can_complete": any(
                chorus_pro.can_complete(invoice)
                for invoice in self.invoices
                if chorus_pro.get_known_references(invoice) or (has_siret and not invoice.seller["siret"])
            ),
        }

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        field = form.fields["invoices"]
        field.queryset = Invoice.objects.for_staff(self.request.user).select_related("organisation")
        return form

    def perform(self, data):
        chorus_pro.record_deposit(user=self.request.user, **data)

    def get_back_url(self):
        return reverse("invoice:chorus" if self.request.method == "POST" else "invoice:index")


class BulkRejectionView(BulkTransitionView):
    def get_back_url(self):
        return reverse("invoice:chorus")


class RecordRejectionView(InvoiceTransition):
    slug = "rejet"
    label = "Enregistrer un rejet"
    icon = "warning"
    service = staticmethod(chorus_pro.record_rejection)
    guard = staticmethod(chorus_pro.check_deposited)
    form_class = ReasonForm
    allows_bulk = True
    bulk_view_class = BulkRejectionView
    success_message = "le rejet est enregistré."
    consequences = [
        "Le document revient dans la liste à déposer sur Chorus Pro, avec le motif du rejet.",
        "Il n’est ni en retard ni relancé : son délai de paiement repartira du prochain dépôt.",
        "Aucun e-mail n’est envoyé. Un adhérent voit le rejet et son motif sur sa page. Pour une cotisation, "
        "la liste propose ensuite de lui demander les bonnes références.",
    ]


class ReferencesForm(forms.Form):
    siret = SiretField(label="N° SIRET du client", required=False)
    service_code = forms.CharField(label="Code service", max_length=100, required=False)
    order_number = forms.CharField(
        label="N° d’engagement ou de commande", max_length=MAX_ORDER_NUMBER_LENGTH, required=False
    )
    deposited_on = DatePickerField(
        "Date du dépôt sur Chorus Pro",
        required=False,
        help_text="Effacez-la si le dépôt a été enregistré par erreur.",
    )


class CorrectReferencesView(InvoiceTransition):
    slug = "references"
    label = "Références du client"
    icon = "edit"
    button_label = "Enregistrer"
    guard = staticmethod(chorus_pro.check_not_for_person)
    form_class = ReferencesForm
    consequences = [
        "Un nouveau PDF portera ces références, avec le même numéro et les mêmes montants. Le "
        "précédent est conservé.",
        "Pour facturer une autre entité (un autre SIREN), il faut un avoir, puis une nouvelle facture.",
        "Pour les prochaines factures, corrigez aussi les coordonnées de facturation du client.",
    ]
    edits_record = True

    def get_initial(self):
        """Propose the organisation's references where the invoice has none."""
        initial = {name: getattr(self.object, name) for name in ReferencesForm.base_fields}
        return initial | chorus_pro.get_known_references(self.object)

    @transaction.atomic
    def perform(self, data):
        user = self.request.user
        chorus_pro.correct_deposit_date(invoice=self.object, deposited_on=data.pop("deposited_on"), user=user)
        chorus_pro.correct_references(invoice=self.object, user=user, **data)
        return self.object

    def get_detail_url(self, record):
        return reverse("invoice:chorus") if "liste" in self.request.GET else super().get_detail_url(record)

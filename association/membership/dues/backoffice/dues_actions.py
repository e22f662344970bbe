"""Back-office action views for a single due, and the PDF downloads of calls and receipts."""

from datetime import date, timedelta

from django import forms
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.generic import View
from wagtail.admin.views.generic import PermissionCheckedMixin

from association.membership import documents
from association.membership.dues.espace import DUE_RELATED_FIELDS, pdf_download_response
from association.membership.dues.rules import DueState
from association.membership.dues.services import dues, payments
from association.membership.dues.services.dues import set_payment_instructions
from association.membership.models import Due, DuesSettings, Payment, Receipt
from association.membership.representatives.services import get_organisation_recipient
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.french import euros


class PaymentForm(forms.Form):
    amount = forms.DecimalField(
        label="Montant reçu",
        max_digits=9,
        decimal_places=2,
        localize=True,
        help_text="En euros. En cas de paiement partiel, le solde reste dû.",
    )
    received_on = DatePickerField("Reçu le", initial=timezone.localdate)
    means = forms.ChoiceField(label="Mode de paiement", choices=Payment.Means)
    reference = forms.CharField(
        label="Référence",
        max_length=100,
        required=False,
        help_text="Référence du virement ou numéro du chèque.",
    )
    #: The outstanding balance when the form was displayed, used to detect a duplicate submission.
    owed = forms.DecimalField(widget=forms.HiddenInput, required=False)


class DuesReasonForm(forms.Form):
    reason = forms.CharField(label="Motif", max_length=300)


def get_default_payment_deadline() -> date:
    return timezone.localdate() + timedelta(days=DuesSettings.current().payment_days)


class CallDueForm(forms.Form):
    due_on = DatePickerField("À payer au plus tard le", initial=get_default_payment_deadline)


class PaymentInstructionsMixin:
    """A mixin for views that request payment. It asks for the payment instructions while they are empty."""

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        can_set = self.request.user.has_perm("membership.change_duessettings")
        if can_set and not DuesSettings.current().has_payment_instructions:
            form.fields["how_to_pay"] = forms.CharField(
                label="Comment payer",
                widget=forms.Textarea(attrs={"rows": 3}),
                help_text="IBAN, ordre et adresse pour les chèques. Ce texte est imprimé sur tous les "
                "appels. Vous pourrez le modifier dans Adhérents › Cotisations › Réglages.",
                error_messages={"required": "Indiquez aux adhérents comment payer leur cotisation."},
            )
        return form

    def form_valid(self, form):
        if how_to_pay := form.cleaned_data.pop("how_to_pay", ""):
            set_payment_instructions(how_to_pay=how_to_pay, user=self.request.user)
        return super().form_valid(form)


class DecisionForm(forms.Form):
    decision = forms.CharField(
        label="Décision",
        max_length=200,
        help_text="« Assemblée générale du 12 juin 2026, résolution n° 4 ».",
    )


PAYABLE_STATES = (DueState.TO_CALL, *DueState.unsettled())


class DueTransitionView(TransitionView):
    permission_required = "manage"
    service_argument = "due"

    @property
    def recipient(self):
        return get_organisation_recipient(self.object.membership.organisation)

    def describe_delivery(self) -> str:
        """Return a sentence that says where the e-mail will go, or that the call must be printed."""
        if self.recipient:
            return f"Un e-mail sera envoyé à {self.recipient.address}, avec l’appel de cotisation en PDF."
        return "Aucune adresse e-mail n’est connue : imprimez l’appel et envoyez-le par courrier."


class RecordDuePaymentView(DueTransitionView):
    slug, label, icon = "payer", "Enregistrer un paiement", "plus"
    service = staticmethod(payments.record_payment)
    is_primary = True
    form_class = PaymentForm
    success_message = "le paiement est enregistré, son reçu est prêt."

    @classmethod
    def is_possible(cls, due):
        return due.state in PAYABLE_STATES

    def get_initial(self):
        return super().get_initial() | dict.fromkeys(("amount", "owed"), self.object.outstanding)

    def get_consequences(self):
        return [
            (
                f"Il reste {euros(self.object.outstanding)} à recevoir. Le paiement ne peut pas dépasser ce "
                "montant."
            ),
            (
                "Un reçu numéroté est établi. En cas d’erreur, il faudra annuler le paiement et le saisir de "
                "nouveau."
            ),
        ]


class CallDueView(PaymentInstructionsMixin, DueTransitionView):
    slug, label, icon = "appeler", "Envoyer l’appel", "mail"
    service = staticmethod(dues.call_due)
    form_class = CallDueForm
    allows_bulk = True
    success_message = "l’appel de cotisation est enregistré."

    @classmethod
    def is_possible(cls, due):
        return due.called_on is None and due.state in (DueState.TO_CALL, DueState.PARTLY)

    def get_consequences(self):
        return [f"Montant demandé : {euros(self.object.outstanding)}.", self.describe_delivery()]


class RemindDueView(PaymentInstructionsMixin, DueTransitionView):
    slug, label, icon = "relancer", "Relancer", "mail"
    service = staticmethod(dues.send_dues_reminder)
    allows_bulk = True
    success_message = "le rappel est envoyé."

    @classmethod
    def is_possible(cls, due):
        return due.state == DueState.LATE

    def get_consequences(self):
        return [f"Il reste {euros(self.object.outstanding)} à payer.", self.describe_delivery()]


class ExemptFromDueView(DueTransitionView):
    slug, label, icon = "exonerer", "Exonérer", "minus"
    service = staticmethod(dues.exempt_due)
    form_class = DuesReasonForm
    allows_bulk = True
    success_message = "l’exonération est enregistrée."

    @classmethod
    def is_possible(cls, due):
        return due.state in PAYABLE_STATES and not due.paid

    def get_consequences(self):
        return [
            f"Les {euros(self.object.amount)} ne sont plus dus. Le motif reste interne.",
            "Aucun e-mail n’est envoyé : prévenez l’adhérent.",
        ]


class LiftExemptionView(DueTransitionView):
    slug, label, icon = "lever", "Lever l’exonération", "rotate"
    service = staticmethod(dues.lift_exemption)
    success_message = "la cotisation est de nouveau due."

    @classmethod
    def is_possible(cls, due):
        return due.state == DueState.EXEMPT

    def get_consequences(self):
        return [f"Les {euros(self.object.amount)} sont de nouveau dus, aux mêmes dates."]


class CancelPaymentView(ActionView):
    """The view that cancels a payment with a reversing entry."""

    model = Due
    label = "Annuler un paiement"
    icon = "cross"
    permission_required = "manage"
    form_class = DuesReasonForm
    is_destructive = True
    success_message = "le paiement est annulé."

    @cached_property
    def payment(self) -> Payment:
        queryset = Payment.objects.select_related("due__membership__organisation", "receipt")
        return get_object_or_404(queryset, pk=self.kwargs["pk"], cancels=None)

    def get_consequences(self):
        payment = self.payment
        sentences = [
            (
                f"Les {euros(payment.amount)} reçus le {payment.received_on:%d/%m/%Y} sont annulés. "
                "Le paiement "
                "et son annulation restent visibles."
            )
        ]
        if hasattr(payment, "receipt"):
            number = payment.receipt.full_number
            sentences.append(f"Le reçu n° {number} garde son numéro et porte la mention « annulé ».")
        return sentences

    def get_page_subtitle(self):
        return str(self.payment.due)

    def get_back_url(self):
        return self.get_detail_url(self.payment.due)

    def perform(self, data):
        payments.cancel_payment(payment=self.payment, user=self.request.user, **data)
        return self.payment.due


class DuesPdfView(PermissionCheckedMixin, View):
    """The base view for PDF downloads, which require the permission to view dues."""

    model = Due
    permission_required = "view"


class CallPdfView(DuesPdfView):
    def get(self, request, pk):
        due = get_object_or_404(Due.objects.with_account().select_related(*DUE_RELATED_FIELDS), pk=pk)
        return pdf_download_response(documents.render_dues_call(due), f"appel-{due.call_number}")


class ReceiptPdfView(DuesPdfView):
    def get(self, request, pk):
        receipts = Receipt.objects.select_related("payment__due", "payment__cancelled_by")
        receipt = get_object_or_404(receipts, pk=pk)
        return pdf_download_response(documents.render_receipt(receipt), f"recu-{receipt.full_number}")


def receipt_url(receipt: Receipt) -> str:
    return reverse("due:receipt", args=[receipt.pk])


DUE_ACTION_VIEWS = (RecordDuePaymentView, CallDueView, RemindDueView, ExemptFromDueView, LiftExemptionView)

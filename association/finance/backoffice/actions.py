"""Back-office actions on an invoice or a payment."""

from datetime import date
from itertools import takewhile
from typing import Any

from django import forms
from django.db.models import QuerySet

from association.finance.backoffice.reminders import BaseReminderView, BulkReminderView
from association.finance.journal.models import FinancialYear
from association.finance.models import Invoice, Payment
from association.finance.recipients import describe_invoice_recipients, get_addressee
from association.finance.rules import describe_date_doubt
from association.finance.services import invoices, payments, reminders, sending
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView
from cms.core.dated import today
from cms.core.french import euros


def amount_field(label: str, **options: Any) -> forms.DecimalField:
    return forms.DecimalField(label=label, max_digits=9, decimal_places=2, localize=True, **options)


def seen_balance_field(balance: object) -> forms.DecimalField:
    """Return the hidden field with which a service detects a second submission of the form."""
    return forms.DecimalField(widget=forms.HiddenInput, required=False, initial=balance)


class InvoicesField(forms.ModelMultipleChoiceField):
    widget = forms.CheckboxSelectMultiple

    def __init__(self, queryset: QuerySet[Invoice], **options):
        super().__init__(queryset.order_by("due_on", "pk"), required=False, **options)

    def label_from_instance(self, invoice):
        return f"{invoice.number}, {invoice.subject} : reste {euros(invoice.outstanding)} à payer"


class QuestionedDateForm(forms.Form):
    """A form that asks to confirm its date if it is implausible, or in a closed year."""

    date_field = "received_on"
    #: The date of the invoice that is paid, if any. The view sets it.
    issued_on = date(1900, 1, 1)

    def clean(self):
        day = self.cleaned_data.get(self.date_field)
        closed_year = FinancialYear.get_last_closed()
        if not day:
            return
        doubt = describe_date_doubt(day, issued_on=self.issued_on, closed_year=closed_year, today=today())
        if not doubt:
            return
        # The box is named after the date, so that it does not confirm another one.
        name = f"confirm_{day:%Y%m%d}"
        self.fields[name] = forms.BooleanField(label=f"Je confirme la date du {day:%d/%m/%Y}", required=False)
        fields_before_date = takewhile(lambda field: field != self.date_field, self.fields)
        self.order_fields([*fields_before_date, self.date_field, name])
        if not self.data.get(name):
            self.add_error(self.date_field, f"{doubt} Corrigez la date, ou confirmez-la ci-dessous.")


class PaymentForm(QuestionedDateForm):
    amount = amount_field("Montant reçu", help_text="En euros.")
    received_on = DatePickerField("Reçu le", initial=today)
    means = forms.ChoiceField(label="Moyen de paiement", choices=Payment.Means)
    reference = forms.CharField(
        label="Référence",
        max_length=100,
        required=False,
        help_text="Référence du virement ou numéro du chèque.",
    )


class RefundForm(PaymentForm):
    amount = amount_field("Montant remboursé", help_text="En euros.")
    received_on = DatePickerField("Remboursé le", initial=today)


class ReasonForm(forms.Form):
    reason = forms.CharField(label="Motif", max_length=300)


class CancelPaymentForm(QuestionedDateForm, ReasonForm):
    date_field = "on"
    on = DatePickerField(
        "Date de l’annulation",
        initial=today,
        required=False,
        help_text="Le jour du rejet par la banque ou, pour une erreur de saisie, la date du paiement.",
    )


class ResendForm(forms.Form):
    email = forms.EmailField(
        label="Adresse e-mail",
        required=False,
        max_length=254,
        help_text="Elle servira aussi aux relances. Laissez vide pour écrire au contact habituel du client.",
    )


class InvoiceTransition(TransitionView):
    permission_required = "manage"
    service_argument = "invoice"

    def get_page_subtitle(self):
        return f"{self.object} · {self.object.customer_name}"

    def describe_delivery(self) -> str:
        recipients = describe_invoice_recipients(self.object)
        sent = "Un e-mail sans pièce jointe" if self.object.is_imported else "Le document"
        return f"{sent} sera envoyé à {recipients}." if recipients else sending.NO_ADDRESS


class RecordPaymentView(InvoiceTransition):
    slug = "payer"
    label = "Enregistrer un paiement"
    icon = "plus"
    form_class = PaymentForm
    success_message = "le paiement est enregistré, son reçu est prêt."
    guard = staticmethod(payments.check_payable)

    @classmethod
    def is_next_step(cls, invoice):
        return invoice.outstanding > 0

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        invoice = self.object
        form.fields["amount"].initial = invoice.outstanding
        form.issued_on = invoice.issued_on
        form.fields["owed"] = seen_balance_field(invoice.outstanding)
        unpaid = Invoice.objects.for_staff(self.request.user).for_customer(invoice).unpaid()
        if others := unpaid.exclude(pk=invoice.pk):
            form.fields["others"] = InvoicesField(
                others,
                label="Ce paiement règle aussi",
                help_text="La plus ancienne échéance est réglée d’abord.",
            )
        return form

    def get_consequences(self):
        return [
            f"Il reste {euros(self.object.outstanding)} à recevoir. Un paiement partiel est possible.",
            "Un trop-perçu reste au crédit du client : vous pourrez l’affecter ou le rembourser.",
        ]

    def perform(self, data):
        settled = [self.object, *data.pop("others", ())]
        payments.record_payment(invoices=settled, user=self.request.user, **data)
        return self.object


class RemindView(BaseReminderView, InvoiceTransition):
    slug = "relancer"
    guard = staticmethod(reminders.check_late)
    allows_bulk = True
    bulk_view_class = BulkReminderView

    def filter_requested(self, invoices):
        return invoices.filter(pk=self.object.pk)


class ResendView(InvoiceTransition):
    slug = "envoyer"
    label = "Renvoyer par e-mail"
    icon = "mail"
    service = staticmethod(sending.resend_invoice)
    form_class = ResendForm
    success_message = "le nouvel envoi est enregistré."

    def get_initial(self):
        return {"email": self.object.email}

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        if get_addressee(self.object).organisation != self.object.organisation:
            del form.fields["email"]  # It goes to the contacts of the customer's successor.
        return form

    def get_consequences(self):
        return [self.describe_delivery()]


class IssueCreditNoteView(InvoiceTransition):
    slug = "avoir"
    label = "Créer un avoir"
    icon = "rotate"
    form_class = ReasonForm
    is_destructive = True
    success_message = "l’avoir est établi."
    guard = staticmethod(invoices.check_creditable)

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        form.fields["reason"].help_text = "Le motif figure sur l’avoir."
        form.fields["creditable"] = seen_balance_field(self.object.total - self.object.credited)
        for line in self.object.lines.uncredited():
            form.fields[f"line_{line.pk}"] = amount_field(
                f"Montant à annuler : {line}", initial=line.remainder, min_value=0, max_value=line.remainder
            )
        return form

    def get_consequences(self):
        return [
            "Un avoir numéroté sera établi. Pour un avoir partiel, réduisez les montants ou saisissez 0.",
            self.describe_delivery(),
            "Ce qui aura été payé en trop restera au crédit du client, à affecter ou à rembourser.",
        ]

    def perform(self, data):
        line_fields = [name for name in data if name.startswith("line_")]
        amounts = {int(name.removeprefix("line_")): data.pop(name) for name in line_fields}
        invoices.issue_credit_note(invoice=self.object, line_amounts=amounts, user=self.request.user, **data)
        return self.object


class WriteOffView(InvoiceTransition):
    slug = "perte"
    label = "Passer en perte"
    icon = "cross"
    service = staticmethod(invoices.write_off)
    guard = staticmethod(invoices.check_unpaid)
    form_class = ReasonForm
    is_destructive = True
    allows_bulk = True
    success_message = "le solde est passé en perte."

    def get_consequences(self):
        return [
            f"Le solde de {euros(self.object.outstanding)} ne sera plus réclamé. Le client n’est pas "
            "prévenu, et vous pourrez revenir sur cette décision."
        ]


class ReverseWriteOffView(InvoiceTransition):
    slug = "retablir"
    label = "Annuler le passage en perte"
    icon = "rotate"
    service = staticmethod(invoices.reverse_write_off)
    guard = staticmethod(invoices.check_written_off)
    success_message = "le solde est de nouveau dû."

    def get_consequences(self):
        return [f"Le client devra de nouveau {euros(self.object.written_off)}."]


class PaymentTransition(TransitionView):
    permission_required = "manage"
    service_argument = "payment"

    def get_page_subtitle(self):
        return f"{self.object} · {self.object.customer_name} · {euros(self.object.amount)}"


class AllocateView(PaymentTransition):
    slug = "affecter"
    label = "Affecter à des factures"
    icon = "link"
    service = staticmethod(payments.allocate_payment)
    guard = staticmethod(payments.check_allocatable)
    success_message = "l’affectation est enregistrée."

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        payment = self.object
        settled = list(payment.allocations.values_list("invoice", flat=True))
        allowed = Invoice.objects.for_staff(self.request.user)
        unpaid = list(allowed.for_customer(payment).unpaid().values_list("pk", flat=True))
        form.fields["invoices"] = InvoicesField(
            Invoice.objects.filter(pk__in=settled + unpaid).with_balance(),
            label="Factures réglées par ce paiement",
            initial=settled + unpaid if payment.credit else settled,
        )
        return form

    def get_consequences(self):
        return [
            f"Trop-perçu disponible : {euros(self.object.credit)}. Il règle les factures cochées, en "
            "commençant par la plus ancienne échéance.",
            "Une facture que vous décochez n’est plus réglée par ce paiement.",
        ]


class RefundView(PaymentTransition):
    slug = "rembourser"
    label = "Enregistrer un remboursement"
    icon = "rotate"
    service = staticmethod(payments.refund_payment)
    guard = staticmethod(payments.check_refundable)
    form_class = RefundForm
    is_primary = True
    success_message = "le remboursement est enregistré."
    consequences = [
        "Le remboursement est seulement noté ici : faites le virement depuis votre banque.",
        "Pour un paiement par carte, remboursez plutôt dans votre compte HelloAsso : il s’enregistrera seul.",
    ]

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        form.fields["amount"].initial = self.object.credit
        if self.object.means == Payment.Means.HELLOASSO:
            form.fields["means"].initial = self.object.means
        form.fields["credit"] = seen_balance_field(self.object.credit)
        return form


class CancelPaymentView(PaymentTransition):
    slug = "annuler"
    label = "Annuler cette saisie"
    icon = "cross"
    service = staticmethod(payments.cancel_payment)
    guard = staticmethod(payments.check_not_cancelled)
    form_class = CancelPaymentForm
    is_destructive = True
    success_message = "la saisie est annulée."
    consequences = [
        "Pour une erreur de saisie ou un rejet de la banque. La ligne reste visible, mais ne compte plus.",
        "S’il s’agit d’un paiement, ses factures sont de nouveau à payer et son reçu n’est plus valable.",
        "Ce qui en a déjà été remboursé reste dû par le client.",
    ]

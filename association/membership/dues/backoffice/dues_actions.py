"""Back-office action views for a single due. Payments and reminders are actions on its invoice."""

from datetime import date, timedelta

from django import forms
from django.utils import timezone

from association.finance.backoffice.actions import ReasonForm, amount_field
from association.finance.backoffice.customers import get_billing_warnings, get_seller_warnings
from association.finance.models import FinanceSettings, clean_iban
from association.membership.dues.services import dues
from association.membership.representatives.services import get_billing_addresses
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView
from cms.core.french import euros


class ReductionForm(ReasonForm):
    amount = amount_field(
        "Nouveau montant",
        help_text="En euros, pour toute l’année, paiements déjà reçus compris.",
    )
    field_order = ["amount"]


class ProRataForm(forms.Form):
    pro_rata = forms.BooleanField(label="Réduire au prorata de la durée d’adhésion", required=False)


def get_default_payment_deadline() -> date:
    return timezone.localdate() + timedelta(days=FinanceSettings.current().dues_payment_days)


class DeadlineForm(forms.Form):
    due_on = DatePickerField("À payer au plus tard le", initial=get_default_payment_deadline)


class CallDueForm(DeadlineForm):
    without_email = forms.BooleanField(
        label="Ne pas envoyer d’e-mail", required=False, help_text="Par exemple, si l’adhérent a déjà payé."
    )

    def clean(self):
        self.cleaned_data["send"] = not self.cleaned_data.pop("without_email")


class PaymentInstructionsMixin:
    """A mixin for views that request payment. It asks for the IBAN while no way to pay is known."""

    def get_form(self, form_class=None):
        form = super().get_form(form_class)
        can_set = self.request.user.has_perm("finance.change_financesettings")
        if can_set and not FinanceSettings.current().payment_instructions:
            form.fields["iban"] = forms.CharField(
                required=False,
                label="IBAN du réseau",
                help_text="Il est imprimé sur tous les appels. Pour un autre moyen de paiement, ouvrez les "
                "réglages des factures.",
            )
        return form

    def form_valid(self, form):
        if iban := form.cleaned_data.pop("iban", ""):
            try:
                dues.set_iban(iban=clean_iban(iban), user=self.request.user)
            except ValueError as error:
                form.add_error("iban", str(error))
                return self.form_invalid(form)
        return super().form_valid(form)


class DecisionForm(forms.Form):
    decision = forms.CharField(
        label="Décision",
        max_length=200,
        help_text="« Assemblée générale du 12 juin 2026, résolution n° 4 ».",
    )


class DueTransitionView(TransitionView):
    permission_required = "manage"
    service_argument = "due"

    def describe_delivery(self, document: str) -> str:
        """Return a sentence that says where a document will be e-mailed, or that it must be printed."""
        due = self.object
        organisation = due.transferred_to or due.membership.organisation
        if address := get_billing_addresses([organisation]).get(organisation.pk):
            return f"Un e-mail sera envoyé à {address}, avec {document} en PDF."
        return f"Aucune adresse e-mail n’est connue : imprimez {document} pour l’envoyer par courrier."

    def describe_reduction(self) -> str:
        """Return a sentence that says how the member learns of a reduction."""
        if self.object.invoice_id:
            return f"Un avoir est établi, avec le motif. {self.describe_delivery('l’avoir')}"
        return "La cotisation n’est pas encore appelée : aucun e-mail n’est envoyé. L’appel portera le motif."


class CallDueView(PaymentInstructionsMixin, DueTransitionView):
    slug = "appeler"
    label = "Envoyer l’appel"
    email_opening = "dues_call_opening"
    icon = "mail"
    service = staticmethod(dues.call_due)
    guard = staticmethod(dues.check_to_call)
    form_class = CallDueForm
    is_primary = True
    allows_bulk = True
    success_message = "l’appel de cotisation est enregistré."

    def get_consequences(self):
        return [
            f"Montant demandé : {euros(self.object.outstanding)}.",
            self.describe_delivery("l’appel"),
            *get_seller_warnings(),
            *get_billing_warnings(self.object.membership.organisation, self.object.year),
            *dues.describe_advance_call(self.object.year),
        ]


class ReduceDueView(DueTransitionView):
    slug = "reduire"
    label = "Réduire le montant"
    icon = "edit"
    service = staticmethod(dues.reduce_due)
    guard = staticmethod(dues.check_reducible)
    form_class = ReductionForm
    success_message = "le nouveau montant est enregistré."

    def get_initial(self):
        share = dues.get_pro_rata(self.object)
        if share.amount < self.object.net_amount:
            return {"amount": share.amount, "reason": share.reason}
        return {}

    def get_consequences(self):
        due = self.object
        sentences = [f"Montant actuel : {euros(due.net_amount)}.", self.describe_reduction()]
        if due.paid:
            sentences.append(
                f"Déjà reçu : {euros(due.paid)}. Un trop-perçu pourra être remboursé ou affecté à une autre "
                "facture."
            )
        return sentences


class ExemptFromDueView(DueTransitionView):
    slug = "exonerer"
    label = "Exonérer"
    icon = "minus"
    service = staticmethod(dues.exempt_due)
    guard = staticmethod(dues.check_exemptible)
    form_class = ReasonForm
    allows_bulk = True
    success_message = "l’exonération est enregistrée."

    def get_consequences(self):
        return [f"Les {euros(self.object.net_amount)} ne sont plus dus.", self.describe_reduction()]


class LiftExemptionView(DueTransitionView):
    slug = "lever"
    label = "Lever l’exonération"
    icon = "rotate"
    service = staticmethod(dues.lift_exemption)
    guard = staticmethod(dues.check_exempt)
    success_message = "la cotisation est de nouveau à appeler."

    def get_consequences(self):
        return [f"Les {euros(self.object.amount)} sont de nouveau dus. Il restera à envoyer l’appel."]


DUE_ACTION_VIEWS = (CallDueView, ReduceDueView, ExemptFromDueView, LiftExemptionView)

"""Back-office action views for a single due. Payments and reminders are actions on its invoice."""

from datetime import date, timedelta

from django import forms
from django.db import transaction
from django.utils import timezone
from wagtail.admin.utils import get_valid_next_url_from_request

from association.finance.backoffice.actions import ReasonForm, amount_field
from association.finance.backoffice.customers import get_billing_warnings
from association.finance.backoffice.seller import SellerDetailsForm
from association.finance.models import FinanceSettings, Invoice
from association.finance.recipients import describe_invoice_recipients, format_billing_address
from association.finance.rules import MAX_ORDER_NUMBER_LENGTH
from association.finance.services.seller import complete_seller
from association.membership.dues.backoffice.notices import describe_credit_use, describe_missing_order_number
from association.membership.dues.services import dues, leaving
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


def get_default_payment_deadline() -> date:
    return timezone.localdate() + timedelta(days=FinanceSettings.current().dues_payment_days)


class DeadlineForm(forms.Form):
    due_on = DatePickerField("À payer au plus tard le", initial=get_default_payment_deadline)


class CallDueForm(SellerDetailsForm, DeadlineForm):
    without_email = forms.BooleanField(
        label="Ne pas envoyer d’e-mail", required=False, help_text="Par exemple, si l’adhérent a déjà payé."
    )


class DueTransitionView(TransitionView):
    permission_required = "manage"
    service_argument = "due"

    def get_detail_url(self, record):
        """Return to the preview of the call, if the user came from there."""
        return get_valid_next_url_from_request(self.request) or super().get_detail_url(record)

    def describe_delivery(self, document: str, corrected: Invoice | None = None) -> str:
        """Return a sentence that says where a document will be e-mailed, or that it must be printed.

        Args:
            corrected: For a credit note, the call that it corrects, whose address it takes.
        """
        due = self.object
        organisation = due.debtor
        if corrected:
            recipients = describe_invoice_recipients(corrected)
        else:
            address = get_billing_addresses([organisation]).get(organisation.pk, "")
            recipients = format_billing_address(address, organisation)
        if recipients:
            return f"Un e-mail sera envoyé à {recipients}, avec {document} en PDF."
        return f"Aucune adresse e-mail n’est connue : imprimez {document} pour l’envoyer par courrier."

    def describe_reduction(self) -> str:
        """Return a sentence that says how the member learns of a reduction."""
        if self.object.invoice_id:
            delivery = self.describe_delivery("l’avoir", self.object.invoice)
            return f"Un avoir est établi, avec le motif. {delivery}"
        return "La cotisation n’est pas encore appelée : aucun e-mail n’est envoyé. L’appel portera le motif."


class CallDueView(DueTransitionView):
    slug = "appeler"
    label = "Envoyer l’appel"
    email_opening = "dues_call_opening"
    icon = "mail"
    guard = staticmethod(dues.check_to_call)
    form_class = CallDueForm
    is_primary = True
    allows_bulk = True
    success_message = "l’appel de cotisation est enregistré."

    def get_consequences(self):
        organisation = self.object.membership.organisation
        return [
            f"Montant demandé : {euros(self.object.outstanding)}.",
            *describe_credit_use([self.object], self.request.user),
            self.describe_delivery("l’appel"),
            *get_billing_warnings(organisation, self.object.year),
            *describe_missing_order_number(organisation, self.object.year, self.request.get_full_path()),
            *dues.describe_advance_call(self.object.year),
        ]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"user": self.request.user}

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        return context | {"missing_prerequisite": context["form"].seller_refusal}

    @transaction.atomic
    def perform(self, data):
        user = self.request.user
        complete_seller(values=data, user=user)
        return dues.call_due(
            due=self.object, due_on=data["due_on"], send=not data["without_email"], user=user
        )


class ReissueCallForm(DeadlineForm):
    order_number = forms.CharField(
        label="N° d’engagement ou de commande", max_length=MAX_ORDER_NUMBER_LENGTH, required=False
    )
    service_code = forms.CharField(label="Code service", max_length=100, required=False)


class ReissueCallView(DueTransitionView):
    slug = "refaire"
    label = "Refaire l’appel"
    icon = "rotate"
    service = staticmethod(dues.reissue_call)
    guard = staticmethod(dues.check_can_reissue)
    form_class = ReissueCallForm
    success_message = "le nouvel appel est établi. Pour un établissement public, déposez-le sur Chorus Pro."

    def get_initial(self) -> dict[str, str]:
        call = self.object.invoice
        if call and call.is_imported:  # It never takes the references that the member gives.
            member = self.object.membership.organisation
            order_number = member.get_order_number(self.object.year)
            return {"order_number": order_number, "service_code": member.service_code}
        return {name: getattr(call, name, "") for name in ("order_number", "service_code")}

    def get_consequences(self) -> list[str]:
        return [
            "Un avoir annule l’appel actuel. Il n’est ni envoyé ni à déposer.",
            f"Un nouvel appel demande {euros(self.object.outstanding)}, sous un autre numéro.",
            self.describe_delivery("le nouvel appel"),
        ]


class TransferDueView(DueTransitionView):
    slug = "reprendre"
    label = "Facturer à l’organisation absorbante"
    icon = "redirect"
    service = staticmethod(leaving.transfer_due)
    guard = staticmethod(leaving.check_transferable)
    is_primary = True
    success_message = "elle n’est plus due par l’organisation absorbée."

    def get_consequences(self) -> list[str]:
        due = self.object
        into = due.transferred_to or due.membership.merged_into
        sentences = [
            f"Le solde de {euros(due.outstanding)} est facturé à « {into} », "
            "par e-mail si son adresse est connue."
        ]
        if due.transferred_to:
            sentences.append("Un avoir l’annule sur chaque appel qui reste dû, y compris le sien.")
        elif due.invoice_id:
            sentences.append(f"Un avoir l’annule sur l’appel de « {due.membership} ».")
        return sentences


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


DUE_ACTION_VIEWS = (
    TransferDueView,
    CallDueView,
    ReissueCallView,
    ReduceDueView,
    ExemptFromDueView,
    LiftExemptionView,
)

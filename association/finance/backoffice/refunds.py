"""The screen that asks staff what a refund made at HelloAsso concerns."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.db.models import TextChoices

from association.finance.backoffice.actions import InvoiceTransition, seen_balance_field
from association.finance.models import Invoice, InvoiceLine
from association.finance.rules import Source
from association.finance.services import refunds
from cms.core.french import euros

#: By source, the service that cancels the seats of some lines. It is called like `credit_refund()`. The
#: higher apps add theirs.
seat_cancellers: dict[str, Callable[..., object]] = {}
CANCEL_PERMISSION = "registration.change_registration"


class Outcome(TextChoices):
    CANCEL = "cancel", "Annuler l’inscription, sans frais"
    CREDIT = "credit", "Déduire du prix la somme remboursée, sans rien annuler d’autre"
    KEEP = "keep", "Ne rien changer : le client doit payer de nouveau cette somme"


class LinesField(forms.ModelMultipleChoiceField):
    widget = forms.CheckboxSelectMultiple

    def label_from_instance(self, line: InvoiceLine) -> str:
        return f"{line} : {euros(line.remainder)}"


class RefundReasonForm(forms.Form):
    def __init__(self, *args: Any, invoice: Invoice, can_cancel: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        lines = invoice.lines.uncredited().filter(total__gt=0).order_by("pk")
        noun = "place" if invoice.source == Source.TRAINING else "ligne"
        self.fields["lines"] = LinesField(
            lines,
            label=f"Quelle {noun} ce remboursement concerne-t-il ?",
            required=False,
            initial=list(lines) if len(lines) == 1 else [],
        )
        self.fields["outcome"] = forms.ChoiceField(
            label="Que faut-il faire ?",
            choices=[choice for choice in Outcome.choices if can_cancel or choice[0] != Outcome.CANCEL],
            widget=forms.RadioSelect,
        )
        self.fields["seen"] = seen_balance_field(invoice.refund_to_explain)

    def clean(self) -> None:
        needs_lines = self.cleaned_data.get("outcome") in (Outcome.CANCEL, Outcome.CREDIT)
        if needs_lines and not self.cleaned_data.get("lines"):
            self.add_error("lines", "Cochez ce que le remboursement concerne.")


class ExplainRefundView(InvoiceTransition):
    slug = "remboursement"
    label = "Expliquer le remboursement"
    button_label = "Enregistrer"
    icon = "rotate"
    is_primary = True
    form_class = RefundReasonForm
    success_message = "votre réponse est enregistrée."
    guard = staticmethod(refunds.check_has_refund_to_explain)

    @property
    def can_cancel(self) -> bool:
        return self.object.source in seat_cancellers and self.request.user.has_perm(CANCEL_PERMISSION)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"invoice": self.object, "can_cancel": self.can_cancel}

    def get_consequences(self) -> list[str]:
        sentences = [
            f"Un remboursement de {euros(self.object.refund_to_explain)} a été fait chez HelloAsso, sans "
            "avoir. Le client n’est pas invité à payer cette somme tant que vous n’avez pas répondu.",
            f"Si elle n’est plus due, un avoir est établi. {self.describe_delivery()}",
        ]
        if self.can_cancel:
            sentences.append(
                "Une inscription annulée n’est plus due du tout : ce qui dépasse la somme remboursée reste "
                "à rembourser. Avant la session, la personne est prévenue et sa place est libérée."
            )
        elif self.object.source in seat_cancellers:
            sentences.append("Si la personne ne vient plus, laissez répondre qui gère les inscriptions.")
        return sentences

    def perform(self, data: dict[str, Any]) -> Invoice:
        values = {"invoice": self.object, "seen": data["seen"], "user": self.request.user}
        if data["outcome"] == Outcome.CANCEL:
            seat_cancellers[self.object.source](lines=data["lines"], **values)
        elif data["outcome"] == Outcome.CREDIT:
            refunds.credit_refund(lines=data["lines"], **values)
        else:
            refunds.keep_refund_owed(**values)
        return self.object

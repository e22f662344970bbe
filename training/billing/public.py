"""The page where seats are paid by card before their invoice exists, and the proof on an invoice's page."""

from collections.abc import Callable
from decimal import Decimal
from functools import partial
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import path

from association.finance.models import Invoice
from association.finance.public import PaymentPage, proof_finders
from association.finance.querysets import PaymentQuerySet
from association.finance.rules import Source
from training.billing.models import Fee
from training.billing.payer_proof import PayerProof
from training.billing.proof_download import get_proof_response
from training.billing.services import card


class SeatPaymentPage(PaymentPage):
    template_name = "training/billing/payment.html"
    link_class = card.SeatPaymentLink
    return_link_class = card.SeatPaymentLink
    target: Fee

    def get_amount_due(self) -> Decimal:
        return card.get_card_offer(self.target).amount_due

    def get_label(self) -> str:
        """Leave out the title: that of an evening for patients would tell HelloAsso about their health."""
        return f"Inscription n° {self.target.registration_id}"

    def get_card_payments(self) -> PaymentQuerySet:
        """Leave out the payments of whoever paid for this seat before its present payer."""
        return super().get_card_payments() & card.get_card_payments(self.target)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        offer = card.get_card_offer(self.target)
        return super().get_context_data() | {
            "amount_due": offer.amount_due,
            "deadline": offer.deadline,
            "link": offer.link,
            "may_be_invoiced_later": card.is_paid_with_order(self.target),
        }

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        if "later" not in request.POST:
            return super().post(request, token)
        card.lift_card_deadline(fee=self.target)
        messages.info(request, "Votre choix est enregistré.")
        return redirect(request.path)


def find_invoice_proof(invoice: Invoice) -> Callable[[HttpRequest], HttpResponse] | None:
    proof = PayerProof.for_invoice(invoice)
    return partial(get_proof_response, proof=proof, key=f"invoice:{invoice.pk}") if proof.is_ready else None


proof_finders[Source.TRAINING] = find_invoice_proof

urlpatterns = [path("<str:token>/", SeatPaymentPage.as_view(), name="seat_payment")]

"""The page where the seats of an event are paid by card, before their invoice exists."""

from decimal import Decimal
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import path

from association.finance.public import PaymentPage
from training.billing.models import Fee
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

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        offer = card.get_card_offer(self.target)
        return super().get_context_data(amount_due=offer.amount_due, deadline=offer.deadline, link=offer.link)

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        if "later" not in request.POST:
            return super().post(request, token)
        card.lift_card_deadline(fee=self.target)
        messages.info(request, "Votre choix est enregistré.")
        return redirect(request.path)


urlpatterns = [path("<str:token>/", SeatPaymentPage.as_view(), name="seat_payment")]

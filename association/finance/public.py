"""The pages where a customer pays without an account, and the URL that HelloAsso notifies."""

import json
from collections.abc import Callable
from decimal import Decimal
from typing import Any, cast
from uuid import UUID

from django.contrib import messages
from django.db.models import Model, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import path
from django.utils.http import url_has_allowed_host_and_scheme
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST
from django.views.generic import TemplateView

from association.finance.card import helloasso
from association.finance.card.models import MAX_CHECKOUT_DURATION, Checkout
from association.finance.card.services import read_checkouts, read_soon, start_checkout
from association.finance.customer_accounts import get_credit_to_offer
from association.finance.links import InvoiceLink, InvoiceReturnLink
from association.finance.models import FinanceSettings, Invoice, Payment
from association.finance.movements import list_movements
from association.finance.querysets import PaymentQuerySet
from association.finance.receipt_download import get_receipt_response
from association.finance.services.files import get_invoice_pdf
from cms.backoffice.private_files import generated_file_response
from cms.core.errors import BusinessRuleError
from cms.links.tokens import PersonalLink
from cms.links.views import PersonalLinkMixin
from cms.security import cookies
from cms.security.rate_limits import is_rate_limited, too_many_requests

#: This cookie holds the path of the page where a payer clicked on the card button.
ORIGIN_COOKIE = cookies.add_secure_prefix("payment_origin")
#: By source, the function that finds the view which downloads the proof of what an invoice charges. It gives
#: None while there is no such proof. The higher apps add theirs.
proof_finders: dict[str, Callable[[Invoice], Callable[[HttpRequest], HttpResponse] | None]] = {}


class PaymentPage(PersonalLinkMixin, TemplateView):
    """The base of the pages that take a card for the target of a link.

    A subclass gives its template `amount_due`. Coming back from HelloAsso proves nothing and writes nothing.
    The page then posts its form, which asks HelloAsso.

    Attributes:
        return_link_class: The link that HelloAsso learns, to send the payer back. Its page must show no name,
            subject or document, and allow nothing but paying.
    """

    invalid_link_template = "association/finance/invalid_link.html"
    target_name = "target"
    target: Model
    return_link_class: type[PersonalLink]

    @property
    def purchase_key(self) -> str:
        return f"{self.return_link_class.purpose}:{self.target.pk}"

    def get_amount_due(self) -> Decimal:
        """Return the euros that a card may pay now, read afresh."""
        raise NotImplementedError

    def get_label(self) -> str:
        """Return what HelloAsso calls the purchase."""
        return str(self.target)

    def get_card_payments(self) -> PaymentQuerySet:
        """Return the payments that the page acknowledges."""
        return Payment.objects.received().filter(checkout__in=Checkout.objects.for_target(self.target))

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {
            "takes_cards": helloasso.is_configured(),
            "card_payments": self.get_card_payments().with_credit(),
            "how_to_pay": FinanceSettings.current().payment_instructions,
            "origin": self.request.get_signed_cookie(ORIGIN_COOKIE, default="", salt=self.purchase_key),
        }

    def remember_origin(self, response: HttpResponse) -> None:
        """Let the return page lead back to a personal page, whose link HelloAsso must not learn."""
        origin = self.request.POST.get("origin", "")
        is_local = origin.startswith("/") and url_has_allowed_host_and_scheme(origin, allowed_hosts=None)
        is_return_page = self.link_class is self.return_link_class and origin == self.request.path
        if is_local and not is_return_page:
            response.set_signed_cookie(
                ORIGIN_COOKIE,
                origin,
                salt=self.purchase_key,
                max_age=MAX_CHECKOUT_DURATION,
                path="/paiement/",
                **cookies.get_secure_options(),
            )

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        """Look for a payment that we have missed, then leave for HelloAsso if asked and still owed."""
        if not helloasso.is_configured():
            return redirect(request.path)
        if is_rate_limited(request, "card_payment", key=f"{self.link_class.purpose}:{self.target.pk}"):
            return too_many_requests(request)
        try:
            read_checkouts(Checkout.objects.for_target(self.target).open()[:3])  # The job reads the others.
            amount = self.get_amount_due() if "pay" in request.POST else None
            if amount:
                page_url = self.return_link_class(self.target).url
                url = start_checkout(
                    target=self.target, amount=amount, label=self.get_label(), page_url=page_url
                )
                # CSP `form-action` would cover a redirect, and each host that HelloAsso goes on to.
                response = render(request, "association/finance/leaving.html", {"url": url})
                response["Refresh"] = f"0; url={url}"
                self.remember_origin(response)
                return response
        except BusinessRuleError as error:
            messages.error(request, str(error))
            return redirect(request.path)
        return redirect(f"{request.path}?verifie=1")


class InvoiceReturnPage(PaymentPage):
    """What is left to pay of an invoice, and the means to pay it."""

    template_name = "association/finance/invoice_return.html"
    link_class: type[InvoiceLink] = InvoiceReturnLink
    return_link_class = InvoiceReturnLink
    target: Invoice

    def get_amount_due(self) -> Decimal:
        return Invoice.objects.with_balance().get(pk=self.target.pk).outstanding

    def get_label(self) -> str:
        return self.target.name_for_customer

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(invoice=self.target, amount_due=self.target.outstanding, **kwargs)


class InvoicePage(InvoiceReturnPage):
    """An invoice or a call for dues, with its balance and its PDF (`?pdf`).

    A POST to `?recu=` issues a receipt, and one to `?justificatifs` the proof of what the invoice charges.
    """

    template_name = "association/finance/invoice.html"
    link_class = InvoiceLink

    def get_payments(self) -> QuerySet[Payment]:
        return Payment.objects.received().allocated_only_to(self.target)

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "pdf" in request.GET and not self.target.is_imported:
            return generated_file_response(get_invoice_pdf(self.target), f"{self.target.number}.pdf")
        has_proof = self.find_proof() is not None
        latest = self.target.get_latest_version()
        holder = cast(InvoiceLink, self.personal_link).recipient
        reader = None if holder == self.target.person else holder
        replacement = None if latest == self.target else InvoiceLink(latest, reader)
        return super().get(
            request,
            payments=self.get_payments(),
            movements=list_movements(self.target),
            replacement=replacement,
            has_proof=has_proof,
            credit=get_credit_to_offer(self.target),
        )

    def post(self, request: HttpRequest, token: str) -> HttpResponse:
        number = request.GET.get("recu", "")
        if number and number.isprintable():
            return get_receipt_response(get_object_or_404(self.get_payments(), number=number))
        if "justificatifs" in request.GET and (download_proof := self.find_proof()):
            return download_proof(request)
        return super().post(request, token)

    def find_proof(self) -> Callable[[HttpRequest], HttpResponse] | None:
        find_proof = proof_finders.get(self.target.source)
        return find_proof(self.target) if find_proof else None


@csrf_exempt
@require_POST
def receive_notification(request: HttpRequest) -> HttpResponse:
    """Take a notification of HelloAsso, which is not signed, as a reason to read one checkout from its API.

    One without our reference may still name a payment of ours, which the job then reads. Those of the
    network's other HelloAsso forms are acknowledged too.
    """
    try:
        notification = json.loads(request.body)
        if not notification.get("metadata"):
            read_soon(payment_number=int(notification["data"]["id"]))
            return HttpResponse()
        reference = UUID(str(notification["metadata"]["reference"]))
    except ValueError, LookupError, TypeError, AttributeError, OverflowError, RecursionError:
        return HttpResponse()
    checkouts = Checkout.objects.filter(reference=reference)
    if checkouts and is_rate_limited(request, "card_payment", key=str(reference)):
        return too_many_requests(request)
    try:
        read_checkouts(checkouts)  # This records the payment, its refunds and its dispute.
    except BusinessRuleError:
        return HttpResponse(status=503)
    return HttpResponse()


urlpatterns = [
    path("paiement/facture/<str:token>/", InvoicePage.as_view(), name="invoice_page"),
    path("paiement/retour/<str:token>/", InvoiceReturnPage.as_view(), name="invoice_return"),
    path("helloasso/notification/", receive_notification, name="helloasso_notification"),
]

"""The menu entry and the panels of Mon espace for the network's customers."""

from typing import cast

from django.http import HttpRequest
from django.urls import reverse

from association.finance.models import Invoice
from association.people.espace.registry import (
    EspacePanel,
    Section,
    cached_per_request,
    register_entry,
    register_espace_panel,
)
from association.people.models import User
from cms.core.french import euros


@cached_per_request
def has_invoices(request: HttpRequest) -> bool:
    return Invoice.objects.may_concern(cast(User, request.user))


@register_espace_panel(order=37)
def overdue_invoice_panels(request: HttpRequest) -> list[EspacePanel] | None:
    if not has_invoices(request):
        return None
    return [
        EspacePanel(
            f"{invoice.name_for_customer} à payer : {euros(invoice.outstanding)}",
            f"{invoice.subject}, pour {invoice.customer_name}.",
            reverse("espace_invoices"),
            action="Voir la facture",
            due=invoice.deadline_for_customer,
        )
        for invoice in Invoice.objects.visible_to(cast(User, request.user)).late()
    ]


register_entry("Factures et reçus", "espace_invoices", Section.ORGANISATION, order=43, shown=has_invoices)

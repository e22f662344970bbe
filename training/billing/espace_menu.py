"""The Mon espace menu entry and overdue-invoice panels for users who pay for training."""

from django.http import HttpRequest
from django.urls import reverse

from association.people.espace.registry import (
    EspacePanel,
    Section,
    cached_per_request,
    register_entry,
    register_espace_panel,
)
from cms.core.french import euros
from training.billing.models import BillingDocument


@cached_per_request
def has_billing_documents(request: HttpRequest) -> bool:
    """Return whether the user, or an organisation they represent, has any billing document."""
    return BillingDocument.objects.visible_to(request.user).exists()


@register_espace_panel(order=37)
def overdue_invoice_panels(request: HttpRequest) -> list[EspacePanel] | None:
    if not has_billing_documents(request):
        return None
    return [
        EspacePanel(
            f"{invoice} à payer : {euros(invoice.balance.outstanding)}",
            f"{invoice.session.course}, pour {invoice.payer_name}.",
            reverse("espace_billing_documents"),
            action="Voir la facture",
            due=invoice.due_on,
        )
        for invoice in BillingDocument.objects.visible_to(request.user)
        .late()
        .select_related("session__course")
    ]


register_entry(
    "Devis et factures",
    "espace_billing_documents",
    Section.ORGANISATION,
    order=43,
    shown=has_billing_documents,
)

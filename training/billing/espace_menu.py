"""The Mon espace menu entry for users who pay for training."""

from django.http import HttpRequest

from association.people.espace.registry import Section, register_entry
from training.billing.espace import certificates_for
from training.billing.models import BillingDocument


def has_billing_documents(request: HttpRequest) -> bool:
    """Return, in one query, whether the user can see a quote, an agreement or an employee's certificate."""
    documents = BillingDocument.objects.visible_to(request.user).order_by().values("pk")
    return documents.union(certificates_for(request.user).order_by().values("pk")).exists()


register_entry(
    "Devis et conventions",
    "espace_billing_documents",
    Section.ORGANISATION,
    order=46,
    shown=has_billing_documents,
)

"""The Mon espace menu entry for users who pay for training."""

from typing import cast

from django.http import HttpRequest

from association.people.espace.registry import Section, register_entry
from association.people.models import User
from training.billing.espace import get_proof
from training.billing.models import BillingDocument


def has_billing_documents(request: HttpRequest) -> bool:
    """Return, in one query, whether the user can see a quote, an agreement or the proof of a seat."""
    user = cast(User, request.user)
    documents = BillingDocument.objects.visible_to(user).order_by().values("pk")
    return documents.union(get_proof(user).named_seats.order_by().values("pk")).exists()


register_entry(
    "Conventions et justificatifs",
    "espace_billing_documents",
    Section.ORGANISATION,
    order=46,
    shown=has_billing_documents,
)

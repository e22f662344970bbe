"""The « Mes données » menu entry of Mon espace, and the dashboard panel for a pending erasure request."""

from django.http import HttpRequest
from django.urls import reverse

from association.people.espace.registry import EspacePanel, Section, register_entry, register_espace_panel
from association.privacy.services.requests import get_pending_erasure_request


@register_espace_panel(order=90)
def pending_erasure_panel(request: HttpRequest) -> EspacePanel | None:
    pending_request = get_pending_erasure_request(request.user)
    if pending_request is None:
        return None
    return EspacePanel(
        "Votre demande d’effacement",
        f"Le réseau vous répond au plus tard le {pending_request.due_on:%d/%m/%Y}.",
        reverse("espace_erasure"),
    )


register_entry("Mes données", "espace_data", Section.ACCOUNT, order=70)

"""The task of Mon espace that asks the authors of guidelines for their declaration of interests."""

from django.http import HttpRequest
from django.urls import reverse

from association.people.espace.declarations import STATUS_MESSAGES, get_person_declaration_status
from association.people.espace.registry import EspacePanel, register_espace_panel
from association.people.services.declarations import get_latest_declaration


@register_espace_panel(order=10)
def declaration_panel(request: HttpRequest) -> EspacePanel | None:
    """Ask an author for a valid declaration, without which a guideline cannot be validated."""
    person = getattr(request.user, "person", None)
    if person is None or not person.guidelines_written.exists():
        return None
    status = get_person_declaration_status(person)
    if status == "valid":
        return None
    declaration = get_latest_declaration(person)
    return EspacePanel(
        "Déclaration d’intérêts",
        STATUS_MESSAGES[status],
        reverse("espace_declare"),
        action="Déclarer" if status == "missing" else "Renouveler",
        due=declaration.last_day if declaration and status == "expiring" else None,
        is_urgent=status == "expired",
    )

"""What is asked of a person themselves, and is sent again to their new address."""

from typing import Any

from django.utils import timezone

from association.involvements.resending import Resend
from association.people.models import Person
from association.people.services.declaration_requests import DeclarationLink, request_declaration
from cms.links.tokens import PersonalLink
from cms.mail.models import Message


def find_live_request(person: Person, kind: str, link_class: type[PersonalLink]) -> Message | None:
    """Return the person's latest e-mail of a kind, unless its link has expired."""
    messages = Message.objects.sent_to(person).filter(kind=kind)
    if link_class.max_age:
        messages = messages.filter(created_at__gt=timezone.now() - link_class.max_age)
    return messages.first()


class ResendDeclarationRequest(Resend[Person]):
    code = "resend_declaration"
    subject = "la demande de déclaration d’intérêts"

    def is_due(self, row: Person, person: Person) -> bool:
        request = find_live_request(person, "people.declaration_request", DeclarationLink)
        return request is not None and not person.declarations.filter(recorded_at__gte=request.created_at)

    def send(self, row: Person, person: Person, user: Any) -> None:
        request_declaration(person=person, user=user)

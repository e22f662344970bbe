"""Sending again the link with which a representative signs."""

from typing import Any

from django.db.models import QuerySet

from association.involvements.events import Change
from association.involvements.resending import Resend
from association.membership.joining.services import signing
from association.membership.models import Representative, SigningLink
from association.people.models import Person
from association.people.recipients import Recipient
from cms.requests.kinds import get_kind
from cms.requests.sending import mark_sent


class ResendSigningLink(Resend[SigningLink]):
    subject = "son lien de signature"
    send_permissions = ("membership.sign_membership",)
    unwatched = ("sent_at", "next_email_on")

    def is_due(self, row: SigningLink, person: Person) -> bool:
        return Representative.objects.active().of(row.membership.organisation_id).for_person(person).exists()

    def get_watched_rows(self, row: SigningLink, change: Change) -> list[QuerySet]:
        return [SigningLink.objects.filter(membership=row.membership_id)]

    def send(self, row: SigningLink, person: Person, user: Any) -> None:
        signing.email_link(row, Recipient(person.preferred_email or "", person.formal_name, person))
        if row.campaign:
            kind = get_kind(SigningLink)
            mark_sent(kind, kind.get_requests().filter(pk=row.pk))

"""Sending again the link with which a representative signs."""

from typing import Any

from django.db.models import QuerySet

from association.involvements.events import Change
from association.involvements.resending import Resend
from association.membership.joining.services import signing
from association.membership.joining.services.campaigns import email_campaign_link
from association.membership.models import Representative, SigningLink
from association.people.models import Person


class ResendSigningLink(Resend[SigningLink]):
    subject = "son lien de signature"
    send_permissions = ("membership.sign_membership",)

    def is_due(self, row: SigningLink, person: Person) -> bool:
        return Representative.objects.active().of(row.membership.organisation_id).for_person(person).exists()

    def get_watched_rows(self, row: SigningLink, change: Change) -> list[QuerySet]:
        return [SigningLink.objects.filter(membership=row.membership_id)]

    def send(self, row: SigningLink, person: Person, user: Any) -> None:
        recipient = signing.SigningRecipient(person.preferred_email or "", person.formal_name, person)
        link = signing.renew_link(link=row, recipient=recipient)
        if link.campaign:
            email_campaign_link(link, recipient)
        else:
            signing.email_admission_link(link, recipient)

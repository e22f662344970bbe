"""Sending again the request for a member's yearly confirmation."""

from typing import Any

from association.involvements.resending import Resend
from association.membership.confirmations.services.confirmations import send_link
from association.membership.models import Confirmation
from association.people.models import Person
from association.people.organisation_links import get_record_keepers
from association.people.recipients import Recipient


class ResendConfirmationRequest(Resend[Confirmation]):
    subject = "la demande de confirmation"
    send_permissions = ("membership.manage_confirmationcampaign",)

    def is_awaited(self, row: Confirmation) -> bool:
        return row.answered_at is None

    def is_due(self, row: Confirmation, person: Person) -> bool:
        return person in get_record_keepers(row.organisation)

    def send(self, row: Confirmation, person: Person, user: Any) -> None:
        send_link(row, row.campaign, Recipient(person.preferred_email or "", person.formal_name, person))

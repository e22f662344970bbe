"""Sending again the link with which somebody confirms having read a text."""

from typing import Any

from association.involvements.resending import Resend
from association.people.models import Person
from steering.acknowledgements.models import Acknowledgement
from steering.acknowledgements.services import AcknowledgementLink, email_reader


class ResendReadingRequest(Resend[Acknowledgement]):
    subject = "le texte à lire"
    send_permissions = ("steering.change_acknowledgementround",)

    def is_due(self, row: Acknowledgement, person: Person) -> bool:
        return AcknowledgementLink(row).is_valid()

    def send(self, row: Acknowledgement, person: Person, user: Any) -> None:
        email_reader(row)

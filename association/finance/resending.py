"""Sending again an invoice that a person owes."""

from typing import Any

from django.db.models import QuerySet

from association.finance.models import Invoice
from association.finance.services.sending import resend_invoice
from association.involvements.events import Change
from association.involvements.resending import Resend
from association.people.models import Person


class ResendInvoice(Resend[Invoice]):
    """It gives no « Renvoyer » in « En cours », since the page of the invoice has its own."""

    subject = "sa facture"

    def is_possible(self, row: Invoice, change: Change) -> bool:
        return row.email in ("", change.details.get("former")) and super().is_possible(row, change)

    def get_watched_rows(self, row: Invoice, change: Change) -> list[QuerySet]:
        return [Invoice.objects.filter(pk=row.pk)]

    def send(self, row: Invoice, person: Person, user: Any) -> None:
        resend_invoice(invoice=row, user=user)

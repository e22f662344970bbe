"""What events do to unpaid invoices. No document changes, and none is abandoned unless somebody decides."""

from __future__ import annotations

from typing import Any

from django.db.models import QuerySet

from association.finance.models import Invoice
from association.finance.services.invoices import lock_invoices, reverse_write_off, write_off
from association.finance.services.sending import readdress_invoice
from association.involvements.events import Change, EventKind, Outcome, Undoing
from association.involvements.outcomes import Keep
from association.life_events.plans import is_allowed
from association.life_events.undoing import NOT_ALLOWED_MESSAGE
from association.organisations.outcomes import is_address_lost
from association.people.models import User
from cms.core.errors import BusinessRuleError


class KeepOwed(Keep):
    label = "Reste due, à son nom"

    def get_details(self, row: Invoice, change: Change) -> list[str]:
        if change.kind != EventKind.ABSORPTION:
            return []
        return ["L’organisation absorbante la voit, et en reçoit les relances."]


class WriteOffInvoice(Outcome[Invoice]):
    code = "write_off"
    label = "Est passée en perte"
    permission = "finance.audit_invoice"

    def get_watched_rows(self, row: Invoice, change: Change) -> list[QuerySet]:
        return []

    def apply(self, row: Invoice, change: Change, user: User | None) -> None:
        write_off(invoice=row, reason=str(change.kind.label), user=user)

    def check_undo(self, undoing: Undoing) -> None:
        if not is_allowed(self, undoing.user):
            raise BusinessRuleError(NOT_ALLOWED_MESSAGE)

    def undo(self, undoing: Undoing) -> None:
        [invoice] = lock_invoices([undoing.row])
        if invoice.written_off:
            reverse_write_off(invoice=invoice, user=undoing.user)


class KeepCredit(Keep):
    label = "Reste à régler depuis la fiche du paiement"


class ReaddressInvoice(Outcome[Invoice]):
    """The reminders of an invoice stop going to a mailbox that is lost, or whose reader has left."""

    code = "readdress"
    label = "Ses relances iront à l’adresse habituelle du client"

    def is_possible(self, row: Any, change: Change) -> bool:
        if row.organisation_id is None and change.kind == EventKind.RETIREMENT:
            return False  # Somebody who retires still owes their own invoice.
        return is_address_lost(row.email, row.organisation_id, change)

    def get_label(self, row: Invoice, change: Change) -> str:
        return "Ses relances iront à la nouvelle adresse" if change.kind == EventKind.EMAIL else self.label

    def apply(self, row: Invoice, change: Change, user: User | None) -> None:
        email = change.details["address"] if change.kind == EventKind.EMAIL else ""
        readdress_invoice(invoice=row, email=email, user=user)

"""The checks of the books and of the issued documents."""

from collections import defaultdict
from decimal import Decimal

from association.finance.journal.models import JournalLine
from association.finance.models import Invoice, Payment, WriteOff
from tests.project.life_events.exceptions import UNPRINTED_COLUMNS
from tests.project.life_events.tables import ADDED

#: The tables of what was issued, or posted.
ISSUED = {
    "billing.BillingDocument",
    "documents.IssuedDocument",
    "finance.Invoice",
    "finance.InvoiceLine",
    "finance.JournalEntry",
    "finance.JournalLine",
    "governance.PrefectureDeclaration",
    "membership.Signature",
    "registration.Certificate",
}


def find_imbalances():
    """Each entry must balance, and the customers' account must be what the documents leave to pay."""
    totals = defaultdict(Decimal)
    posted = Decimal()
    for entry, role, amount in JournalLine.objects.values_list("entry", "role", "amount"):
        totals[entry] += amount
        posted += amount if role == "customer" else 0
    if any(totals.values()):
        yield "an entry of the journal does not balance"
    invoiced = sum(-row.total if row.corrected_invoice_id else row.total for row in Invoice.objects.all())
    lost = sum(row.amount for row in WriteOff.objects.filter(reversed_on=None))
    payments = Payment.objects.filter(cancelled_on=None)
    paid = sum(-row.amount if row.refunded_payment_id else row.amount for row in payments)
    if gap := posted - (invoiced - lost - paid):
        yield f"the customers' account is {gap} away from the documents"


def find_changed_documents(differences, free_columns=()):
    for difference in differences:
        is_free = difference.column == ADDED or str(difference) in (*UNPRINTED_COLUMNS, *free_columns)
        if difference.label in ISSUED and not is_free:
            yield f"an issued document changed: {difference}"


def get_balances():
    """Return what is left to pay on each invoice."""
    return {invoice.pk: invoice.outstanding for invoice in Invoice.objects.with_balance()}

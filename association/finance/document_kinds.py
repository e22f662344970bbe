"""The PDF documents of the ledger."""

from operator import attrgetter

from association.finance.documents import render_invoice
from association.finance.models import Invoice, Payment
from association.finance.receipts import render_receipt
from association.finance.rules import Series
from association.people.models import User
from cms.documents.kinds import declare_issued


def can_read(user: User, record: Invoice | Payment) -> bool:
    visible = type(record).objects.for_staff(user)
    return user.has_perm(f"finance.view_{record._meta.model_name}") and visible.filter(pk=record.pk).exists()


INVOICE = declare_issued(
    "finance.invoice",
    "Facture, appel ou avoir",
    render=render_invoice,
    can_read=can_read,
    # An imported call was issued elsewhere.
    find_records=lambda: Invoice.objects.exclude(number__startswith=Series.IMPORTED),
    get_issue_date=attrgetter("issued_on"),
)
RECEIPT = declare_issued("finance.receipt", "Reçu", render=render_receipt, can_read=can_read)

"""The PDF documents of billing, other than invoices."""

from operator import attrgetter

from cms.documents.kinds import declare_issued, has_permission
from cms.documents.services import read_document
from training.billing.documents import render_billing_pdf, render_statement
from training.billing.models import BillingDocument

QUOTE_OR_AGREEMENT = declare_issued(
    "billing.document",
    "Devis ou convention",
    render=render_billing_pdf,
    can_read=has_permission("billing.view_billingdocument"),
    find_records=BillingDocument.objects.all,
    get_issue_date=attrgetter("issued_on"),
)
#: Its record is the first session that it covers, and its key gives the payer and the period.
STATEMENT = declare_issued(
    "billing.statement",
    "Relevé des présences",
    render=render_statement,
    can_read=has_permission("billing.manage_billingdocument"),
)


def get_billing_pdf(document: BillingDocument) -> bytes:
    """Return the PDF of a quote or an agreement as it was issued, without writing anything."""
    return read_document(QUOTE_OR_AGREEMENT, document)

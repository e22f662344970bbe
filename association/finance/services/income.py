"""The service that gives the income of some invoices to another year."""

from collections.abc import Iterable

from django.db import transaction
from django.db.models import Q

from association.finance.journal import posting
from association.finance.journal.models import FinancialYear
from association.finance.models import Invoice
from association.finance.services.invoices import lock_invoices


@transaction.atomic
def move_income(*, invoices: Iterable[Invoice], year: int) -> None:
    """Count some invoices and their credit notes in a year, or in that of their issue if it is later.

    Income neither leaves nor enters a closed year.
    """
    keys = [invoice.pk for invoice in lock_invoices(invoices)]
    if not keys:
        return
    posting.lock_journal()
    last_closed = FinancialYear.get_last_closed()
    for document in Invoice.objects.filter(Q(pk__in=keys) | Q(corrected_invoice__in=keys)).order_by("pk"):
        from_year = posting.get_booked_income_year(document)
        to_year = max(year, document.issued_on.year)
        if from_year is None or min(from_year, to_year) <= last_closed:
            continue
        if from_year != to_year:
            posting.post_income_move(document, from_year, to_year)
        Invoice.objects.filter(pk=document.pk).update(income_year=year)

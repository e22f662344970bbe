"""Gapless numbering of invoices, credit notes, receipts, quotes and agreements."""

from datetime import date

from association.finance.models import NumberSeries
from association.finance.rules import Series


def take_number(series: Series, on: date) -> str:
    """Return the next number of a series for the year of a date, such as "F2026-0001".

    Call it in the transaction that saves the document. The series stays locked until that transaction ends,
    and a rollback gives the number back.
    """
    row, _ = NumberSeries.objects.select_for_update().get_or_create(prefix=series.value, year=on.year)
    row.last_number += 1
    row.save(update_fields=["last_number"])
    return f"{row}-{row.last_number:04d}"

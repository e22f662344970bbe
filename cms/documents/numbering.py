"""Gapless numbering of receipts and invoices."""

from typing import Any, TypeVar

from django.db.models import Model

Series = TypeVar("Series", bound=Model)


def lock_number_series(model: type[Series], **series: Any) -> Series:
    """Get or create the row that represents a number series, and lock it until the transaction ends.

    Other transactions wait on this lock before taking a number. The next number is the count of documents
    plus one, so a numbered document must never be deleted while its series is in use.
    """
    model._default_manager.get_or_create(**series)
    return model._default_manager.select_for_update(of=("self",)).get(**series)

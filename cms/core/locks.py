"""The row locks that a service takes before it checks records and changes them."""

from collections.abc import Iterable

from django.contrib.contenttypes.models import ContentType
from django.core.exceptions import ObjectDoesNotExist
from django.db.models import Manager, Model, QuerySet

from cms.core.errors import BusinessRuleError

type Rows[Record: Model] = QuerySet[Record] | Manager[Record]


def lock_record[Record: Model](
    record: Record | int | str,
    queryset: Rows[Record] | None = None,
    *,
    full: bool = False,
    if_missing: str = "",
) -> Record:
    """Return a fresh copy of a record, with its row locked until the end of the transaction.

    Args:
        record: The record, or its primary key if `queryset` is given.
        queryset: Where to read it instead of its default manager, as to load its relations too. Only the
            table of that model is locked: pass `Page.objects` for the row that all kinds of page share.
        full: Also hold back the transactions that add a row which refers to it (FOR UPDATE, rather than FOR
            NO KEY UPDATE). A deletion, a merge or an erasure needs this, or it would miss such a row.
        if_missing: What to tell the user if it has been deleted, or has left `queryset`.

    Raises:
        BusinessRuleError: It is missing, and `if_missing` is given.
        ObjectDoesNotExist: It is missing.
    """
    rows = record._meta.model._default_manager if queryset is None else queryset  # type: ignore[union-attr]
    key = record.pk if isinstance(record, Model) else record
    try:
        return rows.select_for_update(of=("self",), no_key=not full).get(pk=key)
    except ObjectDoesNotExist:
        if if_missing:
            raise BusinessRuleError(if_missing) from None
        raise


def lock_record_or_none[Record: Model](
    record: Record | int, queryset: Rows[Record] | None = None, *, full: bool = False
) -> Record | None:
    """Call `lock_record`, and return None if the record is missing."""
    try:
        return lock_record(record, queryset, full=full)
    except ObjectDoesNotExist:
        return None


def lock_records(model: type[Model], keys: Iterable[int]) -> None:
    """Take a full lock on records without loading them, in primary key order to avoid deadlocks."""
    rows = model._default_manager.select_for_update(of=("self",)).filter(pk__in=keys)
    list(rows.order_by("pk").values_list("pk"))


def lock_creation(model: type[Model]) -> None:
    """Make whoever else creates a `model` wait. This locks its ContentType, which exists before any row."""
    lock_record(ContentType.objects.get_for_model(model))

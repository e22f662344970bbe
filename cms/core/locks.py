"""The row lock that a service takes before it checks a record and changes it."""

from django.db.models import Model, QuerySet


def lock_record[Record: Model](record: Record, queryset: QuerySet[Record] | None = None) -> Record:
    """Return a fresh copy of a record, with its row locked until the end of the transaction.

    Other transactions can still add rows that refer to it.

    Args:
        queryset: Where to read it, to load its relations or annotations too. Only its own row is locked.

    Raises:
        ObjectDoesNotExist: It has been deleted.
    """
    rows = type(record)._default_manager.all() if queryset is None else queryset
    return rows.select_for_update(of=("self",), no_key=True).get(pk=record.pk)

"""The last result of sending e-mails, of backing up and of copying off site. Every status is read from it."""

from django.utils import timezone

from cms.ops.jobs.models import LastResult, Operation
from cms.ops.logs import redact_personal_data


def record_result(operation: Operation, error: str = "") -> None:
    """Record that an operation has just succeeded or, if `error` is given, why it failed."""
    result = LastResult(operation=operation, finished_at=timezone.now(), error=redact_personal_data(error))
    LastResult.objects.bulk_create(
        [result], update_conflicts=True, unique_fields=["operation"], update_fields=["finished_at", "error"]
    )


def get_last_result(operation: Operation) -> LastResult | None:
    """Return the last result of an operation, or None if it was never tried."""
    return LastResult.objects.filter(operation=operation).first()


def get_last_error(operation: Operation) -> str:
    """Return why the last attempt at an operation failed, or "" if it succeeded or there was none."""
    result = get_last_result(operation)
    return result.error if result else ""

"""The last result of each operation, such as sending e-mails or backing up. Every status is read from it."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.utils import timezone

from cms.ops.jobs.models import LastResult, Operation
from cms.ops.logs import redact_personal_data

#: The health checks that are not named like the operation that they watch.
HEALTH_CHECK_NAMES = {Operation.OFFSITE_COPY: "offsite"}


def record_result(operation: Operation, error: str = "") -> None:
    """Record that an operation has just succeeded or, if `error` is given, why it failed."""
    result = LastResult(operation=operation, finished_at=timezone.now(), error=redact_personal_data(error))
    LastResult.objects.bulk_create(
        [result], update_conflicts=True, unique_fields=["operation"], update_fields=["finished_at", "error"]
    )


@contextmanager
def recording(operation: Operation) -> Iterator[None]:
    """Record the result of the block, which fails if it raises. Use it outside any transaction."""
    try:
        yield
    except Exception as error:
        record_result(operation, str(error) or type(error).__name__)
        # The alert of this exception then stands for that of the health check, an hour later.
        vars(error)["health_check"] = HEALTH_CHECK_NAMES.get(operation, operation.value)
        raise
    record_result(operation)


def get_last_result(operation: Operation) -> LastResult:
    """Return the last result of an operation. If it was never tried, the result has no `finished_at`."""
    return LastResult.objects.filter(operation=operation).first() or LastResult(operation=operation)

"""The last result of each operation, such as sending e-mails or backing up. Every status is read from it."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from django.utils import timezone

from cms.ops.jobs.models import LastResult, Operation
from cms.ops.logs import redact_personal_data

#: The health checks that are not named like the operation that they watch.
HEALTH_CHECK_NAMES = {Operation.OFFSITE_COPY: "offsite"}

_preloaded: ContextVar[dict[str, LastResult] | None] = ContextVar("preloaded_results", default=None)


def record_result(
    operation: Operation,
    error: str = "",
    *,
    summary: str = "",
    settings_digest: str = "",
    details: dict | None = None,
) -> None:
    """Record that an operation has just succeeded or, if `error` is given, why it failed."""
    result = LastResult(
        operation=operation,
        finished_at=timezone.now(),
        error=redact_personal_data(error),
        summary=summary,
        settings_digest=settings_digest,
        details=details or {},
    )
    LastResult.objects.bulk_create(
        [result],
        update_conflicts=True,
        unique_fields=["operation"],
        update_fields=["finished_at", "error", "summary", "settings_digest", "details"],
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


@contextmanager
def preloaded_results() -> Iterator[None]:
    """Read all the results in one query, for a block or a decorated function that records none."""
    results = _preloaded.get()
    token = _preloaded.set(LastResult.objects.in_bulk() if results is None else results)
    try:
        yield
    finally:
        _preloaded.reset(token)


def get_last_result(operation: Operation) -> LastResult:
    """Return the last result of an operation. If it was never tried, the result has no `finished_at`."""
    results = _preloaded.get()
    if results is None:
        results = LastResult.objects.in_bulk([operation.value])
    return results.get(operation.value) or LastResult(operation=operation)

"""The clock of the tests, which starts at the same instant whatever the day and only goes forward."""

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import time_machine
from django.db.backends.signals import connection_created
from django.dispatch import receiver
from django.utils import timezone

from tests.guards import WRITE

#: A Tuesday, 10:00 in Paris. It is in the past, because files and browsers keep the real time.
START = datetime(2026, 12, 15, 9, tzinfo=UTC)
_RUN_STARTED_AT = time.monotonic()
TOLERANCE_SECONDS = 30
_travellers: list[time_machine.Traveller] = []


#: How Django and our own SQL read the database's clock.
SQL_CLOCKS = ("CURRENT_TIMESTAMP", "STATEMENT_TIMESTAMP()", "statement_timestamp()", "'NOW'", "'now'")


def _replace_database_clock(execute, sql, params, many, context):
    """Write the test's time into a statement that reads the database's clock, unless it defines a table."""
    if _travellers and isinstance(sql, str) and "CREATE " not in sql and "ALTER " not in sql:
        for clock in SQL_CLOCKS:
            if clock in sql:
                now = f"{timezone.now():%Y-%m-%d %H:%M:%S.%f}"
                is_sqlite = context["connection"].vendor == "sqlite"
                sql = sql.replace(clock, f"'{now[:-3]}'" if is_sqlite else f"'{now}+00'::timestamptz")
    return execute(sql, params, many, context)


@receiver(connection_created)
def _follow_test_clock(connection, **kwargs) -> None:
    if _replace_database_clock not in connection.execute_wrappers:
        connection.execute_wrappers.insert(0, _replace_database_clock)


def _get_start() -> datetime:
    """Return START plus the time that the run has taken, so that shared rows are never dated in the future.

    `make test-dates` names another instant. Each test then starts in its minute, which may be the day's last.
    """
    elapsed = time.monotonic() - _RUN_STARTED_AT
    if moved := os.environ.get("MOVED_CLOCK"):
        start = datetime.fromisoformat(moved).replace(tzinfo=ZoneInfo("Europe/Paris"))
        return start + timedelta(seconds=elapsed % 30)
    return START + timedelta(seconds=elapsed)


@contextmanager
def fixed_clock() -> Iterator[None]:
    """Set the clock of one test, and make the database's `Now()` follow it."""
    with time_machine.travel(_get_start().timestamp()) as traveller:
        _travellers.append(traveller)
        try:
            yield
        finally:
            _travellers.pop()


def restart_clock(instant: datetime) -> None:
    """Set the instant at which a test starts, before it has written anything."""
    _travellers[-1].shift(instant - timezone.now())


def advance_clock(later: datetime | timedelta) -> None:
    """Move the clock to an instant, or by a duration, for the rest of the test. It never goes back."""
    duration = later if isinstance(later, timedelta) else later - timezone.now()
    _travellers[-1].shift(max(duration, timedelta()))


class ForwardClockGuard:
    """An execute wrapper that fails a test that writes in the future, comes back, and writes again.

    No real site has such rows, and whether their order matters depends on the hour. A test may still travel
    to the past to prepare its data, or come back once it has rolled its writes back.
    """

    def __init__(self) -> None:
        self.offset = time.time() - time.monotonic()
        self.future_write_at = 0.0
        self.savepoints: dict[str, float] = {}

    def __call__(self, execute, sql, params, many, context):
        if sql.startswith("SAVEPOINT "):
            self.savepoints[sql.split()[-1]] = self.future_write_at
        elif sql.startswith("ROLLBACK TO SAVEPOINT "):
            self.future_write_at = self.savepoints.get(sql.split()[-1], 0.0)
        elif WRITE.match(sql):
            now = time.time()
            if now < self.future_write_at - TOLERANCE_SECONDS:
                raise AssertionError("The clock went back after a write: use advance_clock().")
            if now > time.monotonic() + self.offset + TOLERANCE_SECONDS:
                self.future_write_at = now
        return execute(sql, params, many, context)

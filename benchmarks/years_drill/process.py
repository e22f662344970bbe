"""The process that installs the empty site, or lives one seed on it, with time and chance under control."""

import gc
import io
import json
import os
import random
import sys
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Any

import django
import time_machine
from django.conf import settings
from django.core.management import call_command
from django.db.models import Value
from django.db.models.functions import Now
from django.utils import timezone

if TYPE_CHECKING:
    from benchmarks.years_drill.engine import Drill

#: A Monday, at 9 o'clock in Paris. The real date plays no part, so a seed replays on any day.
START = datetime(2029, 1, 8, 8, tzinfo=UTC)


def seed_system_randomness(seed: object) -> None:
    """Make tokens, UUIDs and session keys the same at each run. They all come from `os.urandom`."""
    random.seed(f"global {seed}")
    os.urandom = random._urandom = random.Random(f"system {seed}").randbytes  # type: ignore[attr-defined]


def move_database_clock() -> None:
    """Make the database's `Now()` follow the clock of the drill."""

    def as_sql(self: Now, compiler: Any, connection: Any, **context: Any) -> tuple[str, list]:
        return compiler.compile(Value(timezone.now()))

    Now.as_sql = Now.as_sqlite = Now.as_postgresql = as_sql  # type: ignore[method-assign,attr-defined]


def install() -> None:
    """Install the empty site, on the eve of the start."""
    seed_system_randomness("installation")
    with time_machine.travel(START - timedelta(days=1), tick=False), redirect_stderr(io.StringIO()):
        django.setup()
        call_command("prepare", skip_checks=True, stdout=io.StringIO())


@contextmanager
def start_drill(*, seed: int, months: int, verbose: bool = False) -> Iterator[Drill]:
    """Set Django up on the first morning, and yield a drill that has nothing scheduled yet."""
    seed_system_randomness(seed)
    move_database_clock()
    with time_machine.travel(START, tick=False) as clock:
        django.setup()
        from benchmarks.years_drill.engine import Drill

        yield Drill(seed=seed, months=months, clock=clock, verbose=verbose)


def live(*, seed: int, months: int, actions: int, verbose: bool) -> None:
    """Live one seed, and leave `result.json` and `steps.txt` in the site's folder."""
    with start_drill(seed=seed, months=months, verbose=verbose) as drill:
        from benchmarks.years_drill import calendar, checks, random_actions, upheavals

        calendar.plan(drill)
        if actions:
            upheavals.plan(drill, random_actions.plan(drill, actions))
        gc.freeze()
        try:
            drill.live(checks.CHECKS)
        finally:
            (settings.DATA_DIR / "steps.txt").write_text("".join(f"{step}\n" for step in drill.steps))
        (settings.DATA_DIR / "result.json").write_text(json.dumps(drill.get_result()))


if __name__ == "__main__":
    if sys.argv[1] == "install":
        install()
    else:
        live(**json.loads(sys.argv[2]))

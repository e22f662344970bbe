"""Helpers that run actions concurrently, each in its own thread and database connection."""

import threading
from contextlib import ExitStack, suppress
from unittest import mock

from django.db import connections
from django.db.models import QuerySet

from cms.core.errors import BusinessRuleError


def run_concurrently(*actions):
    """Run the actions in parallel and return their sorted outcomes: done, refused or an exception name."""
    barrier = threading.Barrier(len(actions), timeout=20)
    outcomes = []

    def work(action):
        barrier.wait()
        try:
            action()
            outcomes.append("done")
        except BusinessRuleError:
            outcomes.append("refused")
        except Exception as error:  # noqa: BLE001 - the outcome is what the test reads
            outcomes.append(type(error).__name__)
        finally:
            connections.close_all()

    threads = [threading.Thread(target=work, args=[action]) for action in actions]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(timeout=60)
    return sorted(outcomes)


def run_race(*actions, before, patience=1):
    """Run the actions in parallel so that all read before any writes, unless a lock prevents it.

    Args:
        before: (object, attribute name) of the functions that start writing.
        patience: Seconds a thread waits for the others, which a lock may be blocking. A race repeated many
            times may use less. Without locks, only a slow machine delays the others, so the wait is 5
            seconds.
    """
    if QuerySet.select_for_update is select_without_lock:
        patience = 5
    barrier = threading.Barrier(len(actions))
    reached = threading.Event()

    def waiting(original):
        def write(*args, **kwargs):
            reached.set()
            with suppress(threading.BrokenBarrierError):
                barrier.wait(timeout=patience)
            return original(*args, **kwargs)

        return write

    with ExitStack() as patches:
        for owner, name in before:
            patches.enter_context(mock.patch.object(owner, name, waiting(getattr(owner, name))))
        outcomes = run_concurrently(*actions)
    assert reached.is_set(), f"no act calls any of {before}: nothing made them meet ({outcomes})"
    return outcomes


def select_without_lock(queryset, **options):
    """Replace select_for_update() with a no-op."""
    return queryset


def without_locks():
    return mock.patch.object(QuerySet, "select_for_update", select_without_lock)

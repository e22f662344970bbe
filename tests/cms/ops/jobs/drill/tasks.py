"""Ten periodic jobs that record their runs, and slow tasks."""

import os
import time

from django.conf import settings
from django.contrib.auth.models import Group
from django.db import connection, transaction
from django.tasks import task

from cms.ops.jobs.recovery import on_recovery, resumable
from cms.ops.jobs.registry import periodic

JOURNAL = settings.DATA_DIR / "journal.txt"
ROUNDS = 10
STEPS = 40


def note(line):
    """Append a line to the log in a single write, so that concurrent writers do not interleave."""
    with JOURNAL.open("ab", buffering=0) as journal:
        journal.write(f"{line} {os.getpid()}\n".encode())


def _declare(number):
    @periodic(f"drill.{number}", label=f"Exercice {number}", cron="0 5 * * *")
    def job():
        note(f"job-{number}")
        time.sleep(0.05)


for number in range(ROUNDS):
    _declare(number)


@resumable
@task(backend="background")
def take_steps(name):
    """Run forty idempotent steps, each committed separately."""
    note("start")
    for step in range(STEPS):
        Group.objects.get_or_create(name=f"{name} {step}")
        time.sleep(0.05)
    note("end")


@on_recovery(take_steps)
def steps_recovered(recovery, name):
    note("resumed" if recovery.resumed else "given-up")


@task(backend="background")
def send_once(name):
    """Simulate a long task that must not run twice, and so is not declared resumable."""
    note("start")
    time.sleep(10)


@on_recovery(send_once)
def sending_recovered(recovery, name):
    note("resumed" if recovery.resumed else "given-up")


@resumable
@task(backend="background")
def take_short_step(name):
    Group.objects.get_or_create(name=name)
    note(name)


@resumable
@task(backend="background")
def lose_the_database_once(name):
    """Kill the database connection inside a transaction on the first run. Django then reconnects."""
    first_time = not JOURNAL.exists() or "cut" not in JOURNAL.read_text()
    with transaction.atomic():
        Group.objects.create(name=name)
        if first_time:
            note("cut")
            connection.cursor().execute("SELECT pg_terminate_backend(pg_backend_pid())")

"""Crash drill: senders killed at random neither lose a message silently nor send one twice.

`make drill-outbox` runs it longer and prints the figures.
"""

import os
import sys

import pytest
from django.db import connection

from tests import scratch
from tests.cms.mail.drill.harness import UNSAFE_SENDER, Drill

pytestmark = [pytest.mark.release, pytest.mark.slow]

KILLS = int(os.environ.get("DRILL_KILLS", "8"))
MESSAGES = int(os.environ.get("DRILL_MESSAGES", "200"))


@pytest.fixture
def on_sqlite(db, tmp_path):
    """Yield a drill on a separate SQLite file, whichever database the tests use."""
    create = scratch.copied_database if connection.vendor == "sqlite" else scratch.new_sqlite
    with create(tmp_path) as url, Drill(tmp_path, url) as drill:
        yield drill


@pytest.fixture
def on_postgresql(db, tmp_path):
    with scratch.copied_database(tmp_path) as url, Drill(tmp_path, url) as drill:
        yield drill


def assert_no_message_lost(drill, **options):
    drill.write(MESSAGES)
    outcome = drill.run(kills=KILLS, **options)
    sys.stdout.write(f"{outcome}\n")
    assert (outcome.lost, outcome.doubled) == (0, 0)
    assert drill.listed() == outcome.uncertain <= outcome.kills


def test_killed_sender_loses_and_duplicates_nothing_on_sqlite(on_sqlite):
    assert_no_message_lost(on_sqlite, senders=1)


@pytest.mark.postgresql
def test_killed_senders_lose_and_duplicate_nothing_on_postgresql(on_postgresql):
    assert_no_message_lost(on_postgresql, senders=3)


def test_drill_detects_sender_that_records_after_each_batch(on_sqlite):
    on_sqlite.sender = UNSAFE_SENDER
    on_sqlite.write(100)
    assert on_sqlite.run(kills=3, senders=1).doubled > 0

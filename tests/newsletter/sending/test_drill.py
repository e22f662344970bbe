"""Crash drill of the newsletter sender: no message is silently lost or sent twice.

`make drill-newsletter` runs it longer and prints the figures.
"""

import os

import pytest

from tests import scratch

KILLS = os.environ.get("DRILL_KILLS", "8")
RECIPIENTS = os.environ.get("DRILL_MESSAGES", "800")


@pytest.mark.slow
@pytest.mark.production_database
@pytest.mark.release
def test_killed_senders_lose_and_duplicate_no_message(tmp_path):
    """The drill uses one sender on SQLite and three on PostgreSQL."""
    url = os.environ.get("DATABASE_URL") or f"sqlite:///{tmp_path}/site.sqlite3"
    environment = scratch.build_environment(tmp_path, url)
    options = ("--recipients", RECIPIENTS, "--kills", KILLS)
    drill = scratch.start_python("-m", "benchmarks.mailing_drill", *options, env=environment)
    assert drill.wait(timeout=1800) == 0

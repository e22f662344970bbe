"""An analysis resumes without duplicate rows after its worker is killed."""

import os
import signal
import subprocess
import sys
import time
from unittest.mock import Mock

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection

from cms.imports import analysis, file_validation, uploads
from cms.imports.formats import get_format
from cms.imports.tasks import analyse_import
from tests.cms.imports.helpers import csv_bytes

pytestmark = pytest.mark.slow

ROWS = 2_300

# This script runs the analysis in a subprocess on the test database, slowly enough to be killed midway.
WORKER = """
import sys, time
import django
from django.conf import settings
django.setup()
settings.DATABASES["default"]["NAME"] = sys.argv[2]
from cms.imports.analysis import analyse
analyse(int(sys.argv[1]), after_each_chunk=lambda: time.sleep(0.4))
"""


def create_pending_import(lines):
    """Create an import of these rows that waits for a worker."""
    file = SimpleUploadedFile("long.csv", csv_bytes(lines))
    return uploads.receive_file(import_format=get_format("organisations"), file=file, user=None)


@pytest.fixture
def waiting(transactional_db):
    names = (f"LIGUE {number}" + " " * 40 + "X" for number in range(ROWS))
    return create_pending_import(
        [["Raison sociale", "Nature"], *([name, "Sans personnalité morale"] for name in names)]
    )


def start(batch):
    return subprocess.Popen(
        [sys.executable, "-c", WORKER, str(batch.pk), str(connection.settings_dict["NAME"])],
        env=os.environ | {"DJANGO_SETTINGS_MODULE": "cms.settings.test"},
    )


def wait_for(batch, rows, process):
    deadline = time.monotonic() + 90
    while time.monotonic() < deadline and process.poll() is None:
        batch.refresh_from_db()
        if batch.rows_done >= rows:
            return
        time.sleep(0.02)
    raise AssertionError(f"{batch.rows_done} rows only")


@pytest.mark.release
def test_analysis_resumes_after_worker_is_killed(waiting):
    worker = start(waiting)
    wait_for(waiting, 500, worker)
    worker.send_signal(signal.SIGKILL)
    worker.wait()
    waiting.refresh_from_db()
    assert waiting.status == "analysing"
    assert 0 < waiting.rows_done < ROWS
    assert waiting.rows.count() == waiting.rows_done, "whole batches only"

    analysis.analyse(waiting.pk)
    waiting.refresh_from_db()
    assert (waiting.status, waiting.rows_done) == ("ready", ROWS)
    assert list(waiting.rows.values_list("line", flat=True)) == list(range(2, ROWS + 2))


@pytest.mark.django_db
def test_worker_stops_once_another_has_taken_its_file_over(monkeypatch):
    monkeypatch.setattr(analysis, "ANALYSIS_CHUNK_SIZE", 2)
    monkeypatch.setitem(file_validation.MAX_SMALL_FILE_BYTES, "csv", 0)
    batch = create_pending_import([["Raison sociale"], *([f"LIGUE {number}"] for number in range(7))])

    def let_another_worker_stage_a_chunk():
        with pytest.raises(KeyboardInterrupt):
            analysis.analyse(batch.pk, after_each_chunk=Mock(side_effect=KeyboardInterrupt))

    analysis.analyse(batch.pk, after_each_chunk=let_another_worker_stage_a_chunk)
    batch.refresh_from_db()
    assert (batch.status, batch.rows_done, batch.rows.count()) == ("analysing", 4, 4)
    analysis.analyse(batch.pk)
    assert list(batch.rows.values_list("line", flat=True)) == list(range(2, 9))


@pytest.mark.django_db
def test_a_duplicate_is_found_across_the_interruption(monkeypatch):
    lines = [["N° FINESS", "Raison sociale", "Nature"], ["310781406", "PREMIÈRE", "Sans personnalité morale"]]
    lines += [["", f"LIGUE {n}", "Sans personnalité morale"] for n in range(5)]
    lines += [["310781406", "SECONDE", "Sans personnalité morale"]]
    monkeypatch.setattr(analysis, "ANALYSIS_CHUNK_SIZE", 3)
    monkeypatch.setitem(file_validation.MAX_SMALL_FILE_BYTES, "csv", 0)
    batch = create_pending_import(lines)
    with pytest.raises(KeyboardInterrupt):
        analysis.analyse(batch.pk, after_each_chunk=Mock(side_effect=KeyboardInterrupt))
    analysis.analyse(batch.pk)
    last = batch.rows.get(line=8)
    assert last.state == "refused"
    assert "Même identifiant que la ligne 2" in str(last.messages)


@pytest.mark.django_db
def test_failed_analysis_deletes_uploaded_file(monkeypatch):
    monkeypatch.setitem(file_validation.MAX_SMALL_FILE_BYTES, "csv", 0)
    batch = create_pending_import([["Raison sociale", "Nature"], ["LIGUE", "Sans personnalité morale"]])
    monkeypatch.setattr(analysis, "analyse", Mock(side_effect=RuntimeError))
    with pytest.raises(RuntimeError):
        analyse_import.call(batch.pk)
    batch.refresh_from_db()
    assert (batch.status, bool(batch.file)) == ("failed", False)

"""Processing time is bounded for small files that repeat a long text in every cell."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django_tasks_db.models import DBTaskResult

from cms.imports import analysis, formats, spreadsheets, uploads
from tests.cms.imports import helpers
from tests.cms.imports.helpers import upload

pytestmark = pytest.mark.django_db
LINES = [
    ["Raison sociale", "Nature"],
    *([f"LIGUE {number}", "Sans personnalité morale"] for number in range(5)),
]


def test_overlong_vocabulary_cell_gets_length_error():
    batch = helpers.stage_rows("organisations", {"Raison sociale": "LIGUE", "Type": "centre " * 4_000})
    assert "le maximum est de 300" in str(batch.rows.get().messages)


def test_analysis_fails_when_rows_take_too_long(monkeypatch):
    monkeypatch.setattr(formats, "MAX_OVERRUN_SECONDS", -60)
    batch = helpers.upload("organisations", LINES)
    assert batch.status == "failed" and "sont trop longues" in batch.error


def test_slow_inline_analysis_is_finished_by_worker(monkeypatch):
    monkeypatch.setattr(uploads, "MAX_INLINE_ANALYSIS_SECONDS", 1e-9)
    monkeypatch.setattr(analysis, "ANALYSIS_CHUNK_SIZE", 2)
    file = SimpleUploadedFile("liste.csv", helpers.csv_bytes(LINES))
    batch = uploads.receive_file(import_format=formats.get_format("organisations"), file=file, user=None)
    assert (batch.status, batch.rows_done) == ("analysing", 2)
    DBTaskResult.objects.get(task_path__endswith="analyse_import").task.call(batch.pk)
    batch.refresh_from_db()
    assert (batch.status, batch.rows.count()) == ("ready", 5)


def test_long_row_does_not_widen_rejected_rows_file(monkeypatch):
    monkeypatch.setattr(spreadsheets, "MAX_REJECTED_CELLS", 36)
    lines = [
        ["Raison sociale", "Nature"],
        ["x"] * 1990,
        *([f"LIGUE {rank}", "inconnue"] for rank in range(5)),
    ]
    exported_lines = (
        spreadsheets.build_rejected_rows_file(upload("organisations", lines), "csv").decode().splitlines()
    )
    assert exported_lines[0].count(";") == 13
    assert len(exported_lines) == 5 and "Et 3 autres" in exported_lines[-1]

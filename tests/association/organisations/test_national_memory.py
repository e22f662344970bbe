"""Tests that memory use does not grow with the size of national files."""

import gzip
import json
import tracemalloc

import pytest
from django.core.files.uploadedfile import TemporaryUploadedFile

from association.organisations.imports import finess_structures
from association.organisations.models import Organisation
from tests.association.organisations.finess_files import (
    DAY,
    build_ege,
    build_holder,
    build_licence,
    build_pmej,
    build_site_activity,
    make_finess,
)
from tests.association.organisations.import_helpers import stage_file

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

IN_REGION = 5
SHORT = 150
LONG = 900
#: The allowed difference between two memory peaks: read buffers only.
SLACK = 256 * 1024


def uploaded(name, write):
    """Return a temporary uploaded file whose content is written by `write(file)`."""
    file = TemporaryUploadedFile(name, "application/octet-stream", 0, None)
    write(file)
    file.flush()
    file.size = file.tell()
    file.seek(0)
    return file


def json_upload(entities, entity):
    """Return a gzipped FINESS+ upload of `entities` legal entities, each built by `entity(rank)`."""

    def write(file):
        with gzip.GzipFile(fileobj=file, mode="wb", compresslevel=1) as zipped:
            zipped.write(f'{{"generatedAt": "{DAY}T02:00:00Z", "pmej": ['.encode())
            for rank in range(entities):
                zipped.write((("," if rank else "") + json.dumps(entity(rank))).encode())
            zipped.write(b"]}")

    return uploaded("finess-synthetique.json.gz", write)


def structure(rank):
    return build_pmej(rank, build_ege(rank, "31" if rank < IN_REGION else "75"))


def activity(rank):
    entity = build_holder(rank, (rank, [build_site_activity("A")]), licences=[build_licence("A")])
    if rank >= IN_REGION:
        entity["ege"][0]["numFinessEge"] = make_finess(rank, "75")
    return entity


def measure_peak_memory(run):
    """Return the peak number of bytes allocated by run()."""
    tracemalloc.start()
    try:
        run()
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


def measure_import_peak_memory(format_name, file):
    def run():
        batch = stage_file(format_name, file.name, file, departments=["31"], scope="facilities")
        assert batch.error == ""
        assert (batch.status, batch.rows.count()) == ("ready", IN_REGION)
        batch.rows.all().delete()

    with file:
        return measure_peak_memory(run)


def test_structures_import_memory_is_constant(monkeypatch):
    short = measure_import_peak_memory("finess-plus", json_upload(SHORT, structure))
    long = measure_import_peak_memory("finess-plus", json_upload(LONG, structure))
    assert long < short + SLACK, (short, long)

    # As a negative control, loading all the entities into a list must raise the peak.
    streaming = finess_structures.iter_legal_entities
    monkeypatch.setattr(finess_structures, "iter_legal_entities", lambda *file: iter(list(streaming(*file))))
    loaded = measure_import_peak_memory("finess-plus", json_upload(LONG, structure))
    assert loaded > short + 3 * SLACK, (short, loaded)


def test_activities_import_memory_is_constant():
    Organisation.objects.bulk_create(
        Organisation(
            name=f"CLINIQUE SYNTHETIQUE {rank}",
            slug=f"synthetique-{rank}",
            finess=make_finess(rank),
            kind="site",
            department_id="31",
        )
        for rank in range(IN_REGION)
    )
    short = measure_import_peak_memory("finess-activites", json_upload(SHORT, activity))
    long = measure_import_peak_memory("finess-activites", json_upload(LONG, activity))
    assert long < short + SLACK, (short, long)

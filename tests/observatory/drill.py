"""Upload every generated file to the real view, then search all outputs for patient data."""

import logging
import tempfile
from collections import Counter
from io import StringIO
from pathlib import Path
from unittest.mock import patch

from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.urls import reverse

from tests.observatory import files, making


def send(client, file, name="extract:deposit"):
    return client.post(reverse(name), {"counts_file": SimpleUploadedFile(*file)})


def dump_tables():
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            cursor.execute(f"SELECT * FROM {connection.ops.quote_name(table)}")
            yield table, repr(cursor.fetchall())


def find_patient_traces(places):
    """Return the locations, among (location, text) pairs, that contain patient data."""
    return [where for where, text in places if any(trace.lower() in text.lower() for trace in files.TRACES)]


def run(client):
    """Run the drill with a staff client and return (statistics, failures)."""
    for title in files.TITLES:
        making.board(title)
    attacks, valid_files = list(files.generate_patient_files()), list(files.generate_valid_files())
    log, failures, responses = logging.StreamHandler(StringIO()), [], []
    loggers = [logging.getLogger(name) for name in ("", "django", "django.request")]
    temp_dir = tempfile.TemporaryDirectory()
    with temp_dir as folder, patch.object(tempfile, "tempdir", folder), _disable_rate_limit():
        since = (
            Path(folder).stat().st_mtime_ns
        )  # The folder's mtime changes even if a file is deleted immediately.
        for logger in loggers:
            logger.addHandler(log)
        for place, file in attacks:
            page = send(client, file).content.decode()
            responses.append((f"the answer to {place}", page))
            failures += [] if "Fichier refusé" in page else [("passed", place)]
        for logger in loggers:
            logger.removeHandler(log)
        spooled = Path(folder).stat().st_mtime_ns != since
        for shape, file, total in valid_files:
            is_accepted = f"{total} dossiers" in send(client, file).content.decode()
            failures += [] if is_accepted else [("refused", shape)]
    written_files = [
        (str(path), path.name + path.read_bytes().decode("latin-1"))
        for path in Path(settings.DATA_DIR).rglob("*")
        if "sqlite3" not in path.name and path.is_file() and path.stat().st_mtime_ns >= since
    ]
    places = [*dump_tables(), *written_files, *responses, ("the logs", log.stream.getvalue())]
    failures += [("trace", where) for where in find_patient_traces(places) + ["a temporary file"] * spooled]
    counts = Counter(kind for kind, _ in failures)
    return {
        "with_patients": len(attacks),
        "passed_with_patients": counts["passed"],
        "honest": len(valid_files),
        "refused_honest": counts["refused"],
        "traces": counts["trace"],
    }, failures


def _disable_rate_limit():
    """Disable the hourly upload limit, which the drill exceeds."""
    return patch("observatory.uploads.views.is_rate_limited", return_value=False)

"""Helpers that build, upload and inspect import files."""

import csv
import io

from django.core.files.uploadedfile import SimpleUploadedFile
from openpyxl import Workbook

from cms.imports import analysis, uploads
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format


def csv_bytes(rows, separator=";", encoding="utf-8"):
    text = io.StringIO()
    csv.writer(text, delimiter=separator, lineterminator="\r\n").writerows(rows)
    return text.getvalue().encode(encoding)


def xlsx_bytes(rows):
    workbook = Workbook()
    for row in rows:
        workbook.active.append(row)
    output = io.BytesIO()
    workbook.save(output)
    return output.getvalue()


def upload(format_name, content, user=None, name="fichier.csv"):
    """Upload and analyse a file, and return its ImportBatch."""
    if isinstance(content, list):
        content = xlsx_bytes(content) if name.endswith(".xlsx") else csv_bytes(content)
    batch = uploads.receive_file(
        import_format=get_format(format_name), file=SimpleUploadedFile(name, content), user=user
    )
    analysis.analyse(batch.pk)
    batch.refresh_from_db()
    return batch


def stage_rows(format_name, *lines, **options):
    """Upload and analyse rows given as {header: cell} dicts, whose headers may differ."""
    headings = list(dict.fromkeys(heading for line in lines for heading in line))
    return upload(
        format_name, [headings, *([line.get(header, "") for header in headings] for line in lines)], **options
    )


def run_import(format_name, *lines, user=None, **options):
    batch = stage_rows(format_name, *lines, **options)
    confirm(batch=batch, user=user)
    return batch


def count_states(batch):
    """Return the number of rows in each state."""
    counts = {}
    for state in batch.rows.values_list("state", flat=True):
        counts[state] = counts.get(state, 0) + 1
    return counts


def get_row_messages(row):
    return [message["text"] for message in row.messages]


def join_row_messages(row):
    """Return all the messages of a row as one string, with ordinary spaces."""
    return " ".join(get_row_messages(row)).replace("\u00a0", " ")

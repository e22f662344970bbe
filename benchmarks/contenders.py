"""The import methods that the benchmark compares. Each returns its duration in seconds."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction

from association.organisations.models import Organisation
from benchmarks.facilities import as_csv
from benchmarks.measuring import timed
from cms.core.models import AuditEntry
from cms.imports import analysis, uploads
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.models import ImportBatch, ImportEffect, ImportRow

TABLES = (ImportBatch, Organisation, ImportRow, ImportEffect, AuditEntry)


@transaction.atomic
def empty():
    """Delete the rows without Django's signals, which would take longer than the import."""
    for model in TABLES:
        model.objects.all()._raw_delete("default")


def ours(headings, rows):
    """Time Maillage's import: upload, analysis and confirmation."""
    content = as_csv(headings, rows)
    empty()
    spent = timed(lambda: confirm(batch=preview(content), user=None))
    if Organisation.objects.count() != len(rows):
        raise RuntimeError("Not every row was imported.")
    return spent


def ours_again(headings, rows):
    """Time the preview of a file whose rows are all imported already."""
    content = as_csv(headings, rows)
    if Organisation.objects.count() != len(rows):
        ours(headings, rows)
    spent = timed(lambda: preview(content))
    if ImportBatch.objects.latest("pk").rows.exclude(state=ImportRow.State.UNCHANGED).exists():
        raise RuntimeError("The same file changes something.")
    return spent


def preview(content):
    batch = uploads.receive_file(
        import_format=get_format("facilities"),
        file=SimpleUploadedFile("etablissements.csv", content),
        user=None,
    )
    analysis.analyse(batch.pk)
    batch.refresh_from_db()
    return batch


def read_imported():
    """Return what the last import wrote, as {model: its records}."""
    return {model: list(model.objects.order_by("pk")) for model in TABLES}


def bare_bulk_create(stored):
    """The same rows into the same tables, ready in memory, with nothing read, compared or checked."""
    empty()

    @transaction.atomic
    def create():
        for model, records in stored.items():
            model.objects.bulk_create(records, batch_size=500)

    return timed(create)

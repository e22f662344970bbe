"""PDFs that are rendered once and then kept, so that everybody gets the file that was issued."""

from collections.abc import Callable
from typing import Any

from django.conf import settings
from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import QuerySet
from django.db.models.fields.files import FieldFile

#: A periodic job stores this many files per run, so that it does not hold up the other frequent jobs.
MAX_FILES_PER_RUN = 50


def select_files_to_store(records: QuerySet) -> QuerySet:
    """Return the records whose PDF a periodic job stores in this run.

    The demonstration has nothing to archive: its documents are rendered when somebody opens them.
    """
    return records.none() if settings.DEMO else records[:MAX_FILES_PER_RUN]


def read_file(file: FieldFile) -> bytes:
    with file.open("rb") as stream:
        return stream.read()


@transaction.atomic
def store_pdf(record: Any, render: Callable[[Any], bytes]) -> bytes:
    """Return the PDF in a record's `file` field. The first call renders it, once even if two calls race."""
    rows = type(record).objects.filter(pk=record.pk)
    record.file = rows.select_for_update(of=("self",)).get().file.name
    if not record.file:
        record.file.save(f"{record.pk}.pdf", ContentFile(render(record)), save=False)
        rows.update(file=record.file.name)
    return read_file(record.file)

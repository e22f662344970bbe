"""The life cycle of an RppsLoad: the upload of an RPPS register file, then its loading by the worker."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import date
from pathlib import Path, PurePath
from typing import TYPE_CHECKING, BinaryIO, cast

from django.db import transaction
from django.utils import timezone

from association.organisations.territory import department_codes
from association.people.models import RppsEntry, RppsLoad, User
from association.people.services.rpps_file import RppsLoadCounts, check_header, get_file_date, load_rpps
from cms.core import audit
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from django.core.files.uploadedfile import UploadedFile


#: The national register is about 200 MB when zipped.
MAX_UPLOAD_BYTES = 300 * 1024 * 1024
Status = RppsLoad.Status
LOAD_AUDIT_ACTION = "people.load_rpps"


@transaction.atomic
def store_upload(*, file: UploadedFile, user: User) -> RppsLoad:
    """Check an uploaded file and store it for the worker.

    Raises:
        BusinessRuleError: The file has the wrong type, is too large or lacks a column, the network's region
            is not set, or another load is in progress.
    """
    file_name = file.name or ""
    if PurePath(file_name).suffix.lower() not in (".txt", ".zip"):
        raise BusinessRuleError("Seuls les fichiers .txt et .zip sont acceptés.")
    if (file.size or 0) > MAX_UPLOAD_BYTES:
        raise BusinessRuleError(
            f"Ce fichier pèse plus de {MAX_UPLOAD_BYTES // 1024**2} Mo : compressez-le (.zip), ou faites-le "
            "charger sur le serveur par la commande load_rpps."
        )
    if not department_codes():
        raise BusinessRuleError(
            "Choisissez d’abord la région (Paramètres, « Identité du réseau ») : elle détermine les "
            "professionnels à importer."
        )
    if RppsLoad.objects.filter(status__in=(Status.WAITING, Status.READING)).exists():
        raise BusinessRuleError("Un import est déjà en cours : attendez qu’il soit terminé.")
    load = RppsLoad(file_name=file_name[:200], file_date=get_file_date(file_name), created_by=user)
    check_header(cast(BinaryIO, file))
    load.file.save(PurePath(file_name).name[-60:], file, save=False)
    load.save()
    return load


def process_load(load_pk: int) -> None:
    """Load a stored upload. If it is retried after a crash, it starts again from the first line."""
    if not RppsLoad.objects.filter(pk=load_pk, status__in=(Status.WAITING, Status.READING)).update(
        status=Status.READING
    ):
        return
    load = RppsLoad.objects.get(pk=load_pk)
    try:
        with load.file.open("rb") as stream:
            counts = load_rpps(
                stream=stream,
                departments=department_codes(),
                file_date=load.file_date,
                progress=lambda counts: RppsLoad.objects.filter(pk=load_pk).update(
                    line_count=counts.line_count
                ),
            )
    except BusinessRuleError as error:
        mark_load_failed(load_pk, str(error))
        return
    _finish(load, Status.DONE, counts)


def load_from_path(
    *,
    path: Path,
    departments: Collection[str] | None = None,
    file_date: date | None = None,
    progress: Callable[[RppsLoadCounts], object] | None = None,
) -> RppsLoad:
    """Load a file from the server's disk, without the upload size limit (`manage.py load_rpps`)."""
    name = path.name
    load = RppsLoad(file_name=name[:200], file_date=file_date or get_file_date(name), status=Status.READING)
    with path.open("rb") as stream:
        counts = load_rpps(
            stream=stream,
            departments=departments or department_codes(),
            file_date=load.file_date,
            progress=progress,
        )
    load.save()
    _finish(load, Status.DONE, counts)
    return load


def mark_load_failed(load_pk: int, error: str) -> None:
    """Mark an unfinished load as failed, with the reason. The previous entries are kept."""
    load = RppsLoad.objects.filter(pk=load_pk, status__in=(Status.WAITING, Status.READING)).first()
    if load:
        load.error = error
        _finish(load, Status.FAILED, RppsLoadCounts(line_count=load.line_count))


@transaction.atomic
def _finish(load: RppsLoad, status: str, counts: RppsLoadCounts) -> None:
    load.status, load.finished_at = status, timezone.now()
    load.line_count, load.professional_count, load.unreadable_count = (
        counts.line_count,
        counts.professional_count,
        counts.unreadable_count,
    )
    if load.file:
        name, storage = load.file.name, load.file.storage
        load.file = ""
        transaction.on_commit(lambda: storage.delete(name))
    load.save()
    if status == Status.DONE:
        audit.record(
            load,
            LOAD_AUDIT_ACTION,
            user=load.created_by,
            data={"kept": counts.professional_count, "lines": counts.line_count},
        )


def get_loaded_file_summary() -> tuple[date, int] | None:
    """Return the date of the loaded file and its number of professionals, or None if there is none."""
    entry = RppsEntry.objects.order_by().first()
    return (entry.file_date, RppsEntry.objects.count()) if entry else None

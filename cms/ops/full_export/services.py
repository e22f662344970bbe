"""Services that request, build and delete full exports."""

from __future__ import annotations

import tempfile
import zipfile
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

from django.conf import settings
from django.core.files import File
from django.core.files.storage import storages
from django.db import transaction
from django.tasks import task
from django.utils import timezone

from cms.core.errors import BusinessRuleError
from cms.ops.backup.bucket import delete_noncurrent_versions
from cms.ops.full_export.archive import write_export_archive
from cms.ops.full_export.models import EXPORT_RETENTION, EXPORTS_FOLDER, FullExport
from cms.ops.jobs.recovery import RecoveryOutcome, on_recovery, resumable

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


EXPORT_PERMISSION = "full_export.add_fullexport"


@transaction.atomic
def request_export(*, user: User) -> FullExport:
    """Queue a full export for a user, replacing their previous one.

    Raises:
        BusinessRuleError: The user already has an export in progress.
    """
    export, created = FullExport.objects.select_for_update().get_or_create(requested_by=user)
    if not created:
        if export.is_being_built:
            raise BusinessRuleError("Un export est déjà en préparation.")
        export.delete()
        export = FullExport.objects.create(requested_by=user)
    transaction.on_commit(partial(make_export.enqueue, export.pk))
    return export


@resumable
@task(backend="background")
def make_export(export_id: int) -> None:
    """Build the archive in the background. After a crash, the task starts again from the beginning."""
    try:
        build_archive(export_id)
    except Exception:
        mark_failed(export_id, "L’export s’est arrêté sur une erreur imprévue : recommencez.")
        raise


@on_recovery(make_export)
def handle_export_recovery(recovery: RecoveryOutcome, export_id: int) -> None:
    if not recovery.resumed:
        mark_failed(export_id, recovery.message)


def build_archive(export_id: int) -> None:
    """Build and store the archive of an export that is still in progress.

    The export fails if the user has lost the permission since requesting it.
    """
    export = (
        FullExport.objects.select_related("requested_by").filter(pk=export_id, size=None, error="").first()
    )
    if export is None:
        return
    if not export.requested_by.has_perm(EXPORT_PERMISSION):
        mark_failed(export_id, "Votre rôle ne permet plus cet export.")
        return
    export_query = FullExport.objects.filter(pk=export_id)

    def progress(done: int, total: int) -> None:
        export_query.update(parts_done=done, parts_total=total)

    with tempfile.TemporaryFile(dir=settings.DATA_DIR) as file:
        with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
            write_export_archive(archive, user=export.requested_by, progress=progress)
        size = file.tell()
        storages["private"].delete(export.file_name)  # A killed worker may have left a file.
        storages["private"].save(export.file_name, File(file))
    export_query.update(size=size)


def mark_failed(export_id: int, error: str) -> None:
    FullExport.objects.filter(pk=export_id, size=None).update(error=error)


def delete_expired_exports() -> None:
    """Delete the exports that are more than a day old, and every archive that has no export."""
    FullExport.objects.filter(requested_at__lt=timezone.now() - EXPORT_RETENTION).delete()
    current_names = {export.file_name for export in FullExport.objects.all()}
    with suppress(FileNotFoundError):  # The folder does not exist until the first export.
        for name in storages["private"].listdir(EXPORTS_FOLDER)[1]:
            if f"{EXPORTS_FOLDER}/{name}" not in current_names:
                storages["private"].delete(f"{EXPORTS_FOLDER}/{name}")
    delete_noncurrent_versions(EXPORTS_FOLDER)

"""Background scans for duplicates: every night, and after each import."""

from django.db.models.signals import post_save
from django.dispatch import receiver
from django.tasks import task

from association.merging.registry import get_mergeables
from association.merging.services.detection import scan
from cms.imports.formats import find_format
from cms.imports.models import ImportBatch
from cms.ops.jobs.recovery import resumable
from cms.ops.jobs.registry import periodic


@periodic("merging.scan", label="Recherche des doublons", cron="0 5 * * *")
def scan_all_models() -> None:
    for mergeable in get_mergeables():
        scan(mergeable.label)


@resumable
@task(backend="background")
def scan_now(label: str) -> None:
    """Scan one model for duplicates. After a crash, the task restarts from the beginning."""
    scan(label)


@receiver(post_save, sender=ImportBatch)
def scan_after_import(instance: ImportBatch, **kwargs) -> None:
    """Enqueue a scan when an import is confirmed or undone.

    The batch's new status is saved in the same transaction as the imported rows.
    """
    import_format = find_format(instance.format)
    if import_format and instance.status in (ImportBatch.Status.CONFIRMED, ImportBatch.Status.UNDONE):
        for mergeable in get_mergeables():
            if mergeable.model is import_format.model:
                scan_now.enqueue(mergeable.label)

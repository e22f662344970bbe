"""Signal receivers that update board sessions as soon as a facility closes, is suspended or reopens.

Sessions hold the only copy of that state; all other code reads it from the entry. A failure here does not
undo the change, and the daily job repairs it.
"""

from django.db import transaction
from django.db.models.signals import post_save
from django.dispatch import receiver

from association.merging.models import Merge
from association.organisations.models import Organisation
from care.boards.services.sessions import plan_all_sessions
from cms.imports.formats import find_format
from cms.imports.models import ImportBatch


@receiver(post_save, sender=Organisation)
def plan_sessions_after_edit(instance, created, raw, **kwargs):
    if not (created or raw):
        transaction.on_commit(lambda: plan_all_sessions(instance), robust=True)


@receiver(post_save, sender=ImportBatch)
def plan_sessions_after_import(instance, raw, **kwargs):
    """Plan every board again, as an import writes in bulk and sends no signal for each facility."""
    is_written = instance.status in (ImportBatch.Status.CONFIRMED, ImportBatch.Status.UNDONE)
    import_format = find_format(instance.format)
    if is_written and not raw and import_format and import_format.model is Organisation:
        transaction.on_commit(plan_all_sessions, robust=True)


@receiver(post_save, sender=Merge)
def plan_sessions_after_merge(instance, raw, **kwargs):
    """Plan every board again, as a merge, or undoing it, moves boards between facilities in bulk."""
    if not raw and instance.content_type.model_class() is Organisation:
        transaction.on_commit(plan_all_sessions, robust=True)

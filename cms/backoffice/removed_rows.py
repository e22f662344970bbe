"""Rows that one button takes away and another brings back, with their files: they are kept a month."""

from django.db import models, transaction
from django.db.models.signals import post_delete, pre_save

from cms.privacy.retention import declare_retention


class NotRemoved(models.Manager):
    def get_queryset(self):
        return super().get_queryset().filter(removed_at=None)


class Removable(models.Model):
    """Whatever reads the rows does not see those taken away; with_removed does.

    A subclass with a Meta of its own says default_manager_name = "objects" there.
    """

    removed_at = models.DateTimeField("retiré le", null=True, blank=True, editable=False)

    objects = NotRemoved()
    with_removed = models.Manager()

    class Meta:
        abstract = True
        default_manager_name = "objects"


def declare_removable(table, label):
    """Have the rows of a Removable table deleted a month after they were taken away, with their files.

    label: what they are, as the periods of conservation show it.
    """
    declare_retention(
        f"{table._meta.label_lower}.removed",
        label,
        days=30,
        basis="Le temps de revenir sur un geste",
        due=lambda cutoff: table.with_removed.filter(removed_at__lt=cutoff),
    )
    if hasattr(table, "file"):
        files_go_with_rows(table)


def files_go_with_rows(table):
    """Delete the file of each row of a table as the row is, or as another file takes its place."""
    post_delete.connect(drop_file, sender=table, dispatch_uid=table._meta.label)
    pre_save.connect(_drop_former_file, sender=table, dispatch_uid=table._meta.label)


def _drop_former_file(sender, instance, **kwargs):
    former = instance.pk and sender._base_manager.filter(pk=instance.pk).first()
    if former and former.file.name != instance.file.name:
        drop_file(former)


def drop_file(instance, **kwargs):
    """The file of a deleted row goes with it, once nothing can bring the row back: for post_delete."""
    if instance.file:
        storage, name = instance.file.storage, instance.file.name
        transaction.on_commit(lambda: storage.delete(name))

"""Soft deletion: removed rows and their files can be restored for 30 days, and are then purged."""

from __future__ import annotations

from django.db import models, transaction
from django.db.models import Model
from django.db.models.signals import post_delete, pre_save

from cms.privacy.retention import declare_retention


class NotRemovedManager(models.Manager):
    """Manager that excludes soft-deleted rows."""

    def get_queryset(self):
        return super().get_queryset().filter(removed_at=None)


class SoftDeletable(models.Model):
    """Abstract model with soft deletion: `objects` hides removed rows and `with_removed` includes them.

    A subclass that defines its own Meta must set `default_manager_name = "objects"` in it.
    """

    removed_at = models.DateTimeField("retiré le", null=True, blank=True, editable=False)

    objects = NotRemovedManager()
    with_removed = models.Manager()

    class Meta:
        abstract = True
        default_manager_name = "objects"


def declare_soft_deletable(model: type[SoftDeletable], label: str) -> None:
    """Declare that the rows of a model, and their files, are purged 30 days after their soft deletion.

    Args:
        label: The French description of the rows, shown in the list of retention periods.
    """
    declare_retention(
        f"{model._meta.label_lower}.removed",
        label,
        days=30,
        basis="Délai pour annuler une suppression",
        find_expired=lambda cutoff: model.with_removed.filter(removed_at__lt=cutoff),
    )
    if hasattr(model, "file"):
        connect_file_cleanup(model)


def connect_file_cleanup(model: type[Model]) -> None:
    """Delete the stored file in a model's `file` field when its row is deleted or the file is replaced."""
    post_delete.connect(delete_file_on_commit, sender=model, dispatch_uid=model._meta.label)
    pre_save.connect(_delete_replaced_file, sender=model, dispatch_uid=model._meta.label)


def _delete_replaced_file(sender, instance, **kwargs):
    if not instance.pk:
        return
    stored = sender._base_manager.filter(pk=instance.pk).first()
    if stored and stored.file.name != instance.file.name:
        delete_file_on_commit(stored)


def delete_file_on_commit(instance: Model, **kwargs) -> None:
    """Delete a row's file once the transaction has committed. This can be a `post_delete` receiver."""
    if instance.file:
        storage = instance.file.storage
        name = instance.file.name
        transaction.on_commit(lambda: storage.delete(name))

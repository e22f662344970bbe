"""Logs who changes a collection or its restriction, which say who reads its files. Wagtail does not."""

from django.db.models.signals import post_save, pre_delete
from django.dispatch import receiver
from wagtail.log_actions import get_active_log_context, log
from wagtail.models import Collection, CollectionViewRestriction

from cms.backoffice.moved_files import note_opening


@receiver(post_save, sender=Collection)
def log_edit(instance, created, **kwargs):
    _log(instance, "wagtail.create" if created else "wagtail.edit")


@receiver(post_save, sender=CollectionViewRestriction)
def log_restriction(instance, created, **kwargs):
    _log(instance.collection, "wagtail.view_restriction.edit")
    if not created:
        note_opening(collection=instance.collection)


@receiver(pre_delete, sender=CollectionViewRestriction)
def log_opening(instance, **kwargs):
    _log(instance.collection, "wagtail.view_restriction.delete")
    note_opening(collection=instance.collection)


def _log(collection, action):
    if get_active_log_context().user:
        log(collection, action)

"""Keeps the search entry of a crisis page up to date: it says whether the crisis is over."""

from django.db.models.signals import post_save
from django.dispatch import receiver

from cms.site.editorial.models import Crisis
from cms.site.search.index_updates import refresh_on_commit
from cms.site.search.page_source import PAGE_SEARCH_SOURCE


@receiver(post_save, sender=Crisis)
def _crisis_changed(instance: Crisis, raw: bool = False, **kwargs: object) -> None:
    if instance.page_id and not raw:
        refresh_on_commit(PAGE_SEARCH_SOURCE, [instance.page_id])

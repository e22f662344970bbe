"""Updates of the search that follow a change in the back office."""

from django.db.models.signals import post_save
from django.dispatch import receiver
from wagtail import hooks
from wagtail.documents import get_document_model

from cms.site.search import failed_searches, registry
from cms.site.search.index_updates import refresh_on_commit
from cms.site.search.models import SearchSettings


@hooks.register("after_bulk_action")
def reindex_documents_after_bulk_action(request, action_type, objects, action):
    """Reindex the documents, because a bulk move to a collection sends no signal."""
    if get_document_model() in action.models:
        refresh_on_commit(registry.get_source("documents"), [document.pk for document in objects])


@receiver(post_save, sender=SearchSettings)
def delete_searches_solved_by_synonyms(created, raw, **kwargs):
    if not (created or raw):
        failed_searches.delete_obsolete_searches()

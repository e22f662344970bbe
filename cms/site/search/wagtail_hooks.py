"""The screens of the pinned results, and the updates of the search after a change in the back office."""

from django.db.models.signals import post_save
from django.dispatch import receiver
from django.urls import URLPattern, path
from wagtail import hooks
from wagtail.contrib.search_promotions import wagtail_hooks as promotion_hooks
from wagtail.documents import get_document_model

from cms.patches.wagtail_internals import unregister_hooks
from cms.site.search import failed_searches, registry
from cms.site.search.backoffice import PinView, UnpinView
from cms.site.search.index_updates import refresh_on_commit
from cms.site.search.models import SearchSettings

# Wagtail's screens would save searches with their accents, and report on searches that we do not store.
unregister_hooks(promotion_hooks)


@hooks.register("register_admin_urls")
def register_pin_urls() -> list[URLPattern]:
    return [
        path("recherche-du-site/epingler/", PinView.as_view(), name="search_pin"),
        path("recherche-du-site/desepingler/<int:promotion_id>/", UnpinView.as_view(), name="search_unpin"),
    ]


@hooks.register("after_bulk_action")
def reindex_documents_after_bulk_action(request, action_type, objects, action):
    """Reindex the documents, because a bulk move to a collection sends no signal."""
    if get_document_model() in action.models:
        refresh_on_commit(registry.get_source("documents"), [document.pk for document in objects])


@receiver(post_save, sender=SearchSettings)
def delete_searches_solved_by_synonyms(created, raw, **kwargs):
    if not (created or raw):
        failed_searches.delete_obsolete_searches()

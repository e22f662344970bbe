"""The search source for public pages, each listed under its type's BasePage.search_kind."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import TYPE_CHECKING

from django.db.models import Q
from django.db.models.signals import post_delete, post_save
from django.dispatch import receiver
from django.utils import timezone
from wagtail.models import Page, PageViewRestriction, Site, get_page_models
from wagtail.signals import page_slug_changed, post_page_move

from cms.site.pages.files.access import shown_by_q
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.models import BasePage, FileUse, Theme
from cms.site.pages.restrictions.page_restrictions import get_subtree_and_alias_ids
from cms.site.search import registry
from cms.site.search.document_source import refresh_document_entries
from cms.site.search.index_updates import refresh_on_commit

if TYPE_CHECKING:
    from cms.site.pages.indexing.search_kinds import SearchKind


def get_searchable_page_types() -> list[type[BasePage]]:
    return [model for model in get_page_models() if issubclass(model, BasePage) and model.search_kind]


def get_page_kinds() -> tuple[SearchKind, ...]:
    return tuple({model.search_kind for model in get_searchable_page_types() if model.search_kind})


def get_page_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
    """Yield an entry for each of these pages that is live, not expired and unrestricted."""
    not_expired = Q(expire_at=None) | Q(expire_at__gt=timezone.now())
    pages = (
        filter_public_pages(Page.objects.filter(pk__in=ids, depth__gt=1))
        .filter(not_expired)
        .type(*get_searchable_page_types())
    )
    for page in pages.specific():
        url = page.get_url()
        if not url:  # The page belongs to no site.
            continue
        yield registry.Entry(
            page.pk,
            page.search_kind,
            title=page.title,
            url=url,
            text=page.search_text(),
            keywords=" ".join(filter(None, page.get_search_keywords())),
            audience=page.search_audience,
            themes=page.search_themes(),
            date=page.search_date,
            notice=page.search_notice or ("Terminé" if page.is_over else ""),
            **page.search_details(),
        )


PAGE_SEARCH_SOURCE = registry.Source(
    "pages",
    model=Page,
    kinds=get_page_kinds,
    entries=get_page_entries,
    dependencies=((Site, lambda site: None), (Theme, lambda theme: None)),
)


def _on_page_saved(sender, instance, raw=False, **kwargs):
    if not raw:
        refresh_on_commit(PAGE_SEARCH_SOURCE, [instance.pk])


@receiver([post_save, post_delete], sender=PageViewRestriction)
def _on_restriction_changed(sender, instance, raw=False, **kwargs):
    page = Page.objects.filter(pk=instance.page_id).first()
    if page and not raw:
        _refresh_branch(page)


@receiver([post_page_move, page_slug_changed])
def _refresh_branch(instance: Page, **kwargs: object) -> None:
    """Reindex a page, its descendants, their aliases and documents, and the sources served under a page."""
    page_ids = get_subtree_and_alias_ids(instance)
    refresh_on_commit(PAGE_SEARCH_SOURCE, page_ids)
    uses = FileUse.objects.filter(shown_by_q(Page.objects.filter(pk__in=page_ids)))
    refresh_document_entries(uses.exclude(document=None).values_list("document", flat=True))
    for source in registry.get_sources():
        if source.page_type:
            refresh_on_commit(source, None)


registry.register(PAGE_SEARCH_SOURCE)
for model in get_page_models():
    if model is not Page:  # post_save is sent only with the specific page class as its sender.
        post_save.connect(_on_page_saved, sender=model, dispatch_uid=f"search pages {model._meta.label}")

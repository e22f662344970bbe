"""The search source for public documents.

The text of a PDF is not indexed. A document is found by its title, file name and tags, and by the metadata
that apps provide through a function registered when Django starts:

    document_source.register_notice_provider(get_metadata_by_id)
"""

from __future__ import annotations

import datetime
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import PurePath

from django.db.models import prefetch_related_objects
from wagtail.documents import get_document_model
from wagtail.models import Collection, CollectionViewRestriction

from cms.site.pages.audiences import Audience
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.models import Theme
from cms.site.search import registry
from cms.site.search.index_updates import refresh_on_commit

DOCUMENT_SEARCH_KIND = SearchKind("documents", "Documents", order=40)


@dataclass(frozen=True)
class DocumentMetadata:
    """The searchable data that an app knows about a document. The fields are those of registry.Entry."""

    text: str = ""
    keywords: str = ""
    audience: str = Audience.EVERYONE
    themes: tuple[int, ...] = ()
    date: datetime.date | None = None


_metadata_providers: list[Callable] = []


def register_notice_provider(notices: Callable[[list[int]], Mapping[int, DocumentMetadata]]) -> None:
    """Register a function that takes primary keys of documents and returns their metadata by key.

    The app must call refresh_document_entries() when that metadata changes.
    """
    _metadata_providers.append(notices)


def refresh_document_entries(ids: Iterable[int]) -> None:
    """Update the search entries of these documents once the transaction commits."""
    refresh_on_commit(registry.get_source("documents"), ids)


def get_document_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
    """Yield an entry for each of these documents that is not in or below a restricted collection."""
    model = get_document_model()
    restricted_paths = CollectionViewRestriction.objects.values_list("collection__path", flat=True)
    public_collections = Collection.objects.all()
    for path in restricted_paths:
        public_collections = public_collections.exclude(path__startswith=path)
    documents = list(model.objects.filter(pk__in=ids, collection__in=public_collections))
    prefetch_related_objects(documents, "tags")
    metadata_by_id = {}
    for provider in _metadata_providers:
        metadata_by_id |= provider([document.pk for document in documents])
    for document in documents:
        name = PurePath(document.filename).stem.replace("-", " ").replace("_", " ")
        tags = " ".join(tag.name for tag in document.tags.all())
        metadata = metadata_by_id.get(document.pk, DocumentMetadata())
        yield registry.Entry(
            document.pk,
            DOCUMENT_SEARCH_KIND,
            title=document.title,
            url=document.url,
            text=metadata.text,
            keywords=f"{name} {tags} {document.file_extension} {metadata.keywords}",
            audience=metadata.audience,
            themes=metadata.themes,
            date=metadata.date,
        )


reindex_all = lambda row: None  # noqa: E731
registry.register(
    registry.Source(
        "documents",
        model=get_document_model(),
        kinds=(DOCUMENT_SEARCH_KIND,),
        entries=get_document_entries,
        dependencies=(
            (CollectionViewRestriction, reindex_all),
            (Collection, reindex_all),
            (Theme, reindex_all),
        ),
    )
)

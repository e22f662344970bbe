"""The search source for public documents.

A document is found by its title, file name and tags, by its text once it is read (document_texts.py), and by
the metadata that apps provide through a function registered when Django starts:

    document_source.register_notice_provider(get_metadata_by_id)
"""

from __future__ import annotations

import datetime
from collections import abc
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import PurePath

from django.dispatch import receiver
from wagtail.documents import get_document_model
from wagtail.models import Collection, CollectionViewRestriction

from cms.site.pages.audiences import Audience
from cms.site.pages.files.access import get_listed_files
from cms.site.pages.files.uses import document_uses_changed
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.models import FileUse, Theme
from cms.site.search import registry
from cms.site.search.document_texts import delete_obsolete_texts
from cms.site.search.index_updates import refresh_on_commit
from cms.site.search.models import DocumentText

DOCUMENT_SEARCH_KIND = SearchKind("documents", "Documents", order=40, weight=0.85)


@dataclass(frozen=True)
class DocumentMetadata:
    """The searchable data that an app knows about a document. The fields are those of registry.Entry."""

    text: str = ""
    keywords: str = ""
    audience: str = Audience.EVERYONE
    themes: tuple[int, ...] = ()
    date: datetime.date | None = None
    notice: str = ""
    #: Whether a page stands for the document in the results, so that it has no entry of its own.
    has_page: bool = False


_metadata_providers: list[Callable] = []


def register_notice_provider(notices: Callable[[list[int]], Mapping[int, DocumentMetadata]]) -> None:
    """Register a function that takes primary keys of documents and returns their metadata by key.

    The app must call refresh_document_entries() when that metadata changes.
    """
    _metadata_providers.append(notices)


def refresh_document_entries(ids: Iterable[int]) -> None:
    """Update the search entries of these documents once the transaction commits."""
    refresh_on_commit(registry.get_source("documents"), ids)


@receiver(document_uses_changed)
def _refresh_used_documents(document_ids: Iterable[int], **kwargs: object) -> None:
    refresh_document_entries(document_ids)


def _collect_metadata(ids: list[int]) -> dict[int, DocumentMetadata]:
    """Merge what each app knows about these documents: a founding text may also be in the library."""
    blank = DocumentMetadata()
    merged: dict[int, DocumentMetadata] = {}
    for provider in _metadata_providers:
        for pk, metadata in provider(ids).items():
            known = {name: value for name, value in vars(metadata).items() if value != getattr(blank, name)}
            merged[pk] = replace(merged.get(pk, blank), **known)
    return merged


def get_document_entries(ids: abc.Collection[int]) -> Iterator[registry.Entry]:
    """Yield an entry for each of these documents that the site shows, and delete their obsolete texts."""
    delete_obsolete_texts(ids)
    documents = (
        get_listed_files(get_document_model())
        .filter(pk__in=ids)
        .select_related("file_text")
        .defer("file_text__text")
    )
    metadata_by_id = _collect_metadata(list(ids))
    for document in documents.prefetch_related("tags"):
        name = PurePath(document.filename).stem.replace("-", " ").replace("_", " ")
        tags = " ".join(tag.name for tag in document.tags.all())
        metadata = metadata_by_id.get(document.pk, DocumentMetadata())
        if metadata.has_page:
            continue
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
            notice=metadata.notice,
            file_text=getattr(document, "file_text", None),
        )


registry.register(
    registry.Source(
        "documents",
        model=get_document_model(),
        kinds=(DOCUMENT_SEARCH_KIND,),
        entries=get_document_entries,
        dependencies=(
            (DocumentText, lambda text: [text.pk]),
            (FileUse, lambda use: [use.document_id] if use.document_id else []),
            (CollectionViewRestriction, lambda row: None),
            (Collection, lambda row: None),
            (Theme, lambda row: None),
        ),
    )
)

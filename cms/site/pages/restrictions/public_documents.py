"""Helpers to find the documents that a page may offer: those of a collection without a view restriction."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from django.db.models import CharField, Exists, ExpressionWrapper, F, OuterRef, QuerySet
from wagtail.documents import get_document_model
from wagtail.models import CollectionViewRestriction

if TYPE_CHECKING:
    from wagtail.documents.models import AbstractDocument


def in_restricted_collection(path: str = "collection__path") -> Exists:
    """Return a filter condition that is true if a document's collection, or an ancestor, is restricted.

    Args:
        path: The lookup from the queried model to the collection's `path` field. The condition is false for a
            row without a document.
    """
    held = ExpressionWrapper(OuterRef(path), output_field=CharField())
    restrictions = CollectionViewRestriction.objects.annotate(held=held)
    return Exists(restrictions.filter(held__startswith=F("collection__path")))


def get_unrestricted_documents() -> QuerySet[AbstractDocument]:
    return get_document_model().objects.filter(~in_restricted_collection())


def mark_restricted_documents(documents: Collection[AbstractDocument]) -> None:
    """Set `is_restricted` on each document to whether it is restricted, in at most one query."""
    if not documents:
        return
    document_ids = {document.pk for document in documents}
    public_ids = set(get_unrestricted_documents().filter(pk__in=document_ids).values_list("pk", flat=True))
    for document in documents:
        document.is_restricted = document.pk not in public_ids


def get_document_if_unrestricted(document: AbstractDocument | None) -> AbstractDocument | None:
    """Return the document if it is unrestricted, or None. No query is run if it is already marked."""
    if document is None:
        return None
    if not hasattr(document, "is_restricted"):  # In a preview, a newly chosen document is not marked.
        mark_restricted_documents([document])
    return None if document.is_restricted else document

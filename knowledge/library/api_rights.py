"""The credit and licence of documents in the API."""

from collections.abc import Iterable

from django.conf import settings
from wagtail.documents import get_document_model

from cms.site.pages.api import rights
from knowledge.models import Resource


def get_rights_by_document(document_ids: Iterable[int], network: str) -> dict[int, rights.ReuseTerms]:
    """Return the credit and licence of each document that has a Resource, by document ID, in one query.

    The site's licence is the default only for documents published by the network itself. Other documents have
    the licence given in their Resource, or none.
    """
    resources = Resource.objects.filter(document__in=document_ids)
    rows = resources.values_list("document", "publisher", "co_publishers", "licence")
    terms = {}
    for document_id, publisher, co_publishers, licence in rows:
        credit = ", ".join(name for name in (publisher, co_publishers) if name)
        default_licence = settings.CONTENT_LICENCE if publisher == network else ""
        terms[document_id] = rights.ReuseTerms(credit=credit, licence=licence or default_licence)
    return terms


rights.register_rights(get_document_model(), get_rights_by_document)

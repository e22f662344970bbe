"""The stored text of the unrestricted PDF and Word documents, which a periodic job reads from their files.

The job looks for the documents that lack a text. It thus covers uploads, replaced files, imports, restores
and upgraded sites alike, and no request ever waits for a file to be read.
"""

from collections.abc import Collection
from functools import partial
from time import monotonic

from django.db.models import F, QuerySet
from wagtail.documents.models import AbstractDocument

from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import MEGABYTE, ReaderBusyError, ResourceLimits, read_with_limits
from cms.site.pages.restrictions.public_documents import get_unrestricted_documents
from cms.site.search.file_reading import read_file
from cms.site.search.models import DocumentText

#: A hundred pages take under a second.
READING_LIMITS = ResourceLimits(unzipped=0, memory=600 * MEGABYTE, seconds=20)
#: No other file is started after this time, so that the other frequent jobs get their turn.
SECONDS_PER_RUN = 15
UNREADABLE_MESSAGE = (
    "Ce fichier est endommagé ou protégé par un mot de passe : la recherche ne trouve que son titre. "
    "Vérifiez qu’il s’ouvre, puis remplacez-le."
)


def get_current_texts() -> QuerySet[DocumentText]:
    """Return the text of the present file of each unrestricted document, even if it is not public yet."""
    texts = DocumentText.objects.filter(
        document__in=get_unrestricted_documents(), file_name=F("document__file")
    )
    return texts.defer("text")


def delete_obsolete_texts(document_ids: Collection[int]) -> None:
    """Delete the text of each of these documents that has become private or whose file was replaced."""
    texts = DocumentText.objects.filter(document__in=document_ids).only("pk")
    texts.exclude(pk__in=get_current_texts().values("pk")).delete()


def read_new_documents() -> None:
    """Store the text of unrestricted documents that lack one, newest first, for about SECONDS_PER_RUN."""
    deadline = monotonic() + SECONDS_PER_RUN
    documents = get_unrestricted_documents().filter(file__iregex=r"\.(pdf|docx)$").order_by("-pk")
    unread = documents.exclude(pk__in=get_current_texts().values("pk"))
    while monotonic() < deadline and (document := unread.first()):
        try:
            values = _read_document(document)
        except ReaderBusyError:
            return
        except BusinessRuleError, FileNotFoundError:  # If the storage is down, the next run tries again.
            values = {"problem": UNREADABLE_MESSAGE}
        if documents.filter(pk=document.pk).exists():  # It may have gone in the meantime.
            DocumentText(document_id=document.pk, file_name=document.file.name, **values).save()


def _read_document(document: AbstractDocument) -> dict[str, str]:
    with document.file.open("rb") as file:
        read = partial(read_file, file.read(), is_pdf=document.file_extension.lower() == "pdf")
    return read_with_limits(READING_LIMITS, read)

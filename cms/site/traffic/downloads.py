"""Download counting for the files of any app.

An app that serves its own files registers a kind when Django starts, and counts each download in its view:

    register_kind(DownloadKind("drug-sheets", "Fiche médicament", get_titles=get_titles))
    count_download(request, "drug-sheets", sheet.pk)
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass

from django.core.exceptions import ImproperlyConfigured
from django.http import HttpRequest
from wagtail.documents import get_document_model
from wagtail.documents.models import document_served

from cms.site.traffic import buffer
from cms.site.traffic.rules import is_download
from cms.site.traffic.visit_filters import is_staff

DOCUMENT_KIND_CODE = "documents"
#: Clicks on the links of newsletters are counted like downloads, but are left out of the site's figures.
LINK_KIND_CODE = "links"
#: The clicks of robots and mail scanners on those links (see link_clicks.py).
SCANNED_LINK_KIND_CODE = "scanned-links"
KIND_CODE_PATTERN = re.compile(r"[a-z-]{1,20}")


@dataclass(frozen=True)
class DownloadKind:
    """A kind of downloadable file.

    Attributes:
        label: The French name of one such file.
        get_titles: Maps ids to {id: (title, URL)} in one query, for the objects that still exist.
            The URL may be empty.
    """

    code: str
    label: str
    get_titles: Callable[[set[int]], dict[int, tuple[str, str]]]


_kinds: dict[str, DownloadKind] = {}


def register_kind(kind: DownloadKind) -> None:
    """Register a kind of file. Raises ImproperlyConfigured for an invalid code, or one used twice."""
    if not KIND_CODE_PATTERN.fullmatch(kind.code) or kind.code in _kinds:
        raise ImproperlyConfigured(f"{kind.code}: not a word, or the kind of other downloads.")
    _kinds[kind.code] = kind


def get_download_kinds() -> dict[str, DownloadKind]:
    """Return the registered kinds by code."""
    return dict(_kinds)


def count_download(
    request: HttpRequest, kind: str, pk: int, *, file_hash: str = "", size: int | None = None
) -> bool:
    """Count a download unless it is partial or made by a robot or staff, and return whether it counted.

    It writes to the buffer and never to the database, so a GET view may call it.

    Args:
        kind: The code of a registered DownloadKind.
        file_hash: The ETag of the response, so that a client that already has the file is not counted again.
        size: The file size in bytes.

    Raises:
        LookupError: The kind is not registered.
    """
    if kind not in _kinds:
        raise LookupError(f"{kind} is not a declared kind of download.")
    if not is_download(request.method, request.headers, file_hash, size) or is_staff(request):
        return False
    return buffer.record_download(kind, pk)


def count_document(sender, instance, request, **kwargs):
    """Count the download of a Wagtail document. The signal is sent once access has been granted."""
    count_download(
        request, DOCUMENT_KIND_CODE, instance.pk, file_hash=instance.file_hash, size=instance.file_size
    )


def get_document_titles(keys: set[int]) -> dict[int, tuple[str, str]]:
    documents = get_document_model().objects.filter(pk__in=keys)
    return {document.pk: (document.title, document.url) for document in documents}


register_kind(DownloadKind(DOCUMENT_KIND_CODE, "Document", get_titles=get_document_titles))
register_kind(DownloadKind(LINK_KIND_CODE, "Lien", get_titles=lambda keys: {}))
register_kind(DownloadKind(SCANNED_LINK_KIND_CODE, "Lien", get_titles=lambda keys: {}))
document_served.connect(count_document, dispatch_uid="traffic.downloads")

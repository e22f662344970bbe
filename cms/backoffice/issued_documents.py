"""The issued documents of a record, on its detail page, and the download of each version."""

from __future__ import annotations

from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import FileResponse, HttpRequest
from django.shortcuts import get_object_or_404
from django.template.loader import render_to_string
from django.urls import reverse
from django.views.decorators.http import require_safe

from cms.backoffice.csp import current_request
from cms.backoffice.display import link
from cms.backoffice.uploaded_documents import document_response
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date
from cms.documents.kinds import IssuedKind, issued_kinds
from cms.documents.models import IssuedDocument


@require_safe
def download_issued_document(request: HttpRequest, pk: int) -> FileResponse:
    document = get_object_or_404(IssuedDocument, pk=pk)
    if not issued_kinds[document.kind].can_read(request.user, document.record):
        raise PermissionDenied
    return document_response(document.file, str(document))


def download_button(label: str, url: str) -> str:
    """Return the button of a document that is issued on request. It posts, because the document is stored."""
    context = {"label": label, "url": url, "button_class": "button button-small button-secondary"}
    return render_to_string("components/download_button.html", context, current_request.get())


def get_download_url(document: IssuedDocument) -> str:
    return reverse("issued_document", args=[document.pk])


def build_issued_section(
    record: Any, user: Any, *kinds: IssuedKind, heading: str = "Documents émis", tab: str = ""
) -> TableSection | None:
    """Return the table of every version of a record's documents of some kinds, if the user may read any."""
    codes = {kind.code for kind in kinds if kind.can_read(user, record)}
    documents = [document for document in record.issued_documents.all() if document.kind in codes]
    if not documents:
        return None
    last_versions = {(document.kind, document.key): document.version for document in documents}
    rows = []
    for document in documents:
        is_replaced = document.version < last_versions[document.kind, document.key]
        rows.append(
            [
                link(f"{document.label}, version {document.version}", get_download_url(document)),
                french_date(document.issued_on),
                f"Remplacé par la version {document.version + 1}" if is_replaced else "Dernière version",
                document.reason,
            ]
        )
    return TableSection(heading, ["Document", "Émis le", "État", "Motif"], rows, tab=tab)

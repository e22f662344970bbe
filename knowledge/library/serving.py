"""The view that serves documents, with redirects from their former file names.

It supports HTTP range requests, without which Safari does not play videos.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, BinaryIO

from django.conf import settings
from django.core.cache import cache
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from wagtail.documents import get_document_model
from wagtail.documents.views.serve import serve
from wagtail.documents.wagtail_hooks import check_view_restrictions

from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.site.page_cache.accel_redirect import expose_to_nginx
from cms.site.pages.files.access import has_public_use, is_hidden_from
from knowledge.library.byte_ranges import RangeNotSatisfiableError, matches_if_range, parse_range_header
from knowledge.models import DocumentVersion

if TYPE_CHECKING:
    from wagtail.documents.models import AbstractDocument


DOWNLOAD_CSP = "default-src 'none'; sandbox"


def serve_document(request: HttpRequest, document_id: str, document_filename: str) -> HttpResponseBase:
    """Serve a document through Wagtail's view, adding range requests and redirects from former names.

    A user who cannot access the document is not redirected, so its current name is not revealed.
    """
    if "\x00" in document_filename:  # A NUL character cannot be used in a database query.
        raise Http404
    try:
        return _finalize_file_response(request, document_id, serve(request, document_id, document_filename))
    except FileNotFoundError:  # The file is no longer in the object store.
        raise Http404 from None
    except Http404:
        matching_versions = DocumentVersion.objects.filter(document=document_id, filename=document_filename)
        document = get_document_model().objects.filter(pk=document_id, versions__in=matching_versions).first()
        if document is None or document.filename == document_filename or is_hidden_from(request, document):
            raise
        denial = check_view_restrictions(document, request)
        return denial if isinstance(denial, HttpResponse) else redirect(document.url)


def _finalize_file_response(
    request: HttpRequest, document_id: str, response: HttpResponseBase
) -> HttpResponseBase:
    """Adjust a file response that Wagtail has authorised. Other responses are returned unchanged.

    A public document is handed over to nginx when possible. Otherwise the Range header is applied here.
    """
    if not isinstance(response, FileResponse):
        return response
    # Wagtail sets this header to the string "None", which browsers do not recognise as an encoding.
    if response.headers.get("Content-Encoding") == "None":
        del response.headers["Content-Encoding"]
    # Only downloads are sandboxed, because a sandbox would block the browser's viewer for inline PDFs.
    if response["Content-Disposition"].startswith("attachment"):
        response["Content-Security-Policy"] = DOWNLOAD_CSP
    # Otherwise a browser would reuse its copy of a document that has since been replaced or made private.
    if settings.SESSION_COOKIE_NAME not in request.COOKIES:  # With a session, nothing is stored at all.
        response["Cache-Control"] = "private, no-cache"
    document = get_document_model().objects.select_related("collection").get(pk=document_id)
    if document.collection.get_view_restrictions():
        _log_staff_download(request, document)
    elif has_public_use(document) and (internal_url := _get_accel_redirect_url(request, document)):
        response["X-Accel-Redirect"] = internal_url
        response.streaming_content = ()
        del response["Content-Length"]
        return response
    return partial_response(request, response)


def _log_staff_download(request: HttpRequest, document: AbstractDocument) -> None:
    """Add a staff member's download of a restricted document to the security log.

    It is logged at most once an hour per user and document, because a video takes many requests.
    """
    user = request.user
    if user.has_perm("wagtailadmin.access_admin") and cache.add(f"taken:{user.pk}:{document.pk}", True, 3600):
        path = f"/documents/{document.pk}/"  # The file name is left out: it may identify a person.
        security_log.record(SecurityEvent.Kind.EXPORTED, user=user, request=request, path=path, filters={})


def _get_accel_redirect_url(request: HttpRequest, document: AbstractDocument) -> str | None:
    """Return the internal URL from which nginx can serve the document's file, or None."""
    try:
        return expose_to_nginx(request, document.file.path)
    except NotImplementedError:  # Files in an object store have no local path.
        return None


# Responses to HTTP range requests, without which Safari does not play videos.

CHUNK_BYTES = 64 * 1024
#: The most that a video player receives in one response. It requests the rest as it needs it.
MAX_VIDEO_RANGE_BYTES = 8 * 1024 * 1024


def partial_response(request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
    """Apply the request's Range header to a file response. The caller must have checked access.

    Returns:
        A 206 response for a valid range, a 416 response for a range outside the file, or else the original
        response.
    """
    file = getattr(response, "file_to_stream", None)
    if response.status_code != 200 or not isinstance(response, FileResponse) or not _is_seekable(file):
        return response
    response["Accept-Ranges"] = "bytes"
    header = request.headers.get("Range", "")
    if request.method != "GET" or not header:
        return response
    if not matches_if_range(
        request.headers.get("If-Range", ""), response.get("ETag", ""), response.get("Last-Modified", "")
    ):
        return response
    size = int(response["Content-Length"])
    try:
        part = parse_range_header(header, size)
    except RangeNotSatisfiableError:
        file.close()
        return HttpResponse(status=416, headers={"Content-Range": f"bytes */{size}"})
    if part is None:
        return response
    if request.headers.get("Sec-Fetch-Dest") == "video":
        part = part[:MAX_VIDEO_RANGE_BYTES]
    file.seek(part.start)
    response.status_code = 206
    response["Content-Length"] = str(len(part))
    response["Content-Range"] = f"bytes {part.start}-{part.stop - 1}/{size}"
    response.streaming_content = _read_chunks(file, len(part))
    return response


def _is_seekable(file: BinaryIO | None) -> bool:
    seekable = getattr(file, "seekable", None)
    return seekable is not None and seekable()


def _read_chunks(file: BinaryIO, remaining: int) -> Iterator[bytes]:
    while remaining and (chunk := file.read(min(CHUNK_BYTES, remaining))):
        remaining -= len(chunk)
        yield chunk

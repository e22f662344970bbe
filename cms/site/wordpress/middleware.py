"""Redirects of the WordPress URLs that Wagtail's redirects cannot handle."""

import re
from collections.abc import Iterable
from http import HTTPStatus

from django.http import HttpRequest, HttpResponse, HttpResponsePermanentRedirect
from django.utils.deprecation import MiddlewareMixin
from wagtail.documents.models import Document
from wagtail.images.models import AbstractImage, Image
from wagtail.models import Page

from cms.security.middleware import follow_redirect, lacks_final_slash
from cms.site.pages.files.access import can_read_file
from cms.site.pages.images.image_serving import is_unrestricted_image
from cms.site.pages.models.file_uses import LINKED_IMAGE_SPEC
from cms.site.pages.restrictions.public_documents import get_document_if_unrestricted
from cms.site.wordpress.models import ImportedItem
from cms.site.wordpress.plan import ID_PARAMETERS, get_upload_paths

#: What WordPress adds to a path for the next pages of a list, for a feed and for a mobile version.
SUFFIX_PATTERN = re.compile(r"(/.+)/(?:page/\d+|feed|amp)/?")


class WordPressRedirectMiddleware(MiddlewareMixin):
    """Redirect "/?p=12", where the home page would answer, and missing files of "/wp-content/uploads/".

    A file is looked up at each request, so its old URL follows it when it is replaced.
    """

    def process_response(self, request, response):
        is_missing = response.status_code == HTTPStatus.NOT_FOUND and not lacks_final_slash(request)
        if request.method not in ("GET", "HEAD") or not (is_missing or request.path == "/"):
            return response
        return _redirect_number(request) or _redirect_upload(request) or _redirect_suffix(request) or response


def _redirect_number(request: HttpRequest) -> HttpResponse | None:
    for name in ID_PARAMETERS:
        number = request.GET.get(name, "")
        if number.isdecimal() and len(number) <= 18:
            items = ImportedItem.objects.filter(post_id=int(number)).select_related("batch").order_by("pk")
            return follow_redirect(request, f"/?{name}={number}") or _redirect_to(request, items)
    return None


def _redirect_suffix(request: HttpRequest) -> HttpResponse | None:
    match = SUFFIX_PATTERN.fullmatch(request.path)
    return follow_redirect(request, match[1]) if match else None


def _redirect_upload(request: HttpRequest) -> HttpResponse | None:
    keys = [f"file:{path}" for path in get_upload_paths(request.path) if "\0" not in path]
    items = ImportedItem.objects.filter(key__in=keys).select_related("batch") if keys else ()
    return _redirect_to(request, sorted(items, key=lambda item: keys.index(item.key)))


def _redirect_to(request: HttpRequest, items: Iterable[ImportedItem]) -> HttpResponse | None:
    """Redirect to an imported record, unless it is unpublished: its URL would reveal its title.

    If several sites were imported, the one that had the requested host wins.
    """
    items = list(items)
    host = request.get_host().removeprefix("www.")
    items = [item for item in items if item.batch.site.partition("/")[0] == host] or items
    record = next((item.record for item in items if item.record), None)
    url = _get_public_url(request, record) if record else None
    return HttpResponsePermanentRedirect(url) if url else None


def _get_public_url(request: HttpRequest, record: Page | Image | Document) -> str | None:
    if isinstance(record, Page):
        return record.url if record.live else None
    if isinstance(record, AbstractImage):
        if is_unrestricted_image(record) and can_read_file(request, record):
            return record.get_rendition(LINKED_IMAGE_SPEC).url
    elif get_document_if_unrestricted(record) and can_read_file(request, record):
        return record.url
    return None

"""Redirects of the WordPress URLs that Wagtail's redirects cannot handle."""

from http import HTTPStatus

from django.http import HttpRequest, HttpResponse, HttpResponsePermanentRedirect, HttpResponseRedirect
from django.utils.deprecation import MiddlewareMixin
from wagtail.contrib.redirects.middleware import get_redirect
from wagtail.images.models import AbstractImage
from wagtail.models import Page

from cms.site.pages.image_serving import is_public_image
from cms.site.pages.public_documents import get_document_if_public
from cms.site.wordpress.models import ImportedItem
from cms.site.wordpress.plan import ID_PARAMETERS, get_upload_paths

IMAGE_SPEC = "max-1920x1920"


class WordPressRedirectMiddleware(MiddlewareMixin):
    """Redirect "/?p=12", where the home page would answer, and missing files of "/wp-content/uploads/".

    A file is looked up at each request, so its old URL follows it when it is replaced.
    """

    def process_response(self, request, response):
        is_missing = response.status_code == HTTPStatus.NOT_FOUND
        if request.method not in ("GET", "HEAD") or not (is_missing or request.path == "/"):
            return response
        return _redirect_number(request) or _redirect_upload(request) or response


def _redirect_number(request: HttpRequest) -> HttpResponse | None:
    for name in ID_PARAMETERS:
        number = request.GET.get(name, "")
        if number.isdecimal() and len(number) <= 18:
            redirect = get_redirect(request, f"/?{name}={number}")
            if redirect and redirect.link:
                response_class = (
                    HttpResponsePermanentRedirect if redirect.is_permanent else HttpResponseRedirect
                )
                return response_class(redirect.link)
            return _redirect_to(ImportedItem.objects.filter(post_id=int(number)).first())
    return None


def _redirect_upload(request: HttpRequest) -> HttpResponse | None:
    keys = [f"file:{path}" for path in get_upload_paths(request.path) if "\0" not in path]
    items = ImportedItem.objects.filter(key__in=keys) if keys else ()
    return _redirect_to(min(items, key=lambda item: keys.index(item.key), default=None))


def _redirect_to(item: ImportedItem | None) -> HttpResponse | None:
    """Redirect to an imported record, unless it is unpublished: its URL would reveal its title."""
    record = item and item.record
    if isinstance(record, Page):
        url = record.live and record.url
    elif isinstance(record, AbstractImage):
        url = is_public_image(record) and record.get_rendition(IMAGE_SPEC).url
    else:
        url = get_document_if_public(record) and record.url
    return HttpResponsePermanentRedirect(url) if url else None

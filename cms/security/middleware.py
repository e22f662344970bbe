"""Site-wide middleware: request references, error responses, redirects, maintenance and privacy headers."""

import codecs
import re
import secrets
from collections.abc import Callable
from http import HTTPStatus
from typing import Any, cast

from django.conf import settings
from django.core.exceptions import BadRequest
from django.db import OperationalError
from django.http import (
    HttpRequest,
    HttpResponse,
    HttpResponseBase,
    HttpResponsePermanentRedirect,
    HttpResponseRedirect,
    StreamingHttpResponse,
)
from django.shortcuts import render
from django.urls import NoReverseMatch, is_valid_path
from django.utils.datastructures import MultiValueDictKeyError
from django.utils.deprecation import MiddlewareMixin
from wagtail.contrib.redirects.middleware import get_redirect
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page

from cms.documents.typesetter import TypesettingLimitError
from cms.ops.logs import request_reference
from cms.security.token_urls import is_token_path


class RequestReferenceMiddleware:
    """Give each request a short reference, which appears in its log lines and on its error page."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: Any) -> HttpResponseBase:
        # The alphabet omits look-alike characters, so that the reference can be read out over the phone.
        request.reference = "".join(secrets.choice("ABCDEFGHJKMNPQRSTUVWXYZ23456789") for _ in range(8))
        token = request_reference.set(request.reference)
        try:
            response = self.get_response(request)
        finally:
            request_reference.reset(token)
        response["X-Request-Reference"] = request.reference
        return response


class HeadMiddleware(MiddlewareMixin):
    """Drop the streamed body of a HEAD response, which gunicorn would fetch from storage and discard."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        if request.method == "HEAD" and response.streaming:
            cast(StreamingHttpResponse, response).streaming_content = ()
        return response


class MalformedRequestMiddleware(MiddlewareMixin):
    """Middleware that returns HTTP 400 for a bad charset, query or Accept header, or for a forged form."""

    def process_request(self, request: HttpRequest) -> None:
        """Reject a request whose Content-Type header declares a charset other than UTF-8.

        Django decodes the query string in the charset that the client names, so the page cache would store
        the wrong page for that URL.
        """
        if request.encoding and codecs.lookup(request.encoding).name != "utf-8":
            raise BadRequest("The charset is not UTF-8.")

    def process_view(self, request: HttpRequest, *view: Any) -> None:
        """Reject a request whose query string or Accept header cannot be parsed.

        Django only parses them when they are first read. Without this early check, the error could be raised
        in the middle of a view: after it has changed an account, but before it has sent the security alert.
        """
        try:
            _ = request.GET, request.accepted_types
        except LookupError, TypeError, ValueError:
            raise BadRequest("The Accept header is malformed.") from None

    def process_exception(self, request: HttpRequest, error: Exception) -> None:
        """Reject what no page sends, and that Wagtail and other views read without a check.

        This is a form that lacks a field, an ID that is too long for SQLite, or one that is no number. The
        same error stays a server error if the faulty value is not the client's.
        """
        if isinstance(error, MultiValueDictKeyError):
            raise BadRequest(f"The field {error} is missing.") from error
        if isinstance(error, OverflowError | ValueError | NoReverseMatch):
            sent = _get_sent_values(request)
            if any(_is_faulty_id(value, error) for value in sent):
                raise BadRequest("An ID is malformed.") from error


def _get_sent_values(request: HttpRequest) -> list[str]:
    """Return the path of a request, and every value of its query string and of its form."""
    sent = [request.path]
    for data in (request.GET, request.POST):
        for _, values in data.lists():
            sent += values
    return sent


def _is_faulty_id(value: str, error: Exception) -> bool:
    if isinstance(error, OverflowError):
        return bool(re.search(r"\d{19}", value))
    # These are the words of the ORM, of int() and of reverse().
    starts = ("expected a number but got ", "with base 10: ", "with arguments '(")
    return any(f"{start}{value!r}" in str(error) for start in starts)


class BusyServerMiddleware(MiddlewareMixin):
    """Middleware that answers 503, with advice, when a request cannot be served for now.

    A PDF exceeded its memory or time limit or waited too long for the typesetter, or another write held
    SQLite's only lock for too long.
    """

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponseBase | None:
        if isinstance(error, TypesettingLimitError):
            return render(request, "cms/security/too_heavy.html", status=503)
        if isinstance(error, OperationalError) and "database is locked" in str(error):
            return render(request, "cms/security/database_busy.html", status=503)
        return None


def follow_redirect(request: HttpRequest, path: str) -> HttpResponse | None:
    """Apply the redirect of a path, unless its page is unpublished: the new URL would reveal its title."""
    redirect = get_redirect(request, path)
    if not redirect:
        return None
    if redirect.redirect_page and not redirect.redirect_page.live:
        return None
    if not redirect.link:
        return None
    if redirect.is_permanent:
        return HttpResponsePermanentRedirect(redirect.link)
    return HttpResponseRedirect(redirect.link)


def lacks_final_slash(request: HttpRequest) -> bool:
    """Tell whether a view or a live page answers at the requested path followed by a slash."""
    if request.path.endswith("/"):
        return False
    match = is_valid_path(f"{request.path_info}/")
    if not match:
        return False
    if match.url_name == "wagtail_serve":
        return bool(Page.route_for_request(request, *match.args))
    return True


class RedirectMiddleware(MiddlewareMixin):
    """Apply editors' redirects, except to account URLs and to live URLs that lack their final slash."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        is_reserved = request.path.startswith(("/.well-known/", "/compte/", "/espace/"))
        if is_reserved or response.status_code != HTTPStatus.NOT_FOUND or lacks_final_slash(request):
            return response
        path = Redirect.normalise_path(request.get_full_path(), decode_unicode=False)
        path_without_query = path.partition("?")[0]
        for candidate in dict.fromkeys([path, path_without_query]):
            if redirect := follow_redirect(request, candidate):
                return redirect
        return response


class MaintenanceMiddleware(MiddlewareMixin):
    """Answer 503 to every URL except /health/ and static files when MAINTENANCE is set."""

    def process_request(self, request: HttpRequest) -> HttpResponseBase | None:
        if settings.MAINTENANCE and request.path != "/health/":
            response = render(request, "503.html", status=503)
            response["Retry-After"] = "600"
            return response
        return None


class PersonalPagesMiddleware(MiddlewareMixin):
    """Add privacy headers, and by default forbid caching a response to a session (ASVS 14.3.2).

    When the URL contains a secret token, the Referer header is reduced to the origin, so that the token
    reaches neither other sites nor our own logs. "no-referrer" would also blank the Origin header, which the
    CSRF check needs.
    """

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        response["Permissions-Policy"] = "camera=(), geolocation=(), microphone=(), payment=(), usb=()"
        if is_token_path(request.path):
            response["Referrer-Policy"] = "strict-origin"
        if settings.SESSION_COOKIE_NAME in request.COOKIES and "Cache-Control" not in response:
            response["Cache-Control"] = "private, no-store"
        return response

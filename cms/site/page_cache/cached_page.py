"""The cached form of a page, and the rules that decide whether a response may be cached."""

import hashlib
import time

from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseNotModified
from django.utils.cache import get_conditional_response, has_vary_header, patch_cache_control
from django.utils.http import http_date

from cms.site.page_cache import versions
from cms.site.page_cache.dependencies import Dependencies

#: The approximate memory that a cached page uses in addition to its body.
OVERHEAD_BYTES = 6_000
#: The headers that a 304 response repeats (RFC 9110 §15.4.5).
NOT_MODIFIED_HEADERS = (
    "Cache-Control",
    "Content-Location",
    "Date",
    "ETag",
    "Expires",
    "Last-Modified",
    "Vary",
)


class CachedPage:
    """The body and headers of a cached response.

    Attributes:
        written_at: The Last-Modified time, in whole Unix seconds. It is 0 as long as the previous version of
            the page could have the same value. Browsers and nginx compare this date for equality, so two
            versions must never share it.
        own_headers: The headers of the response, without Content-Length, ETag and Last-Modified.
    """

    def __init__(self, response: HttpResponse, dependencies: Dependencies) -> None:
        self.dependencies = dependencies
        self.written_at = 0
        self.body = bytes(response.content)
        self.headers = {
            name: value for name, value in response.items() if name.lower() not in ("content-length", "etag")
        }
        self.headers.pop("Last-Modified", None)
        self.own_headers = dict(self.headers)
        self.headers["Content-Length"] = str(len(self.body))
        self.etag = f'"{hashlib.sha256(self.body).hexdigest()[:24]}"'
        self.headers["ETag"] = self.etag
        self.size = len(self.body) + OVERHEAD_BYTES

    def set_last_modified(self) -> bool:
        """Set Last-Modified once no previous version of the page can have the same value.

        Returns:
            Whether this call set it.
        """
        now = int(time.time())
        known_versions = filter(None, self.dependencies.snapshot.values())
        changed_at = max(versions.get_start_time(version) for version in known_versions)
        if self.written_at or now <= int(changed_at):
            return False
        self.written_at = now
        self.headers = self.headers | {"Last-Modified": http_date(now)}
        return True

    def to_response(self, request: HttpRequest) -> HttpResponse:
        """Build a new response from the page, or a 304 if the browser's copy is current."""
        if "HTTP_IF_NONE_MATCH" in request.META or "HTTP_IF_MODIFIED_SINCE" in request.META:
            full_response = HttpResponse(self.body, headers=self.headers)
            response = get_conditional_response(
                request, etag=self.etag, last_modified=self.written_at or None, response=full_response
            )
            if isinstance(response, HttpResponseNotModified):
                for name in NOT_MODIFIED_HEADERS:
                    if name in self.headers:
                        response[name] = self.headers[name]
            return response
        return HttpResponse(self.body, headers=self.headers)


def is_cacheable(request: HttpRequest, response: HttpResponseBase) -> bool:
    """Return whether a response may be cached: it is marked as cacheable and contains nothing personal."""
    allowed_parameters = getattr(response, "cacheable_query_params", None)
    return (
        allowed_parameters is not None
        and response.status_code == 200
        and not response.streaming
        and not response.cookies
        and not request.META.get("CSRF_COOKIE_NEEDS_UPDATE")  # The page contains the visitor's CSRF token.
        and not has_vary_header(response, "*")
        and not any(directive in response.get("Cache-Control", "") for directive in ("private", "no-store"))
        and all(
            name in allowed_parameters and len(values) == 1 and len(values[0]) <= 40
            for name, values in request.GET.lists()
        )
    )


def require_revalidation(response: HttpResponseBase) -> None:
    """Set Cache-Control to no-cache, unless it is already set, so that browsers revalidate their copy."""
    if "Cache-Control" not in response:
        patch_cache_control(response, no_cache=True)

"""The page cache middleware, which runs before the session middleware and other costly middleware."""

from django.conf import settings
from django.core.exceptions import DisallowedHost, MiddlewareNotUsed
from django.http import HttpRequest, HttpResponse

from cms.site.page_cache import database_writes, files, versions
from cms.site.page_cache.cached_page import CachedPage, is_cacheable, require_revalidation
from cms.site.page_cache.memory import MemoryPageCache

MAX_QUERY_STRING_LENGTH = 200


class PageCacheMiddleware:
    """A middleware that serves cached pages to visitors without a session, until the database changes.

    Any cookie other than the CSRF cookie bypasses the cache: the visitor may be signed in or have a flash
    message.
    """

    def __init__(self, get_response):
        if not settings.PAGE_CACHE:
            raise MiddlewareNotUsed
        self.get_response = get_response
        self.memory = MemoryPageCache()
        self.allowed_cookies = {settings.CSRF_COOKIE_NAME}
        versions.get_store().register_start(settings.PAGE_CACHE_START)

    def __call__(self, request):
        key = self.get_cache_key(request)
        if key is None:
            return self.get_response(request)
        # The version is read before rendering. If data changes meanwhile, the page belongs to an expired
        # version and is never served from the cache.
        version = None if database_writes.has_uncommitted_writes() else versions.get_current_version()
        if version is not None and (page := self.memory.get(version, key)):
            if not page.written_at:
                self.stamp_and_write_file(request, version, page)
            return page.to_response(request)
        response = self.get_response(request)
        if not is_cacheable(request, response):
            return response
        require_revalidation(response)
        if version is None or request.method != "GET" or database_writes.has_uncommitted_writes():
            return response
        return self.store_page(request, version, key, response).to_response(request)

    def get_cache_key(self, request: HttpRequest) -> tuple[str, ...] | None:
        """Return the cache key of a request, or None if the request must bypass the cache."""
        query = request.META.get("QUERY_STRING", "")
        if request.method not in ("GET", "HEAD") or len(query) > MAX_QUERY_STRING_LENGTH:
            return None
        if "HTTP_COOKIE" in request.META and not self.allowed_cookies.issuperset(request.COOKIES):
            return None
        try:
            return (request.scheme, request.get_host(), request.path, query)
        except DisallowedHost:
            return None

    def store_page(
        self, request: HttpRequest, version: str, key: tuple[str, ...], response: HttpResponse
    ) -> CachedPage:
        """Build a CachedPage from a response, and store it if its version is still current."""
        page = CachedPage(response)
        if versions.get_current_version() == version:
            self.memory.set(version, key, page)
            self.stamp_and_write_file(request, version, page)
        return page

    @staticmethod
    def stamp_and_write_file(request: HttpRequest, version: str, page: CachedPage) -> None:
        """Set Last-Modified and write the file for nginx, once the version's first second has passed."""
        if page.set_last_modified(versions.get_start_time(version)) and settings.PAGE_FILES:
            files.write_page(request, version, page)

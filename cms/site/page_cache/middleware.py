"""The page cache middleware, which runs before the session middleware and other costly middleware."""

import threading

from django.conf import settings
from django.core.exceptions import DisallowedHost, MiddlewareNotUsed
from django.http import HttpRequest, HttpResponseBase

from cms.site.page_cache import database_writes, dependencies, files, versions
from cms.site.page_cache.cached_page import CachedPage, is_cacheable, require_revalidation
from cms.site.page_cache.memory import MemoryPageCache

MAX_QUERY_STRING_LENGTH = 200
#: How long a request waits for another one that is rendering the same page.
MAX_WAIT_SECONDS = 10
MAX_UNCACHED_KEYS = 1000


class PageCacheMiddleware:
    """A middleware that serves cached pages to visitors without a session, until their data changes.

    Any cookie other than the CSRF cookie bypasses the cache: the visitor may be signed in or have a flash
    message.
    """

    def __init__(self, get_response):
        if not settings.PAGE_CACHE:
            raise MiddlewareNotUsed
        self.get_response = get_response
        self.memory = MemoryPageCache()
        #: The pages that this process is rendering, each with the event of its end.
        self.rendering: dict[tuple[str, ...], threading.Event] = {}
        #: The pages that could not be cached last time, which are not worth waiting for.
        self.uncached_keys: set[tuple[str, ...]] = set()
        self.allowed_cookies = {settings.CSRF_COOKIE_NAME}
        versions.get_store().register_start(settings.PAGE_CACHE_START)

    def __call__(self, request):
        snapshot = database_writes.get_usable_snapshot()
        token = dependencies.request_snapshot.set(snapshot)
        try:
            key = self.get_cache_key(request)
            if key is None:
                return self.get_response(request)
            return self.serve_cached(request, key, snapshot) or self.render_once(request, key, snapshot)
        finally:
            dependencies.request_snapshot.reset(token)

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

    def serve_cached(
        self, request: HttpRequest, key: tuple[str, ...], snapshot: versions.Snapshot
    ) -> HttpResponseBase | None:
        """Return the cached response if it is current, after writing its file for nginx when that is due."""
        page = self.memory.get(key)
        if page is None or not page.dependencies.is_current(snapshot):
            return None
        if not page.written_at and page.set_last_modified() and settings.PAGE_FILES:
            files.write_page(request, page)
        return page.to_response(request)

    def render_once(
        self, request: HttpRequest, key: tuple[str, ...], snapshot: versions.Snapshot
    ) -> HttpResponseBase:
        """Render a page, or wait once for the thread that is rendering it and use its page if current."""
        if key in self.uncached_keys or request.method != "GET":
            return self.render(request, key, snapshot)
        own_event = threading.Event()
        event = self.rendering.setdefault(key, own_event)
        if event is not own_event:
            event.wait(MAX_WAIT_SECONDS)
            snapshot = database_writes.get_usable_snapshot()
            dependencies.request_snapshot.set(snapshot)
            return self.serve_cached(request, key, snapshot) or self.render(request, key, snapshot)
        try:
            return self.render(request, key, snapshot)
        finally:
            self.rendering.pop(key).set()

    def render(
        self, request: HttpRequest, key: tuple[str, ...], snapshot: versions.Snapshot
    ) -> HttpResponseBase:
        """Render a page and store it, if it may be, with the versions that were read before rendering."""
        with dependencies.record(snapshot) as read:
            response = self.get_response(request)
        if is_cacheable(request, response):
            require_revalidation(response)
            if request.method != "GET" or database_writes.has_uncommitted_writes():
                return response
            page = CachedPage(response, read)
            if self.memory.set(key, page):
                self.uncached_keys.discard(key)
                return self.serve_cached(request, key, versions.get_snapshot()) or page.to_response(request)
        if len(self.uncached_keys) >= MAX_UNCACHED_KEYS:
            self.uncached_keys.clear()
        self.uncached_keys.add(key)
        return response

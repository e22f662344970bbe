"""The in-process store of cached pages."""

from __future__ import annotations

import threading
from collections import OrderedDict
from typing import TYPE_CHECKING

from django.conf import settings

if TYPE_CHECKING:
    from cms.site.page_cache.cached_page import CachedPage


class MemoryPageCache:
    """A least-recently-used cache, limited in bytes, whose pages may be out of date."""

    def __init__(self, max_bytes: int | None = None) -> None:
        self.max_bytes = settings.PAGE_CACHE_BYTES if max_bytes is None else max_bytes
        self.bytes = 0
        self.pages = OrderedDict()
        self.lock = threading.Lock()

    def get(self, key: tuple[str, ...]) -> CachedPage | None:
        page = self.pages.get(key)
        if page is not None:
            with self.lock:
                if key in self.pages:
                    self.pages.move_to_end(key)
        return page

    def set(self, key: tuple[str, ...], page: CachedPage) -> bool:
        """Store a page and return True, unless it is over a quarter of the capacity."""
        if page.size > self.max_bytes // 4:
            return False
        with self.lock:
            self._drop(key)
            self.pages[key] = page
            self.bytes += page.size
            while self.bytes > self.max_bytes:
                self._drop(next(iter(self.pages)))
        return True

    def _drop(self, key: tuple[str, ...]) -> None:
        page = self.pages.pop(key, None)
        if page is not None:
            self.bytes -= page.size

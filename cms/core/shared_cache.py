"""An in-process cache for values used on every page, valid until the database changes.

cms.site.page_cache registers the backend. Without one, values are computed on every call.
"""

from collections.abc import Callable
from typing import Any


def compute_uncached(key: str, compute: Callable[[], object]) -> object:
    """Compute the value. This is the default backend, which stores nothing."""
    return compute()


_backends: list[Callable] = [compute_uncached]


def cached(key: str, compute: Callable[[], Any]) -> Any:
    """Return the value cached under this key, or call compute() if there is none or the database changed.

    The value is shared by all the requests of the process, so callers must not modify it.
    """
    return _backends[-1](key, compute)


def register(backend: Callable[[str, Callable], object]) -> None:
    """Set the cache backend, which is called as backend(key, compute)."""
    _backends.append(backend)

"""An in-process cache for values used on every page, valid until a table that they read changes.

cms.site.page_cache registers the backend. Without one, values are computed on every call.
"""

from collections.abc import Callable
from typing import Any


def compute_uncached(key: str, compute: Callable[[], object], copy: bool) -> object:
    """Compute the value. This is the default backend, which stores nothing."""
    return compute()


_backends: list[Callable] = [compute_uncached]


def cached(key: str, compute: Callable[[], Any], *, copy: bool = True) -> Any:
    """Return the value cached under this key, or call compute() if there is none or its data changed.

    The tables that compute() reads are noted, and a page that uses the value depends on them too. So it must
    run its own queries: apart from the site, its pages and the settings, rows loaded earlier would go
    unnoticed. Its other inputs belong in the key.

    Args:
        copy: Whether each caller gets a copy, by pickling. Pass False only for a large value on which nobody
            sets an attribute or loads a relation, because all the requests of the process then share it.
    """
    return _backends[-1](key, compute, copy)


def register(backend: Callable[[str, Callable, bool], object]) -> None:
    """Set the cache backend, which is called as backend(key, compute, copy)."""
    _backends.append(backend)

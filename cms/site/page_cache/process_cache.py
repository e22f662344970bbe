"""An in-process cache of values that lasts until the database changes (see cms.core.shared_cache)."""

from collections.abc import Callable, Hashable

from cms.site.page_cache import database_writes, versions


class ProcessCache:
    def __init__(self):
        self.version_and_values = ("", {})

    def __call__(self, key: Hashable, compute: Callable[[], object]) -> object:
        """Return the cached value for a key, calling `compute` if the current version has none."""
        # The version is read first, so a value computed during a write is stored under an expired version.
        version = None if database_writes.has_uncommitted_writes() else versions.get_current_version()
        if version is None:
            return compute()
        if self.version_and_values[0] != version:
            self.version_and_values = (version, {})
        values = self.version_and_values[1]
        if key not in values:
            values[key] = compute()
        return values[key]

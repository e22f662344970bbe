"""An in-process cache of values, each kept until a table that it read changes (cms.core.shared_cache)."""

import pickle
from collections.abc import Callable, Hashable
from typing import Any

from django.apps import apps
from wagtail.contrib.settings.models import AbstractSetting

from cms.site.page_cache import database_writes, dependencies
from cms.site.page_cache.sql_statements import EVERYTHING

#: A request reads these once and keeps the rows, as it does with the settings, so a value may use them
#: without a query of its own. Every value depends on them.
REQUEST_TABLES = (
    "core_moduleswitch",
    "wagtailcore_page",
    "wagtailcore_pageviewrestriction",
    "wagtailcore_site",
    "wagtailimages_image",
)
#: A visitor chooses some keys, such as those that hold the port of the Host header or a personal link.
MAX_VALUES = 2000


class ProcessCache:
    """The backend of cms.core.shared_cache.

    Values are kept pickled. On a shared object, a relation that one page had loaded would be read by the next
    pages without a query, and so without a dependency.
    """

    def __init__(self) -> None:
        self.version: str | None = None
        self.values: dict[Hashable, tuple[dependencies.Dependencies, Any]] = {}
        settings_models = (model for model in apps.get_models() if issubclass(model, AbstractSetting))
        self.request_tables = {*REQUEST_TABLES, *(model._meta.db_table for model in settings_models)}

    def __call__(self, key: Hashable, compute: Callable[[], object], copy: bool) -> object:
        """Return the cached value for a key, calling `compute` if there is no current one."""
        snapshot = database_writes.get_usable_snapshot()
        if snapshot[EVERYTHING] not in (None, self.version):
            self.version = snapshot[EVERYTHING]
            self.values = {}
        entry = self.values.get(key)
        if entry and entry[0].is_current(snapshot):
            dependencies.note_tables(entry[0].tables)
            return pickle.loads(entry[1]) if copy else entry[1]  # noqa: S301 pickled below
        # The value may use rows that the request read earlier, so it is no newer than the request.
        with dependencies.record(
            dependencies.request_snapshot.get() or snapshot, self.request_tables
        ) as read:
            value = compute()
            content = pickle.dumps(value) if copy else value
        if read.is_current(snapshot) and not database_writes.has_uncommitted_writes():
            if len(self.values) >= MAX_VALUES:
                self.values = {}
            self.values[key] = (read, content)
        return value

from django.apps import AppConfig
from django.conf import settings
from django.db import connections
from django.db.backends.signals import connection_created


class PageCacheConfig(AppConfig):
    name = "cms.site.page_cache"
    label = "page_cache"
    verbose_name = "Cache des pages"

    def ready(self):
        from cms.core import shared_cache
        from cms.site.page_cache import database_writes
        from cms.site.page_cache.process_cache import ProcessCache

        if settings.PAGE_CACHE:
            # This also runs in commands and workers, because their writes must invalidate the cache too.
            connection_created.connect(database_writes.install_write_watcher, dispatch_uid="page_cache")
            for connection in connections.all(initialized_only=True):
                database_writes.install_write_watcher(connection)
            shared_cache.register(ProcessCache())

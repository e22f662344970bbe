"""A full-page cache for visitors without a session, which never serves a stale page.

Only responses marked as identical for everybody are cached: pages without view restrictions, and views
decorated with `@cacheable()` (cms/site/pages/serving/cacheable.py). Any committed database write invalidates
the whole cache, except writes to the tables that each app lists in its ignored_tables.py.

`middleware` serves and stores pages, `database_writes` detects writes, `versions` invalidates the cache, and
`files` writes pages to disk for nginx. The app has no models.
"""

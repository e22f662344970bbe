"""A full-page cache for visitors without a session, which never serves a stale page.

Only responses marked as identical for everybody are cached: pages without view restrictions, and views
decorated with `@cacheable()` (cms/site/pages/serving/cacheable.py). The tables that a page reads are noted
while it is rendered, and a committed write to one of them invalidates it. Nothing has to be declared.

`middleware` serves and stores pages, `database_writes` watches the SQL, `dependencies` notes what is read,
`versions` says what has changed, and `files` writes pages to disk for nginx. The app has no models.
"""

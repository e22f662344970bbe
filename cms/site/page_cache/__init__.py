"""A full-page cache for visitors without a session, which never serves a stale page.

Only responses marked as identical for everybody are cached: pages without view restrictions, and views
decorated with `@cacheable()` (cms/site/pages/serving/cacheable.py). The tables that a page reads are noted
while it is rendered, and a committed write to one of them invalidates it. Nothing has to be declared.

`middleware` serves and stores pages, `database_writes` watches the SQL, `dependencies` notes what is read,
`versions` says what has changed, and `files` writes pages to disk for nginx. The app has no models.

Code that renders a public page follows three rules:

- Keep data between requests only with `cms.core.shared_cache.cached()`. Django's default cache is not
  followed.
- Keep out of the base template the tables that visitors write, such as people and registrations. A page that
  reads an SQL view or one of `UNTRACKED_TABLES` is never cached.
- Select a column of `BUSY_COLUMNS`, such as a session's count of seats, only where it is shown.

Rows are not followed, because a page also depends on the rows that it did not find. The menu reads the table
of pages, so saving any page invalidates them all. Processes do not wait for each other to render a page: a
lock across machines would cost more than it saves.

wagtail-cache does not support Wagtail 8, and invalidation by signals fails when one is missing. nginx reads
files because its proxy_cache is purged only by time, or by a module that Debian does not ship.
"""

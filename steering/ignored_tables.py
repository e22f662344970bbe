"""The steering tables that no public page shows, so that writing to them keeps the page cache."""

from cms.site.page_cache.sql_statements import register_ignored_tables

register_ignored_tables(
    "steering_acknowledgement",
    "steering_acknowledgementround",
    "steering_publicationschedule",
    "steering_watchitem",
)

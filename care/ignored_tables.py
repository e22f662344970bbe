"""Directory tables that no public page shows, so that writing to them does not clear the page cache."""

from cms.site.page_cache.sql_statements import register_ignored_tables

register_ignored_tables(
    "care_entryconfirmation",
    "care_errorreport",
    "care_yearlyreview",
    "care_declaredactivity",
    "care_contactlink",
    "care_regionalneed",
    "care_dccdeployment",
)

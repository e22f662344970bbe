"""The traffic tables, which no public page shows, so writing to them does not clear the page cache."""

from cms.site.page_cache.sql_statements import register_ignored_tables

register_ignored_tables(
    "traffic_pagevisits",
    "traffic_downloads",
    "traffic_monthlyvisitors",
    "traffic_bufferfile",
    "traffic_historicalfigure",
    "search_failedsearch",
)

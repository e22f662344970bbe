"""Full-text queries on the search index, for SQLite and PostgreSQL.

On SQLite, Wagtail's SQL queries the full-text table again for each entry, both for the match (0.2 s for 1,500
entries) and for the score (3 s). This module queries it only once, for both.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib.contenttypes.models import ContentType
from django.db import connection
from django.db.models import QuerySet
from wagtail.search.backends import get_search_backend

from cms.site.search.models import SearchEntry

if TYPE_CHECKING:
    from wagtail.search.query import SearchQuery


#: This is raw SQL because building it with the ORM for each search took longer than running it.
#: The unary plus makes SQLite start from the full-text table.
SQLITE_MATCH_SQL = """wagtailsearch_indexentry_fts MATCH %s
AND wagtailsearch_indexentry.id = +wagtailsearch_indexentry_fts.rowid
AND +wagtailsearch_indexentry.content_type_id = %s
AND search_searchentry.id = CAST(wagtailsearch_indexentry.object_id AS INTEGER)"""


def search_entries(query: SearchQuery) -> QuerySet[SearchEntry]:
    """Return the entries that match a query: most relevant first."""
    backend = get_search_backend()
    entries = SearchEntry.objects.all()
    if connection.vendor == "sqlite":
        return _search_sqlite(backend.query_compiler_class(entries, query))
    return backend.search(query, entries).get_queryset()


def autocomplete_entries(text: str) -> QuerySet[SearchEntry]:
    """Return the entries whose title contains these words, the last of which may be incomplete."""
    backend = get_search_backend()
    entries = SearchEntry.objects.all()
    if connection.vendor == "sqlite":
        return _search_sqlite(backend.autocomplete_query_compiler_class(entries, text))
    return backend.autocomplete(text, entries, order_by_relevance=False).get_queryset()


def _search_sqlite(compiler) -> QuerySet[SearchEntry]:
    # This module is only available when the database is SQLite.
    from modelsearch.backends.database.sqlite.query import MatchExpression, normalize

    entries = SearchEntry.objects.all()
    match = MatchExpression(compiler.FTS_TABLE_FIELDS, compiler.build_search_query(normalize(compiler.query)))
    _, match_params = match.as_sql(entries.query.get_compiler(connection=connection), connection)
    content_type = ContentType.objects.get_for_model(SearchEntry)
    return entries.extra(  # noqa: S610 – the SQL is a constant
        tables=["wagtailsearch_indexentry_fts", "wagtailsearch_indexentry"],
        where=[SQLITE_MATCH_SQL],
        params=[*match_params, content_type.pk],
        order_by=["wagtailsearch_indexentry_fts.rank", "-id"],
    )

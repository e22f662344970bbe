"""The rules that tell which tables an SQL statement reads or writes. In doubt, they answer too much."""

import re
from functools import cache, lru_cache

from django.apps import apps
from wagtail.models.sites import SITE_ROOT_PATHS_CACHE_KEY

#: The name that stands for all tables. Every page depends on it.
EVERYTHING = "*"
#: The name that stands for data whose changes are not followed. What reads it is never cached.
UNTRACKED = "?"

HARMLESS_KEYWORDS = frozenset(
    [
        "SELECT",
        "SAVEPOINT",
        "RELEASE",
        "ROLLBACK",
        "BEGIN",
        "COMMIT",
        "START",
        "END",
        "PRAGMA",
        "EXPLAIN",
        "SHOW",
        "SET",
        "RESET",
        "LOCK",
        "FETCH",
        "DECLARE",
        "CLOSE",
        "VALUES",
        "ANALYZE",
        "VACUUM",
    ]
)
FIRST_WORD_PATTERN = re.compile(r"[\s(]*([A-Za-z]+)")
WRITE_STATEMENT_PATTERN = re.compile(
    r"\s*(?P<verb>INSERT|REPLACE|UPDATE|DELETE)(?:\s+OR\s+\w+)?(?:\s+(?:INTO|FROM))?(?:\s+ONLY)?"
    r"\s+[\"`]?(?P<table>\w+)",
    re.IGNORECASE,
)

SINGLE_COLUMN_UPDATE_PATTERN = re.compile(
    r"\s*UPDATE\s+[\"`]?(?P<table>\w+)[\"`]?\s+SET\s+[\"`]?(?P<column>\w+)[\"`]?\s*=\s*%s\s+WHERE\b",
    re.IGNORECASE,
)

WORD_PATTERN = re.compile(r"\w+")
#: This matches the name after FROM or JOIN, unless it is a function or, as in EXTRACT(), a column's table.
RELATION_PATTERN = re.compile(r"\b(?:FROM|JOIN)\s+[\"`]?(\w+)\b(?![\"`]?[.(])", re.IGNORECASE)
#: This matches the name that a WITH clause gives to a subquery.
SUBQUERY_NAME_PATTERN = re.compile(r"\b(\w+)\"?\s*(?:\([\w\s,\"]*\)\s*)?\bAS\s*(?:MATERIALIZED\s*)?\(", re.I)

#: These are written at each request or every few seconds, so their writes are spared the cost of a version.
#: A table that is listed here by mistake only costs speed.
UNTRACKED_TABLES = frozenset(
    {
        "core_auditentry",
        "django_session",
        "django_tasks_database_dbtaskresult",
        "governance_elector",
        "governance_secretvote",
        "jobs_lastresult",
        "jobs_periodicjob",
        "jobs_worker",
        "outbox_attachment",
        "outbox_message",
        "outbox_messageevent",
        "security_securityevent",
        "sending_delivery",
        "usersessions_usersession",
    }
)
#: Each of these columns has a version of its own: updating it alone spares the pages that do not read it.
BUSY_COLUMNS = {"catalogue_coursesession": "registered_seats", "people_user": "last_login"}
#: Each table that is filled from another one, with that source. SQLite's triggers fill the search index. The
#: default cache holds rate limits and tokens, which no page shows, and Wagtail's copy of the sites' URLs.
DERIVED_TABLES = {
    "wagtailsearch_indexentry_fts": "wagtailsearch_indexentry",
    "django_cache": "wagtailcore_site",
}


@cache
def get_tracked_names() -> frozenset[str]:
    """Return all that has a version: the tables of the models, each busy "table.column", and EVERYTHING."""
    tables = {model._meta.db_table for model in apps.get_models(include_auto_created=True)}
    columns = map(".".join, BUSY_COLUMNS.items())
    return frozenset({*tables, *columns, EVERYTHING} - UNTRACKED_TABLES - DERIVED_TABLES.keys())


def get_written_table(sql: object, params: object = ()) -> str | None:
    """Return the tracked name that a statement changes, or None if it cannot change a page.

    The result is EVERYTHING for any statement or table that is not understood.
    """
    if not isinstance(sql, str):  # SQL objects composed with the driver are used for schema changes.
        return EVERYTHING
    first = FIRST_WORD_PATTERN.match(sql)
    if first and first[1].upper() in HARMLESS_KEYWORDS:
        return None
    # Several statements are understood only if they all write the same table.
    tables = {_get_table_of_write(statement, params) for statement in sql.rstrip("; \n").split(";")}
    return tables.pop() if len(tables) == 1 else EVERYTHING


def _get_table_of_write(sql: str, params: object) -> str | None:
    target = WRITE_STATEMENT_PATTERN.match(sql)
    if target is None:  # WITH… UPDATE, COPY, TRUNCATE…
        return EVERYTHING
    table = target["table"]
    verb = target["verb"].upper()
    if table == "django_cache":
        is_site_change = verb == "DELETE" and SITE_ROOT_PATHS_CACHE_KEY in str(params)
        return DERIVED_TABLES[table] if is_site_change else None
    # A rendition is inserted while its page is rendered. Deleting one invalidates the pages that use it.
    if table in UNTRACKED_TABLES or (table, verb) == ("wagtailimages_rendition", "INSERT"):
        return None
    update = SINGLE_COLUMN_UPDATE_PATTERN.match(sql)
    if update and update["column"] == BUSY_COLUMNS.get(table):
        return f"{table}.{update['column']}"
    return table if table in get_tracked_names() else EVERYTHING


@lru_cache(maxsize=512)
def get_read_tables(sql: str) -> frozenset[str]:
    """Return the tracked names that a statement mentions anywhere, in a join or a subquery too.

    The result includes UNTRACKED if the statement reads any other table, or a view.
    """
    text = sql.lower()
    words = set(WORD_PATTERN.findall(text))
    tracked = get_tracked_names()
    tables = (words & tracked) | {source for table, source in DERIVED_TABLES.items() if table in words}
    relations = set(RELATION_PATTERN.findall(text)) - set(SUBQUERY_NAME_PATTERN.findall(text))
    if words & UNTRACKED_TABLES or relations.difference(tracked, DERIVED_TABLES):
        tables.add(UNTRACKED)
    for table, column in BUSY_COLUMNS.items():
        if table in words and (column in words or "*" in text.replace("count(*)", "")):
            tables.add(f"{table}.{column}")
    return frozenset(tables)

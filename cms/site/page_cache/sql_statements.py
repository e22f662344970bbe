"""Pure rules that decide whether an SQL statement may change a public page."""

import re
from collections.abc import Collection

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

#: The tables that no public page reads, each with the SQL verbs to ignore. Other apps add their own.
_IGNORED_TABLES: dict[str, frozenset[str]] = {}
#: The (table, column) pairs whose update is ignored if the statement sets no other column.
_IGNORED_COLUMNS: set[tuple[str, str]] = set()
ALL_WRITE_VERBS = frozenset({"INSERT", "REPLACE", "UPDATE", "DELETE"})


def register_ignored_tables(*tables: str, verbs: Collection[str] = ALL_WRITE_VERBS) -> None:
    """Register tables that no page shows, so that these SQL verbs on them do not invalidate the cache."""
    for table in tables:
        _IGNORED_TABLES[table] = frozenset(verbs)


def register_ignored_column(table: str, column: str) -> None:
    """Register a column that no page shows, so that updating it alone does not invalidate the cache."""
    _IGNORED_COLUMNS.add((table, column))


def may_change_pages(sql: object) -> bool:
    """Return whether a statement may change a page. Any statement not known to be harmless may."""
    if not isinstance(sql, str):  # SQL objects composed with the driver are used for schema changes.
        return True
    first = FIRST_WORD_PATTERN.match(sql)
    keyword = first[1].upper() if first else ""
    if keyword in HARMLESS_KEYWORDS:
        return False
    target = WRITE_STATEMENT_PATTERN.match(sql)
    if target is None:  # WITH… UPDATE, COPY, TRUNCATE, ALTER…
        return True
    if (update := SINGLE_COLUMN_UPDATE_PATTERN.match(sql)) and (
        update["table"],
        update["column"],
    ) in _IGNORED_COLUMNS:
        return False
    return target["verb"].upper() not in _IGNORED_TABLES.get(target["table"], ())

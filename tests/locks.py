"""PostgreSQL's rules for SELECT … FOR UPDATE, applied on SQLite, which ignores the clause."""

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from django.db import NotSupportedError
from django.db.models.sql.compiler import SQLCompiler
from django.db.models.sql.constants import LOUTER


def find_refusal(compiler: SQLCompiler, sql: str) -> str | None:
    """Return why PostgreSQL would refuse the lock of a query that has been compiled."""
    query = compiler.query
    if not compiler.connection.in_atomic_block:
        return "outside a transaction"
    if query.distinct or query.group_by is not None or query.combinator:
        return "with DISTINCT, GROUP BY or UNION"
    nullable = {
        alias
        for alias, join in query.alias_map.items()
        if join.join_type == LOUTER and f'{LOUTER} "{join.table_name}"' in sql  # Unused joins are left out.
    }
    locked = {alias.strip('"') for alias in compiler.get_select_for_update_of_arguments()}
    if nullable and (not query.select_for_update_of or nullable & locked):
        return 'on the nullable side of an outer join: add of=("self",)'
    return None


@contextmanager
def refuse_invalid_locks() -> Iterator[None]:
    as_sql = SQLCompiler.as_sql

    def as_checked_sql(compiler, *args, **kwargs):
        sql, params = as_sql(compiler, *args, **kwargs)
        is_ignored = compiler.query.select_for_update and compiler.connection.vendor == "sqlite"
        if is_ignored and (refusal := find_refusal(compiler, sql)):
            raise NotSupportedError(f"PostgreSQL refuses select_for_update() {refusal}")
        return sql, params

    with patch.object(SQLCompiler, "as_sql", as_checked_sql):
        yield

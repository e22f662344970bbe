"""The current database as a SQL script, which is how those of the releases are kept."""

import re
import sqlite3
import subprocess
from contextlib import closing

from django.db import connection
from psycopg2.extensions import make_dsn

from cms.ops.backup.postgresql import find_program, get_client_environment, get_connection_parameters

#: What pg_dump adds: comments, blank lines, session settings, and the meta-commands of psql (\restrict).
IGNORED_LINES_PATTERN = re.compile(r"^(--.*|SET .*;|SELECT pg_catalog\.set_config\(.*|\\.*|)\n", re.MULTILINE)
#: SQLite's CREATE statements. Shadow tables are omitted, because their virtual table creates them.
CREATE_STATEMENTS_SQL = """
SELECT sql FROM sqlite_master WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite_%'
AND name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow') ORDER BY rowid
"""
#: The tables whose rows are dumped. Virtual tables are omitted, because triggers fill them.
DATA_TABLES_SQL = "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'table' ORDER BY name"


def dump() -> str:
    """Return a script with every table, index, constraint, trigger and row."""
    return _dump_postgresql() if connection.vendor == "postgresql" else _dump_sqlite()


def load(sql: str) -> None:
    if connection.vendor == "postgresql":
        connection.cursor().execute(sql)
        return
    with connection.constraint_checks_disabled():
        connection.connection.executescript(f"BEGIN IMMEDIATE;\n{sql}COMMIT;")


def _dump_postgresql() -> str:
    command = [
        find_program("pg_dump"), "--inserts", "--no-owner", "--no-privileges", "--no-comments",
        f"--dbname={make_dsn(**get_connection_parameters())}",
    ]  # fmt: skip
    output = subprocess.check_output(command, env=get_client_environment(), text=True)
    return IGNORED_LINES_PATTERN.sub("", output)


def _dump_sqlite() -> str:
    with closing(sqlite3.connect(connection.settings_dict["NAME"])) as database:
        statements = [sql for (sql,) in database.execute(CREATE_STATEMENTS_SQL)]
        for (table,) in database.execute(DATA_TABLES_SQL).fetchall():
            if table != "sqlite_schema":
                statements += _get_insert_statements(database, table)
    return "".join(f"{statement};\n" for statement in statements)


def _get_insert_statements(database: sqlite3.Connection, table: str) -> list[str]:
    """Return the INSERT statements of a table. Those of `sqlite_sequence` reset the id counters."""
    columns = [name for (name,) in database.execute("SELECT name FROM pragma_table_info(?)", [table])]
    values = " || ', ' || ".join(f'quote("{column}")' for column in columns)
    rows = database.execute(f'SELECT {values} FROM "{table}" ORDER BY rowid')
    inserts = [f'INSERT INTO "{table}" VALUES ({row})' for (row,) in rows]
    return [f'DELETE FROM "{table}"', *inserts] if table == "sqlite_sequence" else inserts

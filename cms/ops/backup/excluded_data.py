"""Data excluded from every backup, so that a stolen archive cannot be used to sign in or impersonate anybody.

Sessions are excluded, so everybody signs in again after a restore. Other apps can exclude a whole table
(`exclude_table`) or a folder (`exclude_folder`), or keep rows but overwrite some of their columns
(`redact_columns`).
"""

from dataclasses import dataclass

#: The tables whose rows are excluded. What worked on one server says nothing of the one that restores it.
excluded_tables = ["django_session", "usersessions_usersession", "django_cache", "jobs_lastresult"]


@dataclass(frozen=True)
class Redaction:
    """The columns to overwrite in some rows of a table. The SQL must work on both SQLite and PostgreSQL.

    Attributes:
        where: The SQL condition that selects the rows.
        columns: {column: SQL expression of its value in the archive}.
    """

    where: str
    columns: dict


#: The columns to overwrite, by table name.
redactions: dict[str, Redaction] = {}

#: The (storage alias, top-level folder) pairs whose files are excluded.
excluded_folders: set[tuple[str, str]] = set()


def exclude_table(table: str) -> None:
    """Exclude the rows of a table from every archive."""
    excluded_tables.append(table)


def exclude_folder(storage: str, folder: str) -> None:
    """Exclude the files of a top-level folder of a storage from every archive."""
    excluded_folders.add((storage, folder))


def redact_columns(table: str, *, where: str, **columns: str) -> None:
    """Overwrite columns with SQL expressions in every archive, in the rows that match the SQL condition."""
    redactions[table] = Redaction(where, columns)

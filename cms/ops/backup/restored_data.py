"""Updates applied to the restored rows, because a backup does not reflect what happened after it was made.

Other apps declare them with `register_update`. They run in the transaction of the restore.
"""

#: The UPDATE statements, in the order in which the apps registered them.
post_restore_statements: list[str] = []


def register_update(table: str, *, where: str, **columns: str) -> None:
    """Register an UPDATE to run on every restore. The SQL must work on both SQLite and PostgreSQL.

    Args:
        where: The SQL condition that selects the rows.
        **columns: The SQL expression of the new value of each column.
    """
    values = ", ".join(f"{name} = {value}" for name, value in columns.items())
    post_restore_statements.append(f"UPDATE {table} SET {values} WHERE {where};\n")  # noqa: S608 our own SQL

"""The subquery of the records that a condition finds, as SQL that is compiled once and runs once.

Django copies a subquery each time that it enters another, and cannot read one twice without repeating it.
The SQL here comes from the ORM, with its values as parameters.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from django.core.exceptions import EmptyResultSet
from django.db.models.expressions import RawSQL

from association.involvements.asking import Link

WITH_LEGAL_ENTITIES_SQL = (
    "WITH found (id) AS ({}) SELECT id FROM found UNION SELECT parent_id FROM organisations_organisation "
    "WHERE id IN (SELECT id FROM found) AND parent_id IS NOT NULL"
)
WITH_SITES_SQL = (
    "WITH owner (id) AS ({}) SELECT id FROM owner UNION SELECT id FROM organisations_organisation "
    "WHERE parent_id IN (SELECT id FROM owner)"
)


def compile_keys(links: Sequence[Link]) -> RawSQL | None:
    """Return the keys of the records to which some rows lead, or None if there can be no such row."""
    statements = []
    for link in links:
        with suppress(EmptyResultSet):
            statements.append(link.select_keys().query.sql_with_params())
    if not statements:
        return None
    sql = " UNION ALL ".join(sql for sql, _ in statements)
    return RawSQL(sql, [value for _, values in statements for value in values])  # noqa: S611 (see above)


def add_legal_entities(keys: RawSQL) -> RawSQL:
    return RawSQL(WITH_LEGAL_ENTITIES_SQL.format(keys.sql), keys.params)  # noqa: S611 (see above)


def add_sites(keys: RawSQL) -> RawSQL:
    return RawSQL(WITH_SITES_SQL.format(keys.sql), keys.params)  # noqa: S611 (see above)

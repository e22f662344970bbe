"""The system check of whether the database can be upgraded."""

from collections.abc import Sequence

from django.core import checks
from django.db import DEFAULT_DB_ALIAS

from cms.ops.installation.database import OBSOLETE_DATABASE_MESSAGE, is_obsolete


def check_database_version(databases: Sequence[str] | None = None, **kwargs: object) -> list[checks.Error]:
    """Stop `migrate` before it changes a database that cannot be upgraded."""
    if databases and DEFAULT_DB_ALIAS in databases and is_obsolete():
        return [checks.Error(OBSOLETE_DATABASE_MESSAGE, id="installation.E001")]
    return []

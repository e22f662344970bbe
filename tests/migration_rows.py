"""The rows of a former release, for the test of a data migration whose column is gone."""

from django.db import connection
from django.db.migrations.loader import MigrationLoader


def restore_column(app_label, migration, table, column, definition="varchar(100) NOT NULL DEFAULT ''"):
    """Add a dropped column until the test rolls back, and return the models that a migration sees."""
    with connection.cursor() as cursor:
        cursor.execute(f"ALTER TABLE {table} ADD COLUMN {column} {definition}")
    return MigrationLoader(connection, replace_migrations=False).project_state((app_label, migration)).apps

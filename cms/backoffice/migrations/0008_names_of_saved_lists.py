"""PostgreSQL keeps the names of a renamed table's indexes and sequence. Give them those of a new database."""

from django.db import migrations

STATEMENTS = [
    "ALTER INDEX IF EXISTS backoffice_savedview_pkey RENAME TO backoffice_savedlist_pkey",
    "ALTER SEQUENCE IF EXISTS backoffice_savedview_id_seq RENAME TO backoffice_savedlist_id_seq",
    "ALTER INDEX IF EXISTS backoffice_savedview_user_id_909b1945"
    " RENAME TO backoffice_savedlist_user_id_a6809c5b",
]


def rename(apps, schema_editor):
    if schema_editor.connection.vendor == "postgresql":
        for statement in STATEMENTS:
            schema_editor.execute(statement)


class Migration(migrations.Migration):
    dependencies = [("backoffice", "0007_second_baseline")]

    operations = [migrations.RunPython(rename, migrations.RunPython.noop)]

from django.db import migrations


def store_attachments_as_bytes(apps, schema_editor):
    """In a SQLite archive of version 1.0.0, an attachment that was left out is the text '', not bytes."""
    if schema_editor.connection.vendor == "sqlite":
        schema_editor.execute(
            "UPDATE outbox_attachment SET content = CAST(content AS BLOB) WHERE typeof(content) = 'text'"
        )


class Migration(migrations.Migration):
    dependencies = [("outbox", "0004_relay_reports")]

    operations = [migrations.RunPython(store_attachments_as_bytes, migrations.RunPython.noop)]

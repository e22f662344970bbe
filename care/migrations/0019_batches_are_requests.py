from django.conf import settings
from django.db import migrations, models

from cms.requests.migration_steps import add_request_fields, copy_days

RENAMED = {"created_on": "asked_on", "sent_to": "address", "recorded_by": "noted_by"}


def convert(apps, schema_editor):
    rows = apps.get_model("care", "ValidationBatch").objects.all()
    copy_days(rows, "sent_on", "sent_at")
    copy_days(rows, "decided_on", "answered_at")
    schema_editor.connection.check_constraints()  # PostgreSQL alters no table that has pending checks.
    if schema_editor.connection.vendor == "postgresql":  # It keeps the name of a renamed column's index.
        schema_editor.execute(
            "ALTER INDEX IF EXISTS care_validationbatch_recorded_by_id_5740e245"
            " RENAME TO care_validationbatch_noted_by_id_a3153982"
        )


class Migration(migrations.Migration):
    dependencies = [
        ("care", "0018_remove_former_centre"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        *(migrations.RenameField("validationbatch", old, new) for old, new in RENAMED.items()),
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField("validationbatch", step.name, step.field)
                for step in add_request_fields("validationbatch")
                if step.name in RENAMED.values()
            ]
        ),
        *add_request_fields("validationbatch", existing=RENAMED.values()),
        migrations.AddField(
            "validationbatch", "due_on", models.DateField("date limite", null=True, editable=False)
        ),
        migrations.RunPython(convert),
        migrations.RemoveField("validationbatch", "sent_on"),
        migrations.RemoveField("validationbatch", "decided_on"),
    ]

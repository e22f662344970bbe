from django.db import migrations, models
from django.db.models import OuterRef, Subquery


def copy_warnings(apps, schema_editor):
    alias = schema_editor.connection.alias
    warnings = apps.get_model("privacy", "InactivityWarning").objects.using(alias).filter(user=OuterRef("pk"))
    warned = apps.get_model("people", "User").objects.using(alias).filter(inactivity_warning__isnull=False)
    warned.update(inactivity_warned_at=Subquery(warnings.values("warned_at")[:1]))


class Migration(migrations.Migration):
    dependencies = [("people", "0004_remove_rpps_file"), ("privacy", "0001_initial")]

    operations = [
        migrations.AddField(
            model_name="user",
            name="inactivity_warned_at",
            field=models.DateTimeField(editable=False, null=True, verbose_name="averti de son inactivité le"),
        ),
        migrations.RunPython(copy_warnings, migrations.RunPython.noop),
    ]

from datetime import timedelta

from django.conf import settings
from django.db import migrations, models
from django.db.models.functions import TruncDate

from cms.requests.migration_steps import add_request_fields, copy_days


def convert(apps, schema_editor):
    rows = apps.get_model("quality", "PartnerOpinion").objects.all()
    rows.update(asked_on=TruncDate("sent_at"))
    for day in set(rows.values_list("asked_on", flat=True)):
        rows.filter(asked_on=day).update(due_on=day + timedelta(days=15))
    copy_days(rows, "answered_on", "answered_at")
    schema_editor.connection.check_constraints()  # PostgreSQL alters no table that has pending checks.


class Migration(migrations.Migration):
    dependencies = [("quality", "0003_baseline"), migrations.swappable_dependency(settings.AUTH_USER_MODEL)]

    operations = [
        migrations.AlterModelOptions(
            "partneropinion",
            {
                "default_permissions": ("change", "view"),
                "ordering": ["-id"],
                "verbose_name": "avis d’intervenant ou d’employeur",
                "verbose_name_plural": "avis d’intervenants et d’employeurs",
            },
        ),
        migrations.RenameField("partneropinion", "asked_at", "sent_at"),
        migrations.AlterField(
            "partneropinion", "sent_at", models.DateTimeField("dernier e-mail le", null=True, editable=False)
        ),
        *add_request_fields("partneropinion", existing=["sent_at"]),
        migrations.AddField(
            "partneropinion", "due_on", models.DateField("date limite", null=True, editable=False)
        ),
        migrations.RunPython(convert),
        migrations.RemoveField("partneropinion", "answered_on"),
    ]

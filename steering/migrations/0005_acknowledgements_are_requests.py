from datetime import timedelta

from django.conf import settings
from django.db import migrations, models
from django.db.models import OuterRef, Subquery

from cms.requests.migration_steps import add_request_fields, copy_days, plan_reminders


def convert(apps, schema_editor):
    rows = apps.get_model("steering", "Acknowledgement").objects.all()
    rounds = apps.get_model("steering", "AcknowledgementRound").objects.filter(pk=OuterRef("round"))
    rows.update(asked_on=Subquery(rounds.values("opened_on")))
    copy_days(rows, "asked_on", "sent_at")
    copy_days(rows, "read_on", "answered_at")
    plan_reminders(rows.filter(read_on=None), "round__due_on", [timedelta(0), timedelta(weeks=1)])
    schema_editor.connection.check_constraints()  # PostgreSQL alters no table that has pending checks.


class Migration(migrations.Migration):
    dependencies = [("steering", "0004_baseline"), migrations.swappable_dependency(settings.AUTH_USER_MODEL)]

    operations = [
        *add_request_fields("acknowledgement", existing=["noted_by"]),
        migrations.RunPython(convert),
        migrations.AlterModelOptions(
            "acknowledgement", {"default_permissions": (), "ordering": ["pk"], "verbose_name": "lecture"}
        ),
        migrations.RemoveField("acknowledgement", "read_on"),
        migrations.AlterField("acknowledgementround", "due_on", models.DateField("date limite")),
    ]

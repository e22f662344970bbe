from datetime import timedelta

from django.conf import settings
from django.db import migrations, models
from django.db.models.functions import TruncDate

from cms.requests.migration_steps import add_request_fields


def convert(apps, schema_editor):
    asked = apps.get_model("charter", "ProgrammeInterest").objects.exclude(sent_at=None)
    asked.update(asked_on=TruncDate("sent_at"))
    for day in set(asked.values_list("asked_on", flat=True)):
        asked.filter(asked_on=day).update(due_on=day + timedelta(days=7))
    # A step that no app declares would forbid undoing its change of address. This one only sent an e-mail.
    apps.get_model("life_events", "Step").objects.filter(outcome="resend_programme_interests").delete()
    schema_editor.connection.check_constraints()  # PostgreSQL creates no index while checks are pending.


class Migration(migrations.Migration):
    dependencies = [("charter", "0009_drop_own_files"), ("life_events", "0001_initial"), migrations.swappable_dependency(settings.AUTH_USER_MODEL)]

    operations = [
        migrations.RemoveField("programmeinterest", "emails_sent"),
        migrations.RenameField("programmeinterest", "asked_at", "sent_at"),
        migrations.AlterField(
            "programmeinterest", "sent_at", models.DateTimeField("dernier e-mail le", null=True, editable=False)
        ),
        migrations.AlterField(
            "programmeinterest", "answered_at", models.DateTimeField("répondu le", null=True, editable=False)
        ),
        *add_request_fields("programmeinterest", existing=["sent_at", "answered_at"]),
        migrations.AddField(
            "programmeinterest", "due_on", models.DateField("date limite", null=True, editable=False)
        ),
        migrations.RunPython(convert),
    ]

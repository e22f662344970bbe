from datetime import datetime

from django.conf import settings
from django.db import migrations, models
from django.db.models import Max
from django.utils import timezone

from cms.requests.migration_steps import add_request_fields, copy_days


def get_key(pair):
    return "-".join(f"{datetime.fromisoformat(moment).timestamp():.0f}" for moment in pair)


def convert(apps, schema_editor):
    """The time of an answer was not kept, so it takes that of the question, which the audit log has."""
    openings = apps.get_model("core", "AuditEntry").objects.filter(action="meetings.open_poll")
    for poll in apps.get_model("meetings", "DatePoll").objects.all():
        own_openings = openings.filter(label=poll.owner_name)
        opened_at = own_openings.aggregate(last=Max("timestamp"))["last"] or timezone.now()
        rows = poll.invitees.all()
        rows.update(asked_on=timezone.localdate(opened_at), sent_at=opened_at)
        copy_days(rows, "poll__reminded_on", "sent_at")
        keys = set(map(get_key, poll.dates))
        complete = [row.pk for row in rows if keys.issubset(row.answers)]
        rows.filter(pk__in=complete).update(answered_at=opened_at)
    schema_editor.connection.check_constraints()  # PostgreSQL alters no table that has pending checks.


class Migration(migrations.Migration):
    dependencies = [("core", "0004_baseline"), ("meetings", "0005_baseline"), migrations.swappable_dependency(settings.AUTH_USER_MODEL)]

    operations = [
        *add_request_fields("datepollinvitee"),
        migrations.AddField(
            "datepollinvitee", "due_on", models.DateField("date limite", null=True, editable=False)
        ),
        migrations.RunPython(convert),
        migrations.RemoveField("datepoll", "reminded_on"),
    ]

from django.conf import settings
from django.db import migrations, models
from django.db.models import F
from django.db.models.functions import Coalesce, TruncDate

from cms.requests.migration_steps import add_request_fields


def convert(apps, schema_editor):
    """The time of a request for changes was not kept, so it takes that of the request."""
    rows = apps.get_model("governance", "Approval").objects.all()
    rows.update(asked_on=TruncDate("requested_at"))
    rows.exclude(person=None).update(sent_at=F("requested_at"))
    rows.exclude(approved_at=None, comment="").update(answered_at=Coalesce("approved_at", "requested_at"))
    schema_editor.connection.check_constraints()  # PostgreSQL alters no table that has pending checks.


class Migration(migrations.Migration):
    dependencies = [
        ("governance", "0033_officers_follow_the_board"),
        ("meetings", "0005_baseline"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        *add_request_fields("approval"),
        migrations.AddField("approval", "due_on", models.DateField("date limite", null=True, editable=False)),
        migrations.RunPython(convert),
        migrations.AlterModelOptions(
            "approval",
            {
                "ordering": ["asked_on", "id"],
                "verbose_name": "validation par la présidence",
                "verbose_name_plural": "validations par la présidence",
            },
        ),
        migrations.RemoveField("approval", "requested_at"),
        migrations.AlterField(
            "body",
            "date_poll",
            models.OneToOneField(
                "meetings.datepoll",
                models.SET_NULL,
                null=True,
                blank=True,
                editable=False,
                related_name="%(class)s",
                verbose_name="sondage de dates",
            ),
        ),
    ]

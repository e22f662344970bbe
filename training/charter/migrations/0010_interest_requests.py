from datetime import datetime, timedelta

from django.conf import settings
from django.db import migrations, models
from django.db.models.functions import TruncDate
from django.utils import timezone

from cms.requests.migration_steps import add_request_fields

LABEL = "charter.programmeinterest"
RESPONSE_PERIOD = timedelta(days=7)


def rename_columns(values):
    values.pop("emails_sent", None)
    if "asked_at" in values:
        values["sent_at"] = values.pop("asked_at")


def convert_merges(apps):
    """Convert the rows that a merge deleted, and that its undoing inserts again."""
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__icontains=LABEL):
        for entry in merge.journal["entries"]:
            if entry["model"] != LABEL or entry["action"] != "drop":
                continue
            values = entry["before"]
            rename_columns(values)
            if values["sent_at"]:
                day = timezone.localdate(datetime.fromisoformat(values["sent_at"]))
                values["asked_on"] = day.isoformat()
                if values["answered_at"] or not values["declaration_id"]:
                    values["due_on"] = (day + RESPONSE_PERIOD).isoformat()
        merge.save(update_fields=["journal"])


def convert_steps(apps):
    """Give each request its own step in a change of address, in place of one step for all of them."""
    steps = apps.get_model("life_events", "Step").objects
    interests = apps.get_model("charter", "ProgrammeInterest").objects
    for step in list(steps.filter(involvement="", outcome="resend_programme_interests")):
        entries = step.journal or []
        for entry in entries:
            rename_columns(entry.get("before", {}))
            rename_columns(entry.get("after", {}))
        journals = {entry["pk"]: [entry] for entry in entries}
        if not journals:  # The step is still to come, was undone, or has lost its details.
            asked = interests.filter(person=step.event.person_id).exclude(sent_at=None).order_by("sent_at")
            journals = {asked.values_list("pk", flat=True).last() or 0: step.journal}
        step.involvement = "programme_interest"
        step.outcome = "resend"
        for row_id, journal in journals.items():
            step.row_id = row_id
            step.journal = journal
            step.save()
            step.pk = None
            step.message_ids = []  # The first step holds them all, so that each is corrected once.


def convert(apps, schema_editor):
    sent = apps.get_model("charter", "ProgrammeInterest").objects.exclude(sent_at=None)
    sent.update(asked_on=TruncDate("sent_at"))
    # Nothing is owed for a link that was sent to correct a declaration made for another course.
    asked = sent.exclude(answered_at=None, declaration__isnull=False)
    for day in set(asked.values_list("asked_on", flat=True)):
        asked.filter(asked_on=day).update(due_on=day + RESPONSE_PERIOD)
    convert_merges(apps)
    convert_steps(apps)
    schema_editor.connection.check_constraints()  # PostgreSQL creates no index while checks are pending.


class Migration(migrations.Migration):
    dependencies = [
        ("charter", "0009_drop_own_files"),
        ("life_events", "0001_initial"),
        ("merging", "0002_baseline"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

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

from datetime import date, timedelta

from django.conf import settings
from django.db import migrations, models
from django.db.models import OuterRef, Subquery

from cms.core.dated import today
from cms.requests.migration_steps import add_request_fields, copy_days, plan_reminders


def convert_submissions(apps):
    rows = apps.get_model("observatory", "Submission").objects.all()
    collections = apps.get_model("observatory", "Collection").objects.filter(pk=OuterRef("collection"))
    rows.update(asked_on=Subquery(collections.values("opened_on")))
    copy_days(rows, "asked_on", "sent_at")
    copy_days(rows.filter(state__in=["submitted", "validated"]), "submitted_on", "answered_at")
    awaited = rows.filter(answered_at=None, collection__closed_on=None)
    plan_reminders(awaited, "collection__due_on", [timedelta(weeks=-1)])


def convert_surveys(apps):
    """A survey lasted nine days, and took answers until its synthesis or the next survey."""
    rows = apps.get_model("observatory", "Answer").objects.all()
    next_opened_on = None
    for cycle in apps.get_model("observatory", "Cycle").objects.order_by("-opened_on"):
        cycle.due_on = cycle.opened_on + timedelta(days=9)
        ends = [next_opened_on]
        if cycle.figures:
            # A synthesis that was taken off the site has lost its date.
            ends.append(cycle.published_on or min(cycle.due_on, today()))
        cycle.closed_on = min(filter(None, ends), default=None)
        cycle.save(update_fields=["due_on", "closed_on"])
        rows.filter(cycle=cycle).update(asked_on=cycle.opened_on)
        next_opened_on = cycle.opened_on
    copy_days(rows, "asked_on", "sent_at")
    awaited = rows.filter(answered_at=None, cycle__closed_on=None)
    plan_reminders(awaited, "cycle__due_on", [timedelta(days=-5)])


def convert(apps, schema_editor):
    convert_submissions(apps)
    convert_surveys(apps)
    schema_editor.connection.check_constraints()  # PostgreSQL indexes no table that has pending checks.


class Migration(migrations.Migration):
    dependencies = [
        ("observatory", "0014_convert_report_contents"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        *add_request_fields("submission", existing=["address"]),
        *add_request_fields("answer", existing=["answered_at", "noted_by"]),
        migrations.AddField(
            "cycle", "due_on", models.DateField("date limite", default=date(2000, 1, 1)), preserve_default=False
        ),
        migrations.AddField("cycle", "closed_on", models.DateField("close le", null=True, editable=False)),
        migrations.AlterField(
            "collection", "closed_on", models.DateField("close le", null=True, editable=False)
        ),
        migrations.AlterField(
            "submission", "address", models.EmailField("autre destinataire", blank=True, editable=False)
        ),
        migrations.AlterField(
            "answer", "answered_at", models.DateTimeField("répondu le", null=True, editable=False)
        ),
        migrations.RunPython(convert),
    ]

from datetime import date, datetime, time

from django.conf import settings
from django.db import migrations, models
from django.db.models import F
from django.db.models.functions import Concat
from django.utils import timezone

from cms.core.dated import today
from cms.requests.migration_steps import add_request_fields, copy_days

LABEL = "knowledge.guidelinereview"


def convert_values(values):
    """Convert the columns that a journal holds of a review."""
    values.pop("address", None)
    if day := values.pop("answered_on", None):
        noon = datetime.combine(date.fromisoformat(day), time(12), timezone.get_default_timezone())
        values["answered_at"] = noon.isoformat()


def convert_email(values):
    """Keep, in a review that a merge deleted, whether its stage will e-mail it."""
    if not values["is_requested_by_email"]:
        values["sent_at"] = None
    elif not values["sent_at"]:
        values["next_email_on"] = today().isoformat()


def convert_journals(apps):
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__icontains=LABEL):
        for entry in merge.journal["entries"]:
            if entry["model"] == LABEL:
                convert_values(entry.get("before", {}))
                if entry["action"] == "drop":
                    convert_email(entry["before"])
        for label, _, hashes in merge.journal["row_hashes"]:
            if label == LABEL:
                hashes.pop("address", None)
        merge.save(update_fields=["journal"])
    for step in apps.get_model("life_events", "Step").objects.filter(journal__icontains=LABEL):
        for entry in step.journal:
            if entry["model"] == LABEL:
                convert_values(entry.get("before", {}))
                convert_values(entry.get("after", {}))
        step.save(update_fields=["journal"])


def convert(apps, schema_editor):
    rows = apps.get_model("knowledge", "GuidelineReview").objects.all()
    copy_days(rows, "answered_on", "answered_at")
    rows.update(address="")
    rows.filter(is_requested_by_email=False).update(sent_at=None)
    # A review that is planned for another stage has no recipient, so its e-mail waits for that stage.
    # A withdrawn one is planned too, since undoing a departure brings it back.
    planned = rows.filter(is_requested_by_email=True, sent_at=None, answered_on=None)
    state_of_stage = Concat(F("stage"), models.Value("_review"))
    planned.exclude(page__lifecycle__state=state_of_stage).update(next_email_on=today())
    accounts = apps.get_model(settings.AUTH_USER_MODEL).objects.values("pk")
    entries = apps.get_model("core", "AuditEntry")._base_manager.filter(action="knowledge.answer_review")
    for user_id, data in entries.filter(user__in=accounts).values_list("user", "data"):
        rows.filter(pk=data.get("review"), answered_online=False).exclude(answer="").update(noted_by=user_id)
    convert_journals(apps)
    schema_editor.connection.check_constraints()  # PostgreSQL alters no table that has pending checks.


class Migration(migrations.Migration):
    dependencies = [
        ("knowledge", "0017_keeps_former_values"),
        ("core", "0004_baseline"),
        ("life_events", "0001_initial"),
        ("merging", "0002_baseline"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.RemoveConstraint("guidelinereview", "guideline_review_answered_after_asked"),
        migrations.RemoveConstraint("guidelinereview", "guideline_review_answered_or_withdrawn"),
        *add_request_fields("guidelinereview", existing=["asked_on", "sent_at", "address", "withdrawn_on"]),
        migrations.AddField(
            "guidelinereview", "due_on", models.DateField("date limite", null=True, editable=False)
        ),
        migrations.RunPython(convert),
        *(
            migrations.RemoveField("guidelinereview", name)
            for name in ("answered_on", "answered_online", "emails_sent", "expires_on", "is_requested_by_email")
        ),
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField("guidelinereview", step.name, step.field)
                for step in add_request_fields("guidelinereview")
                if step.name in ("asked_on", "sent_at", "address", "withdrawn_on")
            ]
        ),
        migrations.AddConstraint(
            "guidelinereview",
            models.CheckConstraint(
                condition=models.Q(answered_at=None) | models.Q(withdrawn_on=None),
                name="guideline_review_answered_or_withdrawn",
            ),
        ),
    ]

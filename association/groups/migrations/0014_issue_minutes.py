"""Make an issued document of the published minutes of each meeting. No file changes."""

from django.db import migrations
from django.utils.timezone import localdate

from cms.documents.moved_files import move_files


def issue_minutes(apps, schema_editor):
    meetings = apps.get_model("groups", "GroupMeeting").objects.exclude(minutes="")
    documents = [
        {"object_id": pk, "version": version, "file": name, "issued_on": localdate(published_at or ends_at)}
        for pk, version, name, published_at, ends_at in meetings.values_list(
            "pk", "minutes_version", "minutes", "minutes_published_at", "ends_at"
        )
    ]
    move_files(apps, "groups.GroupMeeting", "groups.minutes", documents)


class Migration(migrations.Migration):
    dependencies = [("documents", "0001_initial"), ("groups", "0013_baseline")]

    operations = [migrations.RunPython(issue_minutes)]

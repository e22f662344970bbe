"""Make issued documents of the minutes that are signed, in the register, or replaced. No file changes."""

from django.db import migrations
from django.utils.timezone import localdate

from cms.documents.moved_files import move_files


def lacks_a_signature(meeting, signatures):
    if not meeting.signed_hash:
        return True
    # Without any signature online, they were signed on paper. Version 1.0 had no hash, and one signer.
    if not (signatures and meeting.minutes_hash):
        return False
    has_secretary = meeting.secretary or meeting.officers.filter(role="secretary").exists()
    expected = {"minutes", "secretary"} if has_secretary else {"minutes"}
    return not expected <= signatures.keys()


def issue_signed_minutes(apps, schema_editor):
    replaced = apps.get_model("governance", "ReplacedMinutes").objects.exclude(file="")
    documents = [
        {"object_id": meeting_id, "version": version, "file": name, "issued_on": localdate(replaced_at)}
        for meeting_id, version, name, replaced_at in replaced.values_list("meeting", "version", "file", "replaced_at")
    ]
    meetings = apps.get_model("governance", "Meeting").objects
    for meeting in list(meetings.exclude(pending_minutes="")):
        approvals = meeting.approvals.exclude(subject="agenda").exclude(approved_at=None)
        signatures = dict(approvals.values_list("subject", "approved_at"))
        if meeting.state != "approved" and lacks_a_signature(meeting, signatures):
            continue
        issued_at = max(signatures.values(), default=meeting.minutes_drafted_at or meeting.ends_at)
        documents.append(
            {
                "object_id": meeting.pk,
                "version": meeting.minutes_version,
                "file": meeting.pending_minutes.name,
                "issued_on": localdate(issued_at),
            }
        )
        meetings.filter(pk=meeting.pk).update(pending_minutes="")
    move_files(apps, "governance.Meeting", "governance.minutes", documents)


class Migration(migrations.Migration):
    dependencies = [("documents", "0001_initial"), ("governance", "0030_pending_minutes")]

    operations = [migrations.RunPython(issue_signed_minutes)]

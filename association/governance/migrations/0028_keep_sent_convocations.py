"""Store each convocation as it was sent, from the e-mails that the outbox still has.

`manage.py prepare` rebuilds the others.
"""

from collections import defaultdict

from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.db import migrations
from django.utils.timezone import localdate

from cms.documents.moved_files import move_files

KIND = "governance.convocation"
MOVE_KIND = "governance.meeting_changed"


def find_letters(attachments):
    """Return, for each meeting, the first PDF that left and then that of each move, by the move's number."""
    rows = attachments.filter(
        message__kind__in=(KIND, MOVE_KIND), message__key__startswith="governance:", content_type="application/pdf"
    ).exclude(message__state="cancelled")
    columns = ("pk", "message__kind", "message__key", "message__created_at")
    letters = defaultdict(dict)
    for pk, kind, key, sent_at in rows.order_by("message_id").values_list(*columns).iterator():
        _, meeting_id, *_, occasion = key.split(":")
        of_meeting = letters[int(meeting_id)]
        if kind == MOVE_KIND:
            of_meeting.setdefault(occasion, (pk, localdate(sent_at)))
        elif not of_meeting:
            of_meeting["0"] = (pk, localdate(sent_at))
    return letters


def keep_sent_convocations(apps, schema_editor):
    attachments = apps.get_model("outbox", "Attachment").objects
    letters = find_letters(attachments)
    meetings = apps.get_model("governance", "Meeting").objects.filter(pk__in=list(letters))
    documents = []
    for meeting_id, state, move_count in meetings.values_list("pk", "state", "sequence"):
        # Somebody who is invited late must not get the letter of a former date.
        if state == "convened" and str(move_count) not in letters[meeting_id]:
            continue
        for version, (pk, sent_on) in enumerate(letters[meeting_id].values(), start=1):
            content = ContentFile(bytes(attachments.get(pk=pk).content))
            name = storages["private"].save(f"issued/{KIND}-{meeting_id}-v{version}.pdf", content)
            documents.append(
                {
                    "object_id": meeting_id,
                    "version": version,
                    "file": name,
                    "issued_on": sent_on,
                    "reason": "Reprise de l’e-mail envoyé ce jour-là",
                }
            )
    move_files(apps, "governance.Meeting", KIND, documents)


class Migration(migrations.Migration):
    dependencies = [
        ("documents", "0001_initial"),
        ("governance", "0027_baseline"),
        ("outbox", "0007_baseline"),
    ]

    operations = [migrations.RunPython(keep_sent_convocations, migrations.RunPython.noop)]

"""Move the notes of organisations here, with all that names them, and make every row searchable."""

import re
from datetime import datetime, time
from html import unescape

from django.db import migrations
from django.utils import timezone

from association.correspondence.rules import build_search_text
from cms.mail.plain_text import html_to_plain_text

OLD_LABEL = "organisations.organisationnote"
LINK_LABEL = "correspondence.correspondence_organisations"
#: Only those who could change an organisation read its notes.
READ_PERMISSION = "organisations.change_organisation"


def index_messages(apps, schema_editor):
    """Fill in `search_text`, and turn the note of each letter back into the plain text that was typed."""
    rows = apps.get_model("correspondence", "Correspondence").objects
    for row in rows.exclude(kind="note").only("kind", "subject", "body", "note").iterator():
        if row.kind == "received" and row.body:
            text = re.sub(r"<br ?/?>", "\n", row.body)
            row.note = unescape(re.sub(r"</?p>", "", text))
            row.body = ""
        search_text = build_search_text(row.subject, row.note, html_to_plain_text(row.body))
        rows.filter(pk=row.pk).update(note=row.note, body=row.body, search_text=search_text)


def get_author_name(apps, user):
    if user is None:
        return ""
    named = apps.get_model("people", "Person").objects.filter(user=user.pk).first() or user
    return f"{named.first_name} {named.last_name}".strip()


def move_notes(apps, schema_editor):
    Correspondence = apps.get_model("correspondence", "Correspondence")
    today = timezone.localdate()
    links = {}
    for old in apps.get_model("organisations", "OrganisationNote").objects.select_related("author").order_by("pk"):
        # The thread shows nothing that is dated in the future.
        text = f"Pour le {old.on:%d/%m/%Y} : {old.text}" if old.on > today else old.text
        day = min(old.on, today)
        note = Correspondence.objects.create(
            kind="note",
            dated_on=day,
            note=text,
            search_text=build_search_text(text),
            author_id=old.author_id,
            author_name=get_author_name(apps, old.author),
            read_permission=READ_PERMISSION,
        )
        created_at = timezone.make_aware(datetime.combine(day, time.min))
        Correspondence.objects.filter(pk=note.pk).update(created_at=created_at)
        links[old.pk] = Correspondence.organisations.through.objects.create(
            correspondence_id=note.pk, organisation_id=old.organisation_id
        )
    for action in ("add_note", "delete_note"):
        entries = apps.get_model("core", "AuditEntry")._base_manager.filter(action=f"organisations.{action}")
        entries.update(action=f"correspondence.{action}")
    update_merges(apps, links)
    update_erasure_requests(apps, links)


def update_merges(apps, links):
    """Let the undoing of a merge give its notes back to the absorbed organisation."""
    all_links = apps.get_model("correspondence", "Correspondence").organisations.through.objects
    for merge in apps.get_model("merging", "Merge").objects.filter(journal__has_key="row_hashes"):
        journal = merge.journal
        last_note_pk = journal.get("max_pks", {}).pop(f"{OLD_LABEL}.organisation", None)
        if last_note_pk is None:
            continue
        for entry in journal["entries"]:
            if entry["model"] == OLD_LABEL and entry["pk"] in links:
                entry.update(model=LINK_LABEL, pk=links[entry["pk"]].pk)
        for row in journal["row_hashes"]:
            label, pk, hashes = row
            if label == OLD_LABEL and pk in links:
                row[:] = [LINK_LABEL, links[pk].pk, {"organisation_id": hashes["organisation_id"]}]
        # The older notes must not be counted as added since the merge, unless that would hide a message.
        code = f"{LINK_LABEL}.organisation"
        last_link_pk = journal["max_pks"].get(code, 0)
        later_links = all_links.filter(organisation=merge.survivor_id, pk__gt=last_link_pk)
        if not later_links.exclude(correspondence__kind="note").exists():
            older_pks = [link.pk for pk, link in links.items() if pk <= last_note_pk]
            journal["max_pks"][code] = max([last_link_pk, *older_pks])
        merge.save(update_fields=["journal"])


def update_erasure_requests(apps, links):
    """Keep showing staff the notes that still name an erased person."""
    requests = apps.get_model("privacy", "ErasureRequest").objects
    for request in requests.filter(remaining_mentions__has_key="organisations.OrganisationNote"):
        old = request.remaining_mentions.pop("organisations.OrganisationNote")
        keys = [links[pk].correspondence_id for pk in old["keys"] if pk in links]
        new = old | {"fields": ["note"], "keys": keys}
        if other := request.remaining_mentions.get("correspondence.Correspondence"):
            new = {
                "fields": [*other["fields"], "note"],
                "number": other["number"] + old["number"],
                "keys": other["keys"] + keys,
                "is_still_found": any(entry.get("is_still_found", True) for entry in (old, other)),
                "is_dismissed": all(entry.get("is_dismissed") for entry in (old, other)),
            }
        request.remaining_mentions["correspondence.Correspondence"] = new
        request.save(update_fields=["remaining_mentions"])


class Migration(migrations.Migration):
    dependencies = [
        ("correspondence", "0003_notes_and_received_emails"),
        ("core", "0004_baseline"),
        ("merging", "0002_baseline"),
        ("organisations", "0013_baseline"),
        ("privacy", "0005_baseline"),
    ]

    operations = [migrations.RunPython(index_messages), migrations.RunPython(move_notes)]

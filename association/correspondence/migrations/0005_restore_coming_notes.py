"""Give their own date and text back to the notes for a coming day, which 0004 dates from the upgrade."""

import re
from datetime import date

from django.db import migrations
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone

from association.correspondence.rules import build_search_text

PREFIX_PATTERN = re.compile(r"Pour le (\d\d)/(\d\d)/(\d{4})\u00a0: ")


def restore_notes(apps, schema_editor):
    applied = MigrationRecorder.Migration.objects.filter(app="correspondence", name__startswith="0003_").first()
    upgraded_on = timezone.localdate(applied.applied if applied else None)
    rows = apps.get_model("correspondence", "Correspondence").objects
    for note in rows.filter(kind="note", author_keeps_access=False, dated_on__gte=upgraded_on):
        if prefix := PREFIX_PATTERN.match(note.note):
            day, month, year = map(int, prefix.groups())
            text = note.note[prefix.end() :]
            rows.filter(pk=note.pk).update(
                dated_on=date(year, month, day), note=text, search_text=build_search_text(text)
            )


class Migration(migrations.Migration):
    dependencies = [("correspondence", "0004_move_notes")]

    operations = [migrations.RunPython(restore_notes, migrations.RunPython.noop)]

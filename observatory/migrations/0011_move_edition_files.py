"""Move the PDF files of editions to the issued documents."""

from django.db import migrations

from cms.documents.moved_files import move_files


def move_edition_files(apps, schema_editor):
    editions = apps.get_model("observatory", "Edition").objects.exclude(file="")
    rows = (
        {"object_id": pk, "file": name, "issued_on": day}
        for pk, name, day in editions.values_list("pk", "file", "frozen_on")
    )
    move_files(apps, "observatory.Edition", "observatory.edition", rows)


class Migration(migrations.Migration):
    dependencies = [("documents", "0001_initial"), ("observatory", "0010_baseline")]

    operations = [migrations.RunPython(move_edition_files)]

"""Drop the copy of the national RPPS file. It is public data, so nothing is kept."""

from django.db import migrations


def delete_uploads(apps, schema_editor):
    """Delete the files that were still waiting to be loaded. The others were deleted once read."""
    for load in apps.get_model("people", "RppsLoad").objects.exclude(file=""):
        load.file.storage.delete(load.file.name)


class Migration(migrations.Migration):
    dependencies = [("people", "0003_search_indexes")]
    operations = [
        migrations.RunPython(delete_uploads, migrations.RunPython.noop),
        migrations.DeleteModel(name="RppsEntry"),
        migrations.DeleteModel(name="RppsLoad"),
    ]

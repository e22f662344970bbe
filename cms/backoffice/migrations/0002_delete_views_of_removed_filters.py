from django.db import migrations

REMOVED_LISTS = (
    "bankline", "department", "disclosure", "exclusionprocedure", "leafletprint", "region", "representative",
)
REMOVED_FILTERS = {"grouprole": "organisation", "organisation": "silent", "person": "declaration"}


def delete_saved_views(apps, schema_editor):
    """A view whose filter is gone would keep its name, and show, export and act on the whole list."""
    views = apps.get_model("backoffice", "SavedView").objects
    views.filter(list_name__in=REMOVED_LISTS).delete()
    for list_name, name in REMOVED_FILTERS.items():
        views.filter(list_name=list_name, parameters__has_key=name).delete()


class Migration(migrations.Migration):
    dependencies = [("backoffice", "0001_initial")]

    operations = [migrations.RunPython(delete_saved_views, migrations.RunPython.noop)]

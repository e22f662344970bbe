from django.db import migrations


def clear_half_positions(apps, schema_editor):
    """Forget a latitude without a longitude, or the reverse, which the form used to accept."""
    organisations = apps.get_model("organisations", "Organisation")._base_manager.using(schema_editor.connection.alias)
    organisations.filter(latitude=None).exclude(longitude=None).update(longitude=None)
    organisations.filter(longitude=None).exclude(latitude=None).update(latitude=None)


class Migration(migrations.Migration):
    dependencies = [("organisations", "0006_missions_by_name")]

    operations = [migrations.RunPython(clear_half_positions, migrations.RunPython.noop)]

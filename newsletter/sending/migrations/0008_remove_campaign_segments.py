"""Drop what 0007 converted. PostgreSQL alters no table in the transaction that wrote rows to it."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("sending", "0007_convert_segments")]

    operations = [migrations.RemoveField(model_name="campaign", name="segments")]

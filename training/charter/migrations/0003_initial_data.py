from django.db import migrations

from training.charter.shipped_text import ship


class Migration(migrations.Migration):
    dependencies = [("charter", "0002_initial")]
    operations = [
        migrations.RunPython(ship, migrations.RunPython.noop),
    ]

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("organisations", "0003_suspended_activity")]

    operations = [
        migrations.RenameField("organisation", "held_fields", "manual_fields"),
    ]

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("privacy", "0001_initial")]

    operations = [
        migrations.RenameField("erasurerequest", "leftovers", "remaining_mentions"),
        migrations.RenameField("inactivitywarning", "last_seen", "last_seen_at"),
        migrations.RenameField("processingactivity", "kept", "retention"),
        migrations.RenameField("processingactivity", "subjects", "data_subjects"),
        migrations.RenameField("processingactivity", "data", "data_categories"),
        migrations.RenameField("processingactivity", "in_charge", "responsible_unit"),
        migrations.RenameField("processingactivity", "begun_on", "started_on"),
    ]

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("merging", "0001_initial")]

    operations = [
        migrations.RenameModel("Suspicion", "PossibleDuplicate"),
        migrations.RenameField("merge", "kept_id", "survivor_id"),
    ]

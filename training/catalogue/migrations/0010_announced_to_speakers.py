from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("catalogue", "0009_baseline")]

    operations = [
        migrations.AddField(
            model_name="coursesession",
            name="announced_to_speakers",
            field=models.JSONField(default=dict, editable=False, verbose_name="session annoncée aux intervenants"),
        ),
    ]

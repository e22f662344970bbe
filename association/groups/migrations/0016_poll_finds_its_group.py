from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("groups", "0015_remove_minutes_file"), ("meetings", "0005_baseline")]

    operations = [
        migrations.AlterField(
            "workinggroup",
            "date_poll",
            models.OneToOneField(
                "meetings.datepoll",
                models.SET_NULL,
                null=True,
                blank=True,
                editable=False,
                related_name="%(class)s",
                verbose_name="sondage de dates",
            ),
        )
    ]

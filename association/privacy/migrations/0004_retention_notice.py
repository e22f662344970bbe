from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("privacy", "0003_relay_tracking")]

    operations = [
        migrations.AddField(
            model_name="retentionperiod",
            name="shortened_at",
            field=models.DateTimeField(editable=False, null=True, verbose_name="raccourcie le"),
        ),
        migrations.AddField(
            model_name="retentionperiod",
            name="former_length",
            field=models.PositiveSmallIntegerField(
                editable=False, null=True, verbose_name="durée précédente"
            ),
        ),
    ]

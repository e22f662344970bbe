import django.core.validators
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("registration", "0008_ticket_types"),
    ]

    operations = [
        migrations.AddField(
            model_name="option",
            name="day",
            field=models.PositiveSmallIntegerField(
                blank=True,
                help_text="Sur plusieurs jours : 1, 2…",
                null=True,
                validators=[django.core.validators.MinValueValidator(1)],
                verbose_name="jour",
            ),
        ),
    ]

from django.db import migrations, models

CHOICES = [
    ("link", "Lien de la convocation"),
    ("space", "Mon espace"),
    ("staff", "Secrétariat"),
    ("agenda", "Agenda"),
]


class Migration(migrations.Migration):
    dependencies = [("governance", "0015_missions_by_name")]

    operations = [
        migrations.AlterField(
            model_name=model_name,
            name="via",
            field=models.CharField(choices=CHOICES, max_length=6, verbose_name="origine"),
        )
        for model_name in ("answer", "proxy")
    ]

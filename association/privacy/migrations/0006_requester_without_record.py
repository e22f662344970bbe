from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("privacy", "0005_baseline"),
    ]

    operations = [
        migrations.AlterModelOptions(
            name="erasurerequest",
            options={
                "default_permissions": ("view",),
                "ordering": ["-requested_at", "-id"],
                "permissions": [
                    ("decide_erasurerequest", "Décider demande d’effacement"),
                    ("disclose_erasurerequest", "Lire et remettre toutes les données d’une personne"),
                ],
                "verbose_name": "demande d’effacement",
                "verbose_name_plural": "demandes d’effacement",
            },
        ),
        migrations.AddField(
            model_name="erasurerequest",
            name="email",
            field=models.EmailField(blank=True, max_length=254, verbose_name="adresse e-mail"),
        ),
        migrations.AddField(
            model_name="erasurerequest",
            name="name",
            field=models.CharField(blank=True, max_length=255, verbose_name="nom"),
        ),
    ]

"""Let a campaign go to saved lists, less others."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("backoffice", "0004_saved_lists"), ("sending", "0005_baseline")]

    operations = [
        migrations.AlterModelOptions(
            name="campaign",
            options={
                "default_permissions": ("add", "change", "view"),
                "ordering": ["-created_at", "-id"],
                "permissions": [
                    ("approve_campaign", "Approuver envoi"),
                    ("view_confidential_campaign", "Voir les destinataires de tous les envois"),
                ],
                "verbose_name": "envoi",
                "verbose_name_plural": "envois",
            },
        ),
        migrations.AddField(
            model_name="campaign",
            name="is_confidential",
            field=models.BooleanField(default=False, editable=False),
        ),
        migrations.CreateModel(
            name="CampaignList",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("name", models.CharField(max_length=120, verbose_name="nom")),
                ("is_excluded", models.BooleanField(default=False, verbose_name="exclue")),
                (
                    "campaign",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="saved_lists",
                        to="sending.campaign",
                        verbose_name="envoi",
                    ),
                ),
                (
                    "saved_list",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="backoffice.savedlist",
                        verbose_name="liste enregistrée",
                    ),
                ),
            ],
            options={
                "verbose_name": "liste d’un envoi",
                "verbose_name_plural": "listes des envois",
                "ordering": ["id"],
                "default_permissions": (),
            },
        ),
    ]

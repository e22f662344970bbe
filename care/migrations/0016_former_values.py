from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("care", "0015_baseline")]

    operations = [
        migrations.CreateModel(
            name="FormerValue",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                (
                    "field",
                    models.CharField(
                        choices=[
                            ("sites", "Localisations"),
                            ("organisation", "Établissement"),
                            ("centre", "3C"),
                            ("suspension", "Suspension"),
                        ],
                        max_length=12,
                        verbose_name="objet",
                    ),
                ),
                ("start_on", models.DateField(null=True, verbose_name="début")),
                ("end_on", models.DateField(verbose_name="fin")),
                (
                    "board",
                    models.ForeignKey(
                        on_delete=models.CASCADE,
                        related_name="former_values",
                        to="care.tumorboard",
                        verbose_name="RCP",
                    ),
                ),
                (
                    "organisation",
                    models.ForeignKey(
                        null=True,
                        on_delete=models.PROTECT,
                        related_name="+",
                        to="organisations.organisation",
                        verbose_name="établissement ou 3C",
                    ),
                ),
                (
                    "sites",
                    models.ManyToManyField(
                        related_name="+", to="organisations.tumoursite", verbose_name="localisations"
                    ),
                ),
            ],
            options={
                "verbose_name": "ancienne valeur d’une RCP",
                "verbose_name_plural": "anciennes valeurs des RCP",
                "ordering": ["end_on", "pk"],
                "default_permissions": (),
            },
        ),
    ]

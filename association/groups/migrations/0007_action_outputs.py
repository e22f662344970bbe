import django.db.models.deletion
from django.db import migrations, models

KINDS = [
    ("guideline", "Référentiel"),
    ("tool", "Outil pratique"),
    ("survey", "Enquête"),
    ("training", "Formation"),
    ("publication", "Publication"),
    ("other", "Autre"),
]


class Migration(migrations.Migration):
    dependencies = [("groups", "0006_missions_by_name")]

    operations = [
        migrations.AlterModelOptions(
            name="action",
            options={
                "ordering": [models.OrderBy(models.F("due_on"), nulls_last=True), "id"],
                "verbose_name": "action",
                "verbose_name_plural": "actions",
            },
        ),
        migrations.AddField(
            model_name="action",
            name="kind",
            field=models.CharField(blank=True, choices=KINDS, max_length=12, verbose_name="livrable"),
        ),
        migrations.AddField(
            model_name="action",
            name="link",
            field=models.URLField(blank=True, max_length=2000, verbose_name="lien"),
        ),
        migrations.AddField(
            model_name="action",
            name="is_public",
            field=models.BooleanField(default=False, verbose_name="visible sur le site"),
        ),
        migrations.AlterField(
            model_name="action",
            name="due_on",
            field=models.DateField(blank=True, null=True, verbose_name="échéance"),
        ),
        migrations.AlterField(
            model_name="action",
            name="owner",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="group_actions",
                to="people.person",
                verbose_name="responsable",
            ),
        ),
    ]

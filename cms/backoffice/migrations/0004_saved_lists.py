"""Turn the saved views into saved lists, which may belong to the team."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("backoffice", "0003_baseline"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.RenameModel("SavedView", "SavedList"),
        migrations.AlterModelOptions(
            name="savedlist",
            options={
                "default_permissions": (),
                "ordering": ["name"],
                "verbose_name": "liste enregistrée",
                "verbose_name_plural": "listes enregistrées",
            },
        ),
        migrations.AddField(
            model_name="savedlist",
            name="changed_by",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to=settings.AUTH_USER_MODEL,
                verbose_name="modifiée par",
            ),
        ),
        migrations.AddField(
            model_name="savedlist",
            name="updated_at",
            field=models.DateTimeField(auto_now=True, verbose_name="modifiée le"),
        ),
        migrations.AlterField(
            model_name="savedlist",
            name="name",
            field=models.CharField(max_length=120, verbose_name="nom"),
        ),
        migrations.AlterField(
            model_name="savedlist",
            name="user",
            field=models.ForeignKey(
                null=True,
                on_delete=django.db.models.deletion.CASCADE,
                related_name="+",
                to=settings.AUTH_USER_MODEL,
                verbose_name="compte",
            ),
        ),
        migrations.AddConstraint(
            model_name="savedlist",
            constraint=models.UniqueConstraint(
                condition=models.Q(("user", None)), fields=("list_name", "name"), name="unique_team_list_name"
            ),
        ),
    ]

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("backoffice", "0005_list_action_runs")]

    operations = [
        migrations.AddField(
            model_name="listactionrun",
            name="file_permissions",
            field=models.JSONField(default=list, verbose_name="droits du fichier"),
        ),
    ]

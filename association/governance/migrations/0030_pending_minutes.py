from django.db import migrations, models

import cms.storage.private_storage


class Migration(migrations.Migration):
    dependencies = [("governance", "0029_declaration_files")]

    operations = [
        migrations.RenameField(model_name="meeting", old_name="minutes", new_name="pending_minutes"),
        migrations.AlterField(
            model_name="meeting",
            name="pending_minutes",
            field=models.FileField(
                blank=True,
                editable=False,
                storage=cms.storage.private_storage.private_storage,
                upload_to="governance/minutes/",
                verbose_name="procès-verbal à signer",
            ),
        ),
    ]

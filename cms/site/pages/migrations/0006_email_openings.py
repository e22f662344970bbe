from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("pages", "0005_keep_document_urls")]

    operations = [
        migrations.AddField(
            model_name="networksettings",
            name="dues_call_opening",
            field=models.TextField(blank=True, max_length=3000, verbose_name="appel de cotisation"),
        ),
        migrations.AddField(
            model_name="networksettings",
            name="dues_reminder_opening",
            field=models.TextField(blank=True, max_length=3000, verbose_name="relance d’une cotisation"),
        ),
        migrations.AddField(
            model_name="networksettings",
            name="welcome_opening",
            field=models.TextField(blank=True, max_length=3000, verbose_name="bienvenue à un nouvel adhérent"),
        ),
        migrations.AddField(
            model_name="networksettings",
            name="body_convocation_opening",
            field=models.TextField(blank=True, max_length=3000, verbose_name="convocation d’une instance"),
        ),
        migrations.AddField(
            model_name="networksettings",
            name="group_convocation_opening",
            field=models.TextField(blank=True, max_length=3000, verbose_name="convocation d’un groupe de travail"),
        ),
        migrations.AddField(
            model_name="networksettings",
            name="registration_opening",
            field=models.TextField(blank=True, max_length=3000, verbose_name="confirmation d’une inscription"),
        ),
    ]

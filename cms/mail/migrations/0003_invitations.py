from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("outbox", "0002_shared_attachments")]

    operations = [
        migrations.AddField(
            model_name="message",
            name="invitation_key",
            field=models.CharField(blank=True, db_index=True, editable=False, max_length=24),
        ),
        migrations.AddField(
            model_name="message",
            name="invitation",
            field=models.JSONField(blank=True, default=dict, editable=False),
        ),
    ]

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("sending", "0008_remove_campaign_segments")]

    operations = [
        migrations.AddField(
            model_name="campaign",
            name="is_hidden_from_sender",
            field=models.BooleanField(default=False, editable=False),
        ),
    ]

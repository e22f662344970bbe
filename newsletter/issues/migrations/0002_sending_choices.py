from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('issues', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='issuepage',
            name='sending_choices',
            field=models.JSONField(blank=True, default=dict, editable=False),
        ),
    ]

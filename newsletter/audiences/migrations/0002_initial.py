import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('audiences', '0001_initial'),
        ('issues', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='subscriptionpreference',
            name='newsletter',
            field=models.ForeignKey(blank=True, help_text='Par défaut\xa0: toutes.', null=True, on_delete=django.db.models.deletion.CASCADE, related_name='subscription_preferences', to='issues.newsletter', verbose_name='newsletter'),
        ),
    ]

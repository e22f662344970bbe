import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        migrations.CreateModel(
            name='Revocation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('purpose', models.CharField(max_length=60, verbose_name='usage')),
                ('target_id', models.PositiveBigIntegerField(verbose_name='objet')),
                ('recipient_id', models.PositiveBigIntegerField(null=True, verbose_name='destinataire')),
                ('revoked_at', models.DateTimeField(default=django.utils.timezone.now, verbose_name='révoqué le')),
            ],
            options={
                'verbose_name': 'révocation de liens',
                'verbose_name_plural': 'révocations de liens',
                'default_permissions': (),
                'indexes': [models.Index(fields=['purpose', 'target_id'], name='links_revocation_target')],
            },
        ),
    ]

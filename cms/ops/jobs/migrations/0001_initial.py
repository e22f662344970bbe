import django.db.models.functions.datetime
import uuid
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        migrations.CreateModel(
            name='PeriodicJob',
            fields=[
                ('name', models.CharField(max_length=100, primary_key=True, serialize=False, verbose_name='nom')),
                ('due_at', models.DateTimeField(verbose_name='prochaine exécution')),
                ('claimed_by', models.UUIDField(editable=False, null=True)),
                ('claimed_at', models.DateTimeField(editable=False, null=True)),
                ('last_started_at', models.DateTimeField(null=True, verbose_name='dernier début')),
                ('last_finished_at', models.DateTimeField(null=True, verbose_name='dernière fin')),
                ('last_duration', models.DurationField(null=True, verbose_name='durée')),
                ('last_error', models.CharField(blank=True, max_length=250, verbose_name='dernière erreur')),
            ],
            options={
                'verbose_name': 'tâche périodique',
                'verbose_name_plural': 'tâches périodiques',
                'ordering': ['name'],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='Worker',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('kind', models.CharField(choices=[('worker', 'Permanent'), ('cron', 'Passage planifié (cron)'), ('sender', 'Envoi des e-mails')], max_length=10, verbose_name='type')),
                ('host', models.CharField(max_length=255, verbose_name='machine')),
                ('pid', models.PositiveIntegerField(verbose_name='processus')),
                ('started_at', models.DateTimeField(db_default=django.db.models.functions.datetime.Now(), verbose_name='démarré le')),
                ('seen_at', models.DateTimeField(db_default=django.db.models.functions.datetime.Now(), db_index=True, verbose_name='vu le')),
                ('stopped_at', models.DateTimeField(null=True, verbose_name='arrêté le')),
            ],
            options={
                'verbose_name': 'processus de fond',
                'verbose_name_plural': 'processus de fond',
                'ordering': ['-started_at'],
                'default_permissions': (),
            },
        ),
    ]

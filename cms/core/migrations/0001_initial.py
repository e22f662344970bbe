import django.core.serializers.json
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('contenttypes', '0002_remove_content_type_name'),
        ('wagtailcore', '0098_apitoken'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='ModuleSwitch',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('module', models.CharField(choices=[('newsletters', 'Newsletters'), ('groups', 'Groupes de travail'), ('governance', 'Instances'), ('training', 'Formations'), ('qualiopi', 'Qualiopi'), ('billing', 'Cotisations et facturation'), ('guidelines', 'Référentiels'), ('directories', 'Annuaires de soins'), ('observatory', 'Observatoire'), ('projects', 'Projets et conventions'), ('watch', 'Veille'), ('editorial_calendar', 'Calendrier éditorial'), ('disclosures', 'Données transmises'), ('acknowledgements', 'Prises de connaissance'), ('leaflets', 'Dépliants imprimés')], max_length=30, unique=True, verbose_name='module')),
                ('is_enabled', models.BooleanField(verbose_name='activé')),
            ],
            options={
                'verbose_name': 'module',
                'default_permissions': ('change',),
            },
        ),
        migrations.CreateModel(
            name='AuditEntry',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('label', models.TextField()),
                ('action', models.CharField(blank=True, db_index=True, max_length=255)),
                ('data', models.JSONField(blank=True, default=dict, encoder=django.core.serializers.json.DjangoJSONEncoder)),
                ('timestamp', models.DateTimeField(db_index=True, verbose_name='timestamp (UTC)')),
                ('uuid', models.UUIDField(blank=True, editable=False, help_text='Log entries that happened as part of the same user action are assigned the same UUID', null=True)),
                ('content_changed', models.BooleanField(db_index=True, default=False)),
                ('deleted', models.BooleanField(default=False)),
                ('object_id', models.CharField(db_index=True, max_length=255)),
                ('values', models.JSONField(blank=True, encoder=django.core.serializers.json.DjangoJSONEncoder, help_text='{champ: [ancienne, nouvelle]} ; vidé lors d’un effacement de données personnelles.', null=True, verbose_name='valeurs')),
                ('content_type', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='contenttypes.contenttype', verbose_name='content type')),
                ('revision', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='wagtailcore.revision')),
                ('user', models.ForeignKey(blank=True, db_constraint=False, null=True, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'verbose_name': 'entrée du journal',
                'verbose_name_plural': 'entrées du journal',
                'ordering': ['-timestamp'],
                'abstract': False,
                'indexes': [models.Index(fields=['uuid', 'action', '-timestamp'], name='core_audite_uuid_5f0dbe_idx')],
            },
        ),
    ]

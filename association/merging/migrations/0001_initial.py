import django.core.serializers.json
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('contenttypes', '0002_remove_content_type_name'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='Merge',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('survivor_id', models.BigIntegerField(db_index=True, verbose_name='fiche conservée')),
                ('absorbed_id', models.BigIntegerField(db_index=True, verbose_name='fiche absorbée')),
                ('journal', models.JSONField(editable=False, encoder=django.core.serializers.json.DjangoJSONEncoder, null=True)),
                ('merged_at', models.DateTimeField(auto_now_add=True, verbose_name='fusionnés le')),
                ('undone_at', models.DateTimeField(blank=True, null=True, verbose_name='séparés le')),
                ('content_type', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='contenttypes.contenttype', verbose_name='genre')),
                ('merged_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='fusionnés par')),
                ('undone_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='séparés par')),
            ],
            options={
                'verbose_name': 'fusion',
                'verbose_name_plural': 'fusions',
                'ordering': ['-merged_at', '-id'],
                'permissions': [('merge_organisation', 'Fusionner organisations')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='PossibleDuplicate',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('first_id', models.BigIntegerField(verbose_name='premier')),
                ('second_id', models.BigIntegerField(verbose_name='second')),
                ('reasons', models.JSONField(default=list, verbose_name='raisons')),
                ('score', models.PositiveSmallIntegerField(verbose_name='ressemblance')),
                ('state', models.CharField(choices=[('waiting', 'À examiner'), ('dismissed', 'Ignoré'), ('merged', 'Fusionné')], default='waiting', max_length=10, verbose_name='statut')),
                ('found_at', models.DateTimeField(auto_now_add=True, verbose_name='repéré le')),
                ('decided_at', models.DateTimeField(blank=True, null=True, verbose_name='décidé le')),
                ('content_type', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='contenttypes.contenttype', verbose_name='genre')),
                ('decided_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='décidé par')),
            ],
            options={
                'verbose_name': 'doublon possible',
                'verbose_name_plural': 'doublons possibles',
                'ordering': ['-score', 'id'],
                'default_permissions': ('view',),
                'indexes': [models.Index(fields=['content_type', 'state', '-score'], name='merging_pos_content_2b192e_idx')],
                'constraints': [models.UniqueConstraint(fields=('content_type', 'first_id', 'second_id'), name='possible_duplicate_pair_once'), models.CheckConstraint(condition=models.Q(('first_id__lt', models.F('second_id'))), name='possible_duplicate_pair_ordered')],
            },
        ),
    ]

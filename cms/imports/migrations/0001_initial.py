import cms.storage.private_storage
import django.core.serializers.json
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='ImportAnswer',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('question', models.CharField(max_length=500, unique=True, verbose_name='question')),
                ('answer', models.TextField(verbose_name='réponse')),
            ],
            options={
                'verbose_name': 'réponse mémorisée',
                'verbose_name_plural': 'réponses mémorisées',
                'ordering': ['question'],
            },
        ),
        migrations.CreateModel(
            name='ImportBatch',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('format', models.CharField(max_length=40, verbose_name='format')),
                ('file', models.FileField(storage=cms.storage.private_storage.private_storage, upload_to='imports/', verbose_name='fichier')),
                ('file_name', models.CharField(max_length=200, verbose_name='nom du fichier')),
                ('sha256', models.CharField(max_length=64, verbose_name='empreinte')),
                ('status', models.CharField(choices=[('uploaded', 'En attente d’analyse'), ('analysing', 'Analyse en cours'), ('pairing', 'Colonnes à préciser'), ('ready', 'À relire'), ('confirmed', 'Importé'), ('undoing', 'Annulation en cours'), ('undone', 'Annulé après import'), ('abandoned', 'Abandonné'), ('failed', 'Fichier refusé')], default='uploaded', max_length=10, verbose_name='statut')),
                ('rows_total', models.PositiveIntegerField(default=0, verbose_name='lignes')),
                ('rows_done', models.PositiveIntegerField(default=0, verbose_name='lignes analysées')),
                ('options', models.JSONField(blank=True, default=dict, verbose_name='choix faits au dépôt')),
                ('headings', models.JSONField(blank=True, default=list, verbose_name='titres des colonnes')),
                ('notes', models.JSONField(blank=True, default=list, verbose_name='remarques sur le fichier')),
                ('counts', models.JSONField(blank=True, default=dict, verbose_name='bilan')),
                ('error', models.TextField(blank=True, verbose_name='erreur')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='déposé le')),
                ('confirmed_at', models.DateTimeField(null=True, verbose_name='confirmé le')),
                ('undone_at', models.DateTimeField(null=True, verbose_name='annulé le')),
                ('confirmed_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='confirmé par')),
                ('created_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='déposé par')),
                ('undone_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='annulé par')),
            ],
            options={
                'verbose_name': 'import',
                'verbose_name_plural': 'imports',
                'ordering': ['-created_at', '-id'],
            },
        ),
        migrations.CreateModel(
            name='ImportRow',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('line', models.PositiveIntegerField(verbose_name='ligne')),
                ('state', models.CharField(choices=[('new', 'Nouvelle'), ('changed', 'Modifiée'), ('unchanged', 'Inchangée'), ('refused', 'Refusée'), ('asked', 'À préciser')], max_length=10, verbose_name='statut')),
                ('has_warning', models.BooleanField(default=False, verbose_name='avec avertissement')),
                ('is_included', models.BooleanField(default=True, verbose_name='à importer')),
                ('raw', models.JSONField(encoder=django.core.serializers.json.DjangoJSONEncoder, verbose_name='contenu de la ligne')),
                ('values', models.JSONField(default=dict, encoder=django.core.serializers.json.DjangoJSONEncoder, verbose_name='valeurs comprises')),
                ('changes', models.JSONField(default=dict, encoder=django.core.serializers.json.DjangoJSONEncoder, verbose_name='changements')),
                ('messages', models.JSONField(default=list, encoder=django.core.serializers.json.DjangoJSONEncoder, verbose_name='remarques')),
                ('keys', models.JSONField(default=list, verbose_name='identifiants')),
                ('title', models.CharField(blank=True, max_length=250, verbose_name='libellé de la ligne')),
                ('object_id', models.BigIntegerField(null=True, verbose_name='fiche concernée')),
                ('batch', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='rows', to='imports.importbatch')),
            ],
            options={
                'ordering': ['line'],
            },
        ),
        migrations.CreateModel(
            name='ImportEffect',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('object_id', models.BigIntegerField(verbose_name='fiche enregistrée')),
                ('before', models.JSONField(encoder=django.core.serializers.json.DjangoJSONEncoder, null=True, verbose_name='avant')),
                ('undo_data', models.JSONField(default=dict, help_text='Les lignes ajoutées sous la fiche, par table.', verbose_name='ajouté')),
                ('written_at', models.DateTimeField(verbose_name='date portée par la fiche')),
                ('row', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='effect', to='imports.importrow')),
            ],
            options={
                'ordering': ['row__line'],
            },
        ),
        migrations.AddIndex(
            model_name='importrow',
            index=models.Index(fields=['batch', 'state'], name='imports_imp_batch_i_5ca82e_idx'),
        ),
        migrations.AddConstraint(
            model_name='importrow',
            constraint=models.UniqueConstraint(fields=('batch', 'line'), name='import_row_line_once_per_batch'),
        ),
    ]

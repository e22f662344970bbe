import cms.backoffice.models
import cms.storage.private_storage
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
            name='DeletedRecord',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('object_id', models.CharField(max_length=40, verbose_name='identifiant')),
                ('title', models.CharField(max_length=300, verbose_name='nom')),
                ('rows', models.JSONField(encoder=cms.backoffice.models.ExactEncoder, verbose_name='contenu')),
                ('nulled_foreign_keys', models.JSONField(default=list, verbose_name='liens retirés')),
                ('referrers', models.JSONField(default=list, verbose_name='utilisé par')),
                ('ancestor_ids', models.JSONField(default=list, verbose_name='pages parentes')),
                ('deleted_at', models.DateTimeField(auto_now_add=True, verbose_name='supprimé le')),
                ('content_type', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='contenttypes.contenttype', verbose_name='nature')),
                ('deleted_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='supprimé par')),
            ],
            options={
                'verbose_name': 'élément supprimé',
                'verbose_name_plural': 'corbeille',
                'ordering': ['-deleted_at', '-id'],
                'default_permissions': ('view', 'delete'),
            },
        ),
        migrations.CreateModel(
            name='DeletedFile',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('model', models.CharField(max_length=100, verbose_name='table')),
                ('key', models.CharField(max_length=40, verbose_name='ligne')),
                ('field', models.CharField(max_length=60, verbose_name='colonne')),
                ('name', models.CharField(max_length=255, verbose_name='nom du fichier')),
                ('file', models.FileField(max_length=255, storage=cms.storage.private_storage.private_storage, upload_to='trash/', verbose_name='copie')),
                ('record', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='files', to='backoffice.deletedrecord', verbose_name='élément')),
            ],
            options={
                'verbose_name': 'fichier conservé',
                'verbose_name_plural': 'fichiers conservés',
                'ordering': ['id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='SavedView',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('list_name', models.CharField(max_length=100, verbose_name='liste')),
                ('name', models.CharField(max_length=60, verbose_name='nom')),
                ('parameters', models.JSONField(verbose_name='critères')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='compte')),
            ],
            options={
                'verbose_name': 'vue enregistrée',
                'verbose_name_plural': 'vues enregistrées',
                'ordering': ['name'],
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('user', 'list_name', 'name'), name='unique_saved_view_name')],
            },
        ),
    ]

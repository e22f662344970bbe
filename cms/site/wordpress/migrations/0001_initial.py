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
            name='WordPressImport',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('site', models.CharField(max_length=255, verbose_name='site d’origine')),
                ('status', models.CharField(choices=[('ready', 'À confirmer'), ('running', 'Import en cours'), ('done', 'Importé'), ('failed', 'Interrompu'), ('undoing', 'Annulation en cours'), ('undone', 'Annulé')], default='ready', max_length=10, verbose_name='statut')),
                ('steps_done', models.PositiveIntegerField(default=0, verbose_name='étapes terminées')),
                ('steps_total', models.PositiveIntegerField(default=0, verbose_name='étapes')),
                ('counts', models.JSONField(default=list, verbose_name='bilan')),
                ('notes', models.JSONField(default=list, verbose_name='points à vérifier')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='déposé le')),
                ('created_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='déposé par')),
            ],
            options={
                'verbose_name': 'import WordPress',
                'verbose_name_plural': 'imports WordPress',
                'ordering': ['-pk'],
                'default_permissions': ('add',),
            },
        ),
        migrations.CreateModel(
            name='ImportedItem',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('key', models.CharField(db_index=True, max_length=500, verbose_name='identifiant')),
                ('post_id', models.BigIntegerField(db_index=True, null=True, verbose_name='numéro dans WordPress')),
                ('post_modified_at', models.DateTimeField(null=True, verbose_name='modifié dans WordPress le')),
                ('object_id', models.BigIntegerField()),
                ('revision_id', models.BigIntegerField(null=True, verbose_name='version importée')),
                ('content_type', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='contenttypes.contenttype')),
                ('batch', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='items', to='wordpress.wordpressimport')),
            ],
            options={
                'verbose_name': 'élément importé',
                'verbose_name_plural': 'éléments importés',
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('batch', 'key'), name='wordpress_item_once_per_batch')],
            },
        ),
    ]

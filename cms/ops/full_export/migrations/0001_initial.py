import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='FullExport',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('requested_at', models.DateTimeField(default=django.utils.timezone.now, verbose_name='demandé le')),
                ('parts_done', models.PositiveIntegerField(default=0, verbose_name='éléments exportés')),
                ('parts_total', models.PositiveIntegerField(default=0, verbose_name='parties')),
                ('size', models.PositiveBigIntegerField(null=True, verbose_name='taille')),
                ('error', models.CharField(blank=True, max_length=250, verbose_name='erreur')),
                ('requested_by', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='demandé par')),
            ],
            options={
                'verbose_name': 'export complet',
                'verbose_name_plural': 'exports complets',
                'default_permissions': ('add',),
            },
        ),
    ]

import django.core.validators
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        migrations.swappable_dependency(settings.WAGTAIL_PAGE_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='BufferFile',
            fields=[
                ('name', models.CharField(max_length=80, primary_key=True, serialize=False, verbose_name='fichier')),
                ('read_offset', models.PositiveBigIntegerField(default=0, verbose_name='octets comptés')),
            ],
            options={
                'verbose_name': 'fichier de comptage',
                'verbose_name_plural': 'fichiers de comptage',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='MonthlyVisitors',
            fields=[
                ('month', models.DateField(primary_key=True, serialize=False, verbose_name='mois')),
                ('sketch', models.BinaryField(default=bytes, verbose_name='croquis')),
                ('estimate', models.PositiveIntegerField(default=0, verbose_name='visiteurs différents (estimation)')),
                ('is_closed', models.BooleanField(default=False, verbose_name='mois clos')),
            ],
            options={
                'verbose_name': 'visiteurs d’un mois',
                'verbose_name_plural': 'visiteurs par mois',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Downloads',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(max_length=20, verbose_name='nature')),
                ('object_id', models.PositiveBigIntegerField(verbose_name='objet')),
                ('month', models.DateField(verbose_name='mois')),
                ('count', models.PositiveIntegerField(verbose_name='téléchargements')),
            ],
            options={
                'verbose_name': 'téléchargements',
                'verbose_name_plural': 'téléchargements',
                'default_permissions': (),
                'indexes': [models.Index(fields=['month'], name='traffic_downloads_month')],
                'constraints': [models.UniqueConstraint(models.F('kind'), models.F('object_id'), models.F('month'), name='traffic_kind_object_month')],
            },
        ),
        migrations.CreateModel(
            name='HistoricalFigure',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('measure', models.CharField(choices=[('visitors', 'Visiteurs uniques par mois'), ('visits', 'Visites'), ('downloads', 'Téléchargements'), ('documents', 'Documents proposés'), ('news', 'Actualités diffusées')], max_length=20, verbose_name='mesure')),
                ('year', models.PositiveSmallIntegerField(validators=[django.core.validators.MinValueValidator(1990), django.core.validators.MaxValueValidator(2100)], verbose_name='année')),
                ('month', models.PositiveSmallIntegerField(choices=[(0, 'Année entière'), (1, 'Janvier'), (2, 'Février'), (3, 'Mars'), (4, 'Avril'), (5, 'Mai'), (6, 'Juin'), (7, 'Juillet'), (8, 'Août'), (9, 'Septembre'), (10, 'Octobre'), (11, 'Novembre'), (12, 'Décembre')], default=0, help_text='Pour l’année entière, les visiteurs uniques sont la moyenne des mois.', verbose_name='mois')),
                ('value', models.PositiveIntegerField(verbose_name='valeur')),
                ('source', models.CharField(help_text='Origine du chiffre\xa0: un rapport, un ancien outil de mesure.', max_length=250, verbose_name='source')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='saisi le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'chiffre antérieur',
                'verbose_name_plural': 'chiffres antérieurs',
                'ordering': ['measure', '-year', '-month'],
                'constraints': [models.UniqueConstraint(models.F('measure'), models.F('year'), models.F('month'), name='traffic_one_historical_figure', violation_error_message='Ce chiffre est déjà saisi pour cette période\xa0: modifiez-le.')],
            },
        ),
        migrations.CreateModel(
            name='PageVisits',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('day', models.DateField(verbose_name='jour')),
                ('count', models.PositiveIntegerField(verbose_name='visites')),
                ('page', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='page')),
            ],
            options={
                'verbose_name': 'visites d’une page',
                'verbose_name_plural': 'visites des pages',
                'default_permissions': ('view',),
                'indexes': [models.Index(fields=['day'], name='traffic_visits_day')],
                'constraints': [models.UniqueConstraint(models.F('page'), models.F('day'), name='traffic_page_day')],
            },
        ),
    ]

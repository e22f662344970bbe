import cms.site.search.synonyms
import modelsearch.index
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        migrations.CreateModel(
            name='FailedSearch',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('text', models.CharField(max_length=100, unique=True, verbose_name='recherche')),
                ('count', models.PositiveIntegerField(default=0, verbose_name='nombre')),
                ('last_searched_on', models.DateField(verbose_name='dernière fois')),
            ],
            options={
                'verbose_name': 'recherche sans résultat',
                'verbose_name_plural': 'recherches sans résultat',
                'ordering': ['-count', '-last_searched_on', '-pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='SearchSettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('synonyms', models.TextField(blank=True, default=cms.site.search.synonyms.get_default_table, help_text='Une règle par ligne. « HAD = hospitalisation à domicile » : chacun trouve aussi l’autre. « cheveux, perruque > socio-esthétique » : les mots de gauche trouvent aussi ceux de droite.', validators=[cms.site.search.synonyms.validate_table], verbose_name='synonymes et abréviations')),
            ],
            options={
                'verbose_name': 'recherche du site',
            },
        ),
        migrations.CreateModel(
            name='SearchWord',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('word', models.CharField(max_length=40, unique=True, verbose_name='mot sans accents')),
                ('display', models.CharField(max_length=60, verbose_name='mot')),
                ('entry_count', models.PositiveIntegerField(verbose_name='nombre d’entrées')),
            ],
            options={
                'verbose_name': 'mot de la recherche',
                'verbose_name_plural': 'mots de la recherche',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='SearchEntry',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('source', models.CharField(max_length=30, verbose_name='source')),
                ('record_id', models.BigIntegerField(verbose_name='objet')),
                ('kind', models.CharField(max_length=30, verbose_name='type')),
                ('title', models.CharField(max_length=300, verbose_name='titre')),
                ('folded_title', models.CharField(max_length=300, verbose_name='titre sans accents')),
                ('text', models.TextField(blank=True, verbose_name='texte')),
                ('words', models.TextField(blank=True, verbose_name='mots')),
                ('url', models.CharField(max_length=600, verbose_name='adresse')),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('themes', models.JSONField(blank=True, default=dict, verbose_name='thèmes')),
                ('date', models.DateField(blank=True, null=True, verbose_name='date')),
                ('notice', models.CharField(blank=True, max_length=40, verbose_name='mention')),
                ('fingerprint', models.CharField(max_length=40, verbose_name='empreinte')),
            ],
            options={
                'verbose_name': 'entrée de la recherche',
                'verbose_name_plural': 'entrées de la recherche',
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('source', 'record_id'), name='search_entry_once_an_object')],
            },
            bases=(modelsearch.index.Indexed, models.Model),
        ),
    ]

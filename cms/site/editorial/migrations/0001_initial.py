import cms.site.pages.fields
import cms.site.pages.scheduled_publishing
import django.core.validators
import django.db.models.deletion
import wagtail.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('wagtailcore', '0098_apitoken'),
        ('wagtaildocs', '0014_alter_document_file_size'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='CrisisPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=600, verbose_name='chapeau')),
                ('text', wagtail.fields.RichTextField(blank=True, help_text='Affichées en haut de la page, avec l’heure de la dernière mise à jour.', verbose_name='informations essentielles')),
                ('contacts', cms.site.pages.fields.BodyField([], blank=True, verbose_name='contacts utiles')),
            ],
            options={
                'verbose_name': 'page de crise',
                'verbose_name_plural': 'pages de crise',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='ExternalURL',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('url', models.CharField(max_length=2000, verbose_name='adresse')),
                ('digest', models.CharField(editable=False, max_length=64, unique=True, verbose_name='empreinte')),
                ('host', models.CharField(db_index=True, max_length=255, verbose_name='site')),
                ('checked_at', models.DateTimeField(null=True, verbose_name='vérifiée le')),
                ('due_at', models.DateTimeField(db_index=True, verbose_name='à vérifier le')),
                ('failures', models.PositiveSmallIntegerField(default=0, verbose_name='échecs consécutifs')),
                ('reason', models.CharField(blank=True, max_length=200, verbose_name='problème')),
                ('is_dead', models.BooleanField(default=False, verbose_name='morte')),
            ],
            options={
                'verbose_name': 'adresse d’un autre site',
                'verbose_name_plural': 'adresses d’autres sites',
            },
        ),
        migrations.CreateModel(
            name='PageLink',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('outside', 'Autre site'), ('page', 'Page du site'), ('document', 'Document')], max_length=10, verbose_name='nature')),
                ('target', models.CharField(max_length=2000, verbose_name='destination')),
                ('problem', models.CharField(blank=True, max_length=200, verbose_name='problème')),
                ('found_at', models.DateTimeField(auto_now_add=True, verbose_name='détecté le')),
            ],
            options={
                'verbose_name': 'lien',
                'verbose_name_plural': 'liens',
            },
        ),
        migrations.CreateModel(
            name='PublishingRules',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('reviewed_by', models.CharField(blank=True, choices=[('nobody', 'Oui\xa0: publication sans relecture'), ('another', 'Non\xa0: une autre personne relit et publie')], default='', max_length=10, verbose_name='une personne peut publier seule')),
            ],
            options={
                'verbose_name': 'droits de publication',
            },
        ),
        migrations.CreateModel(
            name='Crisis',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(help_text='En tête du bandeau, sur toutes les pages.', max_length=120, verbose_name='titre')),
                ('message', models.CharField(blank=True, help_text='Une phrase ou deux\xa0: ce qui change, et pour qui.', max_length=300, verbose_name='texte du bandeau')),
                ('remind_every', models.PositiveSmallIntegerField(default=15, help_text='Tant que la crise dure, la personne responsable de la page reçoit un rappel à ce rythme.', validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(90)], verbose_name='rappel de mise à jour, en jours')),
                ('state', models.CharField(choices=[('prepared', 'Prête'), ('on', 'En cours'), ('over', 'Terminée')], default='prepared', editable=False, max_length=10, verbose_name='statut')),
                ('begun_at', models.DateTimeField(editable=False, null=True, verbose_name='déclenchée le')),
                ('updated_at', models.DateTimeField(editable=False, null=True, verbose_name='mise à jour le')),
                ('ended_at', models.DateTimeField(editable=False, null=True, verbose_name='terminée le')),
                ('begun_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='déclenchée par')),
                ('ended_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='terminée par')),
            ],
            options={
                'verbose_name': 'crise',
                'verbose_name_plural': 'crises',
                'permissions': [('switch_crisis', 'Can switch the crisis kit on and off')],
            },
        ),
        migrations.CreateModel(
            name='CrisisItem',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sort_order', models.IntegerField(blank=True, editable=False, null=True)),
                ('title', models.CharField(max_length=160, verbose_name='titre')),
                ('source', models.CharField(help_text='Source de l’information\xa0: ministère, ARS, INCa, le réseau…', max_length=80, verbose_name='organisme')),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('published_on', models.DateField(verbose_name='publiée le')),
                ('updated_on', models.DateField(blank=True, null=True, verbose_name='mise à jour le')),
                ('text', wagtail.fields.RichTextField(blank=True, verbose_name='texte')),
                ('link', models.URLField(blank=True, verbose_name='lien')),
                ('document', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtaildocs.document', verbose_name='document')),
            ],
            options={
                'verbose_name': 'information de crise',
                'verbose_name_plural': 'informations de crise',
                'ordering': ['sort_order'],
                'abstract': False,
            },
        ),
    ]

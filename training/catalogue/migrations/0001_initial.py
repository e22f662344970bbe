import cms.backoffice.fields
import cms.core.dated
import cms.site.pages.scheduled_publishing
import cms.storage.private_storage
import django.core.validators
import django.db.models.deletion
import uuid
import wagtail.contrib.routable_page.models
import wagtail.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('wagtailcore', '0098_apitoken'),
        ('wagtailimages', '0027_image_description'),
    ]

    operations = [
        migrations.CreateModel(
            name='Course',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('training', 'Formation'), ('meeting', 'Rencontre régionale pluridisciplinaire'), ('tools', 'Prise en main d’un outil (DCC…)'), ('practice', 'Évaluation des pratiques (EPP)'), ('dpc', 'Développement professionnel continu (DPC)'), ('event', 'Événement (conférence, congrès, atelier)')], default='training', max_length=10, verbose_name='nature')),
                ('audience', models.CharField(blank=True, choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='professionals', help_text='Un événement ouvert aux patients ou à tous ne demande que le nom et l’adresse e-mail.', max_length=15, verbose_name='public')),
                ('title', models.CharField(help_text='Sans nom de médicament, de marque ni d’entreprise.', max_length=160, verbose_name='titre')),
                ('code', models.SlugField(blank=True, help_text='Référence dans le catalogue de l’organisme, utilisée lors des imports.', max_length=60, verbose_name='référence de l’organisme')),
                ('summary', models.CharField(help_text='Une ou deux phrases affichées dans le catalogue.', max_length=300, verbose_name='résumé')),
                ('objectives', models.TextField(blank=True, help_text='Un objectif par ligne : « À la fin, vous saurez… »', max_length=2000, verbose_name='objectifs')),
                ('programme', wagtail.fields.RichTextField(blank=True, verbose_name='programme')),
                ('prerequisites', models.CharField(blank=True, help_text='Vide : aucun.', max_length=300, verbose_name='prérequis')),
                ('hours', models.DecimalField(decimal_places=2, max_digits=5, validators=[django.core.validators.MinValueValidator(0.25)], verbose_name='durée en heures')),
                ('evaluation', models.CharField(blank=True, help_text='Modalités d’évaluation des acquis.', max_length=200, verbose_name='évaluation')),
                ('price', models.DecimalField(decimal_places=2, default=0, help_text='0 : gratuit.', max_digits=7, validators=[django.core.validators.MinValueValidator(0)], verbose_name='prix par personne, en euros')),
                ('member_price', models.DecimalField(blank=True, decimal_places=2, help_text='Pour les professionnels des établissements adhérents. Vide\xa0: même prix pour tous.', max_digits=7, null=True, validators=[django.core.validators.MinValueValidator(0)], verbose_name='prix pour les adhérents, en euros')),
                ('price_note', models.CharField(blank=True, help_text='Prise en charge possible, repas compris…', max_length=200, verbose_name='précision sur le prix')),
                ('dpc_action', models.CharField(blank=True, max_length=30, verbose_name='n° d’action de DPC')),
                ('complements', models.CharField(blank=True, help_text='Apport de cette formation par rapport à l’offre de formation continue existante.', max_length=300, verbose_name='complémentarité')),
                ('contact_email', models.EmailField(help_text='Adresse d’un service, plutôt que d’une personne.', max_length=254, verbose_name='e-mail de contact')),
                ('accessibility_contact', models.CharField(help_text='Contact pour les demandes d’aménagement. Exemple\xa0: « Référente handicap : 05 36 49 00 12 ».', max_length=200, verbose_name='accessibilité')),
                ('website', models.URLField(blank=True, help_text='Pour une formation d’un autre organisme.', verbose_name='page de l’organisme')),
                ('slug', models.SlugField(editable=False, max_length=180, unique=True, verbose_name='adresse de la page')),
                ('search_text', models.TextField(default='', editable=False)),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='créée le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
            ],
            options={
                'verbose_name': 'formation',
                'verbose_name_plural': 'formations',
                'ordering': ['search_text', 'id'],
                'permissions': [('manage_events', 'Gérer les événements et leurs inscriptions')],
            },
        ),
        migrations.CreateModel(
            name='CourseSession',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('place', models.CharField(blank=True, max_length=160, verbose_name='salle ou établissement')),
                ('address', models.TextField(blank=True, max_length=300, verbose_name='adresse')),
                ('city', models.CharField(blank=True, max_length=100, verbose_name='commune')),
                ('room_seats', models.PositiveSmallIntegerField(blank=True, help_text='Capacité d’accueil de la salle. Laissez vide si elle n’est pas connue.', null=True, verbose_name='places dans la salle')),
                ('remote_link', models.URLField(blank=True, help_text='Communiqué uniquement aux personnes inscrites, jamais affiché sur le site public.', verbose_name='lien de la visioconférence')),
                ('code', models.SlugField(blank=True, max_length=60, verbose_name='référence de l’organisme')),
                ('modality', models.CharField(choices=[('on_site', 'Sur place'), ('remote', 'À distance'), ('hybrid', 'Sur place et à distance')], default='on_site', max_length=10, verbose_name='modalité')),
                ('capacity', models.PositiveSmallIntegerField(blank=True, help_text='Vide : illimité.', null=True, verbose_name='places')),
                ('external_seats_taken', models.PositiveSmallIntegerField(default=0, help_text='Inscriptions reçues par un partenaire, par téléphone ou sur papier.', verbose_name='places réservées hors du site')),
                ('registered_seats', models.PositiveSmallIntegerField(default=0, editable=False, verbose_name='places des inscrits')),
                ('opens_at', models.DateTimeField(blank=True, help_text='Laissez vide pour ouvrir les inscriptions immédiatement.', null=True, validators=[cms.backoffice.fields.validate_plausible_datetime], verbose_name='ouverture des inscriptions')),
                ('closes_at', models.DateTimeField(blank=True, help_text='Laissez vide pour accepter les inscriptions jusqu’au début de la session.', null=True, validators=[cms.backoffice.fields.validate_plausible_datetime], verbose_name='fin des inscriptions')),
                ('registration_url', models.URLField(blank=True, help_text='À renseigner si les inscriptions se font sur un autre site.', verbose_name='page d’inscription')),
                ('replay_url', models.URLField(blank=True, editable=False, max_length=500, verbose_name='lien du replay')),
                ('cancelled_on', models.DateField(blank=True, editable=False, null=True, verbose_name='annulée le')),
                ('cancellation_reason', models.CharField(blank=True, editable=False, max_length=200, verbose_name='raison')),
                ('starts_at', models.DateTimeField(editable=False, null=True, verbose_name='début')),
                ('ends_at', models.DateTimeField(editable=False, null=True, verbose_name='fin')),
                ('uid', models.UUIDField(default=uuid.uuid4, editable=False, unique=True)),
                ('announced_at', models.DateTimeField(editable=False, null=True, verbose_name='annoncée le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
            ],
            options={
                'verbose_name': 'session',
                'verbose_name_plural': 'sessions',
                'ordering': ['starts_at', 'id'],
            },
        ),
        migrations.CreateModel(
            name='CourseTrainer',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sort_order', models.IntegerField(blank=True, editable=False, null=True)),
                ('role', models.CharField(choices=[('speaker', 'Intervient'), ('lead', 'Responsable scientifique'), ('reviewer', 'Relit les contenus')], default='speaker', max_length=10, verbose_name='rôle')),
                ('subject', models.CharField(blank=True, max_length=160, verbose_name='sujet traité')),
            ],
            options={
                'verbose_name': 'intervenant de la formation',
                'verbose_name_plural': 'intervenants de la formation',
                'ordering': ['sort_order'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='SessionAlert',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('address', models.EmailField(max_length=254, verbose_name='adresse e-mail')),
                ('asked_at', models.DateTimeField(auto_now_add=True, verbose_name='demandée le')),
                ('confirmed_at', models.DateTimeField(blank=True, null=True, verbose_name='confirmée le')),
            ],
            options={
                'verbose_name': 'alerte de nouvelles dates',
                'verbose_name_plural': 'alertes de nouvelles dates',
                'ordering': ['asked_at'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='SessionSlot',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('place', models.CharField(blank=True, max_length=160, verbose_name='salle ou établissement')),
                ('address', models.TextField(blank=True, max_length=300, verbose_name='adresse')),
                ('city', models.CharField(blank=True, max_length=100, verbose_name='commune')),
                ('room_seats', models.PositiveSmallIntegerField(blank=True, help_text='Capacité d’accueil de la salle. Laissez vide si elle n’est pas connue.', null=True, verbose_name='places dans la salle')),
                ('remote_link', models.URLField(blank=True, help_text='Communiqué uniquement aux personnes inscrites, jamais affiché sur le site public.', verbose_name='lien de la visioconférence')),
                ('day', models.DateField(validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='jour')),
                ('start', models.TimeField(verbose_name='de')),
                ('end', models.TimeField(verbose_name='à')),
                ('modality', models.CharField(blank=True, choices=[('', 'Comme la session'), ('on_site', 'Sur place'), ('remote', 'À distance'), ('hybrid', 'Sur place et à distance')], max_length=10, verbose_name='modalité')),
            ],
            options={
                'verbose_name': 'créneau',
                'verbose_name_plural': 'créneaux',
                'ordering': ['day', 'start'],
            },
        ),
        migrations.CreateModel(
            name='Trainer',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('qualifications', models.CharField(help_text='Affichés dans le programme. Exemple\xa0: « Oncologue médicale, CH de Demoville ».', max_length=200, verbose_name='titres et qualités')),
                ('presentation', models.TextField(blank=True, help_text='Expérience et qualités pédagogiques.', max_length=600, verbose_name='présentation')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cet intervenant. Il reste affiché sur les formations passées.', verbose_name='actif')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'intervenant',
                'verbose_name_plural': 'intervenants',
                'ordering': ['person__search_text', 'id'],
            },
        ),
        migrations.CreateModel(
            name='TrainingNeed',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('subject', models.CharField(help_text='Exemple\xa0: «\xa0Annoncer une mauvaise nouvelle ».', max_length=160, verbose_name='besoin')),
                ('details', models.TextField(blank=True, help_text='N’indiquez aucune donnée concernant un patient.', max_length=1000, verbose_name='précisions')),
                ('people', models.PositiveSmallIntegerField(default=1, verbose_name='personnes concernées')),
                ('received_on', models.DateField(default=cms.core.dated.today, verbose_name='reçu le')),
                ('state', models.CharField(choices=[('new', 'À étudier'), ('planned', 'Retenu'), ('met', 'Formation proposée'), ('declined', 'Non retenu')], default='new', editable=False, max_length=10, verbose_name='suite')),
                ('answer', models.CharField(blank=True, editable=False, max_length=300, verbose_name='réponse donnée')),
                ('search_text', models.CharField(default='', editable=False, max_length=250)),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'besoin de formation',
                'verbose_name_plural': 'besoins de formation',
                'ordering': ['-received_on', '-id'],
            },
        ),
        migrations.CreateModel(
            name='TrainingProvider',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=200, unique=True, verbose_name='nom')),
                ('is_network', models.BooleanField(default=False, help_text='À cocher pour un seul organisme.', verbose_name='cet organisme est le réseau')),
                ('nda_number', models.CharField(blank=True, help_text='Attribué par la préfecture de région ; imprimé sur les conventions et les attestations.', max_length=20, verbose_name='n° de déclaration d’activité')),
                ('qualiopi_until', models.DateField(blank=True, help_text='Laissez vide si l’organisme n’est pas certifié.', null=True, verbose_name='certifié Qualiopi jusqu’au')),
                ('dpc_number', models.CharField(blank=True, max_length=20, verbose_name='n° d’organisme de DPC')),
                ('website', models.URLField(blank=True, verbose_name='site internet')),
                ('signatory', models.CharField(blank=True, help_text='Nom et qualité du représentant légal. Exemple\xa0: «\xa0Dr Anne Martin, présidente\xa0».', max_length=160, verbose_name='signataire')),
                ('signing_city', models.CharField(blank=True, help_text='La commune du siège.', max_length=80, verbose_name='fait à')),
                ('stamp', models.FileField(blank=True, help_text='Une image PNG ou JPEG, sur fond blanc. Elle n’apparaît que sur les certificats.', storage=cms.storage.private_storage.private_storage, upload_to='catalogue/stamps/', verbose_name='cachet et signature')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'organisme de formation',
                'verbose_name_plural': 'organismes de formation',
                'ordering': ['-is_network', 'name'],
            },
        ),
        migrations.CreateModel(
            name='CataloguePage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('intro', wagtail.fields.RichTextField(blank=True, verbose_name='introduction')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page du catalogue de formations',
            },
            bases=(wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
    ]

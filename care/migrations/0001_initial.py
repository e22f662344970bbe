import association.membership.directory.map_routes
import care.care_services.kinds
import cms.backoffice.fields
import cms.core.dated
import cms.core.detail_pages
import cms.site.pages.scheduled_publishing
import cms.storage.private_storage
import django.core.validators
import django.db.models.deletion
import django.utils.timezone
import wagtail.contrib.routable_page.models
import wagtail.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('organisations', '0001_initial'),
        ('wagtailcore', '0098_apitoken'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='Entry',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('directory', models.CharField(editable=False, max_length=30)),
                ('slug', models.SlugField(editable=False, max_length=220, unique=True, verbose_name='adresse')),
                ('title', models.CharField(max_length=120, verbose_name='nom')),
                ('modality', models.CharField(choices=[('sur-place', 'Sur place'), ('visio', 'En visioconférence'), ('mixte', 'Sur place et en visioconférence'), ('domicile', 'À domicile')], default='sur-place', max_length=10, verbose_name='modalité')),
                ('place', models.CharField(blank=True, help_text='Bâtiment, salle. N’indiquez pas le lien de la visioconférence.', max_length=200, verbose_name='lieu')),
                ('access', models.TextField(blank=True, max_length=1000, verbose_name='marche à suivre')),
                ('cost', models.CharField(blank=True, max_length=200, verbose_name='coût')),
                ('phone', models.CharField(blank=True, max_length=20, verbose_name='téléphone public')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail publique')),
                ('professional_phone', models.CharField(blank=True, max_length=20, verbose_name='téléphone réservé aux professionnels')),
                ('professional_email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail réservée aux professionnels')),
                ('suspended_from', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='suspension à partir du')),
                ('suspended_until', models.DateField(blank=True, help_text='Laissez vide si la date n’est pas connue.', null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='reprise le')),
                ('suspension_reason', models.CharField(blank=True, max_length=200, verbose_name='motif de la suspension')),
                ('closed_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='fermeture définitive le')),
                ('notes', models.TextField(blank=True, max_length=2000, verbose_name='notes internes')),
                ('opened_on', models.DateField(default=cms.core.dated.today, editable=False, verbose_name='enregistrée le')),
                ('changed_on', models.DateField(default=cms.core.dated.today, editable=False, verbose_name='modifiée le')),
                ('confirmed_on', models.DateField(editable=False, null=True, verbose_name='confirmée par l’établissement le')),
                ('validated_on', models.DateField(editable=False, null=True, verbose_name='validée par l’autorité le')),
                ('is_provisional', models.BooleanField(default=False, editable=False, verbose_name='publiée en urgence')),
                ('updated_at', models.DateTimeField(auto_now=True)),
                ('organisation', models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='care_entries', to='organisations.organisation', verbose_name='établissement')),
            ],
            options={
                'verbose_name': 'fiche d’annuaire',
                'verbose_name_plural': 'fiches d’annuaire',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='BoardSession',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('planned_on', models.DateField(null=True, verbose_name='prévue le')),
                ('starts_at', models.DateTimeField(verbose_name='début')),
                ('ends_at', models.DateTimeField(verbose_name='fin')),
                ('closes_at', models.DateTimeField(verbose_name='inscriptions jusqu’au')),
                ('state', models.CharField(choices=[('planned', 'Prévue'), ('holiday', 'Jour férié, pas de séance'), ('cancelled', 'Annulée')], default='planned', max_length=10, verbose_name='statut')),
                ('is_suspended', models.BooleanField(default=False, verbose_name='suspendue')),
                ('is_manual', models.BooleanField(default=False, verbose_name='modifiée manuellement')),
                ('updated_at', models.DateTimeField(default=django.utils.timezone.now)),
            ],
            options={
                'verbose_name': 'séance de RCP',
                'verbose_name_plural': 'séances de RCP',
                'ordering': ['starts_at', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='ContactLink',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('address', models.EmailField(max_length=254, unique=True, verbose_name='adresse e-mail')),
                ('sent_on', models.DateField(default=cms.core.dated.today, verbose_name='envoyé le')),
            ],
            options={
                'verbose_name': 'lien d’annuaire',
                'verbose_name_plural': 'liens d’annuaire',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='CrisisDirectory',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=care.care_services.kinds.kind_choices, max_length=30, verbose_name='annuaire')),
                ('note', models.CharField(blank=True, max_length=300, verbose_name='informations importantes')),
            ],
            options={
                'verbose_name': 'annuaire de crise',
                'verbose_name_plural': 'annuaires de crise',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='DccDeployment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('stage', models.CharField(choices=[('prevu', 'Prévu'), ('formation', 'Équipes en formation'), ('en-service', 'En service'), ('refuse', 'Non prévu')], max_length=12, verbose_name='avancement')),
                ('in_use_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='mise en service le')),
                ('trained_count', models.PositiveSmallIntegerField(default=0, verbose_name='personnes formées')),
                ('accounts', models.PositiveSmallIntegerField(default=0, verbose_name='comptes ouverts')),
            ],
            options={
                'verbose_name': 'déploiement du DCC',
                'verbose_name_plural': 'déploiement du DCC',
                'ordering': ['organisation__search_text', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='DeclaredActivity',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('year', models.PositiveSmallIntegerField(validators=[django.core.validators.MinValueValidator(2007), django.core.validators.MaxValueValidator(2200)], verbose_name='année')),
                ('count', models.PositiveIntegerField(verbose_name='interventions ou patients')),
                ('custom_minimum', models.PositiveIntegerField(blank=True, help_text='Par défaut, le seuil fixé par l’arrêté, s’il est connu.', null=True, verbose_name='seuil annuel')),
                ('visited_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='visite de conformité le')),
            ],
            options={
                'verbose_name': 'activité déclarée',
                'verbose_name_plural': 'activités déclarées',
                'ordering': ['-year', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='DirectoryContact',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
            ],
            options={
                'verbose_name': 'secrétaire de RCP',
                'verbose_name_plural': 'secrétaires de RCP',
                'ordering': ['-start_on', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='DirectorySettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('requires_authority_approval', models.BooleanField(default=False, help_text='Si la case est décochée, les informations pratiques (téléphone, salle) sont publiées dès leur vérification par le réseau. Un report ou une annulation de séance est toujours publié immédiatement.', verbose_name='soumettre toutes les modifications à l’autorité')),
                ('dcc_url', models.URLField(blank=True, help_text='Les RCP tenues dans le DCC affichent un bouton vers cette adresse.', verbose_name='adresse du dossier communicant (DCC)')),
            ],
            options={
                'verbose_name': 'annuaires',
            },
        ),
        migrations.CreateModel(
            name='EntryConfirmation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('on', models.DateField(default=cms.core.dated.today, verbose_name='le')),
                ('method', models.CharField(choices=[('space', 'dans Mon espace'), ('link', 'par lien personnel'), ('yearly', 'par la confirmation annuelle des adhérents'), ('told', 'par téléphone ou par écrit')], max_length=10, verbose_name='mode de confirmation')),
            ],
            options={
                'verbose_name': 'confirmation d’une fiche',
                'verbose_name_plural': 'confirmations des fiches',
                'ordering': ['-on'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='ErrorReport',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('topic', models.CharField(choices=[('contact', 'Téléphone ou adresse'), ('hours', 'Jour ou horaire'), ('gone', 'Ce service n’existe plus'), ('other', 'Autre erreur')], max_length=10, verbose_name='type d’erreur')),
                ('message', models.TextField(max_length=1000, verbose_name='correction proposée')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail')),
                ('received_on', models.DateField(default=cms.core.dated.today, verbose_name='reçu le')),
                ('answer', models.TextField(blank=True, max_length=1000, verbose_name='suite donnée')),
                ('answered_on', models.DateField(blank=True, null=True, verbose_name='traité le')),
            ],
            options={
                'verbose_name': 'erreur signalée',
                'verbose_name_plural': 'erreurs signalées',
                'ordering': ['-pk'],
                'permissions': [('answer_errorreport', 'Traiter les erreurs signalées')],
                'default_permissions': ('view',),
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='FacilitiesPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('intro', wagtail.fields.RichTextField(blank=True, verbose_name='introduction')),
            ],
            options={
                'verbose_name': 'annuaire des établissements autorisés',
            },
            bases=(association.membership.directory.map_routes.MapRoutesMixin, wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='HelpPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('intro', wagtail.fields.RichTextField(blank=True, verbose_name='introduction')),
                ('missions', models.TextField(default='Le réseau régional de cancérologie n’est pas un lieu de soins. Il réunit les établissements, les professionnels et les associations de la région, pour que chacun reçoive des soins de même qualité, où qu’il habite.\nIl diffuse les recommandations de soins, organise le partage des dossiers entre soignants, forme les professionnels, tient les annuaires de l’offre de soins et évalue les pratiques.', max_length=2000, verbose_name='documents d’information\xa0: présentation du réseau')),
                ('for_users', models.TextField(default='Vous choisissez librement votre médecin et votre établissement. Votre dossier est discuté par plusieurs spécialistes en réunion de concertation, puis un programme personnalisé de soins vous est remis. Vous pouvez demander un second avis et des soins de support. Vous n’avez rien à payer au réseau.', max_length=2000, verbose_name='document des usagers\xa0: informations utiles')),
                ('for_professionals', models.TextField(default='Le site présente les référentiels de la région, les réunions de concertation ouvertes aux inscriptions, les recours et les formations. Les groupes de travail sont ouverts aux professionnels de la région.', max_length=2000, verbose_name='document des professionnels\xa0: services proposés')),
            ],
            options={
                'verbose_name': 'annuaire de l’aide et des soins',
            },
            bases=(association.membership.directory.map_routes.MapRoutesMixin, wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='LeafletPrint',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(editable=False, max_length=250, unique=True)),
                ('title', models.CharField(editable=False, max_length=300, verbose_name='dépliant')),
                ('printed_on', models.DateField(default=cms.core.dated.today, verbose_name='imprimé le')),
                ('distribution_note', models.CharField(blank=True, max_length=200, verbose_name='nombre d’exemplaires et lieux de diffusion')),
                ('content_hashes', models.JSONField(default=dict, editable=False)),
                ('changes', models.CharField(blank=True, editable=False, max_length=200, verbose_name='modifications depuis l’impression')),
            ],
            options={
                'verbose_name': 'dépliant imprimé',
                'verbose_name_plural': 'dépliants imprimés',
                'ordering': ['title', 'pk'],
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='RegionalNeed',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('topic', models.CharField(choices=[('offre', 'Offre de soins à développer'), ('visio', 'Équipement de visioconférence'), ('lieu', 'Ouvrir un lieu d’information'), ('rcp', 'Créer une RCP'), ('dcc', 'Accès au DCC'), ('national', 'Recommandation nationale manquante'), ('appui', 'Autre appui')], max_length=10, verbose_name='sujet')),
                ('title', models.CharField(max_length=160, verbose_name='besoin')),
                ('description', models.TextField(blank=True, help_text='N’indiquez aucune information sur un patient.', max_length=2000, verbose_name='précisions')),
                ('noted_on', models.DateField(default=cms.core.dated.today, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='enregistré le')),
                ('state', models.CharField(choices=[('recue', 'Reçue'), ('en-cours', 'En cours'), ('aboutie', 'Aboutie'), ('sans-suite', 'Sans suite'), ('retiree', 'Retirée')], default='recue', editable=False, max_length=10, verbose_name='statut')),
                ('sent_on', models.DateField(editable=False, null=True, verbose_name='transmis le')),
                ('closed_on', models.DateField(editable=False, null=True, verbose_name='clos le')),
                ('outcome', models.TextField(blank=True, editable=False, max_length=1000, verbose_name='dernière réponse')),
            ],
            options={
                'verbose_name': 'besoin de la région',
                'verbose_name_plural': 'besoins de la région',
                'ordering': ['-noted_on', '-pk'],
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='ValidationBatch',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('created_on', models.DateField(default=cms.core.dated.today, verbose_name='préparé le')),
                ('sent_to', models.EmailField(blank=True, max_length=254, verbose_name='lien envoyé à')),
                ('sent_on', models.DateField(blank=True, null=True, verbose_name='lien envoyé le')),
                ('decided_on', models.DateField(blank=True, null=True, verbose_name='réponse du')),
                ('signatory', models.CharField(blank=True, max_length=200, verbose_name='réponse signée par')),
                ('file', models.FileField(blank=True, storage=cms.storage.private_storage.private_storage, upload_to='care/', verbose_name='lettre de l’autorité')),
            ],
            options={
                'verbose_name': 'lot de validation',
                'verbose_name_plural': 'lots de validation',
                'ordering': ['-pk'],
                'permissions': [('manage_validationbatch', 'Gérer les lots de validation')],
                'default_permissions': ('add', 'view'),
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='YearlyReview',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('year', models.PositiveSmallIntegerField(verbose_name='année')),
                ('quorum_met', models.CharField(choices=[('always', 'Toujours'), ('mostly', 'Le plus souvent'), ('seldom', 'Moins d’une fois sur deux')], max_length=10, verbose_name='le quorum a été atteint')),
                ('schedule_followed', models.CharField(choices=[('always', 'Toujours'), ('mostly', 'Le plus souvent'), ('seldom', 'Moins d’une fois sur deux')], max_length=10, verbose_name='les séances prévues ont eu lieu')),
                ('guidelines', models.CharField(max_length=300, verbose_name='référentiels suivis')),
                ('difficulties', models.TextField(blank=True, max_length=2000, verbose_name='difficultés')),
                ('requested_on', models.DateField(default=cms.core.dated.today, verbose_name='demandé le')),
                ('answered_on', models.DateField(null=True, verbose_name='répondu le')),
            ],
            options={
                'verbose_name': 'bilan annuel de RCP',
                'verbose_name_plural': 'bilans annuels des RCP',
                'ordering': ['-year', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='AssociatedSite',
            fields=[
                ('entry_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to='care.entry')),
                ('agreed_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='convention signée le')),
            ],
            options={
                'verbose_name': 'site associé',
                'verbose_name_plural': 'sites associés',
                'ordering': ['organisation__search_text', 'pk'],
            },
            bases=('care.entry',),
        ),
        migrations.CreateModel(
            name='CareService',
            fields=[
                ('entry_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to='care.entry')),
                ('kind', models.CharField(choices=care.care_services.kinds.kind_choices, max_length=30, verbose_name='nature')),
                ('summary', models.TextField(blank=True, help_text='Deux phrases, rédigées pour les patients.', max_length=400, verbose_name='en deux phrases')),
                ('price', models.CharField(blank=True, choices=[('gratuit', 'Gratuit'), ('rembourse', 'Pris en charge'), ('payant', 'Payant')], max_length=10, verbose_name='prix')),
                ('hours', models.CharField(blank=True, max_length=200, verbose_name='jours et heures')),
                ('street', models.CharField(blank=True, help_text='Par défaut, l’adresse de l’établissement.', max_length=120, verbose_name='rue')),
                ('postcode', models.CharField(blank=True, max_length=5, verbose_name='code postal')),
                ('city', models.CharField(blank=True, max_length=80, verbose_name='commune')),
                ('website', models.CharField(blank=True, max_length=200, verbose_name='site web')),
                ('referral', models.TextField(blank=True, help_text='Visible uniquement par les professionnels.', max_length=1000, verbose_name='pour adresser un patient')),
                ('crisis_access', models.CharField(blank=True, help_text='Affiché uniquement pendant une crise.', max_length=300, verbose_name='accès en temps de crise')),
                ('before_treatment', models.BooleanField(default=True, verbose_name='avant le traitement')),
                ('during_treatment', models.BooleanField(default=True, verbose_name='pendant le traitement')),
                ('after_treatment', models.BooleanField(default=True, verbose_name='après le traitement')),
                ('open_to_all', models.BooleanField(default=True, verbose_name='ouvert aux patients soignés ailleurs')),
                ('for_relatives', models.BooleanField(default=False, verbose_name='ouvert aux proches')),
                ('towns_served', models.CharField(blank=True, help_text='Des départements, des codes postaux ou des communes\xa0: 48, 12100, Meyrueis (48150).', max_length=4000, verbose_name='communes desservies')),
                ('chemo_trained_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='équipe formée à la chimiothérapie le')),
                ('chemo_authorised_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='autorisée pour la chimiothérapie le')),
                ('for_women', models.BooleanField(default=True, verbose_name='pour les femmes')),
                ('for_men', models.BooleanField(default=True, verbose_name='pour les hommes')),
                ('for_children', models.BooleanField(default=False, verbose_name='pour les enfants')),
                ('techniques', models.TextField(blank=True, max_length=1000, verbose_name='techniques ou examens')),
                ('waiting_time', models.CharField(blank=True, max_length=120, verbose_name='délai')),
                ('criteria', models.TextField(blank=True, max_length=1000, verbose_name='pour qui, à quelles conditions')),
                ('trial_number', models.CharField(blank=True, help_text='Numéro dans un registre public (NCT, EU CT).', max_length=40, verbose_name='numéro de l’essai')),
                ('trial_phase', models.CharField(blank=True, choices=[('I', 'I'), ('I/II', 'I/II'), ('II', 'II'), ('II/III', 'II/III'), ('III', 'III'), ('IV', 'IV')], max_length=10, verbose_name='phase')),
                ('is_recruiting', models.BooleanField(default=True, verbose_name='ouvert aux inclusions')),
                ('recourse_type', models.CharField(blank=True, choices=[('avis', 'Avis spécialisé'), ('second-avis', 'Second avis'), ('plateau', 'Plateau technique'), ('essai', 'Accès à un essai'), ('innovation', 'Traitement innovant')], max_length=12, verbose_name='type de recours')),
                ('national_network', models.CharField(blank=True, choices=[('CANCERVIH', 'CANCERVIH'), ('CARADERM', 'CARADERM'), ('CELAC', 'CELAC'), ('ENDOCAN', 'ENDOCAN'), ('GFELC', 'GFELC'), ('K-VIROGREF', 'K-VIROGREF'), ('LYMPHOPATH', 'LYMPHOPATH'), ('MELACHONAT', 'MELACHONAT'), ('NET MESO', 'NET MESO'), ('NETSARC+', 'NETSARC+'), ('PREDIR', 'PREDIR'), ('REFCOR', 'REFCOR'), ('RENAPE', 'RENAPE'), ('RENOCLIP-LOC', 'RENOCLIP-LOC'), ('RYTHMIC', 'RYTHMIC'), ('TMRO-TMRG', 'TMRO-TMRG'), ('TTG', 'TTG')], max_length=20, verbose_name='réseau national')),
                ('review_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='à revoir le')),
                ('languages', models.CharField(blank=True, max_length=120, verbose_name='langues parlées')),
                ('contact_email', models.EmailField(blank=True, help_text='Non publiée, elle reçoit le lien de mise à jour. Par défaut, celle du représentant de l’établissement.', max_length=254, verbose_name='adresse e-mail du responsable de la fiche')),
                ('rpps', models.CharField(blank=True, max_length=11, verbose_name='numéro RPPS')),
                ('awaits_email_verification', models.BooleanField(default=False, verbose_name='adresse e-mail à vérifier')),
                ('withdrawn_on', models.DateField(editable=False, null=True, verbose_name='retrait demandé le')),
            ],
            options={
                'verbose_name': 'offre de soins',
                'verbose_name_plural': 'offres de soins',
                'ordering': ['title', 'pk'],
            },
            bases=('care.entry',),
        ),
        migrations.CreateModel(
            name='TumorBoard',
            fields=[
                ('entry_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to='care.entry')),
                ('kind', models.CharField(choices=[('standard', 'Standard'), ('recours', 'Recours'), ('rares', 'Cancers rares'), ('pediatrique', 'Pédiatrique')], default='standard', max_length=12, verbose_name='type')),
                ('recourse_until', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='statut de recours à revoir le')),
                ('schedule', models.CharField(help_text='«\xa0Tous les jeudis, 17 h 30\xa0», «\xa01er et 3e mardi, de 8 h à 9 h 30, sauf en août\xa0», «\xa0un lundi sur deux, 18 h, à partir du 04/01/2027\xa0».', max_length=300, verbose_name='rythme')),
                ('video_url', models.URLField(blank=True, help_text='Affiché uniquement aux professionnels connus du réseau.', max_length=1000, verbose_name='lien de la visioconférence')),
                ('participant_emails', models.TextField(blank=True, editable=False, verbose_name='adresses e-mail des participants')),
                ('cutoff_hours', models.PositiveSmallIntegerField(default=48, validators=[django.core.validators.MaxValueValidator(720)], verbose_name='clôture des inscriptions, en heures avant la séance')),
                ('required_documents', models.TextField(blank=True, max_length=1000, verbose_name='pièces à joindre')),
                ('quorum', models.JSONField(blank=True, default=list, verbose_name='quorum')),
                ('secretariat', models.CharField(blank=True, help_text='Nom et horaires du service, sans nom de personne.', max_length=120, verbose_name='secrétariat')),
                ('charter_version', models.CharField(blank=True, max_length=40, verbose_name='version de la charte')),
                ('charter_signed_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='charte signée le')),
                ('uses_dcc', models.BooleanField(default=False, verbose_name='tenue dans le dossier communicant de cancérologie (DCC)')),
            ],
            options={
                'verbose_name': 'RCP',
                'verbose_name_plural': 'RCP',
                'ordering': ['title', 'pk'],
            },
            bases=('care.entry',),
        ),
        migrations.CreateModel(
            name='BoardCode',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('label', models.CharField(max_length=200, verbose_name='libellé')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.', verbose_name='actif')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('required', models.CharField(blank=True, help_text='Présentes à toute RCP standard ou de recours, parmi\xa0: oncologie radiotherapie chirurgie organe hematologie radiologie anapath nucleaire biologie pediatrie geriatrie support.', max_length=200, verbose_name='spécialités exigées')),
                ('ended_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='retiré de la table le')),
                ('successor', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='care.boardcode', verbose_name='remplacé par')),
            ],
            options={
                'verbose_name': 'code de RCP',
                'verbose_name_plural': 'codes de RCP',
                'ordering': ['order', 'label'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='BoardsPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('intro', wagtail.fields.RichTextField(blank=True, verbose_name='introduction')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'annuaire des RCP',
            },
            bases=(association.membership.directory.map_routes.MapRoutesMixin, wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='CentreAttachment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('centre', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='attached_facilities', to='organisations.organisation', verbose_name='3C')),
                ('facility', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='centre_attachments', to='organisations.organisation', verbose_name='établissement')),
            ],
            options={
                'verbose_name': 'rattachement à un 3C',
                'verbose_name_plural': 'rattachements aux 3C',
                'ordering': ['-start_on', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='Change',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('field', models.CharField(blank=True, max_length=40)),
                ('label', models.CharField(max_length=80, verbose_name='objet')),
                ('value', models.JSONField(null=True)),
                ('before', models.TextField(blank=True, verbose_name='avant')),
                ('after', models.TextField(blank=True, verbose_name='après')),
                ('state', models.CharField(choices=[('proposed', 'À vérifier par le réseau'), ('checked', 'En attente du prochain lot'), ('sent', 'Soumise à l’autorité'), ('accepted', 'Acceptée'), ('refused', 'Refusée')], max_length=10, verbose_name='statut')),
                ('proposed_on', models.DateField(default=cms.core.dated.today, verbose_name='demandée le')),
                ('decided_on', models.DateField(blank=True, null=True, verbose_name='décidée le')),
                ('reason', models.CharField(blank=True, max_length=300, verbose_name='motif du refus')),
                ('entry', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='changes', to='care.entry', verbose_name='fiche')),
                ('proposed_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='demandée par')),
            ],
            options={
                'verbose_name': 'modification d’annuaire',
                'verbose_name_plural': 'modifications d’annuaire',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
    ]

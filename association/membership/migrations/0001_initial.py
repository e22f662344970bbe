import association.membership.directory.map_routes
import association.membership.models.membership_rules
import cms.core.dated
import cms.site.pages.scheduled_publishing
import cms.storage.private_storage
import django.db.models.deletion
import wagtail.contrib.routable_page.models
import wagtail.fields
from decimal import Decimal
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('organisations', '0001_initial'),
        ('wagtailcore', '0098_apitoken'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='College',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=120, unique=True, verbose_name='nom')),
                ('short_name', models.CharField(max_length=40, unique=True, verbose_name='nom court')),
                ('slug', models.SlugField(max_length=60, unique=True, verbose_name='adresse')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('voting_right', models.CharField(choices=[('voting', 'Voix délibérative'), ('advisory', 'Voix consultative')], default='voting', max_length=10, verbose_name='voix')),
                ('board_seats', models.PositiveSmallIntegerField(default=0, verbose_name='sièges au conseil d’administration')),
                ('description', models.TextField(blank=True, verbose_name='composition')),
                ('in_use', models.BooleanField(default=True, verbose_name='en vigueur')),
            ],
            options={
                'verbose_name': 'collège',
                'verbose_name_plural': 'collèges',
                'ordering': ['order', 'name'],
            },
        ),
        migrations.CreateModel(
            name='ConfirmationCampaign',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('year', models.PositiveSmallIntegerField(error_messages={'unique': 'La confirmation de cette année est déjà ouverte.'}, unique=True, verbose_name='année')),
                ('deadline', models.DateField(help_text='Date incluse. Les liens de réponse expirent ensuite.', verbose_name='date limite de réponse')),
                ('opened_at', models.DateTimeField(auto_now_add=True, verbose_name='ouverte le')),
                ('closed_at', models.DateTimeField(blank=True, editable=False, null=True, verbose_name='close le')),
            ],
            options={
                'verbose_name': 'confirmation annuelle',
                'verbose_name_plural': 'confirmations annuelles',
                'ordering': ['-year'],
                'permissions': [('manage_confirmationcampaign', 'Gérer confirmation annuelle')],
                'default_permissions': ('add', 'view'),
            },
        ),
        migrations.CreateModel(
            name='Due',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('year', models.PositiveSmallIntegerField(verbose_name='année')),
                ('amount', models.DecimalField(decimal_places=2, max_digits=9, verbose_name='montant')),
                ('reduction', models.DecimalField(decimal_places=2, default=Decimal('0.00'), max_digits=9, verbose_name='réduction')),
                ('reduction_reason', models.CharField(blank=True, max_length=300, verbose_name='motif de la réduction')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='préparée le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
            ],
            options={
                'verbose_name': 'cotisation',
                'verbose_name_plural': 'cotisations',
                'ordering': ['-year', 'membership__organisation__search_text', 'id'],
                'permissions': [('manage_due', 'Gérer cotisation')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='DuesRate',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('year', models.PositiveSmallIntegerField(verbose_name='année')),
                ('amount', models.DecimalField(decimal_places=2, help_text='En euros. 0 si ce collège ne paie rien.', max_digits=9, verbose_name='montant')),
                ('decision', models.CharField(help_text='Assemblée générale, date et numéro de la résolution.', max_length=200, verbose_name='décision')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'montant de cotisation',
                'verbose_name_plural': 'montants des cotisations',
                'ordering': ['-year', 'college__order', 'id'],
            },
        ),
        migrations.CreateModel(
            name='DuesSettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('arrears_suspend_vote', models.BooleanField(default=False, help_text='Selon vos statuts. Le statut de l’adhésion n’est pas modifié.', verbose_name='un retard de cotisation suspend le droit de vote')),
                ('article', models.TextField(blank=True, help_text='Cité tel quel dans l’explication donnée à l’adhérent.', verbose_name='article des statuts')),
                ('grace_days', models.PositiveSmallIntegerField(default=0, help_text='À compter de l’échéance.', verbose_name='délai de grâce, en jours')),
            ],
            options={
                'verbose_name': 'cotisations et droit de vote',
            },
        ),
        migrations.CreateModel(
            name='ExclusionProcedure',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('state', models.CharField(choices=[('opened', 'Ouverte'), ('summoned', 'Convoquée'), ('heard', 'Entendue'), ('absent', 'Absente à l’audition'), ('excluded', 'Radiée'), ('dropped', 'Abandonnée')], default='opened', max_length=10, verbose_name='statut')),
                ('reason', models.TextField(verbose_name='motif')),
                ('opened_on', models.DateField(verbose_name='ouverte le')),
                ('hearing_at', models.DateTimeField(blank=True, null=True, verbose_name='audition le')),
                ('hearing_place', models.CharField(blank=True, max_length=200, verbose_name='lieu de l’audition')),
                ('summons_count', models.PositiveSmallIntegerField(default=0, verbose_name='convocations')),
                ('summoned_on', models.DateField(blank=True, null=True, verbose_name='convoquée le')),
                ('hearing_report', models.TextField(blank=True, verbose_name='compte rendu de l’audition')),
                ('decision', models.CharField(blank=True, max_length=200, verbose_name='décision')),
                ('decided_on', models.DateField(blank=True, null=True, verbose_name='décidée le')),
                ('closing_reason', models.TextField(blank=True, verbose_name='motif de l’abandon')),
            ],
            options={
                'verbose_name': 'procédure de radiation',
                'verbose_name_plural': 'procédures de radiation',
                'ordering': ['-opened_on', '-id'],
                'permissions': [('decide_exclusionprocedure', 'Conduire procédure de radiation')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='FoundingText',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('founding_agreement', 'Convention constitutive'), ('network_charter', 'Charte du réseau'), ('statutes', 'Statuts'), ('internal_rules', 'Règlement intérieur'), ('specifications', 'Cahier des charges')], max_length=20, verbose_name='texte')),
                ('version', models.CharField(max_length=30, verbose_name='version')),
                ('adopted_on', models.DateField(verbose_name='adopté le')),
                ('adopted_by', models.CharField(blank=True, help_text='L’instance et sa décision.', max_length=150, verbose_name='adopté par')),
            ],
            options={
                'verbose_name': 'texte fondateur',
                'verbose_name_plural': 'textes fondateurs',
                'ordering': ['kind', '-adopted_on'],
            },
        ),
        migrations.CreateModel(
            name='Membership',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('status', models.CharField(choices=[('candidate', 'Candidat'), ('admitted', 'Admis, signatures attendues'), ('active', 'Actif'), ('suspended', 'Suspendu'), ('refused', 'Candidature refusée'), ('resigned', 'Démissionnaire'), ('excluded', 'Radié'), ('dissolved', 'Dissous'), ('merged', 'Fusionné')], default='candidate', editable=False, max_length=10, verbose_name='statut')),
                ('active_from', models.DateField(blank=True, editable=False, null=True, verbose_name='membre depuis le')),
                ('ended_on', models.DateField(blank=True, editable=False, null=True, verbose_name='jusqu’au')),
                ('territorial_network', models.CharField(blank=True, editable=False, max_length=200, verbose_name='entrée par le réseau')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='saisie le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
            ],
            options={
                'verbose_name': 'adhésion',
                'verbose_name_plural': 'adhésions',
                'ordering': ['organisation__search_text', 'id'],
                'permissions': [('decide_membership', 'Décider adhésion'), ('sign_membership', 'Enregistrer signature d’adhésion')],
            },
        ),
        migrations.CreateModel(
            name='MembershipEvent',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('application', 'Candidature'), ('admission', 'Admission'), ('refusal', 'Refus'), ('suspension', 'Suspension'), ('reinstated', 'Levée de la suspension'), ('resignation', 'Démission'), ('exclusion', 'Radiation'), ('dissolution', 'Dissolution'), ('merger', 'Fusion')], max_length=12, verbose_name='événement')),
                ('on', models.DateField(verbose_name='le')),
                ('decision', models.CharField(blank=True, help_text='Instance, date et numéro.', max_length=200, verbose_name='décision')),
                ('reason', models.TextField(blank=True, verbose_name='motif')),
                ('recorded_at', models.DateTimeField(auto_now_add=True, verbose_name='saisi le')),
            ],
            options={
                'verbose_name': 'événement d’adhésion',
                'verbose_name_plural': 'événements d’adhésion',
                'ordering': ['on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='MembershipRules',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('required_texts', models.JSONField(blank=True, default=association.membership.models.membership_rules.get_default_required_texts, verbose_name='textes à signer pour être membre')),
                ('hearing_notice_days', models.PositiveSmallIntegerField(default=15, help_text='Délai entre la convocation et l’audition, dans une procédure de radiation. Voir vos statuts.', verbose_name='préavis d’audition, en jours')),
            ],
            options={
                'verbose_name': 'règles d’adhésion',
            },
        ),
        migrations.CreateModel(
            name='MembersPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('intro', wagtail.fields.RichTextField(blank=True, verbose_name='introduction')),
            ],
            options={
                'verbose_name': 'page des adhérents',
            },
            bases=(association.membership.directory.map_routes.MapRoutesMixin, wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='OnlineSignature',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('email', models.EmailField(max_length=254, verbose_name='lien envoyé à')),
                ('statement', models.TextField(verbose_name='engagement accepté')),
                ('signed_at', models.DateTimeField(verbose_name='à')),
            ],
            options={
                'verbose_name': 'signature en ligne',
                'verbose_name_plural': 'signatures en ligne',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Representative',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('kind', models.CharField(choices=[('holder', 'Titulaire'), ('deputy', 'Suppléant')], default='holder', max_length=10, verbose_name='qualité')),
                ('decision', models.CharField(blank=True, help_text='La lettre ou la décision, et sa date.', max_length=200, verbose_name='désigné par')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'représentant',
                'verbose_name_plural': 'représentants',
                'ordering': ['kind', '-start_on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='Resignation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('letter_date', models.DateField(blank=True, null=True, verbose_name='lettre du')),
                ('received_on', models.DateField(verbose_name='reçue le')),
                ('effective_on', models.DateField(verbose_name='date d’effet')),
                ('signatory', models.CharField(blank=True, max_length=120, verbose_name='signataire')),
                ('capacity', models.CharField(blank=True, max_length=120, verbose_name='qualité')),
                ('letter', models.FileField(blank=True, storage=cms.storage.private_storage.private_storage, upload_to='resignations/', verbose_name='lettre')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='saisie le')),
            ],
            options={
                'verbose_name': 'démission',
                'verbose_name_plural': 'démissions',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Signature',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('signed_on', models.DateField(verbose_name='signé le')),
                ('signatory', models.CharField(blank=True, max_length=120, verbose_name='signataire')),
                ('capacity', models.CharField(blank=True, help_text='Par exemple\xa0: directrice générale, président…', max_length=120, verbose_name='qualité')),
                ('scan', models.FileField(blank=True, storage=cms.storage.private_storage.private_storage, upload_to='signatures/', verbose_name='exemplaire signé')),
                ('created_at', models.DateTimeField(auto_now_add=True)),
            ],
            options={
                'verbose_name': 'signature',
                'verbose_name_plural': 'signatures',
                'ordering': ['signed_on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='SignatureCampaign',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('deadline', models.DateField(verbose_name='à signer avant le')),
                ('message', models.TextField(blank=True, help_text='Présentez les changements de cette version. Ce texte figure dans l’e-mail.', verbose_name='mot d’accompagnement')),
                ('state', models.CharField(choices=[('draft', 'En préparation'), ('open', 'Ouverte'), ('closed', 'Close')], default='draft', editable=False, max_length=6, verbose_name='statut')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='préparée le')),
                ('opened_at', models.DateTimeField(editable=False, null=True, verbose_name='ouverte le')),
                ('closed_at', models.DateTimeField(editable=False, null=True, verbose_name='close le')),
            ],
            options={
                'verbose_name': 'campagne de signature',
                'verbose_name_plural': 'campagnes de signature',
                'ordering': ['-created_at', '-id'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='SigningLink',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('email', models.EmailField(max_length=254, verbose_name='adresse')),
                ('sent_at', models.DateTimeField(verbose_name='envoyé le')),
                ('email_count', models.PositiveSmallIntegerField(default=1, verbose_name='e-mails envoyés')),
                ('expires_on', models.DateField(verbose_name='valable jusqu’au')),
                ('revoked_at', models.DateTimeField(blank=True, null=True, verbose_name='annulé le')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='créé le')),
            ],
            options={
                'verbose_name': 'lien de signature',
                'verbose_name_plural': 'liens de signature',
                'ordering': ['-sent_at', '-id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='ChangeProposal',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('proposed_at', models.DateTimeField(auto_now_add=True, verbose_name='proposée le')),
                ('values', models.JSONField(default=dict, verbose_name='valeurs')),
                ('comment', models.TextField(blank=True, verbose_name='commentaire')),
                ('state', models.CharField(choices=[('waiting', 'À examiner'), ('accepted', 'Acceptée'), ('partly', 'Acceptée en partie'), ('declined', 'Refusée'), ('withdrawn', 'Retirée')], default='waiting', max_length=10, verbose_name='statut')),
                ('accepted', models.JSONField(blank=True, default=list, verbose_name='champs acceptés')),
                ('answer', models.TextField(blank=True, verbose_name='réponse')),
                ('decided_at', models.DateTimeField(blank=True, null=True, verbose_name='décidée le')),
                ('decided_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='décidée par')),
                ('organisation', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='proposals', to='organisations.organisation', verbose_name='organisation')),
                ('proposed_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='proposée par')),
            ],
            options={
                'verbose_name': 'proposition de modification',
                'verbose_name_plural': 'propositions de modification',
                'ordering': ['-proposed_at', '-id'],
                'permissions': [('decide_changeproposal', 'Décider proposition de modification')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='Application',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('state', models.CharField(choices=[('unconfirmed', 'Adresse à confirmer'), ('received', 'À étudier'), ('correction', 'Correction demandée'), ('accepted', 'Transmise pour décision'), ('refused', 'Refusée'), ('withdrawn', 'Retirée')], default='unconfirmed', max_length=12, verbose_name='statut')),
                ('name', models.CharField(max_length=200, verbose_name='nom de l’organisation')),
                ('finess', models.CharField(blank=True, max_length=9, verbose_name='n° FINESS')),
                ('siret', models.CharField(blank=True, max_length=14, verbose_name='n° SIRET')),
                ('street', models.CharField(max_length=200, verbose_name='adresse')),
                ('address_extra', models.CharField(blank=True, max_length=200, verbose_name='complément d’adresse')),
                ('postcode', models.CharField(max_length=5, verbose_name='code postal')),
                ('city', models.CharField(max_length=100, verbose_name='commune')),
                ('joining', models.CharField(choices=[('direct', 'Directement'), ('network', 'Par un réseau territorial')], default='direct', max_length=8, verbose_name='adhésion')),
                ('network', models.CharField(blank=True, max_length=200, verbose_name='réseau territorial')),
                ('contact_first_name', models.CharField(max_length=80, verbose_name='prénom du contact')),
                ('contact_last_name', models.CharField(max_length=80, verbose_name='nom du contact')),
                ('contact_function', models.CharField(max_length=120, verbose_name='fonction du contact')),
                ('contact_email', models.EmailField(max_length=254, verbose_name='adresse e-mail du contact')),
                ('contact_phone', models.CharField(blank=True, max_length=20, verbose_name='téléphone du contact')),
                ('holder_first_name', models.CharField(max_length=80, verbose_name='prénom du titulaire')),
                ('holder_last_name', models.CharField(max_length=80, verbose_name='nom du titulaire')),
                ('holder_function', models.CharField(max_length=120, verbose_name='fonction du titulaire')),
                ('holder_email', models.EmailField(max_length=254, verbose_name='adresse e-mail du titulaire')),
                ('deputy_first_name', models.CharField(blank=True, max_length=80, verbose_name='prénom du suppléant')),
                ('deputy_last_name', models.CharField(blank=True, max_length=80, verbose_name='nom du suppléant')),
                ('deputy_function', models.CharField(blank=True, max_length=120, verbose_name='fonction du suppléant')),
                ('deputy_email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail du suppléant')),
                ('message', models.TextField(blank=True, verbose_name='message')),
                ('answer', models.TextField(blank=True, verbose_name='réponse du réseau')),
                ('decided_at', models.DateTimeField(blank=True, null=True, verbose_name='étudiée le')),
                ('confirmed_at', models.DateTimeField(blank=True, null=True, verbose_name='adresse confirmée le')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='déposée le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
                ('decided_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='étudiée par')),
                ('organisation', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='applications', to='organisations.organisation', verbose_name='organisation connue')),
                ('type', models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisationtype', verbose_name='type d’organisation')),
                ('college', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='membership.college', verbose_name='collège souhaité')),
            ],
            options={
                'verbose_name': 'candidature en ligne',
                'verbose_name_plural': 'candidatures en ligne',
                'ordering': ['-created_at', '-id'],
                'permissions': [('decide_application', 'Étudier candidature en ligne')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='CollegePeriod',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('decision', models.CharField(blank=True, max_length=200, verbose_name='décision')),
                ('college', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='periods', to='membership.college', verbose_name='collège')),
            ],
            options={
                'verbose_name': 'appartenance à un collège',
                'verbose_name_plural': 'appartenances à un collège',
                'ordering': ['start_on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='Confirmation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('asked_on', models.DateField(blank=True, null=True, verbose_name='demandée le')),
                ('reminded_on', models.DateField(blank=True, null=True, verbose_name='dernière relance')),
                ('answered_at', models.DateTimeField(blank=True, null=True, verbose_name='confirmée le')),
                ('is_exact', models.BooleanField(default=False, verbose_name='tout est exact')),
                ('remarks', models.TextField(blank=True, verbose_name='changements de personnes')),
                ('settled_at', models.DateTimeField(blank=True, null=True, verbose_name='changements de personnes traités le')),
                ('settlement', models.TextField(blank=True, verbose_name='suite donnée')),
                ('organisation', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='confirmations', to='organisations.organisation', verbose_name='organisation')),
                ('proposal', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='confirmations', to='membership.changeproposal', verbose_name='corrections')),
            ],
            options={
                'verbose_name': 'réponse à une confirmation',
                'verbose_name_plural': 'réponses à une confirmation',
                'ordering': ['campaign', 'organisation__search_text', 'id'],
                'permissions': [('settle_confirmation', 'Traiter réponse à une confirmation')],
                'default_permissions': ('view',),
            },
        ),
    ]

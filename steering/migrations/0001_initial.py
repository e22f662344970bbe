import cms.backoffice.fields
import cms.core.dated
import cms.core.detail_pages
import cms.site.pages.fields
import cms.site.pages.scheduled_publishing
import cms.storage.private_storage
import django.core.validators
import django.db.models.deletion
import observatory.texts
import steering.editorial_calendar.models
import wagtail.contrib.routable_page.models
from decimal import Decimal
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('governance', '0002_initial'),
        ('groups', '0002_initial'),
        ('issues', '0001_initial'),
        ('knowledge', '0003_initial'),
        ('membership', '0002_initial'),
        ('observatory', '0003_initial'),
        ('organisations', '0001_initial'),
        ('pages', '0001_initial'),
        ('people', '0002_initial'),
        ('wagtailcore', '0098_apitoken'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
        migrations.swappable_dependency(settings.WAGTAIL_PAGE_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='AcknowledgementRound',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('audience', models.CharField(choices=[('equipe', 'L’équipe du réseau'), ('representants', 'Les représentants des membres'), ('groupe', 'Un groupe de travail')], max_length=14, verbose_name='destinataires')),
                ('opened_on', models.DateField(default=cms.core.dated.today, editable=False, verbose_name='demandée le')),
                ('due_on', models.DateField(verbose_name='à lire avant le')),
                ('closed_on', models.DateField(editable=False, null=True, verbose_name='close le')),
                ('founding_text', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='membership.foundingtext', verbose_name='texte fondateur')),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='groups.workinggroup', verbose_name='groupe')),
                ('version', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='knowledge.guidelineversion', verbose_name='procédure ou protocole')),
            ],
            options={
                'verbose_name': 'prise de connaissance',
                'verbose_name_plural': 'prises de connaissance',
                'ordering': ['-pk'],
                'default_permissions': ('add', 'change', 'view'),
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='Acknowledgement',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('read_on', models.DateField(null=True, verbose_name='lu le')),
                ('account', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='compte')),
                ('noted_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='enregistré par')),
                ('person', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='people.person', verbose_name='personne')),
                ('round', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='acknowledgements', to='steering.acknowledgementround', verbose_name='demande')),
            ],
            options={
                'verbose_name': 'lecture',
                'ordering': [models.OrderBy(models.F('read_on'), nulls_first=True), 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Agreement',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('partenariat', 'Partenariat'), ('reseau', 'Réseau lié'), ('unite', 'Unité hébergée'), ('subvention', 'Subvention'), ('label', 'Label de l’INCa'), ('hebergement', 'Hébergement ou prestation'), ('donnees', 'Échange de données'), ('nomination', 'Nomination')], editable=False, max_length=12, verbose_name='nature')),
                ('title', models.CharField(max_length=160, verbose_name='intitulé')),
                ('other_parties', models.CharField(blank=True, max_length=250, verbose_name='autres signataires')),
                ('purpose', models.TextField(blank=True, max_length=3000, validators=[observatory.texts.validate_no_patient_data], verbose_name='objet')),
                ('procedure', models.TextField(blank=True, help_text='Contacts, horaires et modalités.', max_length=3000, validators=[observatory.texts.validate_no_patient_data], verbose_name='en pratique')),
                ('amount', models.DecimalField(blank=True, decimal_places=2, max_digits=11, null=True, validators=[django.core.validators.MinValueValidator(Decimal('0'))], verbose_name='montant, en euros')),
                ('decided_by', models.CharField(blank=True, help_text='«\xa0Le président, le 3 mars 2026\xa0».', max_length=200, verbose_name='autre décision')),
                ('signed_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='signature le')),
                ('start_on', models.DateField(validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='à partir du')),
                ('last_on', models.DateField(blank=True, help_text='Date incluse. Laissez vide pour une durée indéterminée.', null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='jusqu’au')),
                ('renews_tacitly', models.BooleanField(default=False, verbose_name='reconduction tacite, d’année en année')),
                ('notice_months', models.PositiveSmallIntegerField(default=4, help_text='Prévoyez le préavis et le temps de réunir l’instance. Un second e-mail est envoyé trente jours avant la fin.', validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(24)], verbose_name='rappel, en mois avant la fin')),
                ('public', models.BooleanField(default=False, help_text='L’intitulé, l’objet et le champ «\xa0En pratique\xa0» sont affichés sur la page «\xa0Projets\xa0» pendant la période de validité.', verbose_name='sur le site')),
                ('not_renewed', models.BooleanField(default=False, editable=False, verbose_name='sans renouvellement')),
                ('decision', models.ForeignKey(blank=True, help_text='Une résolution adoptée en séance.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='governance.resolution', verbose_name='décision')),
                ('organisation', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='avec')),
                ('owner', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='suivi par')),
                ('person', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.person', verbose_name='contact')),
                ('renews', models.OneToOneField(editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='renewal', to='steering.agreement', verbose_name='fait suite à')),
            ],
            options={
                'verbose_name': 'convention',
                'ordering': ['-start_on', '-pk'],
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='FundersPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, help_text='Affiché sous la liste des financements.', verbose_name='texte')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page des financeurs',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='Project',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('projet', 'Projet'), ('plan', 'Plan d’actions commun'), ('etude', 'Étude'), ('evaluation', 'Évaluation externe'), ('relecture', 'Relecture nationale'), ('suivi', 'Suivi partagé avec la ville')], editable=False, max_length=12, verbose_name='nature')),
                ('title', models.CharField(max_length=160, verbose_name='intitulé')),
                ('summary', models.TextField(max_length=3000, validators=[observatory.texts.validate_no_patient_data], verbose_name='objet')),
                ('method', models.TextField(blank=True, max_length=3000, validators=[observatory.texts.validate_no_patient_data], verbose_name='méthode')),
                ('evaluator', models.CharField(blank=True, max_length=200, verbose_name='évaluateur')),
                ('legal_frame', models.CharField(blank=True, help_text='Méthodologie de référence de la CNIL, avis d’un comité.', max_length=200, verbose_name='cadre')),
                ('results', models.TextField(blank=True, max_length=3000, validators=[observatory.texts.validate_no_patient_data], verbose_name='résultats')),
                ('public', models.BooleanField(default=False, help_text='Tout est publié, y compris les financeurs et les montants, sauf les personnes, les échéances et les documents non cochés.', verbose_name='sur le site')),
                ('body', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='governance.body', verbose_name='instance de validation')),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='groups.workinggroup', verbose_name='groupe de pilotage')),
                ('lead', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.person', verbose_name='responsable')),
            ],
            options={
                'verbose_name': 'projet',
                'verbose_name_plural': 'projets, plans et études',
                'ordering': ['-pk'],
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='Phase',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(choices=[('reflexion', 'Réflexion'), ('projet', 'Projet'), ('notification', 'Notification'), ('lancement', 'Lancement'), ('bilan', 'Bilan'), ('termine', 'Terminé'), ('abandonne', 'Abandonné')], max_length=12, verbose_name='phase')),
                ('on', models.DateField(help_text='Avec une date future, la phase est affichée comme prévue.', validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='à partir du')),
                ('project', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='phases', to='steering.project', verbose_name='projet')),
            ],
            options={
                'verbose_name': 'phase',
                'ordering': ['on', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Partner',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('contribution', models.CharField(blank=True, max_length=250, verbose_name='rôle et moyens')),
                ('organisation', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='organisation')),
                ('project', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='partners', to='steering.project', verbose_name='projet')),
            ],
            options={
                'verbose_name': 'partenaire',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Participant',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='depuis le')),
                ('last_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='jusqu’au')),
                ('person', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='people.person', verbose_name='médecin')),
                ('project', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='participants', to='steering.project', verbose_name='projet')),
            ],
            options={
                'verbose_name': 'médecin participant',
                'ordering': ['person__search_text', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Disclosure',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('on', models.DateField(default=cms.core.dated.today, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='transmises le')),
                ('recipient', models.CharField(max_length=200, verbose_name='destinataire')),
                ('data_description', models.TextField(help_text='Leur nature et leur période.', max_length=3000, validators=[observatory.texts.validate_no_patient_data], verbose_name='données concernées')),
                ('purpose', models.TextField(max_length=3000, validators=[observatory.texts.validate_no_patient_data], verbose_name='finalité')),
                ('level', models.CharField(choices=[('region', 'Des totaux, sans nom'), ('structures', 'Des chiffres par structure'), ('personnes', 'Des noms ou des coordonnées de professionnels')], default='region', max_length=10, verbose_name='niveau de détail')),
                ('basis', models.CharField(blank=True, help_text='Une obligation légale, l’accord des intéressés.', max_length=200, verbose_name='base légale')),
                ('agreement', models.ForeignKey(blank=True, limit_choices_to={'kind': 'donnees'}, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='steering.agreement', verbose_name='convention')),
                ('project', models.ForeignKey(blank=True, limit_choices_to={'kind': 'etude'}, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='steering.project', verbose_name='étude')),
            ],
            options={
                'verbose_name': 'transmission de données',
                'verbose_name_plural': 'transmissions de données',
                'ordering': ['-on', '-pk'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='Call',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(max_length=200, verbose_name='appel')),
                ('funder', models.CharField(max_length=160, verbose_name='financeur')),
                ('url', models.URLField(blank=True, max_length=500, verbose_name='adresse de l’appel')),
                ('closes_on', models.DateField(help_text='Un rappel est envoyé trois semaines, puis trois jours avant.', validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='date limite')),
                ('is_dropped', models.BooleanField(default=False, verbose_name='le réseau n’y répond pas')),
                ('submitted_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='dossier déposé le')),
                ('requested_amount', models.DecimalField(blank=True, decimal_places=2, max_digits=11, null=True, validators=[django.core.validators.MinValueValidator(Decimal('0'))], verbose_name='montant demandé, en euros')),
                ('decided_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='réponse reçue le')),
                ('granted_amount', models.DecimalField(blank=True, decimal_places=2, help_text='0 pour un refus.', max_digits=11, null=True, validators=[django.core.validators.MinValueValidator(Decimal('0'))], verbose_name='montant accordé, en euros')),
                ('agreement', models.ForeignKey(blank=True, limit_choices_to={'kind': 'subvention'}, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='steering.agreement', verbose_name='convention qui en résulte')),
                ('owner', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='suivi par')),
                ('project', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='calls', to='steering.project', verbose_name='projet présenté')),
            ],
            options={
                'verbose_name': 'appel à projets',
                'verbose_name_plural': 'appels à projets',
                'ordering': ['-closes_on', '-pk'],
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='Attachment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(max_length=160, verbose_name='titre')),
                ('file', models.FileField(help_text='N’indiquez aucune information sur un patient.', storage=cms.storage.private_storage.private_storage, upload_to='pilotage', verbose_name='fichier')),
                ('public', models.BooleanField(default=False, help_text='Le document est téléchargeable par tous tant que la fiche est publique.', verbose_name='sur le site')),
                ('added_on', models.DateField(default=cms.core.dated.today, editable=False, verbose_name='joint le')),
                ('agreement', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='attachments', to='steering.agreement', verbose_name='convention')),
                ('call', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='attachments', to='steering.call', verbose_name='appel à projets')),
                ('project', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='attachments', to='steering.project', verbose_name='projet')),
            ],
            options={
                'verbose_name': 'document',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.AddField(
            model_name='agreement',
            name='project',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='agreements', to='steering.project', verbose_name='projet'),
        ),
        migrations.CreateModel(
            name='ProjectsPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page des projets',
            },
            bases=(wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='PublicationSchedule',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('page', 'Page ou rubrique'), ('lettre', 'Newsletter'), ('chiffre', 'Indicateur à saisir')], editable=False, max_length=8, verbose_name='nature')),
                ('frequency', models.CharField(blank=True, choices=[('weekly', 'Chaque semaine'), ('fortnightly', 'Toutes les deux semaines'), ('monthly', 'Chaque mois'), ('quarterly', 'Chaque trimestre'), ('yearly', 'Chaque année')], max_length=12, verbose_name='fréquence')),
                ('start_on', models.DateField(default=cms.core.dated.today, editable=False, verbose_name='depuis le')),
                ('indicator', models.ForeignKey(blank=True, limit_choices_to=steering.editorial_calendar.models.typed_by_hand, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='observatory.indicator', verbose_name='indicateur')),
                ('newsletter', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='issues.newsletter', verbose_name='lettre')),
                ('owner', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='responsable')),
                ('page', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='page')),
            ],
            options={
                'verbose_name': 'publication récurrente',
                'verbose_name_plural': 'calendrier éditorial',
                'ordering': ['pk'],
            },
            bases=(cms.core.detail_pages.DetailPageMixin, models.Model),
        ),
        migrations.CreateModel(
            name='Step',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('due_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='pour le')),
                ('done_on', models.DateField(blank=True, null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='fait le')),
                ('title', models.CharField(max_length=250, validators=[observatory.texts.validate_no_patient_data], verbose_name='intitulé')),
                ('outcome', models.TextField(blank=True, max_length=3000, validators=[observatory.texts.validate_no_patient_data], verbose_name='résultat')),
                ('project', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='steps', to='steering.project', verbose_name='projet')),
                ('responsible', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='people.person', verbose_name='responsable')),
            ],
            options={
                'verbose_name': 'étape',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='WatchItem',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(max_length=250, verbose_name='titre')),
                ('source', models.CharField(help_text='«\xa0INCa\xa0», «\xa0Journal officiel\xa0».', max_length=160, verbose_name='source')),
                ('url', models.URLField(error_messages={'unique': 'Ce lien est déjà dans la veille.'}, max_length=500, unique=True, verbose_name='lien')),
                ('published_on', models.DateField(default=cms.core.dated.today, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='paru le')),
                ('summary', models.TextField(blank=True, max_length=300, verbose_name='résumé')),
                ('issue', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='numéro de la newsletter')),
                ('news', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='actualité')),
                ('theme', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='pages.theme', verbose_name='thème')),
            ],
            options={
                'verbose_name': 'note de veille',
                'verbose_name_plural': 'notes de veille',
                'ordering': ['-published_on', '-pk'],
            },
        ),
        migrations.AddConstraint(
            model_name='acknowledgementround',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('founding_text__isnull', False), ('version', None)), models.Q(('founding_text', None), ('version__isnull', False)), _connector='OR'), name='reading_round_of_one_text'),
        ),
        migrations.AddConstraint(
            model_name='participant',
            constraint=models.CheckConstraint(condition=models.Q(('last_on', None), ('last_on__gte', models.F('start_on')), _connector='OR'), name='participant_ends_after_it_starts', violation_error_message='La date de fin doit être postérieure à la date de début.'),
        ),
        migrations.AddConstraint(
            model_name='attachment',
            constraint=models.CheckConstraint(condition=models.Q(('agreement__isnull', False), ('project__isnull', False), ('call__isnull', False), _connector='OR'), name='attachment_belongs_to_a_record'),
        ),
        migrations.AddConstraint(
            model_name='agreement',
            constraint=models.CheckConstraint(condition=models.Q(('last_on', None), ('last_on__gte', models.F('start_on')), _connector='OR'), name='agreement_ends_after_it_starts', violation_error_message='La date de fin doit être postérieure à la date de début.'),
        ),
    ]

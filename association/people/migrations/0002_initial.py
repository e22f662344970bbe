import cms.core.dated
import cms.storage.private_storage
import django.db.models.deletion
import django.db.models.functions.text
import modelcluster.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('auth', '0012_alter_user_first_name_max_length'),
        ('organisations', '0001_initial'),
        ('people', '0001_initial'),
    ]

    operations = [
        migrations.CreateModel(
            name='Affiliation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('function', models.CharField(blank=True, max_length=120, verbose_name='fonction')),
                ('service', models.CharField(blank=True, max_length=120, verbose_name='service')),
                ('practice_mode', models.CharField(blank=True, choices=[('S', 'Salarié'), ('L', 'Libéral'), ('B', 'Bénévole')], max_length=1, verbose_name='mode d’exercice')),
                ('main', models.BooleanField(default=False, verbose_name='principale')),
                ('confirmed_on', models.DateField(blank=True, editable=False, null=True, verbose_name='confirmée le')),
                ('source', models.CharField(blank=True, editable=False, max_length=200, verbose_name='source')),
            ],
            options={
                'verbose_name': 'poste',
                'verbose_name_plural': 'postes',
                'ordering': ['-main', '-start_on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='Consent',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('purpose', models.CharField(choices=[('public_profile', 'Figurer dans l’annuaire public'), ('newsletters', 'Recevoir les newsletters'), ('surveys', 'Être sollicité pour des enquêtes'), ('image', 'Apparaître sur des photographies et des films')], max_length=20, verbose_name='finalité')),
                ('given', models.BooleanField(verbose_name='accordé')),
                ('at', models.DateTimeField(verbose_name='le')),
                ('source', models.CharField(choices=[('space', 'Mon espace'), ('paper', 'Document signé'), ('spoken', 'De vive voix'), ('import', 'Fichier importé')], max_length=10, verbose_name='recueilli par')),
            ],
            options={
                'verbose_name': 'consentement',
                'verbose_name_plural': 'consentements',
                'ordering': ['-at', '-id'],
                'default_permissions': ('add', 'view'),
            },
        ),
        migrations.CreateModel(
            name='ConsentText',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=60, unique=True, verbose_name='code')),
                ('purpose', models.CharField(choices=[('public_profile', 'Figurer dans l’annuaire public'), ('newsletters', 'Recevoir les newsletters'), ('surveys', 'Être sollicité pour des enquêtes'), ('image', 'Apparaître sur des photographies et des films')], max_length=20, verbose_name='finalité')),
                ('version', models.PositiveSmallIntegerField(default=1, verbose_name='version')),
                ('text', models.TextField(verbose_name='texte')),
                ('in_force_from', models.DateField(verbose_name='en vigueur à partir du')),
            ],
            options={
                'verbose_name': 'texte de consentement',
                'verbose_name_plural': 'textes de consentement',
                'ordering': ['purpose', '-version'],
            },
        ),
        migrations.CreateModel(
            name='DeclarationAccess',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('reason', models.CharField(max_length=200, verbose_name='motif')),
                ('accessed_at', models.DateTimeField(auto_now_add=True, verbose_name='le')),
            ],
            options={
                'verbose_name': 'consultation d’une déclaration',
                'verbose_name_plural': 'consultations de déclarations',
                'ordering': ['-accessed_at', '-id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='InterestDeclaration',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('nothing_to_declare', models.BooleanField(default=False, verbose_name='aucun lien d’intérêts')),
                ('declared_on', models.DateField(verbose_name='déclarée le')),
                ('valid_until', models.DateField(verbose_name='valable jusqu’au')),
                ('source', models.CharField(choices=[('space', 'Mon espace'), ('paper', 'Formulaire signé, saisi par le réseau'), ('programme', 'Lien reçu pour une formation'), ('link', 'Lien envoyé par le réseau')], max_length=10, verbose_name='recueillie par')),
                ('recorded_at', models.DateTimeField(auto_now_add=True, verbose_name='saisie le')),
                ('declarant_email_hash', models.CharField(blank=True, editable=False, max_length=64)),
            ],
            options={
                'verbose_name': 'déclaration d’intérêts',
                'verbose_name_plural': 'déclarations d’intérêts',
                'ordering': ['-declared_on', '-id'],
                'permissions': [('read_interestdeclaration', 'Consulter contenu déclaration d’intérêts')],
                'default_permissions': ('add', 'view'),
            },
        ),
        migrations.CreateModel(
            name='InterestLink',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('company', models.CharField(max_length=150, verbose_name='entreprise ou organisme')),
                ('nature', models.CharField(choices=[('employment', 'Emploi ou activité principale'), ('board', 'Participation à une instance décisionnelle'), ('consulting', 'Conseil ou expertise'), ('trial', 'Essai ou étude'), ('speaking', 'Conférence, formation, article'), ('hospitality', 'Invitation à un congrès ou une réunion'), ('patent', 'Brevet ou invention'), ('funding', 'Financement d’une structure que je dirige'), ('shares', 'Participation financière'), ('relative', 'Proche ayant un lien'), ('other', 'Autre lien')], max_length=12, verbose_name='nature du lien')),
                ('subject', models.CharField(blank=True, max_length=200, verbose_name='objet')),
                ('start_on', models.DateField(verbose_name='depuis le')),
                ('end_on', models.DateField(blank=True, help_text='Laissez vide si le lien est en cours.', null=True, verbose_name='jusqu’au')),
                ('amount_band', models.CharField(choices=[('none', 'Sans rémunération'), ('under_1000', 'Moins de 1 000 €'), ('under_5000', 'De 1 000 à moins de 5 000 €'), ('under_10000', 'De 5 000 à moins de 10 000 €'), ('over_10000', '10 000 € ou plus'), ('unknown', 'Montant inconnu')], max_length=12, verbose_name='montant annuel')),
            ],
            options={
                'verbose_name': 'lien d’intérêts',
                'verbose_name_plural': 'liens d’intérêts',
                'ordering': ['company', 'id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Invitation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('email', models.EmailField(max_length=254, verbose_name='adresse e-mail')),
                ('first_name', models.CharField(max_length=80, verbose_name='prénom')),
                ('last_name', models.CharField(max_length=80, verbose_name='nom')),
                ('roles', models.JSONField(default=list, verbose_name='rôles')),
                ('roles_end_on', models.DateField(blank=True, null=True, verbose_name='fin des rôles')),
                ('key_hash', models.CharField(editable=False, max_length=64, unique=True)),
                ('invited_at', models.DateTimeField(auto_now_add=True, verbose_name='invitée le')),
                ('expires_at', models.DateTimeField(verbose_name='valable jusqu’au')),
                ('accepted_at', models.DateTimeField(blank=True, null=True, verbose_name='acceptée le')),
                ('revoked_at', models.DateTimeField(blank=True, null=True, verbose_name='annulée le')),
            ],
            options={
                'verbose_name': 'invitation',
                'verbose_name_plural': 'invitations',
                'ordering': ['-invited_at', '-id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Person',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('custom_values', models.JSONField(blank=True, default=dict, verbose_name='champs personnalisés')),
                ('title', models.CharField(blank=True, choices=[('dr', 'Dr'), ('pr', 'Pr'), ('mme', 'Mme'), ('m', 'M.')], max_length=3, verbose_name='civilité')),
                ('last_name', models.CharField(max_length=80, verbose_name='nom')),
                ('first_name', models.CharField(blank=True, help_text='Laissez vide si la personne n’a pas de prénom.', max_length=80, verbose_name='prénom')),
                ('gender', models.CharField(blank=True, choices=[('f', 'Femme'), ('m', 'Homme')], help_text='Facultatif, utilisé uniquement pour les statistiques des groupes. Ne le déduisez pas du prénom.', max_length=1, verbose_name='genre')),
                ('rpps', models.CharField(blank=True, help_text='11 chiffres.', max_length=11, null=True, unique=True, verbose_name='n° RPPS')),
                ('palliative_care', models.BooleanField(default=False, help_text='Compétence sans code au RPPS.', verbose_name='soins palliatifs')),
                ('phone', models.CharField(blank=True, max_length=20, verbose_name='téléphone professionnel')),
                ('to_confirm', models.CharField(blank=True, choices=[('identity', 'Nom et titre'), ('work', 'Profession ou lieu d’exercice')], default='', editable=False, max_length=8, verbose_name='à confirmer par le réseau')),
                ('profile_confirmed_on', models.DateField(blank=True, editable=False, null=True, verbose_name='fiche confirmée le')),
                ('links_revoked_at', models.DateTimeField(editable=False, null=True, verbose_name='détachée d’un autre compte le')),
                ('departed_on', models.DateField(blank=True, editable=False, null=True, verbose_name='ne participe plus depuis le')),
                ('departure_reason', models.CharField(blank=True, choices=[('died', 'Décès'), ('left', 'Départ de la profession')], editable=False, max_length=4, verbose_name='parce que')),
                ('departure_undo_data', models.JSONField(editable=False, null=True)),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('notes', models.TextField(blank=True, help_text='Visibles par l’équipe uniquement. N’indiquez aucune donnée de santé.', verbose_name='notes internes')),
                ('search_text', models.CharField(db_index=True, default='', editable=False, max_length=250)),
                ('name_key', models.CharField(db_index=True, default='', editable=False, max_length=200)),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='créée le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
            ],
            options={
                'verbose_name': 'personne',
                'verbose_name_plural': 'personnes',
                'ordering': ['search_text', 'id'],
                'permissions': [('merge_person', 'Fusionner personnes')],
            },
        ),
        migrations.CreateModel(
            name='PersonEmail',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('address', models.EmailField(max_length=254, verbose_name='adresse e-mail')),
                ('preferred', models.BooleanField(default=False, verbose_name='adresse préférée')),
                ('verified_at', models.DateTimeField(blank=True, editable=False, null=True, verbose_name='vérifiée le')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
            ],
            options={
                'verbose_name': 'adresse e-mail',
                'verbose_name_plural': 'adresses e-mail',
                'ordering': ['-preferred', 'id'],
            },
        ),
        migrations.CreateModel(
            name='Profession',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('label', models.CharField(max_length=200, verbose_name='libellé')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.', verbose_name='actif')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
            ],
            options={
                'verbose_name': 'profession',
                'verbose_name_plural': 'professions',
                'ordering': ['order', 'label'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='PublicProfile',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('slug', models.SlugField(max_length=180, unique=True, verbose_name='adresse')),
                ('published', models.BooleanField(default=False, verbose_name='publiée')),
                ('show_title', models.BooleanField(default=False, verbose_name='ma civilité')),
                ('show_professions', models.BooleanField(default=False, verbose_name='ma profession')),
                ('show_specialties', models.BooleanField(default=False, verbose_name='mes spécialités')),
                ('show_affiliations', models.BooleanField(default=False, verbose_name='mes lieux d’exercice')),
                ('show_groups', models.BooleanField(default=False, verbose_name='mes groupes de travail')),
                ('show_phone', models.BooleanField(default=False, verbose_name='mon téléphone professionnel')),
                ('show_presentation', models.BooleanField(default=False, verbose_name='ma présentation')),
                ('presentation', models.TextField(blank=True, max_length=1000, verbose_name='présentation')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
            ],
            options={
                'verbose_name': 'fiche publique',
                'verbose_name_plural': 'fiches publiques',
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='RoleAssignment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('role', models.CharField(choices=[('communication_officer', 'Communication'), ('editor_in_chief', 'Rédaction en chef'), ('membership_administrator', 'Administration des adhésions'), ('governance_secretary', 'Secrétariat des instances'), ('training_manager', 'Gestion des formations'), ('newsletter_manager', 'Gestion des newsletters'), ('directory_manager', 'Gestion des annuaires'), ('observatory_manager', 'Gestion de l’observatoire'), ('accountant', 'Comptabilité'), ('network_administrator', 'Administration du réseau')], max_length=30, verbose_name='rôle')),
            ],
            options={
                'verbose_name': 'rôle attribué',
                'verbose_name_plural': 'rôles attribués',
                'ordering': ['role', '-start_on', 'id'],
                'permissions': [('manage_roleassignment', 'Gérer équipe')],
            },
        ),
        migrations.CreateModel(
            name='RppsEntry',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.CharField(max_length=11, unique=True, verbose_name='n° RPPS')),
                ('title', models.CharField(blank=True, max_length=20, verbose_name='civilité d’exercice')),
                ('last_name', models.CharField(max_length=80, verbose_name='nom d’exercice')),
                ('first_name', models.CharField(max_length=80, verbose_name='prénom d’exercice')),
                ('profession_code', models.CharField(max_length=10, verbose_name='profession')),
                ('specialty_codes', models.JSONField(default=list, verbose_name='savoir-faire')),
                ('workplaces', models.JSONField(default=list, verbose_name='lieux d’exercice')),
                ('file_date', models.DateField(verbose_name='date du fichier')),
                ('search_text', models.CharField(db_index=True, editable=False, max_length=250)),
            ],
            options={
                'verbose_name': 'fiche RPPS',
                'verbose_name_plural': 'fiches RPPS',
                'ordering': ['search_text', 'id'],
                'permissions': [('load_rppsentry', 'Charger fichier RPPS')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='RppsLoad',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('file', models.FileField(blank=True, storage=cms.storage.private_storage.private_storage, upload_to='rpps/', verbose_name='fichier')),
                ('file_name', models.CharField(max_length=200, verbose_name='nom du fichier')),
                ('file_date', models.DateField(verbose_name='date du fichier')),
                ('status', models.CharField(choices=[('waiting', 'En attente'), ('reading', 'Import en cours'), ('done', 'Importé'), ('failed', 'Refusé')], default='waiting', max_length=10, verbose_name='statut')),
                ('line_count', models.PositiveIntegerField(default=0, verbose_name='lignes lues')),
                ('professional_count', models.PositiveIntegerField(default=0, verbose_name='professionnels importés')),
                ('unreadable_count', models.PositiveIntegerField(default=0, verbose_name='lignes illisibles')),
                ('error', models.TextField(blank=True, verbose_name='erreur')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='demandé le')),
                ('finished_at', models.DateTimeField(null=True, verbose_name='terminé le')),
            ],
            options={
                'verbose_name': 'import du fichier RPPS',
                'verbose_name_plural': 'imports du fichier RPPS',
                'ordering': ['-created_at', '-id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Specialty',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('label', models.CharField(max_length=200, verbose_name='libellé')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.', verbose_name='actif')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('family', models.CharField(choices=[('oncology', 'Oncologie et radiothérapie'), ('medical', 'Spécialités médicales'), ('surgical', 'Spécialités chirurgicales'), ('imaging', 'Radiologie et médecine nucléaire'), ('pathology', 'Anatomie et cytologie pathologiques'), ('pharmacy', 'Pharmacie')], max_length=10, verbose_name='famille')),
            ],
            options={
                'verbose_name': 'spécialité',
                'verbose_name_plural': 'spécialités',
                'ordering': ['order', 'label'],
                'abstract': False,
            },
        ),
        migrations.AddField(
            model_name='user',
            name='is_name_unverified',
            field=models.BooleanField(default=False, editable=False, verbose_name='nom non vérifié'),
        ),
        migrations.AddField(
            model_name='user',
            name='was_staff',
            field=models.BooleanField(default=False, editable=False, verbose_name='a eu un rôle dans l’équipe'),
        ),
        migrations.AddConstraint(
            model_name='user',
            constraint=models.UniqueConstraint(django.db.models.functions.text.Lower('email'), name='user_email_unique_any_case'),
        ),
        migrations.AddField(
            model_name='affiliation',
            name='organisation',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='affiliations', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='consent',
            name='recorded_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='saisi par'),
        ),
        migrations.AddConstraint(
            model_name='consenttext',
            constraint=models.UniqueConstraint(fields=('purpose', 'version'), name='consent_text_version_once'),
        ),
        migrations.AddField(
            model_name='consent',
            name='text',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='consents', to='people.consenttext', verbose_name='texte'),
        ),
        migrations.AddField(
            model_name='declarationaccess',
            name='reader',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='consultée par'),
        ),
        migrations.AddField(
            model_name='interestdeclaration',
            name='recorded_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='saisie par'),
        ),
        migrations.AddField(
            model_name='declarationaccess',
            name='declaration',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='accesses', to='people.interestdeclaration', verbose_name='déclaration'),
        ),
        migrations.AddField(
            model_name='interestlink',
            name='declaration',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='links', to='people.interestdeclaration', verbose_name='déclaration'),
        ),
        migrations.AddField(
            model_name='invitation',
            name='accepted_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='compte ouvert'),
        ),
        migrations.AddField(
            model_name='invitation',
            name='invited_by',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='invitée par'),
        ),
        migrations.AddField(
            model_name='person',
            name='user',
            field=models.OneToOneField(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='person', to=settings.AUTH_USER_MODEL, verbose_name='compte'),
        ),
        migrations.AddField(
            model_name='interestdeclaration',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='declarations', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='consent',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='consents', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='affiliation',
            name='person',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='affiliations', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='personemail',
            name='person',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='emails', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='person',
            name='professions',
            field=models.ManyToManyField(blank=True, related_name='people', to='people.profession', verbose_name='professions'),
        ),
        migrations.AddField(
            model_name='publicprofile',
            name='person',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='public_profile', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='roleassignment',
            name='granted_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='attribué par'),
        ),
        migrations.AddField(
            model_name='roleassignment',
            name='user',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='role_assignments', to=settings.AUTH_USER_MODEL, verbose_name='compte'),
        ),
        migrations.AddField(
            model_name='rppsload',
            name='created_by',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='importé par'),
        ),
        migrations.AddField(
            model_name='specialty',
            name='profession',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='specialties', to='people.profession', verbose_name='profession'),
        ),
        migrations.AddField(
            model_name='person',
            name='specialties',
            field=models.ManyToManyField(blank=True, related_name='people', to='people.specialty', verbose_name='spécialités'),
        ),
        migrations.AddConstraint(
            model_name='interestlink',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gte', models.F('start_on')), _connector='OR'), name='interest_link_ends_after_it_starts', violation_error_message='La date de fin doit être postérieure à la date de début.'),
        ),
        migrations.AddConstraint(
            model_name='invitation',
            constraint=models.UniqueConstraint(condition=models.Q(('accepted_at__isnull', True), ('revoked_at__isnull', True)), fields=('email',), name='invitation_one_waiting_per_address', violation_error_message='Une invitation est déjà en attente pour cette adresse.'),
        ),
        migrations.AddIndex(
            model_name='interestdeclaration',
            index=models.Index(fields=['person', '-declared_on'], name='people_inte_person__0e8275_idx'),
        ),
        migrations.AddIndex(
            model_name='interestdeclaration',
            index=models.Index(fields=['valid_until'], name='people_inte_valid_u_60124b_idx'),
        ),
        migrations.AddConstraint(
            model_name='interestdeclaration',
            constraint=models.CheckConstraint(condition=models.Q(('valid_until__gt', models.F('declared_on'))), name='declaration_valid_after_declared'),
        ),
        migrations.AddIndex(
            model_name='consent',
            index=models.Index(fields=['person', 'purpose', '-at'], name='people_cons_person__83fde0_idx'),
        ),
        migrations.AddIndex(
            model_name='affiliation',
            index=models.Index(fields=['organisation', 'end_on'], name='people_affi_organis_d41139_idx'),
        ),
        migrations.AddConstraint(
            model_name='affiliation',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='affiliation_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='affiliation',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('person', 'organisation', 'function'), name='affiliation_open_once', violation_error_message='Ce poste est déjà en cours.'),
        ),
        migrations.AddConstraint(
            model_name='affiliation',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True), ('main', True)), fields=('person',), name='affiliation_one_main', violation_error_message='Une personne ne peut avoir qu’un poste principal.'),
        ),
        migrations.AddIndex(
            model_name='personemail',
            index=models.Index(django.db.models.functions.text.Lower('address'), name='person_email_address'),
        ),
        migrations.AddConstraint(
            model_name='personemail',
            constraint=models.UniqueConstraint(models.F('person'), django.db.models.functions.text.Lower('address'), name='person_email_once', violation_error_message='Cette adresse est déjà enregistrée pour cette personne.'),
        ),
        migrations.AddConstraint(
            model_name='personemail',
            constraint=models.UniqueConstraint(condition=models.Q(('preferred', True)), fields=('person',), name='person_email_one_preferred', violation_error_message='Une personne ne peut avoir qu’une adresse préférée.'),
        ),
        migrations.AddConstraint(
            model_name='roleassignment',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='role_assignment_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='roleassignment',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('user', 'role'), name='role_assignment_open_once', violation_error_message='Ce rôle est déjà attribué à cette personne.'),
        ),
    ]

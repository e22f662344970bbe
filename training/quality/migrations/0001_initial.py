import cms.backoffice.fields
import cms.core.dated
import cms.storage.private_storage
import django.core.validators
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('catalogue', '0003_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_initial'),
        ('registration', '0001_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='AddedProof',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('indicator', models.PositiveSmallIntegerField(validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(33)], verbose_name='indicateur')),
                ('title', models.CharField(help_text='Exemple\xa0: «\xa0Compte rendu de veille, mars ».', max_length=160, verbose_name='preuve')),
                ('note', models.TextField(blank=True, max_length=3000, verbose_name='description')),
                ('link', models.URLField(blank=True, verbose_name='lien vers une page')),
                ('file', models.FileField(blank=True, storage=cms.storage.private_storage.private_storage, upload_to='quality/proofs/', verbose_name='fichier')),
                ('added_on', models.DateField(default=cms.core.dated.today, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='ajoutée le')),
                ('review_on', models.DateField(blank=True, help_text='Un rappel s’affiche dans le tableau Qualiopi après cette date. Laissez vide si la preuve reste toujours valable.', null=True, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='à revoir le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
            ],
            options={
                'verbose_name': 'preuve ajoutée',
                'verbose_name_plural': 'preuves ajoutées',
                'ordering': ['indicator', '-added_on', '-id'],
                'default_permissions': ('add', 'change', 'delete', 'view'),
            },
        ),
        migrations.CreateModel(
            name='WelcomeDocument',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('rules', 'Règlement intérieur'), ('welcome', 'Livret d’accueil'), ('other', 'Autre document')], max_length=8, verbose_name='nature')),
                ('title', models.CharField(help_text='Visible par les participants.', max_length=120, verbose_name='titre')),
                ('file', models.FileField(storage=cms.storage.private_storage.private_storage, upload_to='quality/documents/', verbose_name='fichier')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour conserver le document sans le diffuser.', verbose_name='joint aux convocations')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'document d’accueil',
                'verbose_name_plural': 'documents d’accueil',
                'ordering': ['-kind', 'title'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='Complaint',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('complaint', 'Réclamation'), ('incident', 'Difficulté ou aléa'), ('violence', 'Violence, harcèlement ou discrimination')], default='complaint', max_length=10, verbose_name='nature')),
                ('source', models.CharField(choices=[('participant', 'Participant'), ('employer', 'Employeur'), ('trainer', 'Intervenant'), ('funder', 'Financeur'), ('team', 'Équipe du réseau')], default='participant', max_length=12, verbose_name='de la part de')),
                ('received_on', models.DateField(default=cms.core.dated.today, validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='reçue le')),
                ('subject', models.CharField(help_text='Exemple\xa0: «\xa0Salle trop petite ».', max_length=160, verbose_name='objet')),
                ('details', models.TextField(blank=True, help_text='N’indiquez aucune donnée de santé.', max_length=3000, verbose_name='description')),
                ('answer', models.TextField(blank=True, editable=False, max_length=3000, verbose_name='réponse donnée')),
                ('answered_on', models.DateField(editable=False, null=True, verbose_name='date de réponse')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
                ('answered_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='auteur de la réponse')),
                ('organisation', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='organisations.organisation', verbose_name='organisation')),
                ('person', models.ForeignKey(blank=True, help_text='Votre réponse lui sera envoyée.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='people.person', verbose_name='personne')),
                ('session', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='catalogue.coursesession', verbose_name='session')),
            ],
            options={
                'verbose_name': 'réclamation',
                'verbose_name_plural': 'réclamations',
                'ordering': ['-received_on', '-id'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='DpcSession',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.CharField(max_length=30, verbose_name='n° de session de DPC')),
                ('session', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='dpc', to='catalogue.coursesession', verbose_name='session')),
            ],
            options={
                'verbose_name': 'session de DPC',
                'verbose_name_plural': 'sessions de DPC',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Improvement',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('action', models.CharField(help_text='Exemple\xa0: «\xa0Réserver des salles de 30 places ».', max_length=200, verbose_name='action')),
                ('origin', models.CharField(choices=[('complaint', 'Réclamation ou aléa'), ('opinions', 'Avis recueillis'), ('risk', 'Analyse des risques'), ('audit', 'Audit'), ('watch', 'Veille')], max_length=10, verbose_name='origine')),
                ('due_on', models.DateField(validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='échéance')),
                ('done_on', models.DateField(editable=False, null=True, verbose_name='réalisée le')),
                ('effect', models.TextField(blank=True, editable=False, max_length=1000, verbose_name='résultat')),
                ('reminded_due_on', models.DateField(editable=False, null=True)),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
                ('complaint', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='improvements', to='quality.complaint', verbose_name='réclamation')),
                ('course', models.ForeignKey(blank=True, help_text='Vide : toutes.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='catalogue.course', verbose_name='formation')),
                ('responsible', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='responsable')),
            ],
            options={
                'verbose_name': 'action d’amélioration',
                'verbose_name_plural': 'actions d’amélioration',
                'ordering': ['due_on', 'id'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='NeedsAnswer',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('request', models.CharField(blank=True, max_length=300, verbose_name='demande')),
                ('answer', models.TextField(blank=True, max_length=1000, verbose_name='réponse')),
                ('answered_at', models.DateTimeField(auto_now_add=True, verbose_name='date de réponse')),
                ('answered_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='auteur de la réponse')),
                ('registration', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='needs_answers', to='registration.registration', verbose_name='inscription')),
            ],
            options={
                'verbose_name': 'réponse à une demande d’aménagement',
                'verbose_name_plural': 'réponses aux demandes d’aménagement',
                'ordering': ['answered_at', 'id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='PartnerOpinion',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('source', models.CharField(choices=[('trainer', 'Intervenant'), ('employer', 'Employeur')], max_length=8, verbose_name='de la part de')),
                ('asked_at', models.DateTimeField(auto_now_add=True, verbose_name='demandé le')),
                ('answered_on', models.DateField(null=True, verbose_name='donné le')),
                ('mark', models.PositiveSmallIntegerField(null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='note sur 5')),
                ('comment', models.TextField(blank=True, max_length=2000, verbose_name='suggestions')),
                ('organisation', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='organisations.organisation', verbose_name='employeur')),
                ('person', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='people.person', verbose_name='intervenant')),
                ('session', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='partner_opinions', to='catalogue.coursesession', verbose_name='session')),
            ],
            options={
                'verbose_name': 'avis d’intervenant ou d’employeur',
                'verbose_name_plural': 'avis d’intervenants et d’employeurs',
                'ordering': ['-asked_at', '-id'],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='TraineeStatus',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('status', models.CharField(choices=[('employee', 'a. Salariés d’employeurs privés, hors apprentis'), ('apprentice', 'b. Apprentis'), ('seeker', 'c. Personnes en recherche d’emploi'), ('individual', 'd. Particuliers à leurs propres frais'), ('other', 'e. Autres stagiaires (agents publics, libéraux, bénévoles)')], max_length=12, verbose_name='statut')),
                ('registration', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='trainee_status', to='registration.registration', verbose_name='inscription')),
            ],
            options={
                'verbose_name': 'statut d’un stagiaire',
                'verbose_name_plural': 'statuts des stagiaires',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='TrainerDocument',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('cv', 'CV'), ('diploma', 'Diplôme ou titre'), ('training', 'Formation suivie'), ('other', 'Autre justificatif')], max_length=8, verbose_name='nature')),
                ('title', models.CharField(help_text='Exemple\xa0: «\xa0DU de soins palliatifs ».', max_length=160, verbose_name='intitulé')),
                ('dated_on', models.DateField(help_text='Date du diplôme ou de la dernière mise à jour du CV.', validators=[cms.backoffice.fields.validate_plausible_date], verbose_name='date')),
                ('file', models.FileField(storage=cms.storage.private_storage.private_storage, upload_to='quality/trainers/', verbose_name='fichier')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
                ('trainer', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='documents', to='catalogue.trainer', verbose_name='intervenant')),
            ],
            options={
                'verbose_name': 'justificatif d’un intervenant',
                'verbose_name_plural': 'justificatifs des intervenants',
                'ordering': ['trainer', 'kind', '-dated_on', 'pk'],
                'default_permissions': ('add', 'change', 'delete', 'view'),
            },
        ),
        migrations.AddConstraint(
            model_name='complaint',
            constraint=models.CheckConstraint(condition=models.Q(('answered_on', None), models.Q(('answer', ''), _negated=True), _connector='OR'), name='complaint_answered_with_words'),
        ),
        migrations.AddConstraint(
            model_name='improvement',
            constraint=models.CheckConstraint(condition=models.Q(('done_on', None), models.Q(('effect', ''), _negated=True), _connector='OR'), name='improvement_done_says_what_changed'),
        ),
    ]

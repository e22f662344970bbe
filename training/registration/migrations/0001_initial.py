import cms.core.dated
import cms.storage.private_storage
import django.core.validators
import django.db.models.deletion
import modelcluster.fields
import training.registration.models.terms
import uuid
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('catalogue', '0002_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='Question',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sort_order', models.IntegerField(blank=True, editable=False, null=True)),
                ('label', models.CharField(max_length=160, verbose_name='question')),
                ('kind', models.CharField(choices=[('text', 'Réponse libre'), ('yes_no', 'Oui ou non'), ('one', 'Un choix'), ('many', 'Plusieurs choix')], default='text', max_length=6, verbose_name='réponse')),
                ('required', models.BooleanField(default=True, verbose_name='obligatoire')),
            ],
            options={
                'verbose_name': 'question',
                'verbose_name_plural': 'questions',
                'ordering': ['sort_order'],
                'abstract': False,
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='FeedbackAnswer',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('stage', models.CharField(choices=[('pre', 'Avant'), ('hot', 'À la fin'), ('cold', 'Trois mois après')], max_length=4, verbose_name='moment')),
                ('answered_on', models.DateField(default=cms.core.dated.today, verbose_name='le')),
                ('useful', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='utile pour ma pratique')),
                ('reached', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='objectifs atteints')),
                ('organised', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='organisation et accueil')),
                ('applied', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='mis en pratique depuis')),
                ('objective_ratings', models.JSONField(blank=True, default=dict, verbose_name='objectifs maîtrisés')),
                ('influence', models.BooleanField(default=False, verbose_name='influence commerciale ressentie')),
                ('influence_note', models.CharField(blank=True, max_length=500, verbose_name='laquelle')),
                ('comment', models.CharField(blank=True, max_length=1000, verbose_name='commentaire')),
                ('session', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='feedback_answers', to='catalogue.coursesession')),
            ],
            options={
                'verbose_name': 'avis',
                'verbose_name_plural': 'avis',
                'ordering': ['answered_on', 'id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Option',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sort_order', models.IntegerField(blank=True, editable=False, null=True)),
                ('label', models.CharField(max_length=160, verbose_name='intitulé')),
                ('capacity', models.PositiveSmallIntegerField(blank=True, help_text='Vide\xa0: sans limite.', null=True, verbose_name='places')),
                ('price', models.DecimalField(decimal_places=2, default=0, max_digits=9, validators=[django.core.validators.MinValueValidator(0)], verbose_name='supplément en euros')),
                ('question', modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='options', to='registration.question')),
            ],
            options={
                'verbose_name': 'choix',
                'verbose_name_plural': 'choix',
                'ordering': ['sort_order'],
                'abstract': False,
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Registration',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('workplace', models.CharField(blank=True, editable=False, max_length=200, verbose_name='lieu d’exercice')),
                ('state', models.CharField(choices=[('pending', 'À valider'), ('confirmed', 'Confirmée'), ('waiting', 'En liste d’attente'), ('offered', 'Place proposée'), ('cancelled', 'Annulée'), ('refused', 'Refusée'), ('attended', 'Présent'), ('absent', 'Absent')], editable=False, max_length=10, verbose_name='statut')),
                ('seat', models.PositiveSmallIntegerField(editable=False, null=True, verbose_name='place')),
                ('priority', models.PositiveSmallIntegerField(default=0, editable=False, verbose_name='priorité')),
                ('asked_at', models.DateTimeField(editable=False, verbose_name='demandée le')),
                ('queued_at', models.DateTimeField(editable=False, verbose_name='en attente depuis le')),
                ('offered_until', models.DateTimeField(editable=False, null=True, verbose_name='à accepter avant le')),
                ('offered_to_all_at', models.DateTimeField(editable=False, null=True, verbose_name='place libre depuis le')),
                ('missed_offer_count', models.PositiveSmallIntegerField(default=0, editable=False, verbose_name='offres sans réponse')),
                ('cancellation_reason', models.CharField(blank=True, choices=[('work', 'Empêchement professionnel'), ('personal', 'Empêchement personnel'), ('other_date', 'Une autre date convient mieux'), ('mistake', 'Inscription par erreur'), ('declined', 'Place proposée refusée'), ('unanswered', 'Places proposées, sans réponse'), ('session', 'Session annulée'), ('staff', 'Annulée par le réseau'), ('replaced', 'Place transférée à un collègue')], editable=False, max_length=10, verbose_name='raison')),
                ('answers', models.JSONField(blank=True, default=list, editable=False, verbose_name='réponses')),
                ('needs', models.CharField(blank=True, editable=False, max_length=300, verbose_name='aménagement demandé')),
                ('diet', models.CharField(blank=True, editable=False, max_length=120, verbose_name='régime alimentaire')),
                ('shares_name', models.BooleanField(default=False, editable=False, verbose_name='nom visible par les autres inscrits')),
                ('change_count', models.PositiveSmallIntegerField(default=0, editable=False)),
                ('changed_at', models.DateTimeField(auto_now=True, verbose_name='mise à jour le')),
                ('needs_notification', models.BooleanField(default=False, editable=False)),
                ('notified_snapshot', models.JSONField(blank=True, default=dict, editable=False)),
                ('can_cancel_freely', models.BooleanField(default=False, editable=False, verbose_name='annulation libre')),
                ('reminded_at', models.DateTimeField(editable=False, null=True)),
                ('convened_at', models.DateTimeField(editable=False, null=True, verbose_name='convocation du')),
                ('is_convened_orally', models.BooleanField(default=False, editable=False, verbose_name='convocation de vive voix')),
                ('asked_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='inscrit par')),
                ('options', models.ManyToManyField(blank=True, editable=False, related_name='registrations', to='registration.option', verbose_name='choix')),
                ('organisation', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='registrations', to='organisations.organisation', verbose_name='organisation')),
                ('person', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='registrations', to='people.person', verbose_name='personne')),
                ('profession', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.profession', verbose_name='profession')),
                ('replaces', models.OneToOneField(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='replaced_by', to='registration.registration', verbose_name='à la place de')),
                ('session', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='registrations', to='catalogue.coursesession', verbose_name='session')),
            ],
            options={
                'verbose_name': 'inscription',
                'verbose_name_plural': 'inscriptions',
                'ordering': ['-asked_at', '-id'],
            },
        ),
        migrations.CreateModel(
            name='FeedbackInvitation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('stage', models.CharField(choices=[('pre', 'Avant'), ('hot', 'À la fin'), ('cold', 'Trois mois après')], max_length=4)),
                ('asked_at', models.DateTimeField(auto_now_add=True)),
                ('answered', models.BooleanField(default=False)),
                ('registration', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='feedback_invitations', to='registration.registration')),
            ],
            options={
                'verbose_name': 'questionnaire envoyé',
                'verbose_name_plural': 'questionnaires envoyés',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Certificate',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('code', models.CharField(max_length=12, unique=True, verbose_name='code')),
                ('content', models.JSONField(verbose_name='contenu')),
                ('checksum', models.CharField(max_length=64, verbose_name='empreinte SHA-256')),
                ('issued_at', models.DateTimeField(auto_now_add=True, verbose_name='délivré le')),
                ('revoked_at', models.DateTimeField(null=True, verbose_name='retiré le')),
                ('revocation_reason', models.CharField(blank=True, max_length=200, verbose_name='motif du retrait')),
                ('registration', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='certificates', to='registration.registration', verbose_name='inscription')),
            ],
            options={
                'verbose_name': 'certificat',
                'verbose_name_plural': 'certificats',
                'ordering': ['-issued_at', '-pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='AttendanceMark',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('present', models.BooleanField(verbose_name='présent')),
                ('method', models.CharField(choices=[('badge', 'QR code scanné par le formateur'), ('list', 'Liste du formateur'), ('paper', 'Feuille signée'), ('connection', 'Relevé de connexion')], max_length=10, verbose_name='preuve')),
                ('minutes', models.PositiveSmallIntegerField(blank=True, null=True, verbose_name='minutes de connexion')),
                ('reason', models.CharField(blank=True, max_length=200, verbose_name='motif de la correction')),
                ('marked_at', models.DateTimeField(auto_now_add=True, verbose_name='enregistré le')),
                ('marked_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='enregistré par')),
                ('slot', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='marks', to='catalogue.sessionslot', verbose_name='créneau')),
                ('registration', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='marks', to='registration.registration', verbose_name='inscription')),
            ],
            options={
                'verbose_name': 'présence',
                'verbose_name_plural': 'présences',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='SessionDocument',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('attendance', 'Feuille de présence signée'), ('agreement', 'Conventions signées de tous les payeurs'), ('convened', 'Convocations envoyées hors du site'), ('invoices', 'Factures de toutes les places, établies hors du site'), ('levels', 'Évaluations des acquis, sur papier'), ('opinions', 'Questionnaires d’avis, sur papier'), ('other', 'Autre document')], max_length=10, verbose_name='nature')),
                ('file', models.FileField(storage=cms.storage.private_storage.private_storage, upload_to='registration/documents/', verbose_name='fichier')),
                ('added_at', models.DateTimeField(auto_now_add=True, verbose_name='ajouté le')),
                ('added_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='ajouté par')),
                ('session', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='signed_documents', to='catalogue.coursesession', verbose_name='session')),
            ],
            options={
                'verbose_name': 'document signé d’une session',
                'verbose_name_plural': 'documents signés des sessions',
                'ordering': ['kind', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='SignUpRequest',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('email', models.EmailField(db_index=True, max_length=254, verbose_name='adresse e-mail')),
                ('form_data', models.JSONField(default=dict, verbose_name='réponses')),
                ('ip_key', models.CharField(blank=True, db_index=True, max_length=64)),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='demandée le')),
                ('held_until', models.DateTimeField(null=True, verbose_name='place retenue jusqu’à')),
                ('registration', models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='registration.registration', verbose_name='inscription')),
                ('session', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='sign_up_requests', to='catalogue.coursesession', verbose_name='session')),
            ],
            options={
                'verbose_name': 'inscription sans compte',
                'verbose_name_plural': 'inscriptions sans compte',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='SignUpTerms',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('is_moderated', models.BooleanField(default=False, help_text='La place n’est attribuée qu’après votre validation.', verbose_name='validation manuelle des inscriptions')),
                ('priority', models.CharField(choices=[('arrival', 'Par ordre d’arrivée'), ('members', 'Les professionnels des membres d’abord'), ('territory', 'Les professionnels du département d’abord')], default='arrival', help_text='Cette règle est indiquée aux personnes en liste d’attente.', max_length=10, verbose_name='liste d’attente')),
                ('offer_hours', models.PositiveSmallIntegerField(default=48, help_text='Les week-ends et les jours fériés ne comptent pas.', validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(240)], verbose_name='délai de réponse à une place proposée (heures)')),
                ('offer_to_all_days', models.PositiveSmallIntegerField(default=2, help_text='Une place libérée est alors attribuée à la première personne en attente qui l’accepte.', validators=[django.core.validators.MaxValueValidator(60)], verbose_name='places proposées à tous à la fois (jours avant)')),
                ('cancellation_notice_days', models.PositiveSmallIntegerField(default=3, help_text='Pour les places payantes. Une place gratuite s’annule jusqu’au début de la session.', validators=[django.core.validators.MaxValueValidator(60)], verbose_name='annulation en ligne (jours avant)')),
                ('reminders', models.CharField(blank=True, default='7, 1', help_text='Séparés par des virgules. Laissez vide pour n’envoyer aucun rappel.', max_length=30, validators=[training.registration.models.terms.validate_reminder_days], verbose_name='rappels (jours avant)')),
                ('asks_diet', models.BooleanField(default=False, verbose_name='demander le régime alimentaire')),
                ('course', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='sign_up_terms', to='catalogue.course', verbose_name='formation')),
            ],
            options={
                'verbose_name': 'conditions d’inscription',
                'verbose_name_plural': 'conditions d’inscription',
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.AddField(
            model_name='question',
            name='terms',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='questions', to='registration.signupterms'),
        ),
        migrations.CreateModel(
            name='SlotSignature',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('signatory', models.CharField(max_length=150, verbose_name='signé par')),
                ('copied_by', models.CharField(blank=True, max_length=150, verbose_name='saisi par')),
                ('present', models.PositiveSmallIntegerField(verbose_name='présents')),
                ('checksum', models.CharField(max_length=64)),
                ('signed_at', models.DateTimeField(auto_now_add=True, verbose_name='signé le')),
                ('slot', models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='signature', to='catalogue.sessionslot', verbose_name='créneau')),
            ],
            options={
                'verbose_name': 'signature d’un créneau',
                'verbose_name_plural': 'signatures de créneaux',
                'default_permissions': (),
            },
        ),
        migrations.AddConstraint(
            model_name='option',
            constraint=models.CheckConstraint(condition=models.Q(('price__gte', 0)), name='option_not_negative'),
        ),
        migrations.AddIndex(
            model_name='registration',
            index=models.Index(fields=['session', 'state'], name='registratio_session_f9dad3_idx'),
        ),
        migrations.AddIndex(
            model_name='registration',
            index=models.Index(condition=models.Q(('state', 'offered')), fields=['offered_until'], name='registration_offers'),
        ),
        migrations.AddIndex(
            model_name='registration',
            index=models.Index(condition=models.Q(('needs_notification', True)), fields=['needs_notification'], name='registration_to_notify'),
        ),
        migrations.AddConstraint(
            model_name='registration',
            constraint=models.UniqueConstraint(fields=('session', 'seat'), name='registration_one_per_seat'),
        ),
        migrations.AddConstraint(
            model_name='registration',
            constraint=models.UniqueConstraint(condition=models.Q(('state__in', ['cancelled', 'refused']), _negated=True), fields=('session', 'person'), name='registration_once_per_person'),
        ),
        migrations.AddConstraint(
            model_name='registration',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('seat__gte', 1), ('state__in', ['absent', 'attended', 'confirmed', 'offered'])), models.Q(models.Q(('state__in', ['absent', 'attended', 'confirmed', 'offered']), _negated=True), ('seat', None)), _connector='OR'), name='registration_held_has_a_seat'),
        ),
        migrations.AddConstraint(
            model_name='registration',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('offered_until__isnull', False), ('state', 'offered')), models.Q(models.Q(('state', 'offered'), _negated=True), ('offered_until', None)), _connector='OR'), name='registration_offer_ends'),
        ),
        migrations.AddConstraint(
            model_name='registration',
            constraint=models.CheckConstraint(condition=models.Q(('offered_to_all_at', None), ('state', 'waiting'), _connector='OR'), name='registration_called_waits'),
        ),
        migrations.AddConstraint(
            model_name='feedbackinvitation',
            constraint=models.UniqueConstraint(fields=('registration', 'stage'), name='opinion_asked_once_a_moment'),
        ),
        migrations.AddConstraint(
            model_name='certificate',
            constraint=models.UniqueConstraint(condition=models.Q(('revoked_at', None)), fields=('registration',), name='certificate_one_in_force'),
        ),
        migrations.AddConstraint(
            model_name='attendancemark',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('method', 'connection'), _negated=True), ('minutes__isnull', False), _connector='OR'), name='mark_of_connection_has_minutes'),
        ),
        migrations.AddIndex(
            model_name='signuprequest',
            index=models.Index(condition=models.Q(('held_until__isnull', False)), fields=['session', 'held_until'], name='sign_up_holds'),
        ),
    ]

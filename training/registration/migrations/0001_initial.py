import cms.core.dated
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
        ('catalogue', '0001_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_people'),
    ]

    operations = [
        migrations.CreateModel(
            name='Opinion',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('moment', models.CharField(choices=[('hot', 'À la fin'), ('cold', 'Trois mois après')], max_length=4, verbose_name='moment')),
                ('answered_on', models.DateField(default=cms.core.dated.today, verbose_name='le')),
                ('useful', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='utile pour ma pratique')),
                ('reached', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='objectifs atteints')),
                ('organised', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='organisation et accueil')),
                ('applied', models.PositiveSmallIntegerField(blank=True, null=True, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(5)], verbose_name='mis en pratique depuis')),
                ('influence', models.BooleanField(default=False, verbose_name='influence commerciale ressentie')),
                ('influence_note', models.CharField(blank=True, max_length=500, verbose_name='laquelle')),
                ('comment', models.CharField(blank=True, max_length=1000, verbose_name='commentaire')),
                ('session', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='opinions', to='catalogue.coursesession')),
            ],
            options={
                'verbose_name': 'avis',
                'verbose_name_plural': 'avis',
                'ordering': ['answered_on', 'id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Registration',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('state', models.CharField(choices=[('pending', 'À valider'), ('confirmed', 'Confirmée'), ('waiting', 'En liste d’attente'), ('offered', 'Place proposée'), ('cancelled', 'Annulée'), ('refused', 'Refusée'), ('attended', 'Présent'), ('absent', 'Absent')], editable=False, max_length=10, verbose_name='état')),
                ('seat', models.PositiveSmallIntegerField(editable=False, null=True, verbose_name='place')),
                ('priority', models.PositiveSmallIntegerField(default=0, editable=False, verbose_name='priorité')),
                ('asked_at', models.DateTimeField(editable=False, verbose_name='demandée le')),
                ('queued_at', models.DateTimeField(editable=False, verbose_name='en attente depuis le')),
                ('offered_until', models.DateTimeField(editable=False, null=True, verbose_name='à accepter avant le')),
                ('missed', models.PositiveSmallIntegerField(default=0, editable=False, verbose_name='offres sans réponse')),
                ('left_because', models.CharField(blank=True, choices=[('work', 'Empêchement professionnel'), ('personal', 'Empêchement personnel'), ('other_date', 'Une autre date convient mieux'), ('mistake', 'Inscription par erreur'), ('declined', 'Place proposée, non retenue'), ('unanswered', 'Places proposées, sans réponse'), ('session', 'Session annulée'), ('staff', 'Annulée par le réseau')], editable=False, max_length=10, verbose_name='raison')),
                ('answers', models.JSONField(blank=True, default=list, editable=False, verbose_name='réponses')),
                ('needs', models.CharField(blank=True, editable=False, max_length=300, verbose_name='aménagement demandé')),
                ('diet', models.CharField(blank=True, editable=False, max_length=120, verbose_name='régime alimentaire')),
                ('shares_name', models.BooleanField(default=False, editable=False, verbose_name='nom montré aux autres inscrits')),
                ('moves', models.PositiveSmallIntegerField(default=0, editable=False)),
                ('moved_at', models.DateTimeField(auto_now=True, verbose_name='mise à jour le')),
                ('untold', models.BooleanField(default=False, editable=False)),
                ('told_of', models.CharField(blank=True, editable=False, max_length=300)),
                ('reminded_at', models.DateTimeField(editable=False, null=True)),
                ('asked_by', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='inscrit par')),
                ('organisation', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='registrations', to='organisations.organisation', verbose_name='organisation')),
                ('person', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='registrations', to='people.person', verbose_name='personne')),
                ('profession', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.profession', verbose_name='profession')),
                ('session', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='registrations', to='catalogue.coursesession', verbose_name='session')),
            ],
            options={
                'verbose_name': 'inscription',
                'verbose_name_plural': 'inscriptions',
                'ordering': ['-asked_at', '-id'],
                'indexes': [models.Index(fields=['session', 'state'], name='registratio_session_f9dad3_idx'), models.Index(condition=models.Q(('state', 'offered')), fields=['offered_until'], name='registration_offers'), models.Index(condition=models.Q(('untold', True)), fields=['untold'], name='registration_untold')],
                'constraints': [models.UniqueConstraint(fields=('session', 'seat'), name='registration_one_per_seat'), models.UniqueConstraint(condition=models.Q(('state__in', ['cancelled', 'refused']), _negated=True), fields=('session', 'person'), name='registration_once_per_person'), models.CheckConstraint(condition=models.Q(models.Q(('seat__gte', 1), ('state__in', ['absent', 'attended', 'confirmed', 'offered'])), models.Q(models.Q(('state__in', ['absent', 'attended', 'confirmed', 'offered']), _negated=True), ('seat', None)), _connector='OR'), name='registration_held_has_a_seat'), models.CheckConstraint(condition=models.Q(models.Q(('offered_until__isnull', False), ('state', 'offered')), models.Q(models.Q(('state', 'offered'), _negated=True), ('offered_until', None)), _connector='OR'), name='registration_offer_ends')],
            },
        ),
        migrations.CreateModel(
            name='OpinionAsked',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('moment', models.CharField(choices=[('hot', 'À la fin'), ('cold', 'Trois mois après')], max_length=4)),
                ('asked_at', models.DateTimeField(auto_now_add=True)),
                ('answered', models.BooleanField(default=False)),
                ('registration', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='opinions_asked', to='registration.registration')),
            ],
            options={
                'verbose_name': 'questionnaire envoyé',
                'verbose_name_plural': 'questionnaires envoyés',
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('registration', 'moment'), name='opinion_asked_once_a_moment')],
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
                ('revoked_because', models.CharField(blank=True, max_length=200, verbose_name='raison du retrait')),
                ('registration', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='certificates', to='registration.registration', verbose_name='inscription')),
            ],
            options={
                'verbose_name': 'certificat',
                'verbose_name_plural': 'certificats',
                'ordering': ['-issued_at', '-pk'],
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(condition=models.Q(('revoked_at', None)), fields=('registration',), name='certificate_one_in_force')],
            },
        ),
        migrations.CreateModel(
            name='AttendanceMark',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('present', models.BooleanField(verbose_name='présent')),
                ('how', models.CharField(choices=[('badge', 'Code de la personne lu par le formateur'), ('list', 'Liste du formateur'), ('paper', 'Feuille signée'), ('connection', 'Relevé de connexion')], max_length=10, verbose_name='preuve')),
                ('minutes', models.PositiveSmallIntegerField(blank=True, null=True, verbose_name='minutes de connexion')),
                ('because', models.CharField(blank=True, max_length=200, verbose_name='raison de la correction')),
                ('marked_at', models.DateTimeField(auto_now_add=True, verbose_name='noté le')),
                ('marked_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='noté par')),
                ('slot', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='marks', to='catalogue.sessionslot', verbose_name='demi-journée')),
                ('registration', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='marks', to='registration.registration', verbose_name='inscription')),
            ],
            options={
                'verbose_name': 'présence',
                'verbose_name_plural': 'présences',
                'ordering': ['pk'],
                'default_permissions': (),
                'constraints': [models.CheckConstraint(condition=models.Q(models.Q(('how', 'connection'), _negated=True), ('minutes__isnull', False), _connector='OR'), name='mark_of_connection_has_minutes')],
            },
        ),
        migrations.CreateModel(
            name='SignUpTerms',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('moderated', models.BooleanField(default=False, help_text='La place est donnée quand vous validez, pas avant.', verbose_name='chaque inscription est validée')),
                ('priority', models.CharField(choices=[('arrival', 'Par ordre d’arrivée'), ('members', 'Les professionnels des membres d’abord'), ('territory', 'Les professionnels du département d’abord')], default='arrival', help_text='La règle est dite à qui attend.', max_length=10, verbose_name='liste d’attente')),
                ('offer_hours', models.PositiveSmallIntegerField(default=48, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(240)], verbose_name='réponse à une place proposée (heures)')),
                ('calls_until', models.PositiveSmallIntegerField(default=2, help_text='Ensuite, vous placez vous-même qui peut encore venir.', validators=[django.core.validators.MaxValueValidator(60)], verbose_name='dernier appel de la liste d’attente (jours avant)')),
                ('cancels_until', models.PositiveSmallIntegerField(default=3, validators=[django.core.validators.MaxValueValidator(60)], verbose_name='annulation en ligne (jours avant)')),
                ('reminders', models.CharField(blank=True, default='7, 1', help_text='Séparés par des virgules. Vide : aucun.', max_length=30, validators=[training.registration.models.terms.validate_reminder_days], verbose_name='rappels (jours avant)')),
                ('asks_diet', models.BooleanField(default=False, verbose_name='demander le régime alimentaire')),
                ('course', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='sign_up_terms', to='catalogue.course', verbose_name='formation')),
            ],
            options={
                'verbose_name': 'conditions d’inscription',
                'verbose_name_plural': 'conditions d’inscription',
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='Question',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sort_order', models.IntegerField(blank=True, editable=False, null=True)),
                ('label', models.CharField(max_length=160, verbose_name='question')),
                ('kind', models.CharField(choices=[('text', 'Réponse libre'), ('yes_no', 'Oui ou non'), ('one', 'Un choix'), ('many', 'Plusieurs choix')], default='text', max_length=6, verbose_name='réponse')),
                ('choices', models.TextField(blank=True, help_text='Un par ligne.', max_length=600, verbose_name='choix')),
                ('required', models.BooleanField(default=True, verbose_name='obligatoire')),
                ('terms', modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='questions', to='registration.signupterms')),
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
            name='SlotSignature',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('signatory', models.CharField(max_length=150, verbose_name='signé par')),
                ('present', models.PositiveSmallIntegerField(verbose_name='présents')),
                ('checksum', models.CharField(max_length=64)),
                ('signed_at', models.DateTimeField(auto_now_add=True, verbose_name='signé le')),
                ('slot', models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='signature', to='catalogue.sessionslot', verbose_name='demi-journée')),
            ],
            options={
                'verbose_name': 'signature d’une demi-journée',
                'verbose_name_plural': 'signatures de demi-journées',
                'default_permissions': (),
            },
        ),
    ]

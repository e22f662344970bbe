import django.core.validators
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('people', '0002_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='ProcessingActivity',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=60, unique=True, verbose_name='code')),
                ('name', models.CharField(max_length=150, verbose_name='traitement')),
                ('purposes', models.TextField(verbose_name='finalités')),
                ('legal_basis', models.CharField(choices=[('consent', 'Consentement'), ('contract', 'Contrat'), ('legal_obligation', 'Obligation légale'), ('vital_interests', 'Intérêts vitaux'), ('public_interest', 'Mission d’intérêt public'), ('legitimate_interests', 'Intérêt légitime')], max_length=20, verbose_name='base légale')),
                ('data_subjects', models.TextField(verbose_name='personnes concernées')),
                ('data_categories', models.TextField(verbose_name='catégories de données')),
                ('recipients', models.TextField(verbose_name='destinataires')),
                ('transfers', models.TextField(blank=True, verbose_name='transferts hors de l’Union européenne')),
                ('retention', models.TextField(verbose_name='durées de conservation')),
                ('security', models.TextField(blank=True, verbose_name='mesures de sécurité')),
                ('responsible_unit', models.CharField(blank=True, max_length=150, verbose_name='service chargé de la mise en œuvre')),
                ('started_on', models.DateField(blank=True, null=True, verbose_name='mis en œuvre le')),
                ('reviewed_on', models.DateField(blank=True, null=True, verbose_name='revu le')),
                ('in_use', models.BooleanField(default=True, verbose_name='en cours')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
            ],
            options={
                'verbose_name': 'traitement de données',
                'verbose_name_plural': 'registre des traitements',
                'ordering': ['order', 'name'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='RetentionPeriod',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('code', models.CharField(max_length=60, unique=True, verbose_name='règle')),
                ('length', models.PositiveSmallIntegerField(validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(1200)], verbose_name='durée')),
            ],
            options={
                'verbose_name': 'durée de conservation',
                'verbose_name_plural': 'durées de conservation',
                'ordering': ['code'],
                'default_permissions': ('change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='InactivityWarning',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('last_seen_at', models.DateTimeField(verbose_name='dernière visite')),
                ('warned_at', models.DateTimeField(verbose_name='prévenu le')),
                ('user', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='inactivity_warning', to=settings.AUTH_USER_MODEL, verbose_name='compte')),
            ],
            options={
                'verbose_name': 'avertissement d’inactivité',
                'verbose_name_plural': 'avertissements d’inactivité',
                'ordering': ['-warned_at'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Purge',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('ran_at', models.DateTimeField(auto_now_add=True, verbose_name='effectuée le')),
                ('counts', models.JSONField(default=dict, verbose_name='lignes effacées')),
                ('ran_by', models.ForeignKey(blank=True, help_text='Vide : passage automatique.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='lancée par')),
            ],
            options={
                'verbose_name': 'purge',
                'verbose_name_plural': 'purges',
                'ordering': ['-ran_at', '-id'],
                'permissions': [('run_purge', 'Lancer purge')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='ErasureRequest',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('state', models.CharField(choices=[('waiting', 'À traiter'), ('cancelled', 'Retirée par la personne'), ('refused', 'Refusée'), ('done', 'Effacement fait')], default='waiting', max_length=10, verbose_name='statut')),
                ('requested_at', models.DateTimeField(auto_now_add=True, verbose_name='demandé le')),
                ('due_on', models.DateField(verbose_name='échéance')),
                ('decided_at', models.DateTimeField(blank=True, null=True, verbose_name='traitée le')),
                ('answer', models.TextField(blank=True, verbose_name='réponse')),
                ('outcome', models.JSONField(blank=True, default=dict, verbose_name='résultat de l’effacement')),
                ('remaining_mentions', models.JSONField(blank=True, null=True, verbose_name='mentions restantes de la personne')),
                ('decided_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='traitée par')),
                ('person', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='erasure_requests', to='people.person', verbose_name='personne')),
                ('user', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='erasure_requests', to=settings.AUTH_USER_MODEL, verbose_name='compte')),
            ],
            options={
                'verbose_name': 'demande d’effacement',
                'verbose_name_plural': 'demandes d’effacement',
                'ordering': ['-requested_at', '-id'],
                'permissions': [('decide_erasurerequest', 'Décider demande d’effacement')],
                'default_permissions': ('view',),
                'constraints': [models.UniqueConstraint(condition=models.Q(('state', 'waiting')), fields=('user',), name='erasure_request_one_waiting_per_account', violation_error_message='Une demande d’effacement est déjà en attente.')],
            },
        ),
    ]

import django.core.validators
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('audiences', '0002_initial'),
        ('issues', '0001_initial'),
        ('people', '0002_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='RateLimit',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('domains', models.CharField(blank=True, help_text='Domaines concernés, par exemple «\xa0orange.fr wanadoo.fr\xa0». Laissez vide pour limiter tous les envois.', max_length=300, unique=True, verbose_name='fournisseur')),
                ('per_minute', models.PositiveIntegerField(blank=True, help_text='Laissez vide pour ne pas limiter.', null=True, validators=[django.core.validators.MinValueValidator(1)], verbose_name='e-mails par minute')),
                ('paused_until', models.DateTimeField(blank=True, null=True, verbose_name='en pause jusqu’au')),
                ('last_reply', models.CharField(blank=True, editable=False, max_length=300, verbose_name='dernière réponse')),
                ('next_send_at', models.DateTimeField(editable=False, null=True)),
            ],
            options={
                'verbose_name': 'vitesse d’envoi',
                'verbose_name_plural': 'vitesses d’envoi',
                'ordering': ['domains'],
                'default_permissions': ('add', 'change', 'delete', 'view'),
            },
        ),
        migrations.CreateModel(
            name='Campaign',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('state', models.CharField(choices=[('prepared', 'À approuver'), ('scheduled', 'Programmé'), ('sending', 'En cours d’envoi'), ('paused', 'En pause'), ('settling', 'E-mails à vérifier'), ('sent', 'Envoyé'), ('cancelled', 'Annulé')], default='prepared', editable=False, max_length=10, verbose_name='statut')),
                ('subject', models.CharField(max_length=200, verbose_name='objet')),
                ('preheader', models.CharField(blank=True, max_length=200, verbose_name='texte d’aperçu')),
                ('html', models.TextField(verbose_name='e-mail')),
                ('text', models.TextField(verbose_name='texte seul')),
                ('candidate_count', models.PositiveIntegerField(default=0, verbose_name='personnes ciblées')),
                ('prepared_at', models.DateTimeField(null=True, verbose_name='préparé le')),
                ('approved_at', models.DateTimeField(null=True, verbose_name='approuvé le')),
                ('scheduled_at', models.DateTimeField(blank=True, null=True, verbose_name='date d’envoi')),
                ('released_at', models.DateTimeField(editable=False, null=True)),
                ('remaining_start_at', models.DateTimeField(editable=False, null=True)),
                ('failures_reviewed_at', models.DateTimeField(editable=False, null=True)),
                ('pause_reason', models.CharField(blank=True, editable=False, max_length=300, verbose_name='motif de la suspension')),
                ('ended_at', models.DateTimeField(null=True, verbose_name='terminé le')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='créé le')),
                ('approved_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='approuvé par')),
                ('issue', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='campaigns', to='issues.issuepage', verbose_name='numéro')),
                ('segments', models.ManyToManyField(blank=True, related_name='+', to='audiences.segment', verbose_name='segments')),
            ],
            options={
                'verbose_name': 'envoi',
                'verbose_name_plural': 'envois',
                'ordering': ['-created_at', '-id'],
                'permissions': [('approve_campaign', 'Approuver envoi')],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='Delivery',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('address', models.EmailField(blank=True, max_length=254, verbose_name='adresse')),
                ('domain', models.CharField(blank=True, editable=False, max_length=253)),
                ('is_in_first_batch', models.BooleanField(default=False, editable=False)),
                ('address_hash', models.CharField(editable=False, max_length=64)),
                ('values', models.JSONField(default=dict)),
                ('reason', models.CharField(blank=True, max_length=500, verbose_name='motif')),
                ('state', models.CharField(choices=[('excluded', 'Exclu'), ('queued', 'En attente'), ('claimed', 'Pris en charge'), ('sending', 'En cours d’envoi'), ('accepted', 'Délivré'), ('rejected', 'Refusé'), ('uncertain', 'À vérifier'), ('cancelled', 'Annulé')], default='queued', max_length=10, verbose_name='statut')),
                ('attempts', models.PositiveSmallIntegerField(default=0, verbose_name='tentatives')),
                ('not_before', models.DateTimeField(null=True, verbose_name='envoi à partir du')),
                ('lease_owner', models.CharField(blank=True, editable=False, max_length=32)),
                ('lease_until', models.DateTimeField(editable=False, null=True)),
                ('smtp_code', models.PositiveSmallIntegerField(null=True, verbose_name='code de réponse')),
                ('reply', models.CharField(blank=True, max_length=300, verbose_name='réponse du serveur')),
                ('settled_at', models.DateTimeField(null=True, verbose_name='traité le')),
                ('campaign', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='deliveries', to='sending.campaign', verbose_name='envoi')),
                ('contact', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='deliveries', to='audiences.contact', verbose_name='contact')),
                ('person', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='newsletter_deliveries', to='people.person', verbose_name='personne')),
            ],
            options={
                'verbose_name': 'e-mail d’une newsletter',
                'verbose_name_plural': 'e-mails des newsletters',
                'ordering': ['id'],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='Bounce',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('gone', 'L’adresse n’existe plus'), ('full', 'Boîte pleine ou temporairement indisponible'), ('policy', 'Refus du serveur destinataire'), ('complaint', 'Signalée comme indésirable')], max_length=10, verbose_name='nature')),
                ('status', models.CharField(blank=True, max_length=20, verbose_name='code')),
                ('at', models.DateTimeField(verbose_name='date')),
                ('delivery', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='bounces', to='sending.delivery', verbose_name='newsletter')),
            ],
            options={
                'verbose_name': 'rebond d’une newsletter',
                'verbose_name_plural': 'rebonds des newsletters',
                'ordering': ['-at', '-id'],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='TrackedLink',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('key', models.CharField(max_length=16, unique=True, verbose_name='clé')),
                ('url', models.TextField(verbose_name='destination')),
                ('label', models.CharField(blank=True, max_length=200, verbose_name='texte')),
                ('campaign', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='links', to='sending.campaign', verbose_name='envoi')),
            ],
            options={
                'verbose_name': 'lien d’une newsletter',
                'verbose_name_plural': 'liens des newsletters',
                'ordering': ['id'],
                'default_permissions': (),
            },
        ),
        migrations.AddConstraint(
            model_name='campaign',
            constraint=models.UniqueConstraint(condition=models.Q(('state__in', ['sent', 'cancelled']), _negated=True), fields=('issue',), name='campaign_one_at_a_time', violation_error_message='Un envoi de ce numéro n’est pas terminé.'),
        ),
        migrations.AddIndex(
            model_name='delivery',
            index=models.Index(condition=models.Q(('state', 'queued')), fields=['campaign', 'id'], name='delivery_queued'),
        ),
        migrations.AddIndex(
            model_name='delivery',
            index=models.Index(condition=models.Q(('state__in', ['claimed', 'sending'])), fields=['lease_until'], name='delivery_leased'),
        ),
        migrations.AddIndex(
            model_name='delivery',
            index=models.Index(fields=['campaign', 'state'], name='delivery_by_state'),
        ),
        migrations.AddConstraint(
            model_name='delivery',
            constraint=models.UniqueConstraint(condition=models.Q(models.Q(('state', 'excluded'), _negated=True), models.Q(('address', ''), _negated=True)), fields=('campaign', 'address'), name='delivery_one_per_address'),
        ),
        migrations.AddConstraint(
            model_name='delivery',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('state__in', ['claimed', 'sending']), _negated=True), models.Q(('lease_owner', ''), _negated=True), _connector='OR'), name='delivery_at_work_has_an_owner'),
        ),
        migrations.AddConstraint(
            model_name='bounce',
            constraint=models.UniqueConstraint(fields=('delivery', 'kind', 'status'), name='bounce_recorded_once'),
        ),
    ]

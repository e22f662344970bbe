import django.db.models.deletion
import uuid
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('contenttypes', '0002_remove_content_type_name'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='Message',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('uuid', models.UUIDField(default=uuid.uuid4, editable=False, unique=True)),
                ('kind', models.CharField(max_length=60, verbose_name='type d’e-mail')),
                ('address', models.EmailField(db_index=True, max_length=254, verbose_name='destinataire')),
                ('recipient_id', models.BigIntegerField(blank=True, null=True, verbose_name='fiche')),
                ('related_record', models.CharField(blank=True, db_index=True, editable=False, max_length=100)),
                ('sender', models.CharField(max_length=254, verbose_name='expéditeur')),
                ('reply_to', models.CharField(blank=True, max_length=254, verbose_name='répondre à')),
                ('subject', models.CharField(max_length=500, verbose_name='objet')),
                ('text', models.TextField(blank=True, verbose_name='texte')),
                ('html', models.TextField(blank=True, verbose_name='texte mis en forme')),
                ('headers', models.JSONField(blank=True, default=dict, verbose_name='en-têtes')),
                ('is_secret', models.BooleanField(default=False, verbose_name='confidentiel')),
                ('key', models.CharField(blank=True, editable=False, max_length=200, null=True, unique=True)),
                ('message_id', models.CharField(editable=False, max_length=200, unique=True, verbose_name='identifiant')),
                ('state', models.CharField(choices=[('queued', 'En attente'), ('claimed', 'Pris en charge'), ('sending', 'En cours d’envoi'), ('accepted', 'Délivré'), ('rejected', 'Non distribué'), ('uncertain', 'À vérifier'), ('cancelled', 'Annulé')], default='queued', max_length=10, verbose_name='statut')),
                ('attempts', models.PositiveSmallIntegerField(default=0, verbose_name='tentatives')),
                ('not_before', models.DateTimeField(blank=True, null=True, verbose_name='envoi à partir du')),
                ('lease_owner', models.UUIDField(editable=False, null=True)),
                ('lease_until', models.DateTimeField(editable=False, null=True)),
                ('smtp_code', models.PositiveSmallIntegerField(blank=True, null=True, verbose_name='code de réponse')),
                ('reply', models.CharField(blank=True, max_length=300, verbose_name='réponse du serveur')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='créé le')),
                ('settled_at', models.DateTimeField(blank=True, null=True, verbose_name='traité le')),
                ('recipient_type', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='contenttypes.contenttype', verbose_name='type')),
            ],
            options={
                'verbose_name': 'message',
                'verbose_name_plural': 'messages',
                'ordering': ['-created_at', '-id'],
                'permissions': [('resolve_message', 'Traiter les e-mails à vérifier')],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='Attachment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=150, verbose_name='nom')),
                ('content_type', models.CharField(max_length=150, verbose_name='type')),
                ('content', models.BinaryField(verbose_name='contenu')),
                ('message', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='attachments', to='outbox.message', verbose_name='message')),
            ],
            options={
                'verbose_name': 'pièce jointe',
                'verbose_name_plural': 'pièces jointes',
                'ordering': ['id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='MessageEvent',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('accepted', 'Délivré'), ('deferred', 'Différé par le serveur'), ('rejected', 'Refusé par le serveur'), ('bounced', 'Non distribué (rebond)'), ('uncertain', 'Résultat inconnu'), ('resent', 'Renvoyé'), ('delivered', 'Marqué comme délivré'), ('cancelled', 'Annulé')], max_length=10, verbose_name='événement')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='date')),
                ('detail', models.CharField(blank=True, max_length=300, verbose_name='précision')),
                ('message', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='events', to='outbox.message', verbose_name='message')),
                ('user', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='par')),
            ],
            options={
                'verbose_name': 'événement d’un e-mail',
                'verbose_name_plural': 'événements d’un e-mail',
                'ordering': ['created_at', 'id'],
                'default_permissions': (),
            },
        ),
        migrations.AddIndex(
            model_name='message',
            index=models.Index(condition=models.Q(('state', 'queued')), fields=['id'], name='outbox_queued'),
        ),
        migrations.AddIndex(
            model_name='message',
            index=models.Index(condition=models.Q(('state__in', ['claimed', 'sending'])), fields=['lease_until'], name='outbox_leased'),
        ),
        migrations.AddIndex(
            model_name='message',
            index=models.Index(fields=['state', '-created_at'], name='outbox_by_state'),
        ),
        migrations.AddIndex(
            model_name='message',
            index=models.Index(fields=['recipient_type', 'recipient_id'], name='outbox_recipient'),
        ),
        migrations.AddConstraint(
            model_name='message',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('state__in', ['claimed', 'sending']), _negated=True), ('lease_owner__isnull', False), _connector='OR'), name='message_at_work_has_an_owner'),
        ),
    ]

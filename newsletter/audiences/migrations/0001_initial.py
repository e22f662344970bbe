import cms.core.dated
import django.db.models.deletion
import newsletter.audiences.models
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='Contact',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('address', models.EmailField(max_length=254, unique=True, verbose_name='adresse e-mail')),
                ('name', models.CharField(blank=True, max_length=160, verbose_name='nom')),
                ('organisation', models.CharField(blank=True, max_length=160, verbose_name='organisation')),
                ('kind', models.CharField(choices=[('reader', 'Abonné du site'), ('press', 'Presse'), ('partner', 'Partenaire'), ('other', 'Autre')], default='other', max_length=10, verbose_name='nature')),
                ('source', models.CharField(help_text='Par exemple «\xa0Carte remise au congrès de mars 2026\xa0». La personne a le droit de connaître cette source.', max_length=200, verbose_name='source')),
                ('known_since', models.DateField(default=cms.core.dated.today, verbose_name='date de collecte')),
                ('search_text', models.CharField(default='', editable=False, max_length=400)),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'contact',
                'verbose_name_plural': 'contacts',
                'ordering': ['search_text', 'id'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='Suppression',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('address_hash', models.CharField(editable=False, max_length=64, unique=True)),
                ('key_fingerprint', models.CharField(default=newsletter.audiences.models.get_hash_key_fingerprint, editable=False, max_length=12)),
                ('reason', models.CharField(choices=[('gone', 'L’adresse n’existe plus'), ('complaint', 'Signalée comme indésirable'), ('objection', 'Opposition reçue par le réseau')], max_length=10, verbose_name='motif')),
                ('evidence', models.CharField(blank=True, max_length=300, verbose_name='justificatif')),
                ('at', models.DateTimeField(auto_now_add=True, verbose_name='depuis le')),
            ],
            options={
                'verbose_name': 'adresse bloquée',
                'verbose_name_plural': 'adresses bloquées',
                'ordering': ['-at'],
                'default_permissions': ('add', 'view'),
            },
        ),
        migrations.CreateModel(
            name='Segment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(help_text='« Oncologues libéraux ».', max_length=120, unique=True, verbose_name='nom')),
                ('lines', models.JSONField(default=list, editable=False, verbose_name='conditions')),
                ('contacts', models.JSONField(default=list, editable=False, verbose_name='contacts')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
                ('changed_by', models.ForeignKey(editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'verbose_name': 'segment',
                'verbose_name_plural': 'segments',
                'ordering': ['name'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='SubscriptionPreference',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('is_subscribed', models.BooleanField(verbose_name='abonnement')),
                ('source', models.CharField(choices=[('form', 'Formulaire du site, confirmé par e-mail'), ('link', 'Lien d’une newsletter'), ('one_click', 'Désinscription en un clic'), ('space', 'Mon espace'), ('staff', 'Demande reçue par le réseau'), ('import', 'Fichier importé')], max_length=10, verbose_name='origine')),
                ('at', models.DateTimeField(verbose_name='date')),
                ('proof', models.JSONField(blank=True, default=dict, verbose_name='preuve')),
                ('contact', models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='subscription_preferences', to='audiences.contact')),
            ],
            options={
                'verbose_name': 'choix d’abonnement',
                'verbose_name_plural': 'choix d’abonnement',
                'ordering': ['-at', '-id'],
                'default_permissions': ('add', 'view'),
            },
        ),
    ]

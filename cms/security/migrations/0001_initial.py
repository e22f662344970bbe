import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='SecurityEvent',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('created_at', models.DateTimeField(db_index=True, default=django.utils.timezone.now, verbose_name='date')),
                ('kind', models.CharField(choices=[('signed_in', 'Connexion'), ('refused', 'Connexion refusée'), ('locked_out', 'Trop de tentatives\xa0: blocage temporaire'), ('first_factor_passed', 'Premier facteur accepté'), ('factor_passed', 'Second facteur accepté'), ('factor_refused', 'Second facteur refusé'), ('factor_added', 'Second facteur ajouté'), ('factor_removed', 'Second facteur retiré'), ('recovery_used', 'Code de secours utilisé'), ('recovery_renewed', 'Codes de secours renouvelés'), ('reset_asked', 'Mot de passe oublié : lien demandé'), ('reset_done', 'Mot de passe réinitialisé'), ('password_changed', 'Mot de passe changé'), ('address_changed', 'Adresse de connexion changée'), ('provider_changed', 'Pro Santé Connect relié ou retiré'), ('sessions_ended', 'Sessions fermées'), ('invited', 'Invitation envoyée'), ('joined', 'Invitation acceptée'), ('role_given', 'Rôle attribué'), ('role_ended', 'Rôle retiré'), ('account_closed', 'Compte fermé'), ('account_detached', 'Compte détaché d’une fiche'), ('account_reopened', 'Compte rouvert'), ('account_edited', 'Compte modifié par l’administration technique'), ('exported', 'Export ou téléchargement')], max_length=20, verbose_name='événement')),
                ('ip', models.GenericIPAddressField(null=True, verbose_name='adresse IP')),
                ('row_count', models.PositiveIntegerField(null=True, verbose_name='lignes exportées')),
                ('person_count', models.PositiveIntegerField(null=True, verbose_name='personnes exportées')),
                ('details', models.JSONField(default=dict, verbose_name='précisions')),
                ('actor', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='fait par')),
                ('user', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='compte')),
            ],
            options={
                'verbose_name': 'événement de sécurité',
                'verbose_name_plural': 'événements de sécurité',
                'ordering': ['-created_at', '-pk'],
                'indexes': [models.Index(fields=['user', 'kind', 'created_at'], name='security_event_of_user'), models.Index(fields=['ip', 'created_at'], name='security_event_of_ip')],
            },
        ),
    ]

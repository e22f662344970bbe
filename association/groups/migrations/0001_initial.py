import cms.core.dated
import cms.site.pages.scheduled_publishing
import cms.storage.private_storage
import django.db.models.deletion
import wagtail.contrib.routable_page.models
import wagtail.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('wagtailcore', '0098_apitoken'),
    ]

    operations = [
        migrations.CreateModel(
            name='Action',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('text', models.CharField(max_length=300, verbose_name='action')),
                ('due_on', models.DateField(verbose_name='échéance')),
                ('done_on', models.DateField(blank=True, editable=False, null=True, verbose_name='terminée le')),
                ('dropped_on', models.DateField(blank=True, editable=False, null=True, verbose_name='abandonnée le')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='créée le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
            ],
            options={
                'verbose_name': 'action',
                'verbose_name_plural': 'actions',
                'ordering': ['due_on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='Decision',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('text', models.TextField(verbose_name='décision')),
                ('method', models.CharField(choices=[('consensus', 'Consensus'), ('majority', 'À la majorité'), ('noted', 'Pris acte')], default='consensus', max_length=10, verbose_name='mode')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
            ],
            options={
                'verbose_name': 'décision',
                'verbose_name_plural': 'décisions',
                'ordering': ['order', 'id'],
            },
        ),
        migrations.CreateModel(
            name='Deliverable',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(max_length=200, verbose_name='livrable')),
                ('kind', models.CharField(choices=[('guideline', 'Référentiel'), ('tool', 'Outil pratique'), ('survey', 'Enquête'), ('training', 'Formation'), ('publication', 'Publication'), ('other', 'Autre')], default='guideline', max_length=12, verbose_name='nature')),
                ('due_on', models.DateField(blank=True, null=True, verbose_name='prévu le')),
                ('delivered_on', models.DateField(blank=True, null=True, verbose_name='livré le')),
                ('link', models.URLField(blank=True, help_text='Adresse web du livrable, une fois publié.', verbose_name='adresse')),
                ('is_public', models.BooleanField(default=False, verbose_name='visible sur le site')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'livrable',
                'verbose_name_plural': 'livrables',
                'ordering': ['delivered_on', 'due_on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='GroupDocument',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('removed_at', models.DateTimeField(blank=True, editable=False, null=True, verbose_name='retiré le')),
                ('title', models.CharField(max_length=150, verbose_name='titre')),
                ('file', models.FileField(storage=cms.storage.private_storage.private_storage, upload_to='groups/', verbose_name='fichier')),
                ('uploaded_at', models.DateTimeField(auto_now_add=True, verbose_name='déposé le')),
            ],
            options={
                'verbose_name': 'document de groupe',
                'verbose_name_plural': 'documents de groupe',
                'ordering': ['-uploaded_at', '-id'],
                'default_manager_name': 'objects',
            },
        ),
        migrations.CreateModel(
            name='GroupMeeting',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(max_length=150, verbose_name='objet')),
                ('starts_at', models.DateTimeField(verbose_name='début')),
                ('ends_at', models.DateTimeField(verbose_name='fin')),
                ('place', models.CharField(blank=True, max_length=200, verbose_name='lieu')),
                ('link', models.URLField(blank=True, verbose_name='lien de visioconférence')),
                ('cancellation_reason', models.CharField(blank=True, editable=False, max_length=300, verbose_name='motif d’annulation')),
                ('sequence', models.PositiveIntegerField(default=0, editable=False)),
                ('convened_at', models.DateTimeField(blank=True, editable=False, null=True, verbose_name='convoquée le')),
                ('reminded_on', models.DateField(blank=True, editable=False, null=True, verbose_name='relancée le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
                ('mode', models.CharField(choices=[('on_site', 'Sur place'), ('remote', 'À distance'), ('mixed', 'Sur place et à distance')], default='mixed', max_length=8, verbose_name='modalité')),
                ('agenda', models.TextField(blank=True, help_text='Un point par ligne.', verbose_name='ordre du jour')),
                ('state', models.CharField(choices=[('draft', 'En préparation'), ('convened', 'Convoquée'), ('held', 'Tenue'), ('cancelled', 'Annulée')], default='draft', editable=False, max_length=10, verbose_name='statut')),
                ('summary', models.TextField(blank=True, help_text='Résumé des débats. N’indiquez aucune donnée de patient.', verbose_name='compte rendu')),
                ('minutes', models.FileField(blank=True, editable=False, storage=cms.storage.private_storage.private_storage, upload_to='minutes/', verbose_name='compte rendu publié')),
                ('minutes_published_at', models.DateTimeField(blank=True, editable=False, null=True, verbose_name='compte rendu publié le')),
                ('minutes_version', models.PositiveSmallIntegerField(default=0, editable=False, verbose_name='version')),
                ('has_outdated_minutes', models.BooleanField(default=False, editable=False, verbose_name='compte rendu à corriger')),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='créée le')),
            ],
            options={
                'verbose_name': 'réunion de groupe',
                'verbose_name_plural': 'réunions de groupe',
                'ordering': ['-starts_at', '-id'],
            },
        ),
        migrations.CreateModel(
            name='GroupRole',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('role', models.CharField(choices=[('lead', 'Animateur'), ('member', 'Membre'), ('expert', 'Expert'), ('patient', 'Représentant des patients'), ('guest', 'Invité')], default='member', max_length=10, verbose_name='rôle')),
                ('decision', models.CharField(blank=True, max_length=200, verbose_name='désigné par')),
                ('source', models.CharField(blank=True, editable=False, max_length=200, verbose_name='source')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'rôle dans un groupe',
                'verbose_name_plural': 'rôles dans un groupe',
                'ordering': ['group', 'person__search_text', 'start_on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='GroupsPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('intro', wagtail.fields.RichTextField(blank=True, verbose_name='introduction')),
            ],
            options={
                'verbose_name': 'page des groupes de travail',
            },
            bases=(wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='Invitee',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('role', models.CharField(choices=[('lead', 'Animateur'), ('member', 'Membre'), ('expert', 'Expert'), ('patient', 'Représentant des patients'), ('guest', 'Invité')], max_length=10, verbose_name='rôle')),
                ('invited_at', models.DateTimeField(blank=True, editable=False, null=True, verbose_name='invité le')),
                ('answer', models.CharField(blank=True, choices=[('on_site', 'Je viens'), ('remote', 'Je participe à distance'), ('no', 'Je ne peux pas')], max_length=8, verbose_name='réponse')),
                ('answered_at', models.DateTimeField(blank=True, editable=False, null=True, verbose_name='répondu le')),
                ('presence', models.CharField(blank=True, choices=[('on_site', 'Sur place'), ('remote', 'À distance'), ('excused', 'Excusé'), ('absent', 'Absent')], max_length=8, verbose_name='présence')),
            ],
            options={
                'verbose_name': 'personne invitée à une réunion',
                'verbose_name_plural': 'personnes invitées à une réunion',
                'ordering': ['person__search_text', 'id'],
            },
        ),
        migrations.CreateModel(
            name='StatusPeriod',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('status', models.CharField(choices=[('active', 'Actif'), ('suspended', 'Suspendu')], default='active', max_length=10, verbose_name='statut')),
                ('decision', models.CharField(blank=True, help_text='Instance, date et numéro.', max_length=200, verbose_name='décision')),
                ('reason', models.TextField(blank=True, verbose_name='motif')),
            ],
            options={
                'verbose_name': 'période d’un groupe',
                'verbose_name_plural': 'périodes d’un groupe',
                'ordering': ['start_on', 'id'],
            },
        ),
        migrations.CreateModel(
            name='WorkingGroup',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(blank=True, editable=False, max_length=40, null=True, unique=True, verbose_name='code')),
                ('name', models.CharField(max_length=120, unique=True, verbose_name='nom')),
                ('slug', models.SlugField(max_length=60, unique=True, verbose_name='adresse')),
                ('kind', models.CharField(choices=[('specialty', 'Groupe de spécialité'), ('transversal', 'Groupe transversal'), ('project', 'Groupe projet')], max_length=12, verbose_name='nature')),
                ('mission', models.TextField(blank=True, help_text='Présentation du groupe sur le site public.', verbose_name='mission')),
                ('referral_guidance', models.TextField(blank=True, help_text='Texte validé par le groupe. Tant que le groupe n’est pas clos, il est affiché en tête de «\xa0Quelle RCP pour ce dossier\xa0?\xa0» pour sa localisation.', max_length=600, verbose_name='orientation vers les RCP')),
                ('is_published', models.BooleanField(default=True, help_text='Décochez pour masquer la page du groupe sur le site.', verbose_name='page publique')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'groupe de travail',
                'verbose_name_plural': 'groupes de travail',
                'ordering': ['kind', 'order', 'name'],
                'permissions': [('decide_workinggroup', 'Suspendre, rouvrir ou clore groupe de travail'), ('report_workinggroup', 'Consulter la participation et le suivi des groupes de travail')],
            },
        ),
    ]

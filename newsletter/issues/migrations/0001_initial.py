import cms.site.pages.fields
import cms.site.pages.scheduled_publishing
import django.db.models.deletion
import wagtail.contrib.routable_page.models
import wagtail.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('groups', '0001_initial'),
        ('wagtailcore', '0098_apitoken'),
        ('wagtailimages', '0027_image_description'),
    ]

    operations = [
        migrations.CreateModel(
            name='Newsletter',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=120, unique=True, verbose_name='nom')),
                ('slug', models.SlugField(help_text='Utilisé dans les archives et les en-têtes des e-mails. Non modifiable ensuite.', max_length=60, unique=True, verbose_name='identifiant d’URL')),
                ('description', models.CharField(help_text='Affichée sur la page d’abonnement.', max_length=300, verbose_name='description')),
                ('cadence', models.CharField(choices=[('weekly', 'Chaque semaine'), ('fortnightly', 'Toutes les deux semaines'), ('monthly', 'Chaque mois'), ('quarterly', 'Chaque trimestre'), ('as_needed', 'Ponctuellement')], default='monthly', max_length=12, verbose_name='fréquence')),
                ('legal_basis', models.CharField(choices=[('mission', 'Les professionnels concernés, qui peuvent s’y opposer'), ('consent', 'Les abonnés et les personnes qui acceptent les newsletters du réseau')], default='consent', max_length=10, verbose_name='destinataires')),
                ('sending_hours', models.CharField(choices=[('any', 'À toute heure'), ('office', 'Du lundi au vendredi, entre 8 h et 19 h')], default='any', max_length=10, verbose_name='horaires d’envoi')),
                ('sender_name', models.CharField(blank=True, help_text='Par défaut\xa0: le nom du réseau.', max_length=80, verbose_name='nom de l’expéditeur')),
                ('reply_to', models.EmailField(help_text='Indiquez une adresse e-mail consultée régulièrement.', max_length=254, verbose_name='répondre à')),
                ('has_public_form', models.BooleanField(default=True, verbose_name='abonnement possible sur le site')),
                ('in_use', models.BooleanField(default=True, verbose_name='active')),
                ('is_for_crises', models.BooleanField(default=False, help_text='Activée à l’annonce d’une crise et désactivée à la fin de celle-ci.', verbose_name='newsletter de crise')),
                ('issue_template', cms.site.pages.fields.BodyField([], blank=True, editable=False, verbose_name='modèle')),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='newsletters', to='groups.workinggroup', verbose_name='newsletter du groupe')),
                ('picture', models.ForeignKey(blank=True, help_text='Image affichée par défaut en haut de chaque numéro.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image d’en-tête')),
            ],
            options={
                'verbose_name': 'newsletter',
                'verbose_name_plural': 'newsletters',
                'ordering': ['name'],
                'default_permissions': ('add', 'change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='NewsletterIndexPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('intro', wagtail.fields.RichTextField(blank=True, verbose_name='introduction')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page des newsletters',
            },
            bases=(wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='IssuePage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('number', models.PositiveIntegerField(blank=True, help_text='Par défaut\xa0: le numéro suivant.', null=True, verbose_name='numéro')),
                ('subject', models.CharField(blank=True, help_text='Par défaut\xa0: le titre de la page.', max_length=150, verbose_name='objet de l’e-mail')),
                ('preheader', models.CharField(blank=True, help_text='Affiché à côté de l’objet dans la boîte de réception, pour le compléter.', max_length=150, verbose_name='texte d’aperçu')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, verbose_name='contenu')),
                ('picture', models.ForeignKey(blank=True, help_text='Par défaut\xa0: l’image de la newsletter, si elle en a une.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image d’en-tête')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
                ('newsletter', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='issues', to='issues.newsletter', verbose_name='newsletter')),
            ],
            options={
                'verbose_name': 'numéro d’une newsletter',
                'verbose_name_plural': 'numéros des newsletters',
                'constraints': [models.UniqueConstraint(fields=('newsletter', 'number'), name='issue_number_once_per_newsletter', violation_error_message='Cette newsletter a déjà un numéro identique.')],
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
    ]

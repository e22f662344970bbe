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
                ('slug', models.SlugField(help_text='Dans les archives et dans les en-têtes des messages\xa0: elle ne change plus.', max_length=60, unique=True, verbose_name='adresse')),
                ('description', models.CharField(help_text='Lu par qui hésite à s’abonner.', max_length=300, verbose_name='ce qu’on y trouve')),
                ('cadence', models.CharField(choices=[('weekly', 'Chaque semaine'), ('fortnightly', 'Toutes les deux semaines'), ('monthly', 'Chaque mois'), ('quarterly', 'Chaque trimestre'), ('as_needed', 'Quand il le faut')], default='monthly', max_length=12, verbose_name='rythme')),
                ('legal_basis', models.CharField(choices=[('mission', 'Les professionnels concernés, qui peuvent s’y opposer'), ('consent', 'Les abonnés, et qui accepte les lettres du réseau')], default='consent', max_length=10, verbose_name='destinataires')),
                ('sending_hours', models.CharField(choices=[('any', 'À toute heure'), ('office', 'Du lundi au vendredi, entre 8 h et 19 h')], default='any', max_length=10, verbose_name='heures de départ')),
                ('sender_name', models.CharField(blank=True, help_text='Vide\xa0: le réseau.', max_length=80, verbose_name='signée')),
                ('reply_to', models.EmailField(help_text='Une adresse que quelqu’un lit.', max_length=254, verbose_name='répondre à')),
                ('has_public_form', models.BooleanField(default=True, verbose_name='on peut s’abonner sur le site')),
                ('in_use', models.BooleanField(default=True, verbose_name='en service')),
                ('is_for_crises', models.BooleanField(default=False, help_text='Elle se met en service avec le dispositif de crise du site, et s’arrête avec lui.', verbose_name='lettre de crise')),
                ('issue_template', cms.site.pages.fields.BodyField([], blank=True, editable=False, verbose_name='modèle')),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='newsletters', to='groups.workinggroup', verbose_name='lettre du groupe')),
                ('picture', models.ForeignKey(blank=True, help_text='En haut de chaque numéro qui n’a pas la sienne.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image d’ouverture')),
            ],
            options={
                'verbose_name': 'lettre',
                'verbose_name_plural': 'lettres',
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
                ('share_image', models.ForeignKey(blank=True, help_text='Montrée quand la page est partagée. Sans elle : l’image de la page, ou rien.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page des lettres d’information',
            },
            bases=(wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='IssuePage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('number', models.PositiveIntegerField(blank=True, help_text='Vide\xa0: le suivant.', null=True, verbose_name='numéro')),
                ('subject', models.CharField(blank=True, help_text='Vide\xa0: le titre de la page.', max_length=150, verbose_name='objet de l’e-mail')),
                ('preheader', models.CharField(blank=True, help_text='Lue à côté de l’objet, avant d’ouvrir\xa0: ce que l’objet ne dit pas.', max_length=150, verbose_name='accroche')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, verbose_name='contenu')),
                ('picture', models.ForeignKey(blank=True, help_text='Vide\xa0: celle de la lettre, ou aucune.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image d’ouverture')),
                ('share_image', models.ForeignKey(blank=True, help_text='Montrée quand la page est partagée. Sans elle : l’image de la page, ou rien.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
                ('newsletter', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='issues', to='issues.newsletter', verbose_name='lettre')),
            ],
            options={
                'verbose_name': 'numéro d’une lettre',
                'verbose_name_plural': 'numéros des lettres',
                'constraints': [models.UniqueConstraint(fields=('newsletter', 'number'), name='issue_number_once_per_newsletter', violation_error_message='Cette lettre a déjà un numéro de ce rang.')],
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
    ]

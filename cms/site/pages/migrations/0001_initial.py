import cms.site.pages.fields
import cms.site.pages.models.home
import cms.site.pages.scheduled_publishing
import django.core.validators
import django.db.models.deletion
import modelcluster.fields
import wagtail.contrib.forms.models
import wagtail.models.preview
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('wagtailcore', '0098_apitoken'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.WAGTAIL_PAGE_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='NewsCategory',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, unique=True, verbose_name='nom')),
                ('slug', models.SlugField(max_length=60, unique=True, verbose_name='identifiant d’URL')),
                ('order', models.PositiveSmallIntegerField(default=100, verbose_name='ordre')),
            ],
            options={
                'verbose_name': 'catégorie d’actualités',
                'verbose_name_plural': 'catégories d’actualités',
                'ordering': ['order', 'name'],
            },
        ),
        migrations.CreateModel(
            name='Theme',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('localisation', 'Localisation'), ('subject', 'Thème transversal')], default='subject', max_length=20, verbose_name='nature')),
                ('name', models.CharField(max_length=80, unique=True, verbose_name='nom')),
                ('slug', models.SlugField(max_length=80, unique=True, verbose_name='identifiant d’URL')),
                ('order', models.PositiveSmallIntegerField(default=100, verbose_name='ordre')),
            ],
            options={
                'verbose_name': 'thème',
                'verbose_name_plural': 'thèmes',
                'ordering': ['kind', 'order', 'name'],
            },
        ),
        migrations.CreateModel(
            name='EventIndexPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page de l’agenda',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='FaqPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('subjects', cms.site.pages.fields.BodyField([], blank=True, verbose_name='questions')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page de questions fréquentes',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='FormPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('button', models.CharField(default='Envoyer', max_length=40, verbose_name='texte du bouton')),
                ('thank_you_text', models.TextField(default='Votre message a bien été envoyé. Nous vous répondrons dès que possible.', max_length=400, verbose_name='confirmation')),
                ('sends_confirmation', models.BooleanField(default=True, help_text='À l’adresse saisie dans le premier champ de nature « e-mail ». Les réponses n’y figurent pas.', verbose_name='envoyer aussi la confirmation par e-mail')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, help_text='Adresses, plan, autres moyens de contact.', verbose_name='texte sous le formulaire')),
                ('to_address', models.EmailField(blank=True, help_text='Reçoit un e-mail à chaque réponse, sans son contenu. Par défaut\xa0: l’adresse du réseau.', max_length=254, verbose_name='adresse e-mail de notification')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'formulaire',
            },
            bases=(wagtail.contrib.forms.models.FormMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='FormField',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sort_order', models.IntegerField(blank=True, editable=False, null=True)),
                ('clean_name', models.CharField(blank=True, default='', help_text='Safe name of the form field, the label converted to ascii_snake_case', max_length=255, verbose_name='name')),
                ('label', models.CharField(help_text='The label of the form field', max_length=255, verbose_name='label')),
                ('required', models.BooleanField(default=True, verbose_name='required')),
                ('choices', models.TextField(blank=True, help_text='Comma or new line separated list of choices. Only applicable in checkboxes, radio and dropdown.', verbose_name='choices')),
                ('default_value', models.TextField(blank=True, help_text='Default value. Comma or new line separated values supported for checkboxes.', verbose_name='default value')),
                ('help_text', models.CharField(blank=True, max_length=255, verbose_name='help text')),
                ('field_type', models.CharField(choices=[('singleline', 'Single line text'), ('multiline', 'Multi-line text'), ('email', 'Email'), ('number', 'Number'), ('url', 'URL'), ('checkbox', 'Checkbox'), ('checkboxes', 'Checkboxes'), ('dropdown', 'Drop down'), ('multiselect', 'Multiple select'), ('radio', 'Radio buttons'), ('date', 'Date'), ('datetime', 'Date/time'), ('scale', 'Note de 1 à 5')], max_length=16, verbose_name='nature')),
                ('page', modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='form_fields', to='pages.formpage')),
            ],
            options={
                'verbose_name': 'champ',
                'ordering': ['sort_order'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='HomePage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, default=cms.site.pages.models.home.get_default_home_blocks, help_text='Déplacez les blocs avec les flèches ou la poignée.', verbose_name='blocs')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page d’accueil',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='ImageCredit',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('author', models.CharField(blank=True, help_text='Auteur de l’image, affiché sous celle-ci.', max_length=120, verbose_name='crédit')),
                ('licence', models.CharField(blank=True, choices=[('cc-by', 'CC BY 4.0'), ('cc-by-sa', 'CC BY-SA 4.0'), ('cc0', 'CC0, domaine public'), ('etalab', 'Licence Ouverte 2.0'), ('reserved', 'Tous droits réservés')], max_length=20, verbose_name='licence')),
                ('image', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='credit', to='wagtailimages.image')),
            ],
            options={
                'verbose_name': 'crédit d’une image',
                'verbose_name_plural': 'crédits des images',
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='LandingPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, default=cms.site.pages.models.home.get_default_landing_blocks, help_text='Déplacez les blocs avec les flèches ou la poignée.', verbose_name='blocs')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page vitrine',
                'verbose_name_plural': 'pages vitrines',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='LinksPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('subjects', cms.site.pages.fields.BodyField([], blank=True, verbose_name='liens')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page de liens',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='NetworkSettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(default='Réseau régional de cancérologie', max_length=120, verbose_name='nom du réseau')),
                ('short_name', models.CharField(default='Réseau', max_length=40, verbose_name='nom court')),
                ('structure_label', models.CharField(default='Dispositif spécifique régional du cancer', help_text='Appellation officielle de l’INCa. Elle a changé en 2019 et peut encore changer.', max_length=120, verbose_name='appellation de la structure')),
                ('structure_acronym', models.CharField(blank=True, default='DSRC', help_text='DSRC, RRC…', max_length=12, verbose_name='sigle de l’appellation')),
                ('site_theme', models.CharField(choices=[('mesh', 'Maille\xa0: sobre et très lisible, fond sable, motif tissé'), ('journal', 'Revue\xa0: titres à empattements, angles droits, nom centré'), ('pebble', 'Galet\xa0: lettres et formes arrondies, en-tête en couleur')], default='mesh', help_text='Ouvrez l’aperçu, en haut à droite, pour voir la page d’accueil avant d’enregistrer.', max_length=10, verbose_name='thème')),
                ('accent', models.CharField(default='#0b6e6e', help_text='Couleur des titres, liens et boutons, par exemple celle de votre logo. Si elle est trop claire, elle est foncée automatiquement.', max_length=7, validators=[django.core.validators.RegexValidator('^#[0-9a-f]{6}$', 'Saisissez la couleur au format #rrvvbb, par exemple #0b6e6e.')], verbose_name='couleur')),
                ('territory', models.CharField(blank=True, max_length=80, verbose_name='territoire en toutes lettres')),
                ('legal_form', models.CharField(default='Association loi de 1901', max_length=80, verbose_name='forme juridique')),
                ('rna', models.CharField(blank=True, max_length=10, verbose_name='n° RNA')),
                ('siren', models.CharField(blank=True, max_length=9, verbose_name='n° SIREN')),
                ('address', models.TextField(blank=True, verbose_name='adresse postale')),
                ('phone', models.CharField(blank=True, max_length=20, verbose_name='téléphone')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail')),
                ('helpline_label', models.CharField(blank=True, help_text='« Une question ? », « Numéro d’aide »…', max_length=60, verbose_name='intitulé')),
                ('helpline_number', models.CharField(blank=True, max_length=20, verbose_name='numéro')),
                ('helpline_note', models.CharField(blank=True, help_text='« Du lundi au vendredi, appel gratuit »', max_length=80, verbose_name='horaires et tarif')),
                ('header_button_label', models.CharField(blank=True, max_length=40, verbose_name='texte du bouton')),
                ('header_button_url', models.URLField(blank=True, help_text='Par exemple celle du dossier communicant de la région.', verbose_name='adresse')),
                ('accessibility_page', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='accessibilité')),
                ('contact_page', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='contact')),
                ('legal_page', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='mentions légales')),
                ('logo', models.ForeignKey(blank=True, help_text='Par défaut\xa0: le logo de Maillage. Le nom du réseau est toujours affiché à côté.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='logo')),
                ('privacy_page', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='données personnelles')),
            ],
            options={
                'verbose_name': 'identité du réseau',
            },
        ),
        migrations.CreateModel(
            name='MenuAndFooterSettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('menu', cms.site.pages.fields.BodyField([], blank=True, help_text='Par défaut\xa0: les pages cochées « dans les menus », dans l’ordre de l’arborescence, avec leurs sous-pages cochées.', verbose_name='menu principal')),
                ('footer', cms.site.pages.fields.BodyField([], blank=True, verbose_name='colonnes du pied de page')),
                ('social', cms.site.pages.fields.BodyField([], blank=True, verbose_name='réseaux sociaux')),
                ('network', models.OneToOneField(editable=False, on_delete=django.db.models.deletion.CASCADE, related_name='%(class)s', to='pages.networksettings')),
            ],
            options={
                'verbose_name': 'menu et pied de page',
            },
        ),
        migrations.CreateModel(
            name='AlertBanner',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('active', models.BooleanField(default=False, verbose_name='affiché')),
                ('tone', models.CharField(choices=[('info', 'Information'), ('warning', 'Attention'), ('alert', 'Alerte')], default='info', max_length=10, verbose_name='type')),
                ('text', models.CharField(blank=True, help_text='Une phrase ou deux.', max_length=240, verbose_name='texte')),
                ('link_label', models.CharField(blank=True, max_length=60, verbose_name='texte du lien')),
                ('link_url', models.URLField(blank=True, verbose_name='ou vers une adresse')),
                ('starts_at', models.DateTimeField(blank=True, null=True, verbose_name='à partir du')),
                ('ends_at', models.DateTimeField(blank=True, null=True, verbose_name='jusqu’au')),
                ('link_page', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='vers une page du site')),
                ('network', models.OneToOneField(editable=False, on_delete=django.db.models.deletion.CASCADE, related_name='%(class)s', to='pages.networksettings')),
            ],
            options={
                'verbose_name': 'bandeau d’alerte',
            },
        ),
        migrations.CreateModel(
            name='Appearance',
            fields=[
            ],
            options={
                'verbose_name': 'apparence du site',
                'proxy': True,
                'indexes': [],
                'constraints': [],
            },
            bases=(wagtail.models.preview.PreviewableMixin, 'pages.networksettings'),
        ),
        migrations.CreateModel(
            name='NewsIndexPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'rubrique des actualités',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='PersonalDataPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, verbose_name='texte')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page des données personnelles',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='PressPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('contact_name', models.CharField(blank=True, max_length=120, verbose_name='nom')),
                ('contact_role', models.CharField(blank=True, max_length=160, verbose_name='fonction')),
                ('contact_email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail')),
                ('contact_phone', models.CharField(blank=True, max_length=20, verbose_name='téléphone')),
                ('releases', cms.site.pages.fields.BodyField([], blank=True, verbose_name='communiqués')),
                ('kits', cms.site.pages.fields.BodyField([], blank=True, verbose_name='dossiers et documents')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page de presse',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='SiteMapPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'plan du site',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='StandardPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, verbose_name='texte')),
                ('language', models.CharField(blank=True, choices=[('fr', 'Français'), ('falc', 'Français facile à lire et à comprendre (FALC)'), ('de', 'Allemand'), ('en', 'Anglais'), ('ar', 'Arabe'), ('zh-hans', 'Chinois'), ('es', 'Espagnol'), ('it', 'Italien'), ('pt', 'Portugais'), ('ro', 'Roumain'), ('ru', 'Russe'), ('tr', 'Turc'), ('uk', 'Ukrainien')], default='fr', max_length=10, verbose_name='langue')),
                ('original', models.ForeignKey(blank=True, help_text='Pour une traduction ou une version facile à lire. Un lien mène de l’une à l’autre.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='language_versions', to=settings.WAGTAIL_PAGE_MODEL, verbose_name='page d’origine')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page de texte',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='TeamPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('teams', cms.site.pages.fields.BodyField([], blank=True, verbose_name='équipes')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, help_text='Sous les équipes.', verbose_name='texte')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'page d’équipe',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='NewsPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('published_on', models.DateField(blank=True, help_text='Par défaut\xa0: le jour de la publication.', null=True, verbose_name='date')),
                ('summary', models.TextField(blank=True, help_text='Deux phrases, affichées dans les listes.', max_length=300, verbose_name='résumé')),
                ('image_caption', models.CharField(blank=True, max_length=250, verbose_name='légende')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, verbose_name='texte')),
                ('category', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='pages.newscategory', verbose_name='catégorie')),
                ('image', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
                ('themes', modelcluster.fields.ParentalManyToManyField(blank=True, related_name='+', to='pages.theme', verbose_name='thèmes')),
            ],
            options={
                'verbose_name': 'actualité',
                'verbose_name_plural': 'actualités',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='EventPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('summary', models.TextField(blank=True, max_length=300, verbose_name='résumé')),
                ('starts_at', models.DateTimeField(verbose_name='début')),
                ('ends_at', models.DateTimeField(verbose_name='fin')),
                ('all_day', models.BooleanField(default=False, help_text='Les horaires ne sont pas affichés.', verbose_name='sans horaires')),
                ('place', models.CharField(blank=True, help_text='Salle et ville, ou « Visioconférence ».', max_length=200, verbose_name='lieu')),
                ('address', models.TextField(blank=True, max_length=300, verbose_name='adresse')),
                ('organiser', models.CharField(blank=True, help_text='À indiquer si l’organisateur n’est pas le réseau.', max_length=160, verbose_name='organisateur')),
                ('external_url', models.URLField(blank=True, verbose_name='site de l’événement')),
                ('registration_url', models.URLField(blank=True, verbose_name='lien d’inscription')),
                ('cancelled', models.BooleanField(default=False, verbose_name='annulé')),
                ('cancelled_note', models.CharField(blank=True, help_text='« Reporté au printemps. »', max_length=200, verbose_name='précision sur l’annulation')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, verbose_name='texte')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
                ('themes', modelcluster.fields.ParentalManyToManyField(blank=True, related_name='+', to='pages.theme', verbose_name='thèmes')),
            ],
            options={
                'verbose_name': 'événement',
                'constraints': [models.CheckConstraint(condition=models.Q(('ends_at__gte', models.F('starts_at'))), name='event_ends_after_it_starts')],
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
    ]

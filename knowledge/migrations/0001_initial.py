import cms.site.pages.fields
import cms.site.pages.scheduled_publishing
import cms.storage.private_storage
import django.core.serializers.json
import django.db.models.deletion
import django.utils.timezone
import wagtail.contrib.routable_page.models
import wagtail.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('wagtailcore', '0098_apitoken'),
        ('wagtailimages', '0027_image_description'),
    ]

    operations = [
        migrations.CreateModel(
            name='CancerPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('organ', models.CharField(blank=True, choices=[('sein', 'Sein'), ('digestif', 'Appareil digestif'), ('thorax', 'Poumon, thorax'), ('urologie', 'Prostate, rein, vessie'), ('gynecologie', 'Utérus, ovaire'), ('orl', 'ORL, visage, thyroïde')], help_text='Pour les établissements. Laissez vide si cette chirurgie n’a pas d’autorisation propre.', max_length=20, verbose_name='organe opéré')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, verbose_name='texte')),
            ],
            options={
                'verbose_name': 'page d’un cancer',
                'verbose_name_plural': 'pages des cancers',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='DocumentVersion',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.PositiveIntegerField(verbose_name='version')),
                ('file', models.FileField(storage=cms.storage.private_storage.private_storage, upload_to='documents/versions/', verbose_name='fichier')),
                ('filename', models.CharField(max_length=255, verbose_name='nom du fichier')),
                ('size', models.PositiveBigIntegerField(verbose_name='taille en octets')),
                ('sha1', models.CharField(max_length=40, verbose_name='empreinte')),
                ('replaced_at', models.DateTimeField(auto_now_add=True, verbose_name='remplacé le')),
                ('note', models.CharField(blank=True, max_length=200, verbose_name='motif')),
            ],
            options={
                'verbose_name': 'version de document',
                'verbose_name_plural': 'versions de documents',
                'ordering': ['-replaced_at', '-id'],
                'permissions': [('view_documentversion', 'Peut lire les versions remplacées d’un document'), ('restore_documentversion', 'Peut restaurer une version d’un document')],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='DossierPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('sections', cms.site.pages.fields.BodyField([], blank=True, verbose_name='rubriques')),
                ('contacts', cms.site.pages.fields.BodyField([], blank=True, verbose_name='contacts')),
                ('contacts_title', models.CharField(default='À qui s’adresser', max_length=120, verbose_name='titre des contacts')),
            ],
            options={
                'verbose_name': 'dossier thématique',
                'verbose_name_plural': 'dossiers thématiques',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='Drug',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(help_text='Dénomination commune.', max_length=120, unique=True, verbose_name='nom (DCI)')),
                ('brand_names', models.CharField(blank=True, help_text='Séparés par des virgules.', max_length=300, verbose_name='noms de marque')),
                ('cis_codes', models.CharField(blank=True, help_text='Huit chiffres chacun, séparés par des espaces.', max_length=300, verbose_name='codes CIS')),
                ('drug_class', models.CharField(blank=True, max_length=120, verbose_name='classe')),
                ('route', models.CharField(choices=[('oral', 'Voie orale'), ('intravenous', 'Voie intraveineuse'), ('subcutaneous', 'Voie sous-cutanée'), ('intramuscular', 'Voie intramusculaire'), ('cutaneous', 'Voie cutanée'), ('other', 'Autre voie')], default='oral', max_length=20, verbose_name='voie')),
                ('search_text', models.TextField(default='', editable=False)),
            ],
            options={
                'verbose_name': 'médicament',
                'verbose_name_plural': 'médicaments',
                'ordering': ['search_text', 'id'],
            },
        ),
        migrations.CreateModel(
            name='DrugIndexPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
            ],
            options={
                'verbose_name': 'rubrique des fiches médicament',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='DrugSheetPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('variant', models.CharField(choices=[('patients', 'Fiche patients'), ('professionals', 'Fiche professionnels')], max_length=20, verbose_name='public de la fiche')),
                ('version', models.CharField(blank=True, max_length=20, verbose_name='version')),
                ('validated_on', models.DateField(blank=True, null=True, verbose_name='validée le')),
                ('validator', models.CharField(blank=True, help_text='Un groupe ou une instance.', max_length=160, verbose_name='validée par')),
                ('issued_on', models.DateField(blank=True, help_text='À remplir si la fiche a d’abord été publiée ailleurs. Par défaut, sa date de publication sur ce site.', null=True, verbose_name='première publication')),
                ('summary', models.TextField(blank=True, max_length=300, verbose_name='résumé')),
                ('sections', cms.site.pages.fields.BodyField([], blank=True, verbose_name='rubriques')),
                ('contacts', cms.site.pages.fields.BodyField([], blank=True, verbose_name='contacts en cas de toxicité')),
                ('guidelines', cms.site.pages.fields.BodyField([], blank=True, verbose_name='référentiels liés')),
            ],
            options={
                'verbose_name': 'fiche médicament',
                'verbose_name_plural': 'fiches médicament',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='GuidelineAuthor',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sort_order', models.IntegerField(blank=True, editable=False, null=True)),
                ('role', models.CharField(choices=[('coordinator', 'Coordination'), ('author', 'Rédaction'), ('patient', 'Représentation des patients')], default='author', max_length=12, verbose_name='rôle')),
                ('practice', models.CharField(choices=[('hospital', 'Établissement public ou Espic'), ('private', 'Exercice libéral ou privé'), ('none', 'Sans objet')], default='hospital', max_length=10, verbose_name='exercice')),
                ('function', models.CharField(blank=True, help_text='Affichée sous le nom. Exemple\xa0: «\xa0Oncologue, CHU\xa0».', max_length=160, verbose_name='fonction affichée')),
            ],
            options={
                'verbose_name': 'auteur d’un référentiel',
                'verbose_name_plural': 'auteurs de référentiels',
                'ordering': ['sort_order'],
                'abstract': False,
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='GuidelineDispatch',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sent_at', models.DateTimeField(auto_now_add=True, verbose_name='diffusée le')),
                ('recipients', models.PositiveIntegerField(verbose_name='destinataires')),
                ('audiences', models.JSONField(default=dict, verbose_name='diffusée à')),
            ],
            options={
                'verbose_name': 'diffusion d’un référentiel',
                'verbose_name_plural': 'diffusions de référentiels',
                'ordering': ['-sent_at'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='GuidelineFeedback',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('version', models.PositiveSmallIntegerField(verbose_name='version lue')),
                ('reader_type', models.CharField(choices=[('professional', 'Professionnel de santé'), ('patient', 'Patient ou proche'), ('other', 'Autre')], max_length=12, verbose_name='vous êtes')),
                ('usefulness', models.CharField(choices=[('yes', 'Oui'), ('partly', 'En partie'), ('no', 'Non')], max_length=6, verbose_name='ce texte vous aide-t-il dans votre pratique\xa0?')),
                ('message', models.TextField(max_length=3000, verbose_name='votre avis')),
                ('name', models.CharField(blank=True, max_length=120, verbose_name='votre nom')),
                ('email', models.EmailField(blank=True, help_text='Pour que l’on puisse vous répondre.', max_length=254, verbose_name='votre adresse e-mail')),
                ('received_at', models.DateTimeField(auto_now_add=True, verbose_name='reçu le')),
                ('handled_at', models.DateTimeField(blank=True, null=True, verbose_name='traité le')),
                ('outcome', models.TextField(blank=True, verbose_name='suite donnée')),
            ],
            options={
                'verbose_name': 'avis sur un référentiel',
                'verbose_name_plural': 'avis sur les référentiels',
                'ordering': ['-received_at', '-id'],
                'default_permissions': ('change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='GuidelineIndexPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
            ],
            options={
                'verbose_name': 'rubrique des référentiels',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='GuidelineLifecycle',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('state', models.CharField(choices=[('drafting', 'En rédaction'), ('internal_review', 'En relecture interne'), ('external_review', 'En relecture externe'), ('validated', 'Validé'), ('published', 'Publié'), ('under_revision', 'En révision'), ('withdrawn', 'Retiré')], default='drafting', max_length=20, verbose_name='statut')),
                ('state_since', models.DateField(verbose_name='depuis le')),
                ('reviews_closed_on', models.DateField(blank=True, null=True, verbose_name='relectures closes le')),
                ('validated_on', models.DateField(blank=True, null=True, verbose_name='validé le')),
                ('validating_body', models.CharField(blank=True, max_length=200, verbose_name='validé par')),
                ('review_due', models.DateField(blank=True, null=True, verbose_name='à réviser avant le')),
                ('withdrawn_on', models.DateField(blank=True, null=True, verbose_name='retiré le')),
                ('withdrawal_reason', models.CharField(blank=True, max_length=300, verbose_name='motif du retrait')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifié le')),
            ],
            options={
                'verbose_name': 'référentiel',
                'verbose_name_plural': 'référentiels',
                'ordering': ['page__title'],
                'permissions': [('submit_guidelinelifecycle', 'Soumettre un référentiel à la relecture, ouvrir sa révision'), ('decide_guidelinelifecycle', 'Valider, publier, retirer un référentiel'), ('dispatch_guidelinelifecycle', 'Diffuser un référentiel')],
                'default_permissions': ('change', 'view'),
            },
        ),
        migrations.CreateModel(
            name='GuidelinePage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('family', models.CharField(choices=[('referentiel', 'Référentiel'), ('protocole', 'Protocole'), ('procedure', 'Procédure')], default='referentiel', help_text='Une procédure n’a besoin ni de localisation, ni de source nationale.', max_length=12, verbose_name='nature')),
                ('derivation', models.CharField(blank=True, choices=[('adopted', 'Recommandation adoptée telle quelle'), ('adapted', 'Recommandation adaptée à la région'), ('interregional', 'Référentiel interrégional'), ('regional', 'Référentiel régional')], max_length=15, verbose_name='origine')),
                ('source_title', models.CharField(blank=True, max_length=250, verbose_name='texte d’origine')),
                ('source_url', models.URLField(blank=True, verbose_name='adresse du texte d’origine')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('body', cms.site.pages.fields.BodyField([], blank=True, verbose_name='recommandations')),
                ('situations', cms.site.pages.fields.BodyField([], blank=True, verbose_name='situations cliniques')),
                ('trees', cms.site.pages.fields.BodyField([], blank=True, verbose_name='arbres décisionnels')),
                ('patient_summary', wagtail.fields.RichTextField(blank=True, verbose_name='résumé pour les patients')),
                ('criteria', cms.site.pages.fields.BodyField([], blank=True, verbose_name='indicateurs de suivi')),
                ('attachments', cms.site.pages.fields.BodyField([], blank=True, verbose_name='documents')),
                ('sources', cms.site.pages.fields.BodyField([], blank=True, verbose_name='sources')),
                ('method', wagtail.fields.RichTextField(blank=True, verbose_name='méthode')),
                ('update_procedure', wagtail.fields.RichTextField(blank=True, verbose_name='procédure d’actualisation')),
            ],
            options={
                'verbose_name': 'référentiel',
                'verbose_name_plural': 'référentiels',
            },
            bases=(wagtail.contrib.routable_page.models.RoutablePageMixin, cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='GuidelineReminder',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('months', models.PositiveSmallIntegerField(verbose_name='mois avant l’échéance')),
                ('sent_on', models.DateField(verbose_name='envoyé le')),
                ('recipients', models.PositiveSmallIntegerField(verbose_name='destinataires')),
            ],
            options={
                'verbose_name': 'rappel de révision',
                'verbose_name_plural': 'rappels de révision',
                'ordering': ['-sent_on', '-id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='GuidelineReview',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('version', models.PositiveSmallIntegerField(verbose_name='version relue')),
                ('stage', models.CharField(choices=[('internal', 'Relecture interne'), ('external', 'Relecture externe')], max_length=10, verbose_name='relecture')),
                ('asked_on', models.DateField(verbose_name='demandée le')),
                ('answered_on', models.DateField(blank=True, null=True, verbose_name='reçue le')),
                ('answer', models.CharField(blank=True, choices=[('favourable', 'Favorable'), ('remarks', 'Favorable, avec remarques'), ('unfavourable', 'Défavorable')], max_length=12, verbose_name='avis')),
                ('comment', models.TextField(blank=True, help_text='Pour l’équipe et les auteurs.', verbose_name='remarques')),
                ('withdrawn_on', models.DateField(blank=True, null=True, verbose_name='demande retirée le')),
                ('is_requested_by_email', models.BooleanField(default=False, verbose_name='demandée par e-mail')),
                ('address', models.EmailField(blank=True, max_length=254, verbose_name='envoyée à l’adresse')),
                ('emails_sent', models.PositiveSmallIntegerField(default=0, verbose_name='e-mails envoyés')),
                ('sent_at', models.DateTimeField(blank=True, null=True, verbose_name='dernier e-mail le')),
                ('expires_on', models.DateField(blank=True, null=True, verbose_name='lien valable jusqu’au')),
                ('answered_online', models.BooleanField(default=False, verbose_name='répondu par le lien')),
            ],
            options={
                'verbose_name': 'relecture d’un référentiel',
                'verbose_name_plural': 'relectures de référentiels',
                'ordering': ['version', 'stage', 'asked_on', 'id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='GuidelineReviewTask',
            fields=[
                ('task_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to='wagtailcore.task')),
                ('stage', models.CharField(choices=[('internal', 'Relecture interne'), ('external', 'Relecture externe')], max_length=10, verbose_name='relecture')),
            ],
            options={
                'verbose_name': 'relecture d’un référentiel',
                'verbose_name_plural': 'relectures de référentiels',
            },
            bases=('wagtailcore.task',),
        ),
        migrations.CreateModel(
            name='GuidelineRevision',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('trigger', models.CharField(choices=[('due', 'Échéance de révision'), ('evidence', 'Avancée des recommandations nationales ou internationales'), ('context', 'Évolution du contexte régional'), ('other', 'Autre')], max_length=10, verbose_name='événement')),
                ('reason', models.TextField(verbose_name='motif')),
                ('opened_on', models.DateField(verbose_name='ouverte le')),
                ('transmitted_to', models.CharField(blank=True, max_length=120, verbose_name='transmis à')),
                ('transmitted_on', models.DateField(blank=True, null=True, verbose_name='transmis le')),
            ],
            options={
                'verbose_name': 'révision d’un référentiel',
                'verbose_name_plural': 'révisions de référentiels',
                'ordering': ['-opened_on', '-id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='GuidelineVersion',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.PositiveSmallIntegerField(verbose_name='version')),
                ('validated_on', models.DateField(verbose_name='validée le')),
                ('validating_body', models.CharField(max_length=200, verbose_name='validée par')),
                ('review_due', models.DateField(verbose_name='à réviser avant le')),
                ('published_at', models.DateTimeField(verbose_name='publiée le')),
                ('content', models.JSONField(encoder=django.core.serializers.json.DjangoJSONEncoder, verbose_name='texte')),
            ],
            options={
                'verbose_name': 'version d’un référentiel',
                'verbose_name_plural': 'versions de référentiels',
                'ordering': ['-number'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='LibraryPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
            ],
            options={
                'verbose_name': 'bibliothèque de documents',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
        migrations.CreateModel(
            name='OtherNetwork',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(help_text='Ce nom est cité comme source des contenus repris.', max_length=120, verbose_name='nom')),
                ('url', models.URLField(help_text='Adresse de son site, ou d’un de ses flux (RSS, Atom, JSON Feed).', max_length=500, unique=True, verbose_name='adresse')),
                ('due_at', models.DateTimeField(default=django.utils.timezone.now, editable=False, verbose_name='prochaine lecture')),
                ('read_at', models.DateTimeField(editable=False, null=True, verbose_name='dernière lecture')),
                ('last_error', models.CharField(blank=True, editable=False, max_length=200, verbose_name='résultat')),
            ],
            options={
                'verbose_name': 'réseau suivi',
                'verbose_name_plural': 'réseaux suivis',
                'ordering': ['name'],
            },
        ),
        migrations.CreateModel(
            name='Resource',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('guide', 'Guide'), ('leaflet', 'Dépliant'), ('form', 'Formulaire'), ('procedure', 'Procédure'), ('protocol', 'Protocole'), ('report', 'Rapport'), ('tool', 'Outil'), ('other', 'Autre document')], default='guide', max_length=20, verbose_name='nature')),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('publisher', models.CharField(blank=True, max_length=120, verbose_name='éditeur')),
                ('co_publishers', models.CharField(blank=True, help_text='Séparés par des virgules.', max_length=300, verbose_name='coéditeurs')),
                ('licence', models.CharField(blank=True, help_text='« Licence Ouverte 2.0 », « CC BY-SA 4.0 »…', max_length=80, verbose_name='licence')),
                ('published_on', models.DateField(blank=True, null=True, verbose_name='date de publication')),
                ('description', models.TextField(blank=True, max_length=600, verbose_name='description')),
                ('in_library', models.BooleanField(default=True, help_text='Un document d’une collection réservée n’y est jamais affiché.', verbose_name='dans la bibliothèque')),
            ],
            options={
                'verbose_name': 'ressource',
                'verbose_name_plural': 'ressources',
                'ordering': ['-published_on', '-id'],
            },
        ),
        migrations.CreateModel(
            name='SharedItem',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('guideline', 'Référentiel'), ('document', 'Document'), ('news', 'Actualité')], max_length=10, verbose_name='nature')),
                ('url', models.CharField(max_length=500, verbose_name='adresse')),
                ('title', models.CharField(max_length=250, verbose_name='titre')),
                ('summary', models.TextField(blank=True, verbose_name='résumé')),
                ('text', models.TextField(blank=True, verbose_name='texte')),
                ('published_on', models.DateField(null=True, verbose_name='publié le')),
                ('credit', models.CharField(max_length=300, verbose_name='crédit')),
                ('licence', models.CharField(blank=True, max_length=200, verbose_name='licence')),
                ('warning', models.CharField(blank=True, max_length=100, verbose_name='attention')),
                ('found_at', models.DateTimeField(auto_now_add=True, verbose_name='relevé le')),
                ('is_seen', models.BooleanField(default=False, verbose_name='vu')),
            ],
            options={
                'verbose_name': 'nouveauté d’un autre réseau',
                'verbose_name_plural': 'nouveautés des autres réseaux',
                'ordering': [models.OrderBy(models.F('published_on'), descending=True, nulls_last=True), '-pk'],
                'default_permissions': ('view', 'change'),
            },
        ),
        migrations.CreateModel(
            name='CancerIndexPage',
            fields=[
                ('page_ptr', models.OneToOneField(auto_created=True, on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, serialize=False, to=settings.WAGTAIL_PAGE_MODEL)),
                ('audience', models.CharField(choices=[('everyone', 'Tout public'), ('patients', 'Patients et proches'), ('professionals', 'Professionnels de santé')], default='everyone', max_length=20, verbose_name='public')),
                ('review_due', models.DateField(blank=True, help_text='La personne responsable de la page en est prévenue sur son accueil.', null=True, verbose_name='à relire avant le')),
                ('introduction', models.TextField(blank=True, max_length=400, verbose_name='chapeau')),
                ('share_image', models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage')),
            ],
            options={
                'verbose_name': 'rubrique des cancers',
            },
            bases=(cms.site.pages.scheduled_publishing.EditableWhenScheduledMixin, 'wagtailcore.page'),
        ),
    ]

import cms.core.dated
import django.db.models.deletion
import modelcluster.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='Department',
            fields=[
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.CharField(max_length=3, primary_key=True, serialize=False, verbose_name='code')),
                ('name', models.CharField(max_length=80, unique=True, verbose_name='nom')),
                ('prefecture', models.CharField(blank=True, max_length=80, verbose_name='préfecture')),
            ],
            options={
                'verbose_name': 'département',
                'verbose_name_plural': 'départements',
                'ordering': ['code'],
            },
        ),
        migrations.CreateModel(
            name='OrganisationType',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('label', models.CharField(max_length=200, verbose_name='libellé')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.', verbose_name='actif')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('family', models.CharField(choices=[('facility', 'Établissement de santé'), ('coordination', 'Coordination et réseaux'), ('professional', 'Professionnels'), ('patient', 'Patients et usagers'), ('institution', 'Institutions et partenaires')], max_length=20, verbose_name='famille')),
            ],
            options={
                'verbose_name': 'type d’organisation',
                'verbose_name_plural': 'types d’organisation',
                'ordering': ['order', 'label'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='Region',
            fields=[
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.CharField(max_length=3, primary_key=True, serialize=False, verbose_name='code')),
                ('name', models.CharField(max_length=80, unique=True, verbose_name='nom')),
            ],
            options={
                'verbose_name': 'région',
                'verbose_name_plural': 'régions',
                'ordering': ['name'],
            },
        ),
        migrations.CreateModel(
            name='SupportiveCare',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('label', models.CharField(max_length=200, verbose_name='libellé')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.', verbose_name='actif')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('basket', models.CharField(choices=[('core', 'Socle'), ('complementary', 'Complémentaire'), ('technique', 'Technique particulière d’analgésie'), ('outside', 'Hors panier')], max_length=15, verbose_name='panier')),
            ],
            options={
                'verbose_name': 'soin de support',
                'verbose_name_plural': 'soins de support',
                'ordering': ['order', 'label'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='TumourSite',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('label', models.CharField(max_length=200, verbose_name='libellé')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.', verbose_name='actif')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
            ],
            options={
                'verbose_name': 'localisation',
                'verbose_name_plural': 'localisations',
                'ordering': ['order', 'label'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='CancerActivity',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('label', models.CharField(max_length=200, verbose_name='libellé')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.', verbose_name='actif')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('regime', models.CharField(choices=[('2007', 'Régime de 2007'), ('2022', 'Régime de 2022')], max_length=4, verbose_name='régime')),
                ('level', models.CharField(choices=[('modality', 'Modalité'), ('mention', 'Mention'), ('practice', 'Pratique thérapeutique spécifique')], max_length=10, verbose_name='niveau')),
                ('parent', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='children', to='organisations.canceractivity', verbose_name='fait partie de')),
            ],
            options={
                'verbose_name': 'activité autorisée',
                'verbose_name_plural': 'activités autorisées',
                'ordering': ['order', 'label'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='Organisation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('custom_values', models.JSONField(blank=True, default=dict, verbose_name='champs personnalisés')),
                ('kind', models.CharField(choices=[('legal_entity', 'Entité juridique'), ('site', 'Site géographique'), ('other', 'Sans personnalité morale')], default='legal_entity', max_length=15, verbose_name='nature')),
                ('name', models.CharField(help_text='Nom officiel de l’organisation.', max_length=200, verbose_name='raison sociale')),
                ('display_name', models.CharField(blank=True, help_text='Nom affiché sur le site public.', max_length=200, verbose_name='nom affiché')),
                ('short_name', models.CharField(blank=True, max_length=40, verbose_name='sigle')),
                ('finess', models.CharField(blank=True, help_text='9 caractères.', max_length=9, null=True, unique=True, verbose_name='n° FINESS')),
                ('siret', models.CharField(blank=True, help_text='14 chiffres.', max_length=14, null=True, unique=True, verbose_name='n° SIRET')),
                ('rna', models.CharField(blank=True, help_text='W suivi de 9 chiffres.', max_length=10, null=True, unique=True, verbose_name='n° RNA')),
                ('sector', models.CharField(choices=[('public', 'Public'), ('non_profit', 'Privé d’intérêt collectif'), ('private', 'Privé'), ('unknown', 'Non renseigné')], default='unknown', max_length=12, verbose_name='secteur')),
                ('cancer_status', models.CharField(choices=[('authorised', 'Autorisé'), ('associated', 'Associé'), ('none', 'Ni autorisé ni associé'), ('unknown', 'Non renseigné')], default='unknown', help_text='Usage interne : jamais affiché sur le site public.', max_length=12, verbose_name='statut en cancérologie')),
                ('is_regional_referral_centre', models.BooleanField(default=False, verbose_name='pôle régional de recours')),
                ('service_code', models.CharField(blank=True, help_text='Repris sur chaque nouvelle facture.', max_length=100, verbose_name='code service Chorus Pro')),
                ('order_number', models.CharField(blank=True, help_text='Repris sur chaque nouvelle facture. Laissez vide s’il change chaque fois.', max_length=50, verbose_name='n° d’engagement')),
                ('requires_service_code', models.BooleanField(default=False, verbose_name='exige un code service')),
                ('requires_order_number', models.BooleanField(default=False, verbose_name='exige un n° d’engagement')),
                ('street', models.CharField(blank=True, max_length=200, verbose_name='adresse')),
                ('address_extra', models.CharField(blank=True, max_length=200, verbose_name='complément d’adresse')),
                ('postcode', models.CharField(blank=True, max_length=5, verbose_name='code postal')),
                ('city', models.CharField(blank=True, max_length=100, verbose_name='commune')),
                ('latitude', models.DecimalField(blank=True, decimal_places=5, help_text='WGS84, degrés.', max_digits=8, null=True, verbose_name='latitude')),
                ('longitude', models.DecimalField(blank=True, decimal_places=5, help_text='WGS84, degrés.', max_digits=8, null=True, verbose_name='longitude')),
                ('phone', models.CharField(blank=True, max_length=20, verbose_name='téléphone')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail')),
                ('website', models.URLField(blank=True, verbose_name='site internet')),
                ('closed_on', models.DateField(blank=True, null=True, verbose_name='fermé le')),
                ('suspended_from', models.DateField(blank=True, help_text='Suspend ses RCP, ses offres de soins et ses sites associés. Sans effet sur l’adhésion. Chaque site géographique a ses propres dates.', null=True, verbose_name='activité suspendue à partir du')),
                ('suspended_until', models.DateField(blank=True, help_text='Laissez vide si la date n’est pas connue.', null=True, verbose_name='reprise de l’activité le')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('source_date', models.DateField(blank=True, null=True, verbose_name='date de la source')),
                ('notes', models.TextField(blank=True, verbose_name='notes internes')),
                ('manual_fields', models.JSONField(blank=True, default=list, help_text='Les imports de fichiers publiés (FINESS) ne modifient pas ces champs.', verbose_name='champs protégés')),
                ('slug', models.SlugField(editable=False, max_length=220, unique=True, verbose_name='adresse web de la fiche')),
                ('search_text', models.TextField(default='', editable=False)),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='créée le')),
                ('updated_at', models.DateTimeField(auto_now=True, verbose_name='modifiée le')),
                ('department', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='organisations', to='organisations.department', verbose_name='département')),
                ('parent', models.ForeignKey(blank=True, help_text='Pour un site : l’entité juridique dont il dépend.', limit_choices_to={'kind': 'legal_entity'}, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='sites', to='organisations.organisation', verbose_name='entité juridique')),
                ('type', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='organisations', to='organisations.organisationtype', verbose_name='type')),
            ],
            options={
                'verbose_name': 'organisation',
                'verbose_name_plural': 'organisations',
                'ordering': ['search_text', 'id'],
            },
        ),
        migrations.CreateModel(
            name='OrganisationContact',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sort_order', models.IntegerField(blank=True, editable=False, null=True)),
                ('label', models.CharField(max_length=120, verbose_name='service ou fonction')),
                ('phone', models.CharField(blank=True, max_length=20, verbose_name='téléphone')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='adresse e-mail')),
                ('public', models.BooleanField(default=False, verbose_name='affiché sur le site public')),
                ('organisation', modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='contacts', to='organisations.organisation')),
            ],
            options={
                'verbose_name': 'contact',
                'verbose_name_plural': 'contacts',
                'ordering': ['sort_order'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='OrganisationNote',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('on', models.DateField(verbose_name='date')),
                ('text', models.TextField(verbose_name='note')),
                ('author', models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='écrite par')),
                ('organisation', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='dated_notes', to='organisations.organisation', verbose_name='organisation')),
            ],
            options={
                'verbose_name': 'note sur une organisation',
                'verbose_name_plural': 'notes sur les organisations',
                'ordering': ['-on', '-id'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='FinessCategory',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('label', models.CharField(max_length=200, verbose_name='libellé')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='ordre')),
                ('in_use', models.BooleanField(default=True, help_text='Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.', verbose_name='actif')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('default_type', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='finess_categories', to='organisations.organisationtype', verbose_name='type proposé')),
            ],
            options={
                'verbose_name': 'catégorie FINESS',
                'verbose_name_plural': 'catégories FINESS',
                'ordering': ['order', 'label'],
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='Partnership',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('institution', 'Institution'), ('network', 'Autre réseau'), ('canceropole', 'Cancéropôle'), ('research', 'Recherche et registres'), ('association', 'Association'), ('other', 'Autre')], max_length=12, verbose_name='nature')),
                ('start_on', models.DateField(verbose_name='depuis le')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('subject', models.CharField(blank=True, max_length=200, verbose_name='objet')),
                ('organisation', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='partnerships', to='organisations.organisation', verbose_name='organisation')),
            ],
            options={
                'verbose_name': 'partenariat',
                'verbose_name_plural': 'partenariats',
                'ordering': ['organisation__search_text', 'id'],
            },
        ),
        migrations.AddField(
            model_name='department',
            name='region',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='departments', to='organisations.region', verbose_name='région'),
        ),
        migrations.CreateModel(
            name='Authority',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('shipped', models.JSONField(default=dict, editable=False)),
                ('code', models.SlugField(blank=True, editable=False, max_length=30, null=True, unique=True, verbose_name='code')),
                ('name', models.CharField(max_length=150, verbose_name='nom')),
                ('short_name', models.CharField(max_length=30, verbose_name='sigle')),
                ('start_on', models.DateField(blank=True, null=True, verbose_name='depuis le')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('website', models.URLField(blank=True, verbose_name='site internet')),
                ('region', models.ForeignKey(blank=True, help_text='Laissez vide pour une autorité nationale.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='authorities', to='organisations.region', verbose_name='région')),
            ],
            options={
                'verbose_name': 'autorité',
                'verbose_name_plural': 'autorités',
                'ordering': ['short_name'],
            },
        ),
        migrations.CreateModel(
            name='TerritorySettings',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('authority', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.authority', verbose_name='autorité de tutelle')),
                ('region', models.ForeignKey(blank=True, help_text='Ses départements deviennent ceux du réseau : carte, filtres, statistiques.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.region', verbose_name='région')),
            ],
            options={
                'verbose_name': 'territoire',
            },
        ),
        migrations.CreateModel(
            name='TreatmentLicence',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('start_on', models.DateField(default=cms.core.dated.today, verbose_name='à partir du')),
                ('end_on', models.DateField(blank=True, null=True, verbose_name='jusqu’au')),
                ('number', models.CharField(blank=True, max_length=60, verbose_name='n° d’autorisation')),
                ('source', models.CharField(blank=True, max_length=200, verbose_name='source')),
                ('source_date', models.DateField(blank=True, null=True, verbose_name='date de la source')),
                ('activity', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='licences', to='organisations.canceractivity', verbose_name='activité')),
                ('organisation', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='licences', to='organisations.organisation', verbose_name='organisation')),
            ],
            options={
                'verbose_name': 'autorisation',
                'verbose_name_plural': 'autorisations',
                'ordering': ['activity__order', 'number', 'start_on', 'id'],
            },
        ),
        migrations.AddIndex(
            model_name='organisation',
            index=models.Index(fields=['department', 'kind'], name='organisatio_departm_bea0b8_idx'),
        ),
        migrations.AddConstraint(
            model_name='organisation',
            constraint=models.CheckConstraint(condition=models.Q(('kind', 'site'), ('parent__isnull', True), _connector='OR'), name='organisation_parent_only_for_sites', violation_error_message='Seul un site peut dépendre d’une entité juridique.'),
        ),
        migrations.AddConstraint(
            model_name='organisation',
            constraint=models.CheckConstraint(condition=models.Q(('parent', models.F('id')), _negated=True), name='organisation_not_its_own_parent', violation_error_message='Une organisation ne peut pas dépendre d’elle-même.'),
        ),
        migrations.AddConstraint(
            model_name='organisation',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('latitude__isnull', True), ('longitude__isnull', True)), models.Q(('latitude__range', (-90, 90)), ('longitude__range', (-180, 180))), _connector='OR'), name='organisation_position_whole_and_in_range', violation_error_message='Indiquez à la fois la latitude et la longitude, en degrés.'),
        ),
        migrations.AddConstraint(
            model_name='organisation',
            constraint=models.CheckConstraint(condition=models.Q(('suspended_until__isnull', True), models.Q(('suspended_from__isnull', False), ('suspended_until__gt', models.F('suspended_from'))), _connector='OR'), name='organisation_resumes_after_suspension', violation_error_message='La date de reprise doit suivre le début de la suspension.'),
        ),
        migrations.AddConstraint(
            model_name='partnership',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('organisation', 'kind'), name='partnership_one_open_per_kind', violation_error_message='Ce partenariat est déjà en cours.'),
        ),
        migrations.AddConstraint(
            model_name='partnership',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='partnership_ends_after_it_starts', violation_error_message='La date de fin doit être postérieure à la date de début.'),
        ),
        migrations.AddConstraint(
            model_name='treatmentlicence',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='treatment_licence_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='treatmentlicence',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('organisation', 'activity', 'number'), name='treatment_licence_one_open_per_number'),
        ),
    ]

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('finance', '0002_initial'),
        ('membership', '0001_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_initial'),
        ('wagtaildocs', '0014_alter_document_file_size'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='confirmation',
            name='recipient',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='people.person', verbose_name='demandée à'),
        ),
        migrations.AddField(
            model_name='confirmation',
            name='settled_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='traités par'),
        ),
        migrations.AddField(
            model_name='confirmationcampaign',
            name='closed_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='close par'),
        ),
        migrations.AddField(
            model_name='confirmationcampaign',
            name='opened_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='ouverte par'),
        ),
        migrations.AddField(
            model_name='confirmation',
            name='campaign',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='confirmations', to='membership.confirmationcampaign', verbose_name='confirmation annuelle'),
        ),
        migrations.AddField(
            model_name='due',
            name='college',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='dues', to='membership.college', verbose_name='collège'),
        ),
        migrations.AddField(
            model_name='due',
            name='invoice',
            field=models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='due', to='finance.invoice', verbose_name='appel'),
        ),
        migrations.AddField(
            model_name='duesrate',
            name='college',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='rates', to='membership.college', verbose_name='collège'),
        ),
        migrations.AddField(
            model_name='exclusionprocedure',
            name='opened_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='ouverte par'),
        ),
        migrations.AddField(
            model_name='foundingtext',
            name='document',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtaildocs.document', verbose_name='document publié'),
        ),
        migrations.AddField(
            model_name='application',
            name='texts',
            field=models.ManyToManyField(related_name='+', to='membership.foundingtext', verbose_name='textes acceptés'),
        ),
        migrations.AddField(
            model_name='membership',
            name='merged_into',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='absorbed_memberships', to='organisations.organisation', verbose_name='fusionné dans'),
        ),
        migrations.AddField(
            model_name='membership',
            name='organisation',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='memberships', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='exclusionprocedure',
            name='membership',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='exclusions', to='membership.membership', verbose_name='adhésion'),
        ),
        migrations.AddField(
            model_name='due',
            name='membership',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='dues', to='membership.membership', verbose_name='adhésion'),
        ),
        migrations.AddField(
            model_name='collegeperiod',
            name='membership',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='college_periods', to='membership.membership', verbose_name='adhésion'),
        ),
        migrations.AddField(
            model_name='application',
            name='membership',
            field=models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='application', to='membership.membership', verbose_name='adhésion'),
        ),
        migrations.AddField(
            model_name='membershipevent',
            name='membership',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='events', to='membership.membership', verbose_name='adhésion'),
        ),
        migrations.AddField(
            model_name='membershipevent',
            name='recorded_by',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='saisi par'),
        ),
        migrations.AddField(
            model_name='memberspage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='onlinesignature',
            name='user',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='compte connecté'),
        ),
        migrations.AddField(
            model_name='representative',
            name='organisation',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='representatives', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='representative',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='representations', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='resignation',
            name='membership',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='resignation', to='membership.membership', verbose_name='adhésion'),
        ),
        migrations.AddField(
            model_name='signature',
            name='membership',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='signatures', to='membership.membership', verbose_name='adhésion'),
        ),
        migrations.AddField(
            model_name='signature',
            name='text',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='signatures', to='membership.foundingtext', verbose_name='texte'),
        ),
        migrations.AddField(
            model_name='onlinesignature',
            name='signature',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='online', to='membership.signature', verbose_name='signature'),
        ),
        migrations.AddField(
            model_name='signaturecampaign',
            name='text',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='campaigns', to='membership.foundingtext', verbose_name='texte à signer'),
        ),
        migrations.AddField(
            model_name='signinglink',
            name='campaign',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='links', to='membership.signaturecampaign', verbose_name='campagne'),
        ),
        migrations.AddField(
            model_name='signinglink',
            name='membership',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='signing_links', to='membership.membership', verbose_name='adhésion'),
        ),
        migrations.AddField(
            model_name='signinglink',
            name='person',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='signing_links', to='people.person', verbose_name='destinataire'),
        ),
        migrations.AddField(
            model_name='onlinesignature',
            name='link',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='signatures', to='membership.signinglink', verbose_name='lien'),
        ),
        migrations.AddConstraint(
            model_name='changeproposal',
            constraint=models.UniqueConstraint(condition=models.Q(('state', 'waiting')), fields=('organisation',), name='change_proposal_one_waiting', violation_error_message='Une proposition attend déjà la réponse du réseau.'),
        ),
        migrations.AddIndex(
            model_name='confirmation',
            index=models.Index(fields=['campaign', 'answered_at'], name='membership__campaig_c18706_idx'),
        ),
        migrations.AddConstraint(
            model_name='confirmation',
            constraint=models.UniqueConstraint(fields=('campaign', 'organisation'), name='confirmation_one_per_campaign_and_organisation'),
        ),
        migrations.AddConstraint(
            model_name='confirmation',
            constraint=models.CheckConstraint(condition=models.Q(('is_exact', False), models.Q(('answered_at__isnull', False), ('remarks', '')), _connector='OR'), name='confirmation_exact_is_an_answer'),
        ),
        migrations.AddConstraint(
            model_name='duesrate',
            constraint=models.UniqueConstraint(fields=('college', 'year'), name='dues_rate_one_per_college_and_year', violation_error_message='Ce collège a déjà un montant pour cette année.'),
        ),
        migrations.AddConstraint(
            model_name='duesrate',
            constraint=models.CheckConstraint(condition=models.Q(('amount__gte', 0)), name='dues_rate_not_negative', violation_error_message='Le montant ne peut pas être négatif.'),
        ),
        migrations.AddConstraint(
            model_name='duesrate',
            constraint=models.CheckConstraint(condition=models.Q(('year__range', (1901, 2200))), name='dues_rate_year_in_range', violation_error_message='L’année doit comporter quatre chiffres.'),
        ),
        migrations.AddConstraint(
            model_name='foundingtext',
            constraint=models.UniqueConstraint(fields=('kind', 'version'), name='founding_text_version_unique', violation_error_message='Cette version de ce texte existe déjà.'),
        ),
        migrations.AddIndex(
            model_name='membership',
            index=models.Index(fields=['status'], name='membership__status_342adb_idx'),
        ),
        migrations.AddIndex(
            model_name='membership',
            index=models.Index(fields=['active_from', 'ended_on'], name='membership__active__2c7120_idx'),
        ),
        migrations.AddConstraint(
            model_name='membership',
            constraint=models.UniqueConstraint(condition=models.Q(('ended_on__isnull', True)), fields=('organisation',), name='membership_one_open_per_organisation', violation_error_message='Cette organisation a déjà une adhésion en cours.'),
        ),
        migrations.AddConstraint(
            model_name='exclusionprocedure',
            constraint=models.UniqueConstraint(condition=models.Q(('state__in', ['absent', 'heard', 'opened', 'summoned'])), fields=('membership',), name='exclusion_one_open_per_membership', violation_error_message='Une procédure de radiation est déjà ouverte.'),
        ),
        migrations.AddConstraint(
            model_name='exclusionprocedure',
            constraint=models.CheckConstraint(condition=models.Q(('state__in', ('opened', 'dropped')), ('hearing_at__isnull', False), _connector='OR'), name='exclusion_no_outcome_without_hearing'),
        ),
        migrations.AddConstraint(
            model_name='due',
            constraint=models.UniqueConstraint(fields=('membership', 'year'), name='due_one_per_membership_and_year'),
        ),
        migrations.AddConstraint(
            model_name='due',
            constraint=models.CheckConstraint(condition=models.Q(('amount__gte', models.F('reduction')), ('reduction__gte', 0)), name='due_not_negative'),
        ),
        migrations.AddConstraint(
            model_name='due',
            constraint=models.CheckConstraint(condition=models.Q(('reduction', 0), models.Q(('reduction_reason', ''), _negated=True), _connector='OR'), name='due_reduced_for_a_reason'),
        ),
        migrations.AddConstraint(
            model_name='collegeperiod',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('membership',), name='college_period_one_open_per_membership'),
        ),
        migrations.AddConstraint(
            model_name='collegeperiod',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='college_period_ends_after_it_starts'),
        ),
        migrations.AddIndex(
            model_name='application',
            index=models.Index(fields=['state', 'created_at'], name='membership__state_3c108c_idx'),
        ),
        migrations.AddIndex(
            model_name='membershipevent',
            index=models.Index(fields=['membership', 'kind', 'on'], name='membership__members_92b7f7_idx'),
        ),
        migrations.AddIndex(
            model_name='representative',
            index=models.Index(fields=['person', 'end_on'], name='membership__person__dd3238_idx'),
        ),
        migrations.AddConstraint(
            model_name='representative',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='representative_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='representative',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True), ('kind', 'holder')), fields=('organisation',), name='representative_one_open_holder', violation_error_message='Cette organisation a déjà un représentant titulaire.'),
        ),
        migrations.AddConstraint(
            model_name='representative',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('organisation', 'person'), name='representative_open_once', violation_error_message='Cette personne représente déjà cette organisation.'),
        ),
        migrations.AddConstraint(
            model_name='resignation',
            constraint=models.CheckConstraint(condition=models.Q(('letter_date__lte', models.F('received_on'))), name='resignation_written_before_received', violation_error_message='La date de réception ne peut pas précéder la date de la lettre.'),
        ),
        migrations.AddConstraint(
            model_name='signature',
            constraint=models.UniqueConstraint(fields=('membership', 'text'), name='signature_once_per_text_version', violation_error_message='Cette version est déjà signée par cet adhérent.'),
        ),
        migrations.AddConstraint(
            model_name='signaturecampaign',
            constraint=models.UniqueConstraint(condition=models.Q(('state', 'closed'), _negated=True), fields=('text',), name='signature_campaign_one_running_per_text', violation_error_message='Une campagne est déjà en cours pour cette version.'),
        ),
        migrations.AddConstraint(
            model_name='signinglink',
            constraint=models.UniqueConstraint(condition=models.Q(('campaign__isnull', False), ('revoked_at__isnull', True)), fields=('membership', 'campaign'), name='signing_link_one_per_member_and_campaign'),
        ),
        migrations.AddConstraint(
            model_name='signinglink',
            constraint=models.UniqueConstraint(condition=models.Q(('campaign__isnull', True), ('revoked_at__isnull', True)), fields=('membership',), name='signing_link_one_per_admission'),
        ),
    ]

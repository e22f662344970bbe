import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('care', '0002_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_initial'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='directorycontact',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='directory_contact_roles', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='entryconfirmation',
            name='entry',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='confirmations', to='care.entry', verbose_name='fiche'),
        ),
        migrations.AddField(
            model_name='entryconfirmation',
            name='noted_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='par'),
        ),
        migrations.AddField(
            model_name='errorreport',
            name='answered_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='traité par'),
        ),
        migrations.AddField(
            model_name='errorreport',
            name='entry',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='error_reports', to='care.entry', verbose_name='fiche'),
        ),
        migrations.AddField(
            model_name='errorreport',
            name='organisation',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='établissement'),
        ),
        migrations.AddField(
            model_name='facilitiespage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='helppage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='regionalneed',
            name='organisation',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='demandé par'),
        ),
        migrations.AddField(
            model_name='regionalneed',
            name='requested_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='demandé depuis le compte de'),
        ),
        migrations.AddField(
            model_name='validationbatch',
            name='created_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='préparé par'),
        ),
        migrations.AddField(
            model_name='validationbatch',
            name='recorded_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='réponse enregistrée par'),
        ),
        migrations.AddField(
            model_name='change',
            name='batch',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='lines', to='care.validationbatch', verbose_name='lot'),
        ),
        migrations.AddField(
            model_name='associatedsite',
            name='partner',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='associated_sites', to='organisations.organisation', verbose_name='établissement autorisé'),
        ),
        migrations.AddField(
            model_name='careservice',
            name='care_types',
            field=models.ManyToManyField(blank=True, related_name='+', to='organisations.supportivecare', verbose_name='soins proposés'),
        ),
        migrations.AddField(
            model_name='careservice',
            name='sites',
            field=models.ManyToManyField(blank=True, related_name='+', to='organisations.tumoursite', verbose_name='localisations'),
        ),
        migrations.AddField(
            model_name='yearlyreview',
            name='board',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='reviews', to='care.tumorboard', verbose_name='RCP'),
        ),
        migrations.AddField(
            model_name='tumorboard',
            name='centre',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='centre_boards', to='organisations.organisation', verbose_name='3C'),
        ),
        migrations.AddField(
            model_name='tumorboard',
            name='co_organisers',
            field=models.ManyToManyField(blank=True, related_name='shared_boards', to='organisations.organisation', verbose_name='établissements co-organisateurs'),
        ),
        migrations.AddField(
            model_name='tumorboard',
            name='code',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='boards', to='care.boardcode', verbose_name='code officiel'),
        ),
        migrations.AddField(
            model_name='tumorboard',
            name='coordinator',
            field=models.ForeignKey(blank=True, help_text='Son nom est affiché uniquement si sa fiche publique indique ses lieux d’exercice.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='coordinated_boards', to='people.person', verbose_name='médecin coordonnateur'),
        ),
        migrations.AddField(
            model_name='tumorboard',
            name='sites',
            field=models.ManyToManyField(related_name='boards', to='organisations.tumoursite', verbose_name='localisations'),
        ),
        migrations.AddField(
            model_name='boardsession',
            name='board',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='sessions', to='care.tumorboard', verbose_name='RCP'),
        ),
        migrations.AddField(
            model_name='boardsession',
            name='substitute_board',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='substituted_sessions', to='care.tumorboard', verbose_name='RCP de remplacement'),
        ),
        migrations.AddConstraint(
            model_name='entry',
            constraint=models.CheckConstraint(condition=models.Q(('organisation__isnull', False), ('directory', 'careservice'), _connector='OR'), name='entry_has_an_organisation'),
        ),
        migrations.AddConstraint(
            model_name='centreattachment',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='centre_attachment_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='centreattachment',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('facility',), name='centre_attachment_one_open', violation_error_message='Un établissement ne peut être rattaché qu’à un seul 3C à la fois.'),
        ),
        migrations.AddConstraint(
            model_name='crisisdirectory',
            constraint=models.UniqueConstraint(fields=('crisis', 'kind'), name='crisis_directory_once'),
        ),
        migrations.AddConstraint(
            model_name='dccdeployment',
            constraint=models.UniqueConstraint(fields=('organisation',), name='dcc_deployment_one_per_facility', violation_error_message='Cet établissement figure déjà dans la liste\xa0: modifiez sa fiche.'),
        ),
        migrations.AddConstraint(
            model_name='declaredactivity',
            constraint=models.UniqueConstraint(fields=('organisation', 'activity', 'year'), name='declared_activity_once_a_year', violation_error_message='Cette activité est déjà déclarée pour cette année.'),
        ),
        migrations.AddConstraint(
            model_name='directorycontact',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='directory_contact_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='entryconfirmation',
            constraint=models.UniqueConstraint(fields=('entry', 'on'), name='entry_confirmed_once_a_day'),
        ),
        migrations.AddConstraint(
            model_name='change',
            constraint=models.UniqueConstraint(condition=models.Q(('state__in', ('proposed', 'checked'))), fields=('entry', 'field'), name='change_one_unsent_per_field'),
        ),
        migrations.AddConstraint(
            model_name='change',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('state', 'refused'), _negated=True), models.Q(('reason', ''), _negated=True), _connector='OR'), name='change_refused_with_a_reason'),
        ),
        migrations.AddConstraint(
            model_name='change',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('state', 'sent'), _negated=True), ('batch__isnull', False), _connector='OR'), name='change_sent_in_a_batch'),
        ),
        migrations.AddConstraint(
            model_name='yearlyreview',
            constraint=models.UniqueConstraint(fields=('board', 'year'), name='review_one_per_board_and_year'),
        ),
        migrations.AddIndex(
            model_name='boardsession',
            index=models.Index(fields=['board', 'starts_at'], name='care_boards_board_i_8f3bc2_idx'),
        ),
        migrations.AddConstraint(
            model_name='boardsession',
            constraint=models.UniqueConstraint(fields=('board', 'planned_on'), name='session_one_per_day_of_the_rhythm'),
        ),
        migrations.AddConstraint(
            model_name='boardsession',
            constraint=models.CheckConstraint(condition=models.Q(('substitute_board__isnull', True), ('state', 'cancelled'), _connector='OR'), name='session_handed_over_is_cancelled'),
        ),
    ]

import django.db.models.deletion
import modelcluster.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('care', '0003_initial'),
        ('groups', '0002_initial'),
        ('knowledge', '0003_initial'),
        ('observatory', '0002_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_initial'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='lesson',
            name='responsible',
            field=models.ForeignKey(blank=True, help_text='Cette personne est prévenue par e-mail, et relancée à l’échéance.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='people.person', verbose_name='responsable'),
        ),
        migrations.AddField(
            model_name='meetingcount',
            name='board',
            field=models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='care.tumorboard', verbose_name='RCP'),
        ),
        migrations.AddField(
            model_name='meetingcount',
            name='extract',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='observatory.extract', verbose_name='import'),
        ),
        migrations.AddField(
            model_name='meetingcount',
            name='replaced_by',
            field=models.ForeignKey(db_index=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='observatory.extract'),
        ),
        migrations.AddField(
            model_name='observatorypage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='excludedperiod',
            name='settings',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='excluded_periods', to='observatory.observatorysettings'),
        ),
        migrations.AddField(
            model_name='practiceaudit',
            name='guideline',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='knowledge.guidelinepage', verbose_name='référentiel'),
        ),
        migrations.AddField(
            model_name='lesson',
            name='audit',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='lessons', to='observatory.practiceaudit', verbose_name='audit'),
        ),
        migrations.AddField(
            model_name='practicemeasure',
            name='audit',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='measures', to='observatory.practiceaudit', verbose_name='audit'),
        ),
        migrations.AddField(
            model_name='financeline',
            name='report',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='finances', to='observatory.report', verbose_name='rapport'),
        ),
        migrations.AddField(
            model_name='chapter',
            name='report',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='chapters', to='observatory.report', verbose_name='rapport'),
        ),
        migrations.AddField(
            model_name='annex',
            name='report',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='annexes', to='observatory.report', verbose_name='rapport'),
        ),
        migrations.AddField(
            model_name='sentinel',
            name='organisation',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='sentinels', to='organisations.organisation', verbose_name='structure'),
        ),
        migrations.AddField(
            model_name='sentinel',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='answer',
            name='sentinel',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='observatory.sentinel', verbose_name='par'),
        ),
        migrations.AddField(
            model_name='submission',
            name='collection',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='submissions', to='observatory.collection', verbose_name='collecte'),
        ),
        migrations.AddField(
            model_name='submission',
            name='decided_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='relu par'),
        ),
        migrations.AddField(
            model_name='submission',
            name='organisation',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='structure'),
        ),
        migrations.AddField(
            model_name='target',
            name='adoption_meeting',
            field=models.ForeignKey(blank=True, limit_choices_to={'state': 'held'}, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='groups.groupmeeting', verbose_name='adoptée à la réunion'),
        ),
        migrations.AddField(
            model_name='target',
            name='indicator',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='targets', to='observatory.indicator', verbose_name='indicateur'),
        ),
        migrations.AddConstraint(
            model_name='alert',
            constraint=models.UniqueConstraint(fields=('scope', 'fortnight'), name='alert_one_per_fortnight'),
        ),
        migrations.AddConstraint(
            model_name='alert',
            constraint=models.CheckConstraint(condition=models.Q(('public_note', ''), models.Q(('cause', ''), _negated=True), _connector='OR'), name='alert_public_once_explained'),
        ),
        migrations.AddConstraint(
            model_name='difficulty',
            constraint=models.UniqueConstraint(fields=('answer', 'theme'), name='difficulty_one_per_theme'),
        ),
        migrations.AddConstraint(
            model_name='edition',
            constraint=models.UniqueConstraint(fields=('kind', 'year', 'number'), name='edition_numbered_once'),
        ),
        migrations.AddConstraint(
            model_name='fortnighttotal',
            constraint=models.UniqueConstraint(condition=models.Q(('replaced_by', None)), fields=('fortnight', 'board'), name='fortnight_totalled_once'),
        ),
        migrations.AddConstraint(
            model_name='forwarding',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('alert', None), ('difficulty__isnull', False)), models.Q(('alert__isnull', False), ('difficulty', None)), _connector='OR'), name='forwarding_of_one_thing'),
        ),
        migrations.AddConstraint(
            model_name='definition',
            constraint=models.UniqueConstraint(fields=('indicator', 'version'), name='definition_numbered_once'),
        ),
        migrations.AddConstraint(
            model_name='indicatorvalue',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('numerator__isnull', False), ('status__in', ('connu', 'provisoire'))), models.Q(models.Q(('status__in', ('connu', 'provisoire')), _negated=True), ('numerator', None)), _connector='OR'), name='value_or_its_reason'),
        ),
        migrations.AddConstraint(
            model_name='meetingcount',
            constraint=models.UniqueConstraint(condition=models.Q(('replaced_by', None)), fields=('on', 'board', 'rank'), name='meeting_counted_once'),
        ),
        migrations.AddConstraint(
            model_name='excludedperiod',
            constraint=models.CheckConstraint(condition=models.Q(('last_on__gte', models.F('first_on'))), name='excluded_period_in_order', violation_error_message='La date de fin doit être postérieure à la date de début.'),
        ),
        migrations.AddConstraint(
            model_name='practicemeasure',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('compliant_count', None), ('sample', None)), models.Q(('compliant_count__isnull', False), ('compliant_count__lte', models.F('sample')), ('sample__gt', 0), ('sample__isnull', False)), _connector='OR'), name='measure_within_its_sample', violation_error_message='Indiquez les deux nombres. Les dossiers conformes ne peuvent pas être plus nombreux que les dossiers examinés.'),
        ),
        migrations.AddConstraint(
            model_name='chapter',
            constraint=models.UniqueConstraint(fields=('report', 'topic'), name='chapter_once_a_report'),
        ),
        migrations.AddConstraint(
            model_name='sentinel',
            constraint=models.CheckConstraint(condition=models.Q(('end_on', None), ('end_on__gte', models.F('start_on')), _connector='OR'), name='sentinel_ends_after_it_starts'),
        ),
        migrations.AddConstraint(
            model_name='sentinel',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on', None)), fields=('organisation', 'role'), name='sentinel_one_per_role'),
        ),
        migrations.AddConstraint(
            model_name='answer',
            constraint=models.UniqueConstraint(fields=('cycle', 'organisation'), name='answer_one_per_cycle'),
        ),
        migrations.AddConstraint(
            model_name='submission',
            constraint=models.UniqueConstraint(fields=('collection', 'organisation'), name='submission_one_per_collection'),
        ),
        migrations.AddConstraint(
            model_name='target',
            constraint=models.UniqueConstraint(fields=('indicator', 'year'), name='target_one_a_year'),
        ),
    ]

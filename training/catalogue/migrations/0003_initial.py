import django.db.models.deletion
import modelcluster.fields
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('catalogue', '0002_initial'),
        ('organisations', '0001_initial'),
        ('pages', '0001_initial'),
        ('people', '0002_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='course',
            name='professions',
            field=modelcluster.fields.ParentalManyToManyField(blank=True, related_name='courses', to='people.profession', verbose_name='professions concernées'),
        ),
        migrations.AddField(
            model_name='course',
            name='themes',
            field=modelcluster.fields.ParentalManyToManyField(blank=True, related_name='courses', to='pages.theme', verbose_name='thèmes et localisations'),
        ),
        migrations.AddField(
            model_name='coursesession',
            name='course',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='sessions', to='catalogue.course', verbose_name='formation'),
        ),
        migrations.AddField(
            model_name='coursesession',
            name='department',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='%(class)ss', to='organisations.department', verbose_name='département'),
        ),
        migrations.AddField(
            model_name='coursetrainer',
            name='course',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='team', to='catalogue.course'),
        ),
        migrations.AddField(
            model_name='sessionalert',
            name='course',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='alerts', to='catalogue.course', verbose_name='formation'),
        ),
        migrations.AddField(
            model_name='sessionslot',
            name='department',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='%(class)ss', to='organisations.department', verbose_name='département'),
        ),
        migrations.AddField(
            model_name='sessionslot',
            name='session',
            field=modelcluster.fields.ParentalKey(on_delete=django.db.models.deletion.CASCADE, related_name='slots', to='catalogue.coursesession'),
        ),
        migrations.AddField(
            model_name='trainer',
            name='person',
            field=models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='trainer', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='sessionslot',
            name='trainers',
            field=modelcluster.fields.ParentalManyToManyField(blank=True, help_text='Par défaut\xa0: tous les intervenants de la formation.', related_name='slots', to='catalogue.trainer', verbose_name='intervenants'),
        ),
        migrations.AddField(
            model_name='coursetrainer',
            name='trainer',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='courses', to='catalogue.trainer', verbose_name='intervenant'),
        ),
        migrations.AddField(
            model_name='trainingneed',
            name='course',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='needs', to='catalogue.course', verbose_name='formation proposée'),
        ),
        migrations.AddField(
            model_name='trainingneed',
            name='department',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.department', verbose_name='département'),
        ),
        migrations.AddField(
            model_name='trainingneed',
            name='organisation',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='training_needs', to='organisations.organisation', verbose_name='exprimé pour'),
        ),
        migrations.AddField(
            model_name='trainingneed',
            name='person',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='training_needs', to='people.person', verbose_name='exprimé par'),
        ),
        migrations.AddField(
            model_name='trainingneed',
            name='profession',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.profession', verbose_name='profession'),
        ),
        migrations.AddField(
            model_name='trainingneed',
            name='settled_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='trainingneed',
            name='theme',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='pages.theme', verbose_name='thème'),
        ),
        migrations.AddField(
            model_name='trainingprovider',
            name='organisation',
            field=models.ForeignKey(blank=True, help_text='Sa fiche dans l’annuaire du réseau, s’il en a une.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='training_providers', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='course',
            name='provider',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='courses', to='catalogue.trainingprovider', verbose_name='organisme'),
        ),
        migrations.AddIndex(
            model_name='coursesession',
            index=models.Index(fields=['ends_at'], name='catalogue_c_ends_at_df2aa1_idx'),
        ),
        migrations.AddIndex(
            model_name='coursesession',
            index=models.Index(fields=['announced_at', 'opens_at'], name='catalogue_c_announc_dc1b96_idx'),
        ),
        migrations.AddConstraint(
            model_name='coursesession',
            constraint=models.UniqueConstraint(condition=models.Q(('code', ''), _negated=True), fields=('course', 'code'), name='session_code_once_per_course', violation_error_message='Cette formation a déjà une session avec cette référence.'),
        ),
        migrations.AddConstraint(
            model_name='coursesession',
            constraint=models.CheckConstraint(condition=models.Q(('opens_at', None), ('closes_at', None), ('closes_at__gt', models.F('opens_at')), _connector='OR'), name='session_closes_after_it_opens', violation_error_message='La fin des inscriptions doit être postérieure à leur ouverture.'),
        ),
        migrations.AddConstraint(
            model_name='coursesession',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('ends_at', None), ('starts_at', None)), ('ends_at__gt', models.F('starts_at')), _connector='OR'), name='session_ends_after_it_starts'),
        ),
        migrations.AddConstraint(
            model_name='sessionalert',
            constraint=models.UniqueConstraint(fields=('course', 'address'), name='session_alert_once'),
        ),
        migrations.AddConstraint(
            model_name='sessionslot',
            constraint=models.CheckConstraint(condition=models.Q(('end__gt', models.F('start'))), name='slot_ends_after_it_starts', violation_error_message='L’heure de fin doit être postérieure à l’heure de début.'),
        ),
        migrations.AddConstraint(
            model_name='sessionslot',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('modality', ''), _negated=True), models.Q(('address', ''), ('city', ''), ('department', None), ('place', ''), ('remote_link', '')), _connector='OR'), name='slot_place_of_its_own', violation_error_message='Indiquez si ce créneau est sur place ou à distance.'),
        ),
        migrations.AddConstraint(
            model_name='coursetrainer',
            constraint=models.UniqueConstraint(fields=('course', 'trainer', 'role'), name='course_trainer_once_per_role', violation_error_message='Cette personne a déjà ce rôle dans la formation.'),
        ),
        migrations.AddConstraint(
            model_name='trainingneed',
            constraint=models.CheckConstraint(condition=models.Q(('people__gte', 1)), name='need_of_somebody', violation_error_message='Indiquez au moins une personne concernée.'),
        ),
        migrations.AddConstraint(
            model_name='trainingneed',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('state', 'declined'), _negated=True), models.Q(('answer', ''), _negated=True), _connector='OR'), name='need_declined_with_a_reason'),
        ),
        migrations.AddConstraint(
            model_name='trainingprovider',
            constraint=models.UniqueConstraint(condition=models.Q(('is_network', True)), fields=('is_network',), name='provider_one_is_the_network', violation_error_message='Un autre organisme est déjà déclaré comme étant le réseau.'),
        ),
        migrations.AddConstraint(
            model_name='course',
            constraint=models.UniqueConstraint(condition=models.Q(('code', ''), _negated=True), fields=('provider', 'code'), name='course_code_once_per_provider', violation_error_message='Cet organisme a déjà une formation avec cette référence.'),
        ),
        migrations.AddConstraint(
            model_name='course',
            constraint=models.CheckConstraint(condition=models.Q(('price__gte', 0)), name='course_price_not_negative'),
        ),
        migrations.AddConstraint(
            model_name='course',
            constraint=models.CheckConstraint(condition=models.Q(('hours__gt', 0)), name='course_lasts'),
        ),
    ]

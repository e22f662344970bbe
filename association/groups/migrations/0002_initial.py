import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('groups', '0001_initial'),
        ('meetings', '0002_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_initial'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='action',
            name='owner',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='group_actions', to='people.person', verbose_name='responsable'),
        ),
        migrations.AddField(
            model_name='groupdocument',
            name='uploaded_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='groupmeeting',
            name='created_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='groupdocument',
            name='meeting',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='documents', to='groups.groupmeeting', verbose_name='pour la réunion'),
        ),
        migrations.AddField(
            model_name='decision',
            name='meeting',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='decisions', to='groups.groupmeeting', verbose_name='réunion'),
        ),
        migrations.AddField(
            model_name='action',
            name='meeting',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='actions', to='groups.groupmeeting', verbose_name='décidée à la réunion'),
        ),
        migrations.AddField(
            model_name='grouprole',
            name='organisation',
            field=models.ForeignKey(blank=True, help_text='Organisation que la personne représente. Par défaut, celle de son poste principal.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='group_roles', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='grouprole',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='group_roles', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='groupspage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='invitee',
            name='meeting',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='invitees', to='groups.groupmeeting', verbose_name='réunion'),
        ),
        migrations.AddField(
            model_name='invitee',
            name='organisation',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='invitee',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='group_invitations', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='workinggroup',
            name='date_poll',
            field=models.OneToOneField(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='meetings.datepoll', verbose_name='sondage de dates'),
        ),
        migrations.AddField(
            model_name='workinggroup',
            name='required_professions',
            field=models.ManyToManyField(blank=True, related_name='requiring_groups', to='people.profession', verbose_name='professions attendues'),
        ),
        migrations.AddField(
            model_name='workinggroup',
            name='required_specialties',
            field=models.ManyToManyField(blank=True, help_text='Le groupe est signalé tant que l’une d’elles n’y est pas représentée.', related_name='requiring_groups', to='people.specialty', verbose_name='spécialités attendues'),
        ),
        migrations.AddField(
            model_name='workinggroup',
            name='tumour_site',
            field=models.ForeignKey(blank=True, help_text='Pour un groupe de spécialité.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='groups', to='organisations.tumoursite', verbose_name='localisation'),
        ),
        migrations.AddField(
            model_name='statusperiod',
            name='group',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='periods', to='groups.workinggroup', verbose_name='groupe'),
        ),
        migrations.AddField(
            model_name='grouprole',
            name='group',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='roles', to='groups.workinggroup', verbose_name='groupe'),
        ),
        migrations.AddField(
            model_name='groupmeeting',
            name='group',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='meetings', to='groups.workinggroup', verbose_name='groupe'),
        ),
        migrations.AddField(
            model_name='groupdocument',
            name='group',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='documents', to='groups.workinggroup', verbose_name='groupe'),
        ),
        migrations.AddField(
            model_name='deliverable',
            name='group',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='deliverables', to='groups.workinggroup', verbose_name='groupe'),
        ),
        migrations.AddField(
            model_name='action',
            name='group',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='actions', to='groups.workinggroup', verbose_name='groupe'),
        ),
        migrations.AddIndex(
            model_name='invitee',
            index=models.Index(fields=['person', 'presence'], name='groups_invi_person__ec1b16_idx'),
        ),
        migrations.AddConstraint(
            model_name='invitee',
            constraint=models.UniqueConstraint(fields=('meeting', 'person'), name='invitee_once_per_meeting', violation_error_message='Cette personne est déjà dans la liste.'),
        ),
        migrations.AddConstraint(
            model_name='statusperiod',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='group_period_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='statusperiod',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('group',), name='group_period_one_open'),
        ),
        migrations.AddIndex(
            model_name='grouprole',
            index=models.Index(fields=['person', 'end_on'], name='groups_grou_person__78dd61_idx'),
        ),
        migrations.AddIndex(
            model_name='grouprole',
            index=models.Index(fields=['group', 'end_on'], name='groups_grou_group_i_0496f7_idx'),
        ),
        migrations.AddConstraint(
            model_name='grouprole',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='group_role_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='grouprole',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('group', 'person', 'role'), name='group_role_open_once', violation_error_message='Cette personne a déjà ce rôle dans ce groupe.'),
        ),
        migrations.AddIndex(
            model_name='groupmeeting',
            index=models.Index(fields=['group', 'state', 'starts_at'], name='groups_grou_group_i_e51298_idx'),
        ),
        migrations.AddConstraint(
            model_name='groupmeeting',
            constraint=models.CheckConstraint(condition=models.Q(('ends_at__gt', models.F('starts_at'))), name='group_meeting_ends_after_it_starts', violation_error_message='L’heure de fin doit être postérieure à l’heure de début.'),
        ),
        migrations.AddIndex(
            model_name='action',
            index=models.Index(fields=['group', 'due_on'], name='groups_acti_group_i_8c9a24_idx'),
        ),
        migrations.AddConstraint(
            model_name='action',
            constraint=models.CheckConstraint(condition=models.Q(('done_on__isnull', True), ('dropped_on__isnull', True), _connector='OR'), name='action_done_or_dropped'),
        ),
    ]

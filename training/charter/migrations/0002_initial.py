import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('charter', '0001_initial'),
        ('people', '0002_initial'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='programmeinterest',
            name='declaration',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='people.interestdeclaration', verbose_name='déclaration'),
        ),
        migrations.AddField(
            model_name='programmeinterest',
            name='examined_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='examiné par'),
        ),
        migrations.AddField(
            model_name='programmeinterest',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='programme_interests', to='people.person', verbose_name='personne'),
        ),
        migrations.AddConstraint(
            model_name='fundersignature',
            constraint=models.UniqueConstraint(fields=('funder', 'text'), name='funder_signs_a_text_once', violation_error_message='Ce financeur a déjà signé cette version.'),
        ),
        migrations.AddConstraint(
            model_name='fundersignature',
            constraint=models.CheckConstraint(condition=models.Q(('signatory', ''), _negated=True), name='funder_signature_by_somebody'),
        ),
        migrations.AddIndex(
            model_name='fundingcharter',
            index=models.Index(fields=['state', 'valid_until'], name='charter_fun_state_437b16_idx'),
        ),
        migrations.AddConstraint(
            model_name='fundingcharter',
            constraint=models.UniqueConstraint(fields=('course', 'version'), name='charter_version_once'),
        ),
        migrations.AddConstraint(
            model_name='fundingcharter',
            constraint=models.UniqueConstraint(condition=models.Q(('state', 'published')), fields=('course',), name='charter_one_online'),
        ),
        migrations.AddConstraint(
            model_name='fundingcharter',
            constraint=models.UniqueConstraint(condition=models.Q(('state__in', ['draft', 'reviewed', 'signed', 'submitted'])), fields=('course',), name='charter_one_prepared'),
        ),
        migrations.AddConstraint(
            model_name='fundingcharter',
            constraint=models.CheckConstraint(condition=models.Q(('state__in', ['draft', 'reviewed', 'submitted']), models.Q(('content__isnull', False), ('signed_at__isnull', False), ('valid_until__isnull', False), models.Q(models.Q(('reviewed_at__isnull', False), ('text__isnull', False)), models.Q(('budget', None), ('is_self_declared', True), ('nothing_received', True)), _connector='OR'), models.Q(('checksum', ''), _negated=True), models.Q(('signatory', ''), _negated=True), models.Q(('document', ''), _negated=True)), _connector='OR'), name='charter_sealed_when_signed'),
        ),
        migrations.AddConstraint(
            model_name='fundingcharter',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('state__in', ['amended', 'published']), _negated=True), ('published_at__isnull', False), _connector='OR'), name='charter_online_since_a_day'),
        ),
        migrations.AddConstraint(
            model_name='fundingcharter',
            constraint=models.CheckConstraint(condition=models.Q(('reviewed_by', None), ('opened_by', None), models.Q(('reviewed_by', models.F('opened_by')), _negated=True), _connector='OR'), name='charter_read_by_somebody_else'),
        ),
        migrations.AddConstraint(
            model_name='fundingcharter',
            constraint=models.CheckConstraint(condition=models.Q(('received_noted_by', None), ('received_confirmed_by', None), models.Q(('received_confirmed_by', models.F('received_noted_by')), _negated=True), _connector='OR'), name='charter_money_read_by_somebody_else'),
        ),
        migrations.AddConstraint(
            model_name='fundingline',
            constraint=models.CheckConstraint(condition=models.Q(('amount__gt', 0)), name='funding_line_of_something'),
        ),
        migrations.AddConstraint(
            model_name='fundingline',
            constraint=models.CheckConstraint(condition=models.Q(('ends_on', None), ('agreed_on', None), ('ends_on__gte', models.F('agreed_on')), _connector='OR'), name='funding_agreement_ends_after_it_starts', violation_error_message='La date de fin de la convention doit être postérieure à sa signature.'),
        ),
        migrations.AddConstraint(
            model_name='programmeinterest',
            constraint=models.UniqueConstraint(fields=('charter', 'person'), name='programme_interest_once'),
        ),
        migrations.AddConstraint(
            model_name='programmeinterest',
            constraint=models.CheckConstraint(condition=models.Q(('relevance', ''), ('examined_on__isnull', False), _connector='OR'), name='programme_interest_examined'),
        ),
    ]

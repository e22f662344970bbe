import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('governance', '0001_initial'),
        ('meetings', '0002_initial'),
        ('membership', '0001_initial'),
        ('organisations', '0001_initial'),
        ('people', '0002_initial'),
        ('wagtailimages', '0027_image_description'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='answer',
            name='deputy',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='answers_as_deputy', to='people.person', verbose_name='suppléant'),
        ),
        migrations.AddField(
            model_name='approval',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='governance_approvals', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='approval',
            name='requested_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='ballot',
            name='opened_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='body',
            name='date_poll',
            field=models.OneToOneField(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='meetings.datepoll', verbose_name='sondage de dates'),
        ),
        migrations.AddField(
            model_name='candidate',
            name='deputy',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='candidacies_as_deputy', to='people.person', verbose_name='suppléant'),
        ),
        migrations.AddField(
            model_name='candidate',
            name='organisation',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='candidate',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='candidacies', to='people.person', verbose_name='candidat'),
        ),
        migrations.AddField(
            model_name='collegevoteweight',
            name='college',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='membership.college', verbose_name='collège'),
        ),
        migrations.AddField(
            model_name='elector',
            name='ballot',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='electors', to='governance.ballot', verbose_name='scrutin'),
        ),
        migrations.AddField(
            model_name='governancepage',
            name='share_image',
            field=models.ForeignKey(blank=True, help_text='Affichée quand la page est partagée. Par défaut\xa0: l’image de la page, sinon le nom et le logo du réseau.', null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='wagtailimages.image', verbose_name='image de partage'),
        ),
        migrations.AddField(
            model_name='interest',
            name='declared_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='interest',
            name='item',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='interests', to='governance.agendaitem', verbose_name='point'),
        ),
        migrations.AddField(
            model_name='mandate',
            name='organisation',
            field=models.ForeignKey(blank=True, help_text='Laissez vide pour une personnalité qualifiée.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='mandates', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='mandate',
            name='person',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='mandates', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='meeting',
            name='body',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='meetings', to='governance.body', verbose_name='instance'),
        ),
        migrations.AddField(
            model_name='meeting',
            name='created_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='meeting',
            name='current_item',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='governance.agendaitem', verbose_name='point en cours'),
        ),
        migrations.AddField(
            model_name='meeting',
            name='first_call',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='second_calls', to='governance.meeting', verbose_name='première convocation'),
        ),
        migrations.AddField(
            model_name='emailbatch',
            name='meeting',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='email_batches', to='governance.meeting', verbose_name='séance'),
        ),
        migrations.AddField(
            model_name='approval',
            name='meeting',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='approvals', to='governance.meeting', verbose_name='séance'),
        ),
        migrations.AddField(
            model_name='agendaitem',
            name='meeting',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='items', to='governance.meeting', verbose_name='séance'),
        ),
        migrations.AddField(
            model_name='agendadocument',
            name='source_meeting',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='governance.meeting'),
        ),
        migrations.AddField(
            model_name='officer',
            name='meeting',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='officers', to='governance.meeting', verbose_name='séance'),
        ),
        migrations.AddField(
            model_name='officerdetails',
            name='person',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='officer_details', to='people.person', verbose_name='personne'),
        ),
        migrations.AddField(
            model_name='participant',
            name='college',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='membership.college', verbose_name='collège'),
        ),
        migrations.AddField(
            model_name='participant',
            name='meeting',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='participants', to='governance.meeting', verbose_name='séance'),
        ),
        migrations.AddField(
            model_name='participant',
            name='organisation',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisation', verbose_name='organisation'),
        ),
        migrations.AddField(
            model_name='participant',
            name='person',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='convocations', to='people.person', verbose_name='titulaire'),
        ),
        migrations.AddField(
            model_name='interest',
            name='participant',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='interests', to='governance.participant', verbose_name='membre'),
        ),
        migrations.AddField(
            model_name='elector',
            name='caster',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='votes_to_cast', to='governance.participant', verbose_name='vote par'),
        ),
        migrations.AddField(
            model_name='elector',
            name='participant',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='elector_entries', to='governance.participant', verbose_name='membre'),
        ),
        migrations.AddField(
            model_name='answer',
            name='participant',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='answers', to='governance.participant', verbose_name='membre convoqué'),
        ),
        migrations.AddField(
            model_name='presence',
            name='participant',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='presences', to='governance.participant', verbose_name='membre convoqué'),
        ),
        migrations.AddField(
            model_name='presence',
            name='person',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='meeting_presences', to='people.person', verbose_name='représentant'),
        ),
        migrations.AddField(
            model_name='presence',
            name='recorded_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='officer',
            name='presence',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='roles', to='governance.presence', verbose_name='présence'),
        ),
        migrations.AddField(
            model_name='proxy',
            name='giver',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='given_proxies', to='governance.participant', verbose_name='donné par'),
        ),
        migrations.AddField(
            model_name='proxy',
            name='holder',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='held_proxies', to='governance.participant', verbose_name='donné à'),
        ),
        migrations.AddField(
            model_name='proxy',
            name='recorded_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='quorumrecord',
            name='item',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='quorum_records', to='governance.agendaitem', verbose_name='point'),
        ),
        migrations.AddField(
            model_name='quorumrecord',
            name='meeting',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='quorum_records', to='governance.meeting', verbose_name='séance'),
        ),
        migrations.AddField(
            model_name='quorumrecord',
            name='recorded_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='registerentry',
            name='body',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='register', to='governance.body', verbose_name='instance'),
        ),
        migrations.AddField(
            model_name='registerentry',
            name='meeting',
            field=models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='register_entry', to='governance.meeting', verbose_name='séance'),
        ),
        migrations.AddField(
            model_name='resolution',
            name='college',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='membership.college', verbose_name='collège électeur'),
        ),
        migrations.AddField(
            model_name='resolution',
            name='item',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='resolutions', to='governance.agendaitem', verbose_name='point'),
        ),
        migrations.AddField(
            model_name='resolution',
            name='owner',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='governance_decisions', to='people.person', verbose_name='responsable'),
        ),
        migrations.AddField(
            model_name='candidate',
            name='resolution',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='candidates', to='governance.resolution', verbose_name='élection'),
        ),
        migrations.AddField(
            model_name='ballot',
            name='resolution',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='ballots', to='governance.resolution', verbose_name='résolution'),
        ),
        migrations.AddField(
            model_name='ruleset',
            name='body',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='rule_sets', to='governance.body', verbose_name='instance'),
        ),
        migrations.AddField(
            model_name='meeting',
            name='rule_set',
            field=models.ForeignKey(editable=False, on_delete=django.db.models.deletion.PROTECT, related_name='meetings', to='governance.ruleset', verbose_name='règles appliquées'),
        ),
        migrations.AddField(
            model_name='decisionrule',
            name='rule_set',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='decision_rules', to='governance.ruleset', verbose_name='version des règles'),
        ),
        migrations.AddField(
            model_name='collegevoteweight',
            name='rule_set',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='college_weights', to='governance.ruleset', verbose_name='version des règles'),
        ),
        migrations.AddField(
            model_name='seat',
            name='body',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='seats', to='governance.body', verbose_name='instance'),
        ),
        migrations.AddField(
            model_name='seat',
            name='college',
            field=models.ForeignKey(blank=True, help_text='Laissez vide pour un siège de droit ou une personnalité qualifiée.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='seats', to='membership.college', verbose_name='collège'),
        ),
        migrations.AddField(
            model_name='resolution',
            name='seats',
            field=models.ManyToManyField(blank=True, related_name='elections', to='governance.seat', verbose_name='sièges à pourvoir'),
        ),
        migrations.AddField(
            model_name='participant',
            name='seat',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='governance.seat', verbose_name='siège'),
        ),
        migrations.AddField(
            model_name='mandate',
            name='seat',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='mandates', to='governance.seat', verbose_name='siège'),
        ),
        migrations.AddField(
            model_name='candidate',
            name='seat',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='governance.seat', verbose_name='siège visé'),
        ),
        migrations.AddField(
            model_name='secretvote',
            name='ballot',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='secret_votes', to='governance.ballot', verbose_name='scrutin'),
        ),
        migrations.AddField(
            model_name='tellercount',
            name='ballot',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='counts', to='governance.ballot', verbose_name='scrutin'),
        ),
        migrations.AddField(
            model_name='tellercount',
            name='entered_by',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL, verbose_name='saisi par'),
        ),
        migrations.AddField(
            model_name='typevoteweight',
            name='rule_set',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='type_weights', to='governance.ruleset', verbose_name='version des règles'),
        ),
        migrations.AddField(
            model_name='typevoteweight',
            name='type',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='organisations.organisationtype', verbose_name='type d’organisation'),
        ),
        migrations.AddField(
            model_name='usualitem',
            name='body',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='usual_items', to='governance.body', verbose_name='instance'),
        ),
        migrations.AddField(
            model_name='votingcode',
            name='issued_by',
            field=models.ForeignKey(blank=True, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='votingcode',
            name='participant',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='voting_codes', to='governance.participant', verbose_name='membre'),
        ),
        migrations.AddField(
            model_name='writtenvote',
            name='participant',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='written_votes', to='governance.participant', verbose_name='membre'),
        ),
        migrations.AddField(
            model_name='writtenvote',
            name='resolution',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='written_votes', to='governance.resolution', verbose_name='résolution'),
        ),
        migrations.AddConstraint(
            model_name='approval',
            constraint=models.UniqueConstraint(fields=('meeting', 'subject'), name='approval_once_a_subject'),
        ),
        migrations.AddConstraint(
            model_name='interest',
            constraint=models.UniqueConstraint(fields=('item', 'participant'), name='interest_once_an_item', violation_error_message='Un lien d’intérêts est déjà déclaré pour ce point.'),
        ),
        migrations.AddConstraint(
            model_name='elector',
            constraint=models.UniqueConstraint(fields=('ballot', 'participant'), name='elector_once_a_ballot'),
        ),
        migrations.AddConstraint(
            model_name='presence',
            constraint=models.UniqueConstraint(condition=models.Q(('left_at__isnull', True)), fields=('participant',), name='presence_one_open_per_participant', violation_error_message='Ce membre est déjà dans la salle.'),
        ),
        migrations.AddConstraint(
            model_name='presence',
            constraint=models.CheckConstraint(condition=models.Q(('left_at__isnull', True), ('left_at__gte', models.F('arrived_at')), _connector='OR'), name='presence_ends_after_it_starts'),
        ),
        migrations.AddConstraint(
            model_name='officer',
            constraint=models.UniqueConstraint(condition=models.Q(('until__isnull', True), models.Q(('role', 'assessor'), _negated=True)), fields=('meeting', 'role'), name='officer_one_chair_and_one_secretary', violation_error_message='Ce rôle est déjà attribué.'),
        ),
        migrations.AddConstraint(
            model_name='proxy',
            constraint=models.UniqueConstraint(condition=models.Q(('ended_at__isnull', True)), fields=('giver',), name='proxy_one_active_per_giver', violation_error_message='Ce membre a déjà donné pouvoir.'),
        ),
        migrations.AddConstraint(
            model_name='proxy',
            constraint=models.CheckConstraint(condition=models.Q(('holder__isnull', True), models.Q(('holder', models.F('giver')), _negated=True), _connector='OR'), name='proxy_not_to_oneself'),
        ),
        migrations.AddConstraint(
            model_name='registerentry',
            constraint=models.UniqueConstraint(fields=('body', 'position'), name='register_place_once'),
        ),
        migrations.AddConstraint(
            model_name='registerentry',
            constraint=models.UniqueConstraint(fields=('body', 'year', 'number'), name='register_number_once'),
        ),
        migrations.AddConstraint(
            model_name='ballot',
            constraint=models.UniqueConstraint(condition=models.Q(('state__in', ['void', 'redone']), _negated=True), fields=('resolution', 'round'), name='ballot_round_once'),
        ),
        migrations.AddConstraint(
            model_name='ruleset',
            constraint=models.UniqueConstraint(fields=('body', 'version'), name='rule_set_version_once'),
        ),
        migrations.AddConstraint(
            model_name='ruleset',
            constraint=models.UniqueConstraint(fields=('body', 'effective_on'), name='rule_set_one_a_day', violation_error_message='Une autre version entre en vigueur ce jour-là.'),
        ),
        migrations.AddConstraint(
            model_name='ruleset',
            constraint=models.UniqueConstraint(condition=models.Q(('effective_on__isnull', True)), fields=('body',), name='rule_set_one_draft_per_body', violation_error_message='Une version est déjà en préparation.'),
        ),
        migrations.AddIndex(
            model_name='meeting',
            index=models.Index(fields=['body', 'state', 'starts_at'], name='governance__body_id_568f83_idx'),
        ),
        migrations.AddConstraint(
            model_name='meeting',
            constraint=models.CheckConstraint(condition=models.Q(('ends_at__gt', models.F('starts_at'))), name='meeting_ends_after_it_starts', violation_error_message='L’heure de fin doit être postérieure à l’heure de début.'),
        ),
        migrations.AddConstraint(
            model_name='meeting',
            constraint=models.UniqueConstraint(condition=models.Q(('state', 'cancelled'), _negated=True), fields=('first_call',), name='meeting_called_again_once', violation_error_message='La seconde séance est déjà préparée.'),
        ),
        migrations.AddConstraint(
            model_name='decisionrule',
            constraint=models.UniqueConstraint(fields=('rule_set', 'regime'), name='decision_rule_once_per_regime'),
        ),
        migrations.AddConstraint(
            model_name='decisionrule',
            constraint=models.CheckConstraint(condition=models.Q(('quorum_numerator__lte', models.F('quorum_denominator')), ('second_numerator__lte', models.F('second_denominator'))), name='decision_rule_quorum_is_a_part', violation_error_message='Le quorum ne peut pas dépasser 100 %%.'),
        ),
        migrations.AddConstraint(
            model_name='decisionrule',
            constraint=models.CheckConstraint(condition=models.Q(('majority_numerator__lte', models.F('majority_denominator'))), name='decision_rule_majority_is_a_part', violation_error_message='La majorité ne peut pas dépasser 100 %%.'),
        ),
        migrations.AddConstraint(
            model_name='collegevoteweight',
            constraint=models.UniqueConstraint(fields=('rule_set', 'college'), name='college_weight_once_per_rule_set'),
        ),
        migrations.AddConstraint(
            model_name='seat',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='seat_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='seat',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('body', 'label'), name='seat_label_once_per_body', violation_error_message='Un siège de cette instance a déjà cet intitulé.'),
        ),
        migrations.AddIndex(
            model_name='participant',
            index=models.Index(fields=['person', 'meeting'], name='governance__person__c8ddbd_idx'),
        ),
        migrations.AddConstraint(
            model_name='participant',
            constraint=models.UniqueConstraint(condition=models.Q(('is_guest', False), ('seat__isnull', True)), fields=('meeting', 'organisation'), name='participant_organisation_once'),
        ),
        migrations.AddConstraint(
            model_name='participant',
            constraint=models.UniqueConstraint(condition=models.Q(('seat__isnull', False)), fields=('meeting', 'seat'), name='participant_seat_once'),
        ),
        migrations.AddConstraint(
            model_name='participant',
            constraint=models.UniqueConstraint(condition=models.Q(('is_guest', True)), fields=('meeting', 'person'), name='participant_guest_once', violation_error_message='Cette personne est déjà invitée.'),
        ),
        migrations.AddConstraint(
            model_name='participant',
            constraint=models.CheckConstraint(condition=models.Q(('is_guest', False), ('vote_weight', 0), _connector='OR'), name='participant_guest_has_no_vote'),
        ),
        migrations.AddIndex(
            model_name='mandate',
            index=models.Index(fields=['person', 'end_on'], name='governance__person__baa1e8_idx'),
        ),
        migrations.AddIndex(
            model_name='mandate',
            index=models.Index(fields=['seat', 'kind', 'end_on'], name='governance__seat_id_8aa336_idx'),
        ),
        migrations.AddConstraint(
            model_name='mandate',
            constraint=models.CheckConstraint(condition=models.Q(('end_on__isnull', True), ('end_on__gt', models.F('start_on')), _connector='OR'), name='mandate_ends_after_it_starts', violation_error_message='La fin ne peut pas précéder le début.'),
        ),
        migrations.AddConstraint(
            model_name='mandate',
            constraint=models.UniqueConstraint(condition=models.Q(('end_on__isnull', True)), fields=('seat', 'kind'), name='mandate_one_open_per_seat_and_kind', violation_error_message='Ce siège est déjà occupé.'),
        ),
        migrations.AddConstraint(
            model_name='candidate',
            constraint=models.UniqueConstraint(fields=('resolution', 'person'), name='candidate_once_an_election', violation_error_message='Cette personne est déjà candidate.'),
        ),
        migrations.AddConstraint(
            model_name='tellercount',
            constraint=models.UniqueConstraint(fields=('ballot', 'entered_by'), name='count_once_an_assessor'),
        ),
        migrations.AddConstraint(
            model_name='typevoteweight',
            constraint=models.UniqueConstraint(fields=('rule_set', 'type'), name='type_weight_once_per_rule_set'),
        ),
        migrations.AddConstraint(
            model_name='writtenvote',
            constraint=models.UniqueConstraint(fields=('resolution', 'participant'), name='written_vote_once'),
        ),
    ]

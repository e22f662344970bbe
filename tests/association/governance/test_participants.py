"""The roll of a meeting: its participants, their votes, and what a refresh preserves."""

from datetime import date, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from association.governance.meetings.services import answers, convocation
from association.governance.meetings.services.participants import (
    build_participants,
    fix_roll,
    get_representatives_by_participant,
)
from association.governance.meetings.services.roll_updates import get_roll_changes, update_roll
from association.governance.models import Answer, Body, CollegeVoteWeight, Mandate, TypeVoteWeight
from association.membership.models import College, DuesSettings, Membership
from association.membership.representatives.models import Representative
from association.membership.services import memberships
from association.merging.services.merging import merge
from association.organisations.models import Organisation, OrganisationType
from cms.mail.models import Message
from tests import factories
from tests.association.governance import bulk_factories
from tests.association.governance.backoffice_helpers import get_meeting_detail, meeting_action_url
from tests.association.governance.factories import (
    create_assembly,
    create_bodies,
    create_college,
    create_deputy,
    create_draft_meeting,
    create_mandate,
    create_member,
    create_seat,
    get_participant,
)
from tests.association.membership.dues_factories import create_called_due
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("number", [20, 200])
def test_two_hundred_members_cost_no_more_queries_than_twenty(number, django_assert_num_queries):
    bulk_factories.create_members(number, "Établissements", "Libéraux")
    meeting = create_draft_meeting(create_bodies()[Body.Kind.ASSEMBLY])
    with django_assert_num_queries(7):
        assert len(build_participants(meeting)) == number
    with CaptureQueriesContext(connection) as queries:
        fix_roll(meeting)
        assert get_roll_changes(meeting) == []
        assert len(get_representatives_by_participant(meeting)) == number
    # Only SELECTs are counted, because a bulk write of many rows takes several statements.
    assert sum(query["sql"].startswith("SELECT") for query in queries.captured_queries) == 18


def test_member_who_signed_agreement_but_not_charter_is_not_convened():
    hospitals = create_college("Hôpitaux")
    create_member(hospitals, "Signataire des deux")
    agreement, charter = factories.create_founding_texts()
    incomplete_membership = factories.create_candidate(
        factories.OrganisationFactory(display_name="Sans la charte"), hospitals
    )
    signature = {"signed_on": timezone.localdate(), "signatory": "Dominique Petit", "capacity": "directrice"}
    memberships.sign_text(membership=incomplete_membership, text=agreement, **signature)
    memberships.admit(membership=incomplete_membership, on=timezone.localdate(), decision="CA n° 3")
    meeting = create_draft_meeting(create_bodies()[Body.Kind.ASSEMBLY])
    convocation.convene(meeting=meeting)
    assert [str(participant) for participant in meeting.participants.all()] == ["Signataire des deux"]

    memberships.sign_text(membership=incomplete_membership, text=charter, **signature)
    update_roll(meeting=meeting)
    assert get_participant(meeting, "Sans la charte").has_vote, "it signed before the day: it votes"


def test_roll_refresh_keeps_answers_and_removes_vote_of_former_member():
    meeting = create_assembly()
    for name, kind in (("Hôpitaux 1", "present"), ("Hôpitaux 2", "absent")):
        answers.record_answer(participant=get_participant(meeting, name), kind=kind, via=Answer.Via.LINK)
    membership = get_participant(meeting, "Hôpitaux 1").organisation.memberships.get()
    memberships.suspend(membership=membership, on=timezone.localdate(), reason="Ne répond plus")
    create_member(College.objects.get(name="Libéraux"), "Arrivé depuis")
    update_roll(meeting=meeting)
    suspended = get_participant(meeting, "Hôpitaux 1")
    assert not suspended.has_vote and suspended.answers.get().kind == "present"
    assert (
        get_participant(meeting, "Hôpitaux 2").has_vote and get_participant(meeting, "Arrivé depuis").has_vote
    )

    memberships.reinstate(membership=membership, on=timezone.localdate())
    update_roll(meeting=meeting)
    assert get_participant(meeting, "Hôpitaux 1").has_vote


def test_reinstated_member_regains_vote_after_roll_refresh(secretary_client):
    meeting = create_assembly()
    membership = get_participant(meeting, "Hôpitaux 1").organisation.memberships.get()
    memberships.suspend(membership=membership, on=timezone.localdate(), reason="Ne répond plus")
    secretary_client.post(meeting_action_url(meeting, "nouveaux"))
    assert not get_participant(meeting, "Hôpitaux 1").has_vote
    memberships.reinstate(membership=membership, on=timezone.localdate())
    assert "Hôpitaux 1 siège désormais, avec 1 voix" in get_meeting_detail(secretary_client, meeting)
    assert "Hôpitaux 1 siège désormais, avec 1 voix" in get_html(
        secretary_client.get(meeting_action_url(meeting, "nouveaux"))
    )
    secretary_client.post(meeting_action_url(meeting, "nouveaux"))
    assert get_participant(meeting, "Hôpitaux 1").has_vote
    assert "Depuis la convocation" not in get_meeting_detail(secretary_client, meeting)


def test_deputy_is_convened_when_holder_has_left(secretary_client):
    meeting = create_assembly(per_college=1)
    participant = get_participant(meeting, "Hôpitaux 1")
    create_deputy(participant.organisation)
    answers.record_answer(participant=participant, kind="present", via=Answer.Via.LINK)
    Representative.objects.filter(person=participant.person).update(end_on=timezone.localdate())
    assert "Hôpitaux 1 change de représentant" in get_meeting_detail(secretary_client, meeting)
    secretary_client.post(meeting_action_url(meeting, "nouveaux"))
    assert Message.objects.order_by("pk").last().address == "second@membres.invalid"
    assert "Depuis la convocation" not in get_meeting_detail(secretary_client, meeting)


def test_successor_in_seat_represents_own_organisation():
    board = create_bodies()[Body.Kind.BOARD]
    hospitals = create_college("Hôpitaux")
    board_seat = create_seat(board, "Siège 1", hospitals)
    today = timezone.localdate()
    former = create_mandate(board_seat, organisation=create_member(hospitals, "CHU"), start_on=today)
    meeting = create_draft_meeting(board)
    convocation.convene(meeting=meeting)
    later = today + timedelta(days=1)
    Mandate.objects.filter(pk=former.pk).update(end_on=later)
    clinic = create_member(hospitals, "Clinique")
    create_mandate(board_seat, organisation=clinic, start_on=later)
    update_roll(meeting=meeting)
    assert meeting.participants.voting().get().organisation == clinic


def test_arrears_remove_vote_with_reason_if_statutes_require():
    debtor = create_called_due(due_on=date(2026, 3, 31)).membership.organisation
    meeting = create_draft_meeting(create_bodies()[Body.Kind.ASSEMBLY])
    assert [participant.has_vote for participant in build_participants(meeting)] == [True]
    DuesSettings.objects.create(arrears_suspend_vote=True, article="Article 8")
    (participant,) = build_participants(meeting)
    assert (
        participant.organisation == debtor
        and not participant.has_vote
        and "Article 8" in participant.no_vote_reason
    )


def test_advisory_college_is_convened_without_vote_unless_rules_grant_one():
    advisory_college = create_college("Partenaires", voting_right=College.VotingRight.ADVISORY)
    create_member(advisory_college, "Registre des cancers")
    meeting = create_draft_meeting(create_bodies()[Body.Kind.ASSEMBLY])
    assert [participant.vote_weight for participant in build_participants(meeting)] == [0]
    CollegeVoteWeight.objects.create(rule_set=meeting.rule_set, college=advisory_college, vote_weight=2)
    assert [participant.vote_weight for participant in build_participants(meeting)] == [2]


def test_organisation_type_weight_overrides_college_weight():
    hospital = OrganisationType.objects.create(code="essai-chu", label="CHU d’essai", family="facility")
    voting = create_college("Hôpitaux")
    advisory_members = create_college("Partenaires", voting_right="advisory")
    for member_college, name in ((voting, "CHU 1"), (voting, "Clinique 1"), (advisory_members, "CHU 2")):
        Organisation.objects.filter(pk=create_member(member_college, name).pk).update(
            type=None if name.startswith("Clinique") else hospital
        )
    meeting = create_draft_meeting(create_bodies()[Body.Kind.ASSEMBLY])
    TypeVoteWeight.objects.create(rule_set=meeting.rule_set, type=hospital, vote_weight=4)
    votes_by_member = {
        str(participant.organisation): participant.vote_weight for participant in build_participants(meeting)
    }
    assert votes_by_member == {"CHU 1": 4, "Clinique 1": 1, "CHU 2": 0}


def test_board_convenes_seats_held_on_meeting_day():
    hospitals = create_college("Hôpitaux")
    chu = create_member(hospitals, "CHU")
    board = create_bodies()[Body.Kind.BOARD]
    college_seat = create_seat(board, "Siège 1", hospitals)
    ex_officio = create_seat(board, "Présidence de la CRSA", order=1)
    advisory = create_seat(board, "Direction", has_vote=False, order=2)
    expiring = create_seat(board, "Siège 2", hospitals, order=3)
    deputy = create_deputy(chu)
    today = timezone.localdate()
    create_mandate(college_seat, deputy, organisation=chu, kind="deputy", start_on=today)
    create_mandate(ex_officio)
    create_mandate(advisory)
    create_mandate(expiring, organisation=chu, start_on=today, end_on=today + timedelta(days=10))
    meeting = create_draft_meeting(board, in_days=20)
    participants = build_participants(meeting)
    assert [
        (participant.seat, participant.vote_weight, participant.college) for participant in participants
    ] == [
        (college_seat, 1, hospitals),
        (ex_officio, 1, None),
        (advisory, 0, None),
    ]
    convocation.convene(meeting=meeting)
    assert get_representatives_by_participant(meeting)[
        meeting.participants.get(seat=college_seat).pk
    ].everybody == [deputy]


def test_two_members_whose_records_were_merged_are_one_participant_on_a_past_day():
    meeting = create_assembly(per_college=1, convened=False)
    former, current = Membership.objects.order_by("pk")
    yesterday = timezone.now() - timedelta(days=1)
    memberships.dissolve(membership=former, on=timezone.localdate())
    merge(
        model=Organisation, survivor_id=current.organisation_id, absorbed_id=former.organisation_id, user=None
    )
    meeting.starts_at = yesterday
    meeting.ends_at = yesterday + timedelta(minutes=1)
    assert list(Membership.objects.active(meeting.roll_day)) == [current]
    fix_roll(meeting)
    assert meeting.participants.get().organisation == current.organisation

"""The roll of a meeting: its participants, their votes, and what a refresh preserves."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.governance.meetings.services import answers, convocation
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.models import Answer, Body, Mandate
from association.membership.representatives.models import Representative
from association.membership.services import memberships
from cms.mail.models import Message
from tests import factories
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
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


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

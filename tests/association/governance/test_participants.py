"""The roll of a meeting: its participants, their votes, and what a refresh preserves."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.governance.meetings.services import convocation
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.models import Body, Mandate
from association.membership.services import memberships
from tests import factories
from tests.association.governance.factories import (
    create_bodies,
    create_college,
    create_draft_meeting,
    create_mandate,
    create_member,
    create_seat,
    get_participant,
)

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

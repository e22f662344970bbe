"""Meetings of individuals rather than organisations: seats, guests and remote attendees."""

import pytest

from association.governance.meetings.services import convocation
from association.governance.models import Body
from tests import factories
from tests.association.governance.console_helpers import console_url, get_page_text, post_check_in
from tests.association.governance.factories import (
    create_bodies,
    create_college,
    create_draft_meeting,
    create_mandate,
    create_member,
    create_seat,
    move_start_to_now,
)
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    """A hybrid meeting of the executive board, with two people from one hospital and a guest."""
    board = create_bodies()[Body.Kind.EXECUTIVE_BOARD]
    hospital = create_member(create_college("Hôpitaux"), "CHU des Essais")
    for number, (first_name, last_name) in enumerate([("Anne", "Martin"), ("Marc", "Petit")], start=1):
        person = factories.create_person(
            first_name=first_name, last_name=last_name, email=f"{last_name}@essais.invalid"
        )
        create_mandate(create_seat(board, f"Siège {number}"), person, organisation=hospital)
    board_meeting = create_draft_meeting(board, mode="mixed", link="https://visio.exemple.invalid/bureau")
    convocation.convene(meeting=board_meeting)
    guest = factories.create_person(first_name="Léa", last_name="Roux", email="lea@essais.invalid")
    convocation.invite_guest(meeting=board_meeting, person=guest)
    return move_start_to_now(board_meeting)


def test_remote_attendee_counts_if_statutes_allow(secretary_client, meeting):
    assert "Participation à distance" in get_page_text(secretary_client.get(console_url(meeting)))
    response_text = post_check_in(secretary_client, meeting, "petit", distance="1")
    assert "arrivée enregistrée, à distance" in response_text and "À distance depuis" in response_text
    type(meeting.rule_set).objects.update(remote_attendance=False)
    assert "n’autorisent pas la participation à distance" in post_check_in(
        secretary_client, meeting, "martin", distance="1"
    )


def test_present_guest_does_not_count_for_quorum(secretary_client, meeting):
    response_text = post_check_in(secretary_client, meeting, "roux")
    assert (
        "Léa Roux : arrivée enregistrée." in response_text
        and "Sur 2 membres ayant voix délibérative, aucun n’est présent" in response_text
    )

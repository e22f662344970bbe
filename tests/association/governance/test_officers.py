"""The chair must be present; the minutes, the extracts and the casting vote follow the chair."""

from datetime import date, timedelta

import pytest

from association.governance.meetings.services import attendance, convocation
from association.governance.meetings.services.officers import describe_chairs
from association.governance.models import Body, Officer, Resolution, Seat
from association.governance.votes.resolution_text import describe_ballot_incidents
from tests import factories
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import HTMX, console_url, get_page_text, post_check_in
from tests.association.governance.factories import (
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    end_meeting,
    move_start_to_now,
    reload_meeting,
)
from tests.association.governance.vote_helpers import build_hand_count, hold_show_of_hands
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
ELECTED = date(2024, 4, 1)


@shared_fixture
def meeting():
    """A board meeting of four, about to begin. Anne Martin is president and Paul Petit vice-president."""
    board = create_bodies()[Body.Kind.BOARD]
    people = [
        ("Anne", "Martin", Seat.Office.PRESIDENT),
        ("Zoé", "Adam", ""),
        ("Paul", "Petit", Seat.Office.VICE_PRESIDENT),
        ("Jean", "Roux", Seat.Office.SECRETARY),
    ]
    for first_name, last_name, office in people:
        person = factories.create_person(
            first_name=first_name, last_name=last_name, title="dr", email=f"{last_name.lower()}@chu.invalid"
        )
        create_mandate(create_seat(board, f"Siège de {last_name}", office=office), person, start_on=ELECTED)
    board_meeting = create_draft_meeting(board)
    convocation.convene(meeting=board_meeting)
    return move_start_to_now(board_meeting)


def options(page, name):
    """Return the (label, is selected) pairs of a select field."""
    select_html = page.text.partition(f'name="{name}"')[2].partition("</select>")[0]
    return [
        (option.partition(">")[2].partition("<")[0], " selected" in option.partition(">")[0])
        for option in select_html.split("<option")[1:]
    ]


def number(meeting, name):
    """Return the form value that identifies an attendee."""
    return meeting.participants.get(person__last_name=name).presences.get(left_at=None).pk


def test_departure_of_chair_requires_new_chair_and_records_time_of_change(secretary_client, meeting):
    for name in ("Martin", "Petit"):
        post_check_in(secretary_client, meeting, name)
    secretary_client.post(console_url(meeting, "officers"), {"preside": number(meeting, "Petit")})
    # The first choice was a mistake. It is replaced at once and does not appear in the minutes.
    secretary_client.post(console_url(meeting, "officers"), {"preside": number(meeting, "Martin")})
    assert [str(officer) for officer in Officer.objects.filter(role="chair")] == ["Dr Anne Martin"]
    Officer.objects.update(since=meeting.starts_at - timedelta(hours=1))
    president = meeting.participants.get(person__last_name="Martin")
    president_presence_id = number(meeting, "Martin")
    page = secretary_client.post(console_url(meeting, "presence"), {"part": president.pk}, headers=HTMX)
    assert "Dr Anne Martin présidait : indiquez qui préside désormais" in get_page_text(page)
    assert dict(options(page, "preside"))["Paul Petit, vice-présidence"]
    refused = secretary_client.post(
        console_url(meeting, "officers"), {"preside": president_presence_id}, headers=HTMX
    )
    assert "n’est plus dans la salle" in get_page_text(refused)
    secretary_client.post(console_url(meeting, "officers"), {"preside": number(meeting, "Petit")})
    attendance.record_arrival(participant=president)
    end_meeting(reload_meeting(meeting))
    detail_text = get_page_text(secretary_client.get(meeting_action_url(meeting, "inspect")))
    assert "Dr Anne Martin, puis le Dr Paul Petit (vice-présidence) à partir de" in detail_text


def test_temporary_chair_who_settles_tie_is_named_except_to_the_public(secretary_client, meeting):
    def presides(name):
        secretary_client.post(
            console_url(meeting, "officers"), {"preside": number(meeting, name)}, headers=HTMX
        )

    for name in ("Adam", "Petit", "Roux"):
        post_check_in(secretary_client, meeting, name)
    presides("Petit")
    secretary_client.post(
        console_url(meeting, "action"), {"point": meeting.items.filter(kind="decision").first().pk}
    )
    ballot = hold_show_of_hands(reload_meeting(meeting), build_hand_count(1, 1, 1))
    presides("Roux")
    secretary_client.post(console_url(meeting, "votes"), {"pour": ballot.pk}, headers=HTMX)
    presides("Petit")
    assert "puis le Dr Jean Roux" in describe_chairs(reload_meeting(meeting))
    ballot = Resolution.objects.get().ballots.get()
    assert "prépondérante est celle du Dr Jean Roux." in describe_ballot_incidents(ballot)
    assert "Roux" not in describe_ballot_incidents(ballot, public=True), "the public reads an extract"


def arrive(meeting, *names):
    for participant in meeting.participants.filter(person__last_name__in=names):
        attendance.record_arrival(participant=participant)


def test_opening_without_quorum_shows_warning(secretary_client, meeting):
    arrive(meeting, "Adam")
    page = get_page_text(
        secretary_client.post(
            console_url(meeting, "officers"), {"preside": number(meeting, "Adam")}, headers=HTMX
        )
    )
    assert "La séance est ouverte. Le quorum n’est pas atteint pour les décisions ordinaires." in page

"""A meeting stays in progress after midnight until it is closed; one left open is reported."""

from datetime import datetime

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from association.governance.meetings.services import attendance
from association.governance.models import Meeting
from association.membership.representatives.models import Representative
from tests.association.governance.console_helpers import HTMX, console_url, get_page_text, post_check_in
from tests.association.governance.convocation_helpers import create_account_for, get_convocation_link
from tests.association.governance.factories import (
    create_assembly,
    end_meeting,
    ensure_chair,
    get_participant,
    reload_meeting,
    start_meeting,
)

pytestmark = pytest.mark.django_db


def paris(day, hour, minute=0):
    return datetime(2026, 3, day, hour, minute, tzinfo=timezone.get_default_timezone())


@pytest.fixture
def clock():
    """Set the time to 12 March at 20:00, the start of an assembly scheduled to end at 23:00."""
    with time_machine.travel(paris(12, 20), tick=True) as traveller:
        yield traveller


@pytest.fixture
def meeting(clock):
    return start_meeting(create_assembly(per_college=1))


def test_check_in_reading_and_departure_still_work_after_midnight(clock, meeting, secretary_client):
    client = Client()
    link = get_convocation_link(meeting, "Hôpitaux 1")
    member = get_participant(meeting, "Hôpitaux 1")
    client.force_login(create_account_for(member.person))
    attendance.record_arrival(participant=member)
    # The representative's term ends the next day, but they are not replaced during the meeting.
    Representative.objects.filter(person=member.person).update(end_on="2026-03-13")
    clock.move_to(paris(13, 0, 30))
    assert "Votre présence est enregistrée" in get_page_text(client.get(link))
    assert "Votre présence est enregistrée" in get_page_text(client.get(f"/espace/instances/{member.pk}/"))
    assert "Séance d’essai" in get_page_text(client.get("/espace/instances/")).partition("Séances passées")[0]
    assert "Libéraux 1 : arrivée enregistrée" in post_check_in(secretary_client, meeting, "alix liberaux 1")
    assert "jamais levée" not in get_page_text(secretary_client.get(console_url(meeting, "close_meeting")))
    end_meeting(reload_meeting(meeting))
    clock.move_to(paris(13, 9))
    assert "a eu lieu" in get_page_text(client.get(link)), "it ended today"
    clock.move_to(paris(14, 9))
    assert client.get(link).status_code == 404


def test_meeting_left_open_is_reported_next_day_and_closed_at_entered_time(clock, meeting, secretary_client):
    for name in ("Hôpitaux 1", "Libéraux 1"):
        attendance.record_arrival(participant=get_participant(meeting, name))
    ensure_chair(meeting)
    meeting.items.filter(kind="patients").update(notes="Personne.")
    clock.move_to(paris(13, 9))
    assert "Encore ouverte depuis jeudi 12 mars : séance à lever" in get_page_text(
        secretary_client.get("/admin/")
    )
    url = console_url(meeting, "close_meeting")
    assert "Heure de fin" in get_page_text(secretary_client.get(url))
    for hour, error in (
        ("tard", "au format"),
        ("10 h", "L’heure de fin doit être postérieure au dernier enregistrement"),
    ):
        assert error in get_page_text(secretary_client.post(url, {"lever": "1", "heure": hour}, headers=HTMX))
    secretary_client.post(url, {"lever": "1", "heure": "0 h 20"})
    assert timezone.localtime(Meeting.objects.get().closed_at) == paris(13, 0, 20)

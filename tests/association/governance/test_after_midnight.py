"""A meeting stays in progress after midnight until it is closed; one left open is reported."""

from datetime import datetime

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from association.governance.meetings.services import attendance
from association.governance.models import Meeting
from association.membership.representatives.models import Representative
from tests.association.governance.coming_in import create_account_for, get_convocation_link
from tests.association.governance.making import (
    assembly,
    closed,
    ensure_chair,
    get_participant,
    opened,
    reload_meeting,
)
from tests.association.governance.sitting import HTMX, console_url, post_check_in, read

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
    return opened(assembly(per_college=2))


def test_check_in_reading_and_departure_still_work_after_midnight(clock, meeting, secretary):
    client = Client()
    link = get_convocation_link(meeting, "Hôpitaux 1")
    member = get_participant(meeting, "Hôpitaux 1")
    client.force_login(create_account_for(member.person))
    attendance.record_arrival(participant=member)
    # The representative's term ends the next day, but they are not replaced during the meeting.
    Representative.objects.filter(person=member.person).update(end_on="2026-03-13")
    clock.move_to(paris(13, 0, 30))
    assert "Votre présence est enregistrée" in read(client.get(link))
    assert "Votre présence est enregistrée" in read(client.get(f"/espace/instances/{member.pk}/"))
    assert "Séance d’essai" in read(client.get("/espace/instances/")).partition("Séances passées")[0]
    assert "Libéraux 1 : arrivée enregistrée" in post_check_in(secretary, meeting, "liberaux 1")
    assert "jamais levée" not in read(secretary.get(console_url(meeting, "close_meeting")))
    closed(reload_meeting(meeting))
    clock.move_to(paris(13, 9))
    assert "a eu lieu" in read(client.get(link)), "it ended today"
    clock.move_to(paris(14, 9))
    assert client.get(link).status_code == 404


def test_meeting_left_open_is_reported_next_day_and_closed_at_entered_time(clock, meeting, secretary):
    for name in ("Hôpitaux 1", "Libéraux 1"):
        attendance.record_arrival(participant=get_participant(meeting, name))
    ensure_chair(meeting)
    meeting.items.filter(kind="patients").update(notes="Personne.")
    clock.move_to(paris(13, 9))
    assert "Encore ouverte depuis jeudi 12 mars : séance à lever" in read(secretary.get("/admin/"))
    url = console_url(meeting, "close_meeting")
    assert "Heure de fin" in read(secretary.get(url))
    for hour, error in (
        ("tard", "au format"),
        ("10 h", "L’heure de fin doit être postérieure au dernier enregistrement"),
    ):
        assert error in read(secretary.post(url, {"lever": "1", "heure": hour}, headers=HTMX))
    secretary.post(url, {"lever": "1", "heure": "0 h 20"})
    assert timezone.localtime(Meeting.objects.get().closed_at) == paris(13, 0, 20)

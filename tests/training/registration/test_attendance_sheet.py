"""Tests that a trainer and staff record attendance without overwriting each other's entries."""

from datetime import timedelta

import pytest
import time_machine

from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.registration.models import AttendanceMark
from training.registration.services import attendance
from training.registration.services.attendance_sheet_link import AttendanceSheetLink, get_session_trainers

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@shared_fixture
def session(site, course):
    """A one-day session, from 9:00 to 17:00, with two registered people."""
    new_session = training_factories.create_session(course)
    register_people(new_session, create_professional(1), create_professional(2))
    return new_session


@pytest.fixture
def sheet(session):
    return AttendanceSheetLink(session, *get_session_trainers(session)).path


def morning(session, **later):
    """Travel to the given delay after the start of the morning."""
    return time_machine.travel(session.slots.first().starts_at + timedelta(**later), tick=False)


def get_attendance_marks():
    return list(AttendanceMark.objects.order_by("pk").values_list("registration", "present"))


def test_one_tap_marks_all_remaining_people_present(client, session, sheet):
    first, second = attendance.get_expected_registrations(session)
    with morning(session, minutes=5):
        client.post(sheet, {"absent": first.pk})
        assert "Tous présents" in client.get(sheet).text
        assert 'name="all"' not in client.post(sheet, {"all": "1"}, follow=True).text
    assert get_attendance_marks() == [(first.pk, False), (second.pk, True)]


def test_person_of_another_session_cannot_be_marked(client, session, sheet):
    [stranger] = register_people(
        training_factories.create_session(session.course, days=31), create_professional(3)
    )
    with morning(session, minutes=5):
        assert "n’est pas inscrite à cette session" in client.post(sheet, {"present": stranger.pk}).text
    assert get_attendance_marks() == []

"""Tests that attendance recorded offline syncs later, once, without overwriting anyone else's entries."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse

from cms.backoffice.roles import Role
from tests import factories
from tests.training import making
from tests.training.registration.writing import professional, signed_up
from training.registration.models import AttendanceMark
from training.registration.services import attendance
from training.registration.services.attendance_sheet_link import AttendanceSheetLink, get_session_trainers

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@pytest.fixture
def session(site, course):
    """A one-day session, from 9:00 to 17:00, with two registered people."""
    new_session = making.session(course)
    signed_up(new_session, professional(1), professional(2))
    return new_session


@pytest.fixture
def sheet(session):
    return AttendanceSheetLink(session, *get_session_trainers(session)).path


def morning(session, **later):
    """Travel to the given delay after the start of the morning."""
    return time_machine.travel(session.slots.first().starts_at + timedelta(**later), tick=False)


def tap(row, status, *, seen=0, **ago):
    """Return one attendance entry in the format that the phone sends."""
    slot = row.session.slots.first()
    return f"{slot.pk} {row.pk} {status} {seen} {int(timedelta(**ago).total_seconds())}"


def get_attendance_marks():
    return list(AttendanceMark.objects.order_by("pk").values_list("registration", "present"))


def test_only_latest_of_many_taps_on_one_person_are_recorded(client, session, sheet):
    first, _ = attendance.get_expected_registrations(session)
    with morning(session, hours=1):
        client.post(sheet, {"tap": [tap(first, status) for status in ("present", "absent") * 200]})
    assert get_attendance_marks() == [(first.pk, True), (first.pk, False)] * 2


def test_offline_entries_are_applied_in_order_and_once(client, session, sheet):
    first, second = attendance.get_expected_registrations(session)
    with morning(session, hours=8):
        entries = [(first, "present"), (second, "present"), (second, "absent")]
        taps = [tap(row, status, hours=7) for row, status in entries]
        for _ in range(2):  # The first response was lost.
            assert "alert--error" not in client.post(sheet, {"tap": taps}).text.partition('id="waiting"')[0]
        assert get_attendance_marks() == [(first.pk, True), (second.pk, True), (second.pk, False)]
        assert "Saisie hors connexion le" in AttendanceMark.objects.first().reason
        late = client.post(sheet, {"tap": [tap(first, "absent", seen=99, hours=2)]})
        assert "n’est possible que pendant la formation. Contactez" in late.text


def test_conflicting_entry_by_someone_else_is_reported_and_kept(client, session, sheet):
    first, second = attendance.get_expected_registrations(session)
    with morning(session, minutes=30):
        slot, user = session.slots.first(), factories.UserFactory()
        attendance.record_attendance(registration=first, slot=slot, present=False, method="paper", user=user)
        page = client.post(sheet, {"tap": [tap(first, "present", minutes=20), tap(second, "present")]})
        assert "« absent » a été enregistré entre-temps par le réseau, à 9 h 30" in page.text
        assert get_attendance_marks() == [(first.pk, False), (second.pk, True)]
        client.post(sheet, {"present": first.pk, "seen": page.context["seen"]})
    assert get_attendance_marks()[-1] == (first.pk, True), "corrected by somebody who saw it"


def test_invalid_tap_records_nothing(client, session, sheet):
    stranger = signed_up(making.session(session.course, days=31), professional(3))[0]
    with morning(session, minutes=5):
        assert "n’a pas pu être lue" in client.post(sheet, {"tap": ["1 2 peut-être 0 0"]}).text
        assert (
            "ne correspond plus à cette session"
            in client.post(sheet, {"tap": [tap(stranger, "present")]}).text
        )
    assert get_attendance_marks() == []


def test_one_tap_marks_all_remaining_people_present(client, session, sheet):
    first, second = attendance.get_expected_registrations(session)
    with morning(session, minutes=5):
        client.post(sheet, {"absent": first.pk})
        assert "Tous présents" in client.get(sheet).text
        assert 'name="all"' not in client.post(sheet, {"all": "1"}, follow=True).text
    assert get_attendance_marks() == [(first.pk, False), (second.pk, True)]


def test_staff_roll_call_does_not_overwrite_trainer_entries(client, staff, session):
    manager = staff(Role.TRAINING_MANAGER)
    url = reverse("registration:roll", args=[session.pk])
    first, second = attendance.get_expected_registrations(session)
    slot = session.slots.first()
    with morning(session, minutes=30):
        client.force_login(manager)
        page = client.get(url)
        assert "Signée par" not in page.text, "the morning is not over"
        seen = page.context["seen"]
        attendance.record_attendance(registration=first, slot=slot, present=False, method="list")
        form_data = {f"came_{first.pk}": "oui", f"came_{second.pk}": "oui", "demi-journee": slot.pk}
        page = client.post(url, form_data | {"seen": seen})
        assert "a été enregistré entre-temps sur la feuille des intervenants" in page.text
        assert get_attendance_marks() == [(first.pk, False)], "all or nothing"
        form = page.context["form"]
        assert [form[f"came_{row.pk}"].value() for row in (first, second)] == ["non", "oui"]
        client.post(url, form_data | {"seen": page.context["seen"]})
    assert get_attendance_marks()[1:] == [(first.pk, True), (second.pk, True)]

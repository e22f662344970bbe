"""Tests of e-mails, calendars, attendance sheets and certificates for a two-day session at two venues."""

from datetime import timedelta

import pytest
import time_machine

from tests import factories
from tests.calendar_client import CalendarClient
from tests.clock import advance_clock
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import get_emails_to
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.catalogue.models import CourseTrainer
from training.catalogue.services import update_session_dates
from training.registration.document_kinds import certificate_pdf
from training.registration.documents import attendance_pdf
from training.registration.models import Certificate
from training.registration.services import attendance, changes, notifications
from training.registration.services.attendance_sheet_link import AttendanceSheetLink, get_session_trainers

pytestmark = pytest.mark.django_db


@pytest.fixture
def session(site, course, immediate_notifications):
    CourseTrainer.objects.create(
        course=course, trainer=training_factories.create_trainer(email="autre@exemple.invalid")
    )
    return training_factories.create_two_day_session(course)


def get_appointments():
    events = CalendarClient.from_outbox("pro1@exemple.invalid").events
    return [(event.starts_at, event.place) for event in events]


def test_each_email_lists_days_and_venues(session):
    [registration] = register_people(session, create_professional())
    first, second = session.sittings
    advance_clock(session.starts_at - timedelta(days=1))
    notifications.send_session_reminders()
    second_day, confirmation, reminder = get_emails_to("pro1@exemple.invalid")
    assert second_day.subject.startswith("Pour votre agenda")
    for message in (confirmation, reminder):
        text = " ".join(message.text.split())
        assert "de 9 h à 17 h : Salle Garonne, Albi" in text
        assert "de 9 h à 12 h" in text and "Hôpital d’essai, Rodez" in text
    assert get_appointments() == [(first.starts_at, first.place), (second.starts_at, second.place)]

    # The second day is removed, so its calendar event is cancelled.
    session.slots.last().delete()
    session = update_session_dates(session)
    assert changes.notify_session_changes(session=session) == 3  # With the two speakers.
    assert get_appointments() == [(first.starts_at, first.place)]
    assert not changes.get_unnotified_changes(session)


def test_venue_change_of_one_day_is_notified(session):
    register_people(session, create_professional())
    session.slots.filter(pk=session.slots.last().pk).update(city="Millau")
    [[change]] = changes.get_unnotified_changes(session).values()
    assert "de 9 h à 12 h (Hôpital d’essai, Millau), au lieu de" in change.replace("\u00a0", " ")


def test_attendance_sheets_and_certificates_list_each_day(session, client):
    [registration] = register_people(session, create_professional())
    trainer = session.slots.last().trainers.get().person
    assert len(get_session_trainers(session)) == 2, "the first day is run by the whole team"
    text = get_html(client.get(AttendanceSheetLink(session, trainer).path))
    assert "Salle Garonne, Albi" in text and "Hôpital d’essai, Rodez" in text
    assert attendance_pdf(session).startswith(b"%PDF")
    manager = factories.UserFactory()
    with time_machine.travel(session.ends_at + timedelta(hours=1)):
        for slot in session.slots.all():
            attendance.record_attendance(
                registration=registration, slot=slot, present=True, method="paper", user=manager
            )
            attendance.sign(slot=slot, signatory="Dr Anne Martin")
        attendance.close(session=session)
    content = Certificate.objects.get().content
    assert [day.partition(" : ")[2] for day in content["days"]] == [
        "Salle Garonne, Albi",
        "Hôpital d’essai, Rodez",
    ]
    assert certificate_pdf(Certificate.objects.get()).startswith(b"%PDF")

"""The calendar of each registered person follows their seat and the days of the session."""

from datetime import timedelta

import pytest

from association.people.models import PersonEmail
from cms.mail.models import Message
from tests.calendar_client import CalendarClient
from tests.clock import advance_clock
from tests.training.factories import create_two_day_session
from tests.training.registration.helpers import create_professional, register_people
from training.catalogue.models import CourseSession
from training.catalogue.services import update_session_dates
from training.registration.services import cancelling, changes, replacing
from training.registration.services.notifications import send_registration_email

pytestmark = pytest.mark.django_db


@pytest.fixture
def session(site, course, immediate_notifications):
    return create_two_day_session(course)


def get_starts(number=1):
    return [event.starts_at for event in CalendarClient.from_outbox(f"pro{number}@exemple.invalid").events]


def get_session_starts():
    return [sitting.starts_at for sitting in CourseSession.objects.get().sittings]


def test_days_follow_the_seat_through_waiting_list_and_replacement(session):
    CourseSession.objects.update(capacity=1)
    days = get_session_starts()
    first, second = register_people(session, create_professional(1), create_professional(2))
    assert (get_starts(1), get_starts(2)) == (days, [])
    cancelling.cancel(registration=first, reason="work")
    cancelling.accept(registration=second)
    assert (get_starts(1), get_starts(2)) == ([], days)
    replacing.replace(registration=second, person=first.person)
    assert (get_starts(1), get_starts(2)) == (days, [])


def test_session_that_loses_its_dates_leaves_the_calendar_until_it_has_some(session):
    register_people(session, create_professional())
    slots = list(session.slots.all())
    session.slots.all().delete()
    changes.notify_session_changes(session=update_session_dates(session))
    assert get_starts() == []
    for slot in slots:
        slot.save()
    changes.notify_session_changes(session=update_session_dates(session))
    assert len(get_starts()) == 2


def test_cancellation_removes_a_day_whose_removal_was_not_yet_announced(session):
    [registration] = register_people(session, create_professional())
    session.slots.last().delete()
    cancelling.cancel(registration=registration, reason="work")
    assert get_starts() == []


def test_second_day_moved_after_the_first_is_announced(session):
    register_people(session, create_professional())
    last = session.slots.last()
    session.slots.filter(pk=last.pk).update(day=last.day + timedelta(days=7))
    advance_clock(update_session_dates(session).sittings[0].ends_at)
    assert changes.notify_all_session_changes() == 2  # The speaker is told too.
    assert get_starts() == get_session_starts()


def test_days_share_the_daily_limit_of_the_email_that_they_go_with(session, monkeypatch):
    monkeypatch.setattr("cms.mail.rules.MAX_UNVERIFIED_EMAILS_PER_DAY", 1)
    monkeypatch.setattr(PersonEmail, "is_unverified_third_party", True)
    [registration] = register_people(session, create_professional())
    assert get_starts() == get_session_starts()
    cancelling.cancel(registration=registration, reason="work")
    assert get_starts() == []
    register_people(session, registration.person)
    assert get_starts() == []


def test_reminder_comes_alone_even_if_the_outbox_knows_no_day(session):
    [registration] = register_people(session, create_professional())
    Message.objects.all().delete()
    send_registration_email(registration, "reminder", "once", days=2)
    assert Message.objects.get().kind == "registration.reminder"

"""Tests of multi-day, multi-venue sessions: how they are displayed, and the warnings on entry."""

from datetime import UTC, date, time, timedelta

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st
from icalendar import Calendar

from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.organisations.models import Department
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.site.pages.models import EventIndexPage
from tests.cms.backoffice.helpers import get_html
from tests.public_site import add_page
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import CourseSession, CourseTrainer, SessionSlot
from training.catalogue.timetable import format_sitting_days, group_into_sittings

pytestmark = pytest.mark.django_db
SATURDAY = training_factories.get_dst_start() - timedelta(days=1)
SUNDAY = training_factories.get_dst_start()


@shared_fixture
def course(site):
    published_course = training_factories.create_course()
    training_factories.publish_with_charter(published_course)
    return published_course


@shared_fixture
def session(course):
    return training_factories.create_two_day_session(course)


def events(client, path):
    """Return the UTC (start, end) pairs and the locations of the events of an iCalendar file."""
    calendar_events = Calendar.from_ical(client.get(path).content).walk("VEVENT")
    assert len({str(event["uid"]) for event in calendar_events}) == len(calendar_events)
    moments = [[event[name].dt.astimezone(UTC) for name in ("dtstart", "dtend")] for event in calendar_events]
    return [(f"{start:%d %H}", f"{end:%d %H}") for start, end in moments], [
        str(event["location"]) for event in calendar_events
    ]


def test_site_shows_each_day_with_its_venue(session, client):
    text = get_html(client.get(f"/formations/{session.course.slug}/"))
    assert f"samedi {SATURDAY.day} mars {SATURDAY.year}, de 9 h à 17 h : Salle Garonne, Albi" in text
    assert f"dimanche {SUNDAY.day} mars {SUNDAY.year}, de 9 h à 12 h" in text
    assert "Hôpital d’essai, Rodez" in text
    assert '"subEvent"' in text
    text = get_html(client.get("/formations/"))
    assert f"{SATURDAY.day} et {SUNDAY.day} mars {SUNDAY.year}" in text
    assert "Albi, Rodez" in text


def test_calendar_events_exclude_nights_and_follow_daylight_saving(session, client):
    for path in (f"/formations/session-{session.pk}.ics", "/formations/formations.ics"):
        hours, places = events(client, path)
        assert hours == [
            (f"{SATURDAY:%d} 08", f"{SATURDAY:%d} 16"),
            (f"{SUNDAY:%d} 07", f"{SUNDAY:%d} 10"),
        ]
        assert places == ["Salle Garonne, Albi", "Hôpital d’essai, Rodez"]


def test_agenda_lists_each_day(session, client, site):
    add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    text = get_html(client.get("/agenda/"))
    assert "samedi, 9 h – 17 h (Salle Garonne, Albi), puis dimanche" in text
    assert "9 h – 12 h (Hôpital d’essai, Rodez)" in text


def test_a_course_is_found_in_each_of_its_departments(session, client):
    tarn = Department.objects.get(pk="81")
    aveyron = Department.objects.get(pk="12")
    CourseSession.objects.update(department=tarn)
    SessionSlot.objects.filter(day=SUNDAY).update(department=aveyron)
    training_factories.publish_with_charter(other := training_factories.create_course("Ailleurs"))
    training_factories.create_session(other, department=tarn)
    for code, expected_text in (("81", "2 formations"), ("12", "1 formation ")):
        assert expected_text in get_html(client.get(f"/formations/?departement={code}"))


def test_trainer_records_can_be_merged_and_unmerged(session):
    slot_trainer = session.slots.last().trainers.get()
    survivor = training_factories.create_trainer(email="autre@exemple.invalid")
    merge_record = merge(
        model="people.Person", survivor_id=survivor.person_id, absorbed_id=slot_trainer.person_id, user=None
    )
    assert SessionSlot.objects.last().trainers.get() == survivor
    undo(merge=merge_record, user=None)
    assert SessionSlot.objects.last().trainers.get() == slot_trainer


HOURS = st.sampled_from([(8, 12), (13, 17), (18, 21)])
HALF_DAYS = st.lists(
    st.tuples(st.integers(0, 3), HOURS, st.booleans()), unique_by=lambda half_day: half_day[:2]
)


@given(HALF_DAYS)
def test_sittings_cover_each_half_day_once_and_no_night(typed):
    session = CourseSession(city="Albi")
    slots = [
        SessionSlot(session=session, day=date(2027, 3, 27 + day), start=time(start), end=time(end),
                    **({"modality": "remote"} if remote else {}))
        for day, (start, end), remote in typed
    ]  # fmt: skip
    sittings = group_into_sittings(slots)
    assert sorted(map(id, slots)) == sorted(id(slot) for sitting in sittings for slot in sitting.slots)
    for sitting in sittings:
        assert sitting.starts_at.date() == sitting.ends_at.date()
        assert len({slot.venue.location_display for slot in sitting.slots}) == 1
    assert [sitting.starts_at for sitting in sittings] == sorted(sitting.starts_at for sitting in sittings)


def test_short_format_of_session_days():
    def format_dates(*days):
        slots = [SessionSlot(session=CourseSession(), day=day, start=time(9), end=time(12)) for day in days]
        return format_sitting_days(group_into_sittings(slots))

    assert format_dates(date(2027, 1, 28)) == "28 janvier 2027"
    assert format_dates(date(2027, 1, 28), date(2027, 1, 29)) == "28 et 29 janvier 2027"
    assert format_dates(date(2027, 1, 28), date(2027, 2, 1)) == "28 janvier et 1er février 2027"
    assert format_dates(date(2026, 12, 28), date(2027, 1, 4)) == "28 décembre 2026 et 4 janvier 2027"


def build_form_data(course, *half_days, **fields):
    """Return the POST data of the session form."""
    data = {"course": course.pk, "modality": "on_site", "city": "Albi", "external_seats_taken": 0}
    data |= {"slots-TOTAL_FORMS": len(half_days), "slots-INITIAL_FORMS": 0}
    for number, half_day_data in enumerate(half_days):
        data |= {f"slots-{number}-{name}": value for name, value in half_day_data.items()}
    return data | fields


def morning(day, **own):
    return {"day": day, "start": "09:00", "end": "12:00"} | own


def test_dates_that_gave_no_half_days_are_refused_and_kept(course, staff_client):
    data = build_form_data(course, first_day="2040-03-05", last_day="2040-03-06")
    page = staff_client(Role.TRAINING_MANAGER).post(reverse("coursesession:add"), data)
    assert "n’ont pas encore de créneaux" in page.text and 'value="2040-03-06"' in page.text
    assert not course.sessions.exists()


def test_unusual_schedule_is_saved_with_warnings(course, staff_client):
    manager = staff_client(Role.TRAINING_MANAGER)
    year = today().year + 1
    other = training_factories.create_course("Au même moment", team=False)
    CourseTrainer.objects.create(course=other, trainer=course.team.get().trainer)
    holiday = date(year, 5, 1)
    other_session = training_factories.create_session(other, city="Nîmes")
    other_session.slots.update(day=holiday)
    form_data = build_form_data(course, morning(holiday), capacity=20)
    page = manager.post(reverse("coursesession:add"), form_data, follow=True)
    text = get_html(page)
    assert f"1er mai {year} est férié" in text
    assert "intervient au même moment ailleurs : Au même moment, Nîmes" in text
    assert course.sessions.exists()


def test_room_entered_for_half_day_applies_only_to_it(course, staff_client):
    manager = staff_client(Role.TRAINING_MANAGER)
    day = date(today().year + 1, 3, 9)
    other = training_factories.create_trainer(email="autre@exemple.invalid", last_name="Durand")
    CourseTrainer.objects.create(course=course, trainer=other)
    other_venue = {"place": "Hôpital", "city": "Rodez", "trainers": [other.pk]}
    second_morning = morning(day + timedelta(days=1), **other_venue)
    stranger = training_factories.create_trainer(email="inconnu@exemple.invalid")
    refused = manager.post(
        reverse("coursesession:add"), build_form_data(course, second_morning | {"trainers": [stranger.pk]})
    )
    assert refused.status_code == 200
    response = manager.post(
        reverse("coursesession:add"), build_form_data(course, morning(day), second_morning)
    )
    assert response.status_code == 302, response.context["form"].errors
    first, second = course.sessions.get().sittings
    assert (first.place, second.place, second.trainers) == ("Albi", "Hôpital, Rodez", [str(other)])

"""Tests that times follow TIME_ZONE, west and east of UTC, and that what is remote says so."""

from datetime import UTC, date, datetime, time

import pytest
from django.template.loader import render_to_string
from icalendar import Calendar

from association.groups.models import GroupMeeting
from association.meetings.schedule import format_meeting_time, make_slot
from association.privacy.models import Purge
from cms.mail.calendar import build_calendar
from cms.site.pages.agenda import AgendaEntry
from cms.site.pages.agenda.calendar_events import to_calendar_events
from cms.site.pages.agenda.event_entries import event_to_agenda_entry
from cms.site.pages.models import EventPage
from tests.training import factories as training_factories
from training.billing.content import get_session_details
from training.registration.backoffice.attendance_grid import get_log_time_zones


def make_evening():
    return make_slot(date(2027, 6, 8), time(20), time(21))._asdict()


@pytest.mark.parametrize(
    ("zone", "name", "instant"),
    [
        ("Europe/Paris", "heure de Paris", datetime(2027, 6, 8, 18, tzinfo=UTC)),
        ("America/Martinique", "heure de Martinique", datetime(2027, 6, 9, 0, tzinfo=UTC)),
        ("Indian/Reunion", "heure de La Réunion", datetime(2027, 6, 8, 16, tzinfo=UTC)),
        ("Europe/Brussels", "heure du fuseau Europe/Brussels", datetime(2027, 6, 8, 18, tzinfo=UTC)),
    ],
)
def test_time_is_typed_shown_and_exported_in_the_zone_of_the_network(settings, zone, name, instant):
    settings.TIME_ZONE = zone
    evening = make_evening()
    assert evening["starts_at"] == instant
    hours = "mardi 8 juin 2027, de 20 h à 21 h"
    assert format_meeting_time(GroupMeeting(mode="on_site", **evening)) == hours
    assert format_meeting_time(GroupMeeting(mode="mixed", **evening)) == f"{hours} ({name})"
    assert str(Purge(ran_at=instant)) == "Purge du 08/06/2027"
    assert next(iter(get_log_time_zones())) == zone
    events = to_calendar_events([AgendaEntry(uid="1", title="Soirée", url="", **evening)])
    calendar = Calendar.from_ical(build_calendar(events))
    assert calendar.events[0].start == instant


@pytest.mark.parametrize(
    ("fields", "names_zone"),
    [
        ({"place": "Visioconférence"}, True),
        ({"place": "Albi et en ligne", "address": "1 rue Neuve"}, True),
        ({}, True),
        ({"place": "Salle Weber, Albi"}, False),
        ({"place": "Visioconférence", "all_day": True}, False),
    ],
)
def test_online_event_names_the_time_zone(db, fields, names_zone):
    entry = event_to_agenda_entry(EventPage(**make_evening(), **fields))
    for template in ("cms/site/pages/includes/event_when.html", "cms/site/pages/includes/agenda_entry.html"):
        assert ("(heure de Paris)" in render_to_string(template, {"entry": entry})) == names_zone


def test_remote_session_names_the_time_zone_without_outdating_its_agreements(db):
    session = training_factories.create_session(training_factories.create_course(), modality="remote")
    assert session.timetable.days[0].endswith("(heure de Paris)")
    assert "heure de" not in get_session_details(session)["when"]

"""Two outside readers, ical.js and libical, find the right hour all year in our feeds and invitations."""

import ctypes
import json
import shutil
import subprocess
from ctypes import c_char_p, c_int, c_long, c_void_p
from datetime import datetime

import pytest
from django.conf import settings
from django.utils import timezone

from association.groups.services import meetings
from care.boards.services.sessions import PLANNING_HORIZON
from care.models import BoardSession
from cms.mail.models import Attachment
from cms.site.pages.models import EventIndexPage
from tests import factories
from tests.care import factories as care_factories
from tests.public_site import PARIS, add_event, add_page, make_site, make_territory, publish
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage

FOLDER = settings.BASE_DIR / ".ci/ical"
pytestmark = [
    pytest.mark.slow,
    pytest.mark.django_db,
    pytest.mark.skipif(
        not (shutil.which("node") and (FOLDER / "node_modules").exists()),
        reason="needs npm ci --prefix .ci/ical",
    ),
]


class Time(ctypes.Structure):
    """The `struct icaltimetype` of libical 3."""

    _fields_ = [
        *(
            (name, c_int)
            for name in ("year", "month", "day", "hour", "minute", "second", "is_date", "is_dst")
        ),
        ("zone", c_void_p),
    ]


#: The result type, then the argument types.
SIGNATURES = {
    "icalparser_parse_string": (c_void_p, c_char_p),
    "icalrestriction_check": (c_int, c_void_p),
    "icalcomponent_count_errors": (c_int, c_void_p),
    "icalcomponent_get_first_component": (c_void_p, c_void_p, c_int),
    "icalcomponent_get_next_component": (c_void_p, c_void_p, c_int),
    "icalcomponent_get_dtstart": (Time, c_void_p),
    "icalcomponent_get_dtend": (Time, c_void_p),
    "icaltime_as_timet_with_zone": (c_long, Time, c_void_p),
}


@pytest.fixture
def libical():
    try:
        library = ctypes.CDLL("libical.so.3")
    except OSError:
        pytest.skip("needs apt-get install libical3")
    for name, (result_type, *argument_types) in SIGNATURES.items():
        getattr(library, name).restype = result_type
        getattr(library, name).argtypes = argument_types
    return library


def read_with_libical(libical, content):
    def format_time(time):
        if time.is_date:
            return f"{time.year}-{time.month:02}-{time.day:02}"
        return libical.icaltime_as_timet_with_zone(time, time.zone)

    calendar = libical.icalparser_parse_string(content.encode())
    if "METHOD:PUBLISH" not in content:
        assert libical.icalrestriction_check(calendar), "the file breaks a rule of RFC 5546"
    assert libical.icalcomponent_count_errors(calendar) == 0
    kind = libical.icalcomponent_string_to_kind(b"VEVENT")
    event = libical.icalcomponent_get_first_component(calendar, kind)
    while event:
        start = libical.icalcomponent_get_dtstart(event)
        end = libical.icalcomponent_get_dtend(event)
        yield [format_time(start), format_time(end)]
        event = libical.icalcomponent_get_next_component(calendar, kind)


def read_with_ical_js(contents):
    command = [shutil.which("node"), FOLDER / "read.mjs"]
    return json.loads(subprocess.check_output(command, input=json.dumps(contents), text=True))


def get_periods(rows):
    return sorted([row.starts_at.timestamp(), row.ends_at.timestamp()] for row in rows)


def test_outside_readers_find_the_right_hour_all_year(client, libical):
    home = make_site().home
    next_year = timezone.localdate().year + 1
    winter, summer = (datetime(next_year, month, 15, 17, 30, tzinfo=PARIS) for month in (1, 7))
    evenings = [{"starts_at": start, "ends_at": start.replace(hour=19)} for start in (winter, summer)]
    expected = {}

    index = add_page(home, EventIndexPage(title="Agenda", slug="agenda"))
    events = [add_event(index, **evening) for evening in evenings]
    expected[client.get("/agenda/agenda.ics").text] = get_periods(events)
    night = summer.replace(hour=0)
    congress = add_event(index, all_day=True, starts_at=night, ends_at=night.replace(day=16))
    days = [f"{next_year}-07-15", f"{next_year}-07-17"]
    expected[client.get(f"{congress.url}rendez-vous.ics").text] = [days]

    make_territory()
    care_factories.create_pages(home)
    board = care_factories.create_board()
    sessions = BoardSession.objects.exclude(state=BoardSession.State.HOLIDAY)
    sessions = sessions.filter(starts_at__date__lt=timezone.localdate() + PLANNING_HORIZON)
    assert len({session.starts_at.month for session in sessions}) == 12
    expected[client.get(f"/annuaires/agendas/rcp/{board.slug}.ics").text] = get_periods(sessions)

    publish(home, CataloguePage(title="Formations", slug="formations"))
    course = training_factories.create_course()
    training_factories.publish_with_charter(course)
    session = training_factories.create_two_day_session(course)
    expected[client.get("/formations/formations.ics").text] = get_periods(session.sittings)

    group = factories.create_working_group()
    factories.create_group_role(group, factories.create_person(email="eva@chu.invalid"), "member")
    for evening in evenings:
        meeting = factories.create_group_meeting(group, **evening)
        meetings.convene(meeting=meeting)
        meetings.cancel(meeting=meeting, reason="Reportée")
        cancellation, request = Attachment.objects.order_by("-pk")[:2]
        for file in (request, cancellation):
            expected[bytes(file.content).decode()] = get_periods([meeting])

    periods = list(expected.values())
    assert [sorted(read) for read in read_with_ical_js(list(expected))] == periods
    assert [sorted(read_with_libical(libical, content)) for content in expected] == periods

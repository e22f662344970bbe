"""The calendar events of a registration."""

from django.utils import timezone

from tests.training.factories import create_two_day_session
from tests.training.rows import create_seat, update
from training.registration.services.invitations import get_calendar_events, get_invitations
from training.registration.services.notifications import get_session_snapshot


def test_each_day_has_its_event_and_only_a_confirmed_seat_has_the_link(course):
    session = create_two_day_session(course, modality="remote", remote_link="https://visio.invalid/")
    seat = create_seat(session, "Aubry")
    first, second = get_calendar_events(seat)
    assert (first.url, second.uid, first.changed_at) == (
        "https://visio.invalid/",
        f"{first.uid}-2",
        seat.changed_at,
    )
    cancelled = get_calendar_events(create_seat(session, "Blanc", "cancelled"))
    assert [(event.cancelled, event.url) for event in cancelled] == [(True, "")] * 2
    assert get_calendar_events(create_seat(session, "Costes", "waiting")) == []


def test_invitations_cancel_lost_days_for_those_who_were_convened_until_the_session_ends(lesson, stop_clock):
    before = get_session_snapshot(lesson) | {"appointments": 2}
    seats = [
        create_seat(lesson, "Aubry"),
        create_seat(lesson, "Blanc", "cancelled", convened_at=timezone.now()),
        create_seat(lesson, "Costes", "cancelled"),
        create_seat(lesson, "Delmas", "waiting"),
    ]
    assert [[row.event.cancelled for row in get_invitations(seat, before)] for seat in seats] == [
        [False, True],
        [True, True],
        [],
        [],
    ]
    stop_clock(lesson.ends_at)
    assert get_invitations(seats[0]) == []


def test_each_day_has_its_own_video_link(course):
    session = create_two_day_session(course, modality="remote", remote_link="https://visio.invalid/samedi")
    update(session.slots.last(), modality="remote", remote_link="https://visio.invalid/dimanche")
    seat = create_seat(session, "Aubry")
    assert [url.rpartition("/")[2] for url in seat.connections] == ["samedi", "dimanche"]
    assert [event.url for event in get_calendar_events(seat)] == list(seat.connections)

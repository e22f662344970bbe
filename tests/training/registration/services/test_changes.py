"""Who is told of the changes of a session, and when."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.utils import timezone

from cms.core.dated import today
from tests.effects import record_effects
from tests.training.factories import create_bare_session
from tests.training.registration.helpers import OFFICE
from tests.training.rows import (
    HERSELF,
    announce_to_orders,
    create_nurse,
    create_order,
    create_seat,
    create_ticket,
    refused,
    reload,
    sent,
    update,
    update_fee,
)
from training.catalogue.models import CourseSession
from training.registration.services import changes
from training.registration.services.notifications import add_agreed_price, get_session_snapshot

SECOND = timedelta(seconds=1)


@pytest.fixture(autouse=True)
def _without_speaker(lesson):
    """Speakers have their own tests, in test_speaker_notices.py."""
    lesson.course.team.all().delete()


def create_told_seat(session, name, state="confirmed", **fields):
    """Store a registration whose holder knows the session as it is."""
    price = Decimal(100 if "fee" in fields else 0)
    return create_seat(
        session,
        name,
        state,
        notified_snapshot=add_agreed_price(get_session_snapshot(session), price),
        **fields,
    )


def list_to_tell(session, **options):
    return sorted(
        seat.person.last_name for seat in changes.get_unnotified_changes(reload(session), **options)
    )


def test_new_place_concerns_those_who_may_come_there_until_the_session_ends(lesson, stop_clock):
    create_told_seat(lesson, "Confirmed")
    create_told_seat(lesson, "Waiting", "waiting")
    create_told_seat(lesson, "Cancelled", "cancelled")
    create_told_seat(lesson, "Queued", needs_notification=True)
    create_told_seat(lesson, "Remote", ticket_type=create_ticket(lesson, "Visio", is_remote=True))
    create_told_seat(lesson, None)
    assert list_to_tell(lesson) == []
    update(lesson, city="Rodez")
    assert list_to_tell(lesson, automatic=True) == ["Confirmed", "Waiting"]
    assert list_to_tell(update(lesson, cancelled_on=today())) == []
    update(lesson, cancelled_on=None)
    stop_clock(lesson.starts_at)
    assert list_to_tell(lesson) == ["Confirmed"]
    stop_clock(lesson.ends_at)
    assert list_to_tell(lesson) == []


def test_new_link_is_told_only_to_seated_people_and_other_news_wait_for_staff(lesson):
    session = update(lesson, modality="remote", remote_link="https://visio.invalid/1")
    seat = create_told_seat(session, "Aubry")
    create_told_seat(session, "Blanc", "waiting")
    session = update(session, remote_link="https://visio.invalid/2")
    assert list_to_tell(session) == ["Aubry"]
    assert changes.notify_session_changes(session=session) == 1
    assert not reload(seat).can_cancel_freely
    lesson.course.charters.update(state="closed")
    assert (list_to_tell(session), list_to_tell(session, automatic=True)) == (["Aubry", "Blanc"], [])


def test_move_is_emailed_once_and_frees_the_cancellation_and_who_has_no_address_is_to_call(lesson):
    seat = create_told_seat(lesson, "Aubry")
    to_call = create_told_seat(lesson, create_nurse("Blanc", email=None), order=create_order(lesson))
    announce_to_orders(lesson)
    session = update(lesson, city="Rodez")
    with record_effects() as effects:
        assert [changes.notify_session_changes(session=session) for _ in range(2)] == [2, 0]
    assert effects.emails == [*sent("moved", "Aubry"), ("registration.order_changed", OFFICE)]
    assert [(row.can_cancel_freely, row.needs_notification) for row in map(reload, (seat, to_call))] == [
        (True, False),
        (True, True),
    ]


def test_corrected_price_is_announced_to_that_person_but_not_the_price_of_the_catalogue(lesson):
    update_fee(create_told_seat(lesson, "Aubry", fee=HERSELF), price=80)
    create_told_seat(lesson, "Blanc", fee=HERSELF)
    update(lesson.course, price=450, hours=14)
    assert list_to_tell(lesson, automatic=True) == ["Aubry"]


def test_job_waits_a_quarter_of_an_hour_after_the_last_edit_of_the_session_or_its_course(lesson, now):
    create_told_seat(lesson, "Aubry")
    undated = create_bare_session(lesson.course, days=None)
    create_told_seat(undated, "Blanc")
    CourseSession.objects.update(city="Rodez", updated_at=now - SECOND)
    update(lesson.course, updated_at=now)
    later = now + timedelta(minutes=15)
    assert [changes.notify_all_session_changes(moment) for moment in (later - SECOND, later)] == [0, 2]


def test_task_notifies_only_its_session(lesson):
    create_told_seat(lesson, "Aubry")
    create_told_seat(create_bare_session(lesson.course), "Blanc")
    CourseSession.objects.update(city="Rodez")
    with record_effects() as effects:
        changes.notify_session_changes_later.enqueue(lesson.pk)
    assert effects.emails == sent("moved", "Aubry")


@pytest.mark.parametrize(
    ("state", "was_convened", "is_oral"),
    [("confirmed", False, True), ("confirmed", True, False), ("waiting", False, False)],
)
def test_call_is_recorded_once_and_counts_as_the_first_convocation(lesson, state, was_convened, is_oral):
    seat = create_seat(
        lesson, "Aubry", state, needs_notification=True, convened_at=timezone.now() if was_convened else None
    )
    with record_effects() as effects:
        changes.mark_as_notified(registration=seat)
    assert (reload(seat).is_convened_orally, effects.actions, effects.emails) == (
        is_oral,
        ["registration.told"],
        [],
    )
    with refused("déjà prévenue"):
        changes.mark_as_notified(registration=seat)

"""The e-mails about a registration: to whom, with what, and when."""

from datetime import time, timedelta
from functools import partial

import pytest
from django.utils import timezone

from association.people.models import PersonEmail
from cms.core.dated import today
from cms.mail.models import Message
from tests.effects import record_effects
from tests.training.factories import create_bare_session, create_course
from tests.training.registration.helpers import OFFICE
from tests.training.rows import (
    EMPLOYER,
    HERSELF,
    create_line,
    create_nurse,
    create_option,
    create_order,
    create_seat,
    reload,
    sent,
    update,
)
from training.registration.models import Registration, SignUpTerms
from training.registration.services import notifications
from training.registration.services.notifications import send_registration_email


def test_state_is_emailed_once_and_only_the_first_confirmation_is_the_convocation(lesson):
    seat = create_seat(lesson, "Aubry", needs_notification=True)
    waiting = create_seat(
        lesson, "Blanc", "waiting", needs_notification=True, offered_to_all_at=timezone.now()
    )
    with record_effects() as effects:
        for row in (seat, seat, waiting):
            notifications.notify(row.pk)
    assert effects.emails == [*sent("called", "Blanc"), *sent("confirmed", "Aubry")]
    assert [[file.name for file in message.attachments.all()] for message in effects.messages] == [
        ["rendez-vous.ics", "code-d-entree.png"],
        [],
    ]
    seat = reload(seat)
    assert (
        seat.notified_snapshot["where"],
        seat.notified_snapshot["price"],
        reload(waiting).convened_at,
    ) == ("Albi", "0.00", None)
    send_registration_email(seat, "reminder", 1, days=1)
    assert reload(seat).convened_at == seat.convened_at < timezone.now()


def test_only_a_present_person_without_an_address_stays_to_be_called(lesson):
    seat = partial(create_seat, lesson, needs_notification=True)
    to_call = seat(create_nurse("Aubry", email=None))
    others = [
        seat(create_nurse("Blanc", email=None), "attended"),
        seat("Costes", "absent"),
        seat(create_nurse("Delmas", departed_on=today(), departure_reason="left")),
        seat(None),
    ]
    assert [notifications.notify(row.pk) for row in (to_call, *others)] == [None] * 5
    assert Registration.objects.get(needs_notification=True) == to_call


def test_person_is_written_to_at_their_own_address_that_they_confirmed_or_ordered_with(lesson):
    person = create_nurse("Aubry")
    PersonEmail.objects.create(person=person, address=OFFICE)
    order = create_order(lesson)
    create_nurse("Blanc", email="autre@chu.invalid")

    def get_address(number, **fields):
        seat = create_seat(lesson, person, "refused", **fields)
        if number == 1:
            create_order(lesson, ordered_by="", registration=seat)
        return send_registration_email(seat, "refused", number).address

    assert [get_address(0), get_address(1), get_address(2, order=order)] == [
        "aubry@chu.invalid",
        OFFICE,
        OFFICE,
    ]
    assert get_address(3, order=create_order(lesson, "autre@chu.invalid")) == "aubry@chu.invalid"


def test_address_given_by_a_stranger_gets_few_emails_unless_it_placed_the_order(lesson, monkeypatch):
    monkeypatch.setattr("cms.mail.rules.MAX_UNVERIFIED_EMAILS_PER_DAY", 1)
    order = create_order(lesson)
    seats = [
        create_line(order, person, "refused") for person in ("Aubry", create_nurse("Blanc", email=OFFICE))
    ]
    PersonEmail.objects.update(source=PersonEmail.FROM_TRAINING)
    states = [
        send_registration_email(reload(seat), "refused", number).state for seat in seats for number in (1, 2)
    ]
    assert states == ["queued", "rejected", "queued", "queued"]


def test_snapshot_names_the_place_of_each_half_day_only_if_there_are_several(lesson):
    workshop = create_option(lesson, "Douleur", room="Salle A", day=2)
    timed = create_option(lesson, "Sommeil", start=time(9))
    in_room = create_option(lesson, "Repas", room="Hall")
    on_day = create_option(lesson, "Visite", day=1, speakers="Dr Roux")
    create_option(lesson, "Débat", speakers="Dr Roux")
    snapshot = notifications.get_session_snapshot(reload(lesson))
    assert snapshot["half_days"][0][1:] == ["09:00", "12:30"]
    assert snapshot["workshop_schedules"] == {
        str(workshop.pk): "None None Salle A 2",
        str(timed.pk): "09:00:00 None ",
        str(in_room.pk): "None None Hall",
        str(on_day.pk): "None None  1",
    }
    update(lesson.slots.last(), modality="on_site", city="Rodez")
    snapshot = notifications.get_session_snapshot(reload(lesson))
    assert (snapshot["where"], [half_day[3] for half_day in snapshot["half_days"]]) == (
        "plusieurs lieux",
        ["Albi", "Rodez"],
    )


@pytest.mark.parametrize(
    ("fee", "is_freed", "days"),
    [({"notice_days": 3}, False, 3), ({"notice_days": 9}, False, 5), ({}, True, 0), (None, False, 0)],
)
def test_paid_seat_has_the_shorter_of_the_agreed_and_the_present_notice(course, fee, is_freed, days):
    SignUpTerms.objects.create(course=course, cancellation_notice_days=5)
    seat = create_seat(create_bare_session(course), "Aubry", fee=fee, can_cancel_freely=is_freed)
    assert notifications.get_cancellation_deadline(seat) == seat.session.starts_at - timedelta(days=days)


def test_email_knows_who_signed_the_person_up_who_pays_and_until_when_to_cancel(lesson, staff, stop_clock):
    def get_context(name, **fields):
        return notifications.get_registration_email_context(create_seat(lesson, name, **fields))

    alone = get_context(create_nurse("Aubry", user=staff), asked_by=staff, fee=HERSELF, missed_offer_count=1)
    assert (alone["signed_up_by"], alone["pays_alone"](), alone["last_offer"]) == ("", True, True)
    stop_clock(alone["cancel_before"])
    ordered = get_context("Blanc", order=create_order(lesson), fee=EMPLOYER)
    assert [ordered[key] for key in ("signed_up_by", "cancel_before", "last_offer")] == [
        "Claude Petit",
        None,
        False,
    ]
    assert not ordered["pays_alone"]()
    assert get_context("Costes", order=create_order(lesson, ordered_by="Anne Costes"))["signed_up_by"] == ""
    assert get_context("Delmas", asked_by=staff)["signed_up_by"] == staff.get_full_name()
    assert (
        get_context("Escande", asked_by=update(staff, first_name="", last_name=""))["signed_up_by"]
        == "le réseau"
    )


def test_other_dates_are_the_open_sessions_of_the_same_course(course):
    session, other = (create_bare_session(course, days=days) for days in (30, 40))
    create_bare_session(course, closes_at=timezone.now())
    create_bare_session(course, cancelled_on=today())
    assert [row.session for row in notifications.get_alternative_sessions(session)] == [other]
    assert (
        notifications.get_alternative_sessions(create_bare_session(create_course("Autre", team=False))) == []
    )


@pytest.mark.parametrize(
    ("news", "notify"), [([], True), (["Autre titre."], False), (["Autre titre."], True)]
)
def test_new_programme_frees_those_who_are_still_to_come_and_is_emailed_on_request(lesson, news, notify):
    seat = create_seat(lesson, "Aubry")
    create_seat(lesson, "Blanc", "cancelled")
    create_seat(create_bare_session(lesson.course, days=0), "Costes")
    create_seat(create_bare_session(create_course("Autre", team=False)), "Delmas")
    with record_effects() as effects:
        notifications.apply_programme_changes(lesson.course, news, notify=notify, is_funding_only=False)
    assert list(Registration.objects.filter(can_cancel_freely=True)) == ([seat] if news else [])
    assert effects.emails == (sent("programme", "Aubry") if news and notify else [])


def test_job_sends_what_has_waited_for_two_minutes(lesson, now):
    for person in ("Aubry", create_nurse("Blanc", email=None)):
        create_seat(lesson, person, "waiting", needs_notification=True)
    assert [
        notifications.send_missed_notifications(now + timedelta(minutes=minutes)) for minutes in (1, 3, 4)
    ] == [0, 1, 0]


def test_seated_people_are_reminded_a_week_and_a_day_before_unless_they_came_later(lesson):
    create_seat(lesson, "Aubry")
    create_seat(lesson, "Blanc", "waiting")
    update(create_seat(lesson, "Costes"), changed_at=lesson.starts_at - timedelta(days=6.9))
    counts = [
        notifications.send_session_reminders(lesson.starts_at - timedelta(days=days))
        for days in (8, 6.5, 6.4, 1, 0.5)
    ]
    assert counts == [0, 1, 0, 2, 0]
    assert Message.objects.filter(kind="registration.reminder").count() == 3


def test_reminder_that_is_a_day_late_is_skipped(lesson):
    create_seat(lesson, "Aubry")
    assert [
        notifications.send_session_reminders(lesson.starts_at - timedelta(days=days)) for days in (5, 0)
    ] == [0, 0]

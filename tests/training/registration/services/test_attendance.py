"""Recording, signing, correcting and closing attendance."""

from datetime import time, timedelta
from functools import partial

import pytest
from django.utils import timezone

from cms.core.dated import today
from tests.effects import record_effects
from tests.training.factories import create_session
from tests.training.rows import (
    create_seat,
    list_states,
    mark,
    refused,
    sent,
    update,
)
from training.catalogue.models import SessionSlot
from training.registration.models import AttendanceMark, Certificate, SlotSignature
from training.registration.services import attendance
from training.registration.services.attendance import RollCallEntry
from training.registration.services.links import make_badge_code

PRESENT = RollCallEntry(present=True)
ABSENT = RollCallEntry(present=False)


def sign_on_paper(*slots):
    for slot in slots:
        SlotSignature.objects.create(slot=slot, signatory="Dr Roux", present=1)


def test_sheet_lists_the_named_people_who_have_a_confirmed_seat_and_knows_their_badges(lesson):
    expected = [create_seat(lesson, "Aubry", "absent"), create_seat(lesson, "Blanc")]
    create_seat(lesson, "Costes", "offered")
    create_seat(lesson, None)
    assert list(attendance.get_expected_registrations(lesson)) == expected
    code = make_badge_code(expected[0])
    assert [attendance.get_registration_by_badge(text) for text in (code, f"1{code}")] == [expected[0], None]


def test_latest_mark_is_in_force_and_each_session_has_its_own(lesson):
    morning, afternoon = lesson.slots.all()
    seat = create_seat(lesson, "Aubry")
    assert attendance.get_last_mark_id(lesson) == 0
    first = mark(seat, morning)
    mark(seat, morning, present=False)
    last = mark(seat, afternoon)
    other = create_session(lesson.course)
    mark(create_seat(other, "Blanc"), other.slots.first())
    sign_on_paper(morning, other.slots.first())
    assert attendance.get_presences(lesson) == {(seat.pk, morning.pk): False, (seat.pk, afternoon.pk): True}
    assert list(attendance.get_latest_marks(lesson, first.pk).values()) == [first]
    assert attendance.get_last_mark_id(lesson) == last.pk
    assert attendance.get_attended_slot_ids(lesson) == {afternoon.pk}
    assert attendance.get_signed_slot_ids(lesson) == {morning.pk}


def test_afternoon_starts_from_those_who_were_in_the_room_that_morning_and_have_no_mark_yet(lesson):
    morning, afternoon = lesson.slots.all()
    next_day = SessionSlot.objects.create(
        session=lesson, day=morning.day + timedelta(days=1), start=time(9), end=time(12)
    )
    came, absent, marked, remote, later = (create_seat(lesson, name) for name in "ABCDE")
    mark(came, morning, present=False, method="connection", minutes=0)
    mark(came, morning)
    mark(absent, morning, present=False)
    mark(marked, morning)
    mark(marked, afternoon, present=False)
    mark(remote, morning, method="connection", minutes=200)
    mark(later, next_day)
    assert attendance.get_morning_attendees(afternoon) == [came]
    assert attendance.get_morning_attendees(morning) == []


def test_half_day_of_a_training_is_locked_by_a_presence_a_signature_or_the_closing(lesson, stop_clock):
    morning, afternoon = lesson.slots.all()
    seat = create_seat(lesson, "Aubry")
    check = partial(attendance.check_can_change_slots, lesson)
    mark(seat, morning)
    sign_on_paper(afternoon)
    check({afternoon.pk: None})
    with refused("Accueil des participants"):
        check({morning.pk: morning.day})
    mark(seat, afternoon, present=False)
    with refused("signées ou clôturées"):
        check({afternoon.pk: None})
    mark(seat, morning, present=False)
    update(seat, state="absent")
    check({morning.pk: None})
    stop_clock(lesson.ends_at)
    with refused("signées ou clôturées"):
        check({morning.pk: None})


def test_event_changes_its_hours_within_the_day_of_a_presence(event, stop_clock):
    morning = event.slots.first()
    mark(create_seat(event, "Aubry"), morning)
    stop_clock(event.ends_at)
    attendance.check_can_change_slots(event, {morning.pk: morning.day})
    with refused("Décochez"):
        attendance.check_can_change_slots(event, {morning.pk: None})


def test_marks_go_only_with_a_half_day_that_leaves_its_day(lesson):
    morning, afternoon = lesson.slots.all()
    seat = create_seat(lesson, "Aubry")
    kept, _ = (mark(seat, slot, present=False) for slot in (morning, afternoon))
    attendance.clear_moved_slots({morning.pk: morning.day, afternoon.pk: today()})
    assert list(seat.marks.all()) == [kept]
    attendance.clear_moved_slots({morning.pk: None})
    assert not seat.marks.exists()


def test_current_half_day_is_the_last_one_open_for_check_in(lesson):
    morning, afternoon = lesson.slots.all()
    moments = (timezone.now(), morning.starts_at, afternoon.starts_at - timedelta(minutes=30))
    assert [attendance.get_current_slot(lesson, moment) for moment in moments] == [None, morning, afternoon]


def test_trainer_marks_an_expected_person_once_during_check_in_and_before_signing(lesson, staff, stop_clock):
    morning, afternoon = lesson.slots.all()
    seat = create_seat(lesson, "Aubry")
    record = partial(attendance.record_attendance, registration=seat, slot=morning, method="list")
    stop_clock(morning.starts_at - timedelta(minutes=45))
    mark(seat, afternoon)
    with record_effects() as effects:
        assert record(present=True) == record(present=True) == seat.marks.get(slot=morning)
        record(present=False, user=staff)
    assert (effects.actions, effects.emails, list_states(seat)) == (
        ["registration.note_by_link"],
        [],
        ["confirmed"],
    )
    with refused("pas inscrite"):
        record(present=True, registration=create_seat(lesson, "Blanc", "waiting"))
    with refused("pendant la formation"):
        record(present=True, slot=afternoon)
    with refused("pas commencé"):
        record(present=True, slot=afternoon, user=staff)
    sign_on_paper(morning)
    with refused("demandez au réseau"):
        record(present=True)
    with refused("motif"):
        record(present=True, user=staff, reason=" ")
    with record_effects() as effects:
        assert record(present=True, user=staff, reason="Oubli").reason == "Oubli"
    assert effects.actions == ["registration.correct"]


def test_correction_after_closing_needs_a_reason_and_concludes_again(event, staff, stop_clock):
    seat = create_seat(event, "Aubry", "absent")
    stop_clock(event.ends_at)
    record = partial(
        attendance.record_attendance, registration=seat, slot=event.slots.first(), method="list", user=staff
    )
    with refused("motif"):
        record(present=True)
    with record_effects() as effects:
        record(present=True, reason="Oubli")
    assert effects.actions == ["registration.correct", "registration.attend", "registration.certify"]
    assert (effects.emails, seat.certificates.get().hours) == (sent("thanks", "Aubry"), 3.5)


def test_page_neither_overwrites_nor_repeats_a_mark_made_since_it_was_opened(lesson, staff, stop_clock):
    morning, afternoon = lesson.slots.all()
    seat = create_seat(lesson, "Aubry")
    stop_clock(lesson.ends_at)
    shown = mark(seat, morning)
    mark(seat, afternoon)
    newer = mark(seat, morning, present=False)
    record = partial(attendance.record_attendance, registration=seat, slot=morning, method="list", user=staff)
    assert record(present=True, last_seen_mark_id=shown.pk) == shown
    assert record(present=False, last_seen_mark_id=shown.pk) == newer
    with refused("entre-temps"):
        record(present=False, last_seen_mark_id=0)
    assert record(present=True, last_seen_mark_id=newer.pk).pk > newer.pk


def test_grid_records_what_differs_and_its_defaults_only_in_empty_unsigned_cells(lesson, staff, stop_clock):
    morning, afternoon = lesson.slots.all()
    marked, remote, blank = (create_seat(lesson, name) for name in ("Aubry", "Blanc", "Costes"))
    gone = create_seat(lesson, "Delmas", "cancelled")
    stop_clock(lesson.ends_at)
    last = mark(marked, morning)
    sign_on_paper(afternoon)
    defaults = {(seat.pk, slot.pk): ABSENT for seat in (marked, blank) for slot in (morning, afternoon)}
    entries = {
        (remote.pk, morning.pk): RollCallEntry(present=True, minutes=200),
        (gone.pk, morning.pk): PRESENT,
    }
    with record_effects() as effects:
        assert attendance.record_grid(session=lesson, entries=entries, defaults=defaults, user=staff) == 2
        assert attendance.record_roll_call(slot=morning, entries={marked: PRESENT}, user=staff) == 0
    marks = AttendanceMark.objects.filter(pk__gt=last.pk).values_list("registration", "present", "method")
    assert (set(marks), effects.actions) == (
        {(blank.pk, False, "paper"), (remote.pk, True, "connection")},
        [],
    )


def test_grid_is_refused_too_early_against_a_newer_mark_or_as_a_correction_without_reason(
    lesson, staff, stop_clock
):
    morning, afternoon = lesson.slots.all()
    seat, blank = create_seat(lesson, "Aubry"), create_seat(lesson, "Blanc")
    stop_clock(morning.starts_at)
    last = mark(seat, morning)
    entries = {(row.pk, morning.pk): ABSENT for row in (seat, blank)}
    record = partial(attendance.record_grid, session=lesson, entries=entries, user=staff)
    with refused("pas commencé"):
        record(entries={(seat.pk, afternoon.pk): PRESENT})
    with refused("entre-temps"):
        record(last_seen_mark_id=last.pk - 1)
    sign_on_paper(morning)
    with refused("motif"):
        record()
    with record_effects() as effects:
        assert record(last_seen_mark_id=last.pk, reason="Erreur") == 2
    assert (effects.actions, seat.marks.last().reason) == (["registration.correct"] * 2, "Erreur")


def test_grid_that_corrects_a_closed_session_concludes_each_person_once(event, staff, stop_clock):
    seat = create_seat(event, "Aubry", "attended")
    stop_clock(event.ends_at)
    entries = {(seat.pk, slot.pk): ABSENT for slot in event.slots.all()}
    with record_effects() as effects:
        attendance.record_grid(session=event, entries=entries, reason="Homonyme", user=staff)
    assert (effects.actions[2:], effects.emails, list_states(seat)) == (["registration.miss"], [], ["absent"])


def test_half_day_is_signed_once_when_it_is_over_and_everybody_has_a_mark(lesson, stop_clock):
    morning, afternoon = lesson.slots.all()
    first, second = create_seat(lesson, "Aubry"), create_seat(lesson, "Blanc")
    mark(first, morning)
    mark(second, afternoon)
    sign_on_paper(afternoon)
    sign = partial(attendance.sign, slot=morning, signatory="Dr Rey")
    with refused("se termine"):
        sign()
    stop_clock(morning.ends_at)
    with refused("Il reste 1"):
        sign()
    mark(second, morning, present=False)
    with refused("votre nom"):
        sign(signatory=" ")
    with record_effects() as effects:
        signature = sign()
        assert sign(signatory="Autre") == signature
    assert (signature.signatory, signature.present, signature.copied_by) == ("Dr Rey", 1, "")
    assert effects.actions == ["registration.sign"]


@pytest.mark.parametrize(
    ("modality", "slot_modality", "is_own_name", "is_copy"),
    [
        ("remote", "", True, False),
        ("on_site", "remote", True, False),
        ("remote", "", False, True),
        ("on_site", "", True, True),
    ],
)
def test_staff_copy_a_sheet_unless_they_certify_a_remote_half_day(
    lesson, staff, stop_clock, modality, slot_modality, is_own_name, is_copy
):
    update(lesson, modality=modality)
    slot = update(lesson.slots.first(), modality=slot_modality)
    stop_clock(lesson.ends_at)
    signature = attendance.sign(slot=slot, signatory=str(staff) if is_own_name else "Dr Rey", user=staff)
    assert signature.copied_by == (str(staff) if is_copy else "")


@pytest.mark.parametrize(("kind", "signatures"), [("training", 2), ("event", 0)])
def test_completing_marks_the_others_absent_and_signs_only_a_training(
    lesson, staff, stop_clock, kind, signatures
):
    update(lesson.course, kind=kind)
    seat = create_seat(lesson, "Aubry")
    mark(seat, lesson.slots.first())
    complete = partial(attendance.complete_and_sign, session=lesson, signatory="Dr Rey", user=staff)
    with refused("pas terminée"):
        complete()
    stop_clock(lesson.ends_at)
    complete()
    assert list(seat.marks.values_list("present", flat=True)) == [True, False]
    assert SlotSignature.objects.count() == signatures


def test_closing_a_signed_training_certifies_and_thanks_only_those_who_came(lesson, stop_clock):
    came, absent, concluded = (
        create_seat(lesson, "Aubry"),
        create_seat(lesson, "Blanc"),
        create_seat(lesson, "Costes", "attended"),
    )
    mark(came, lesson.slots.first())
    with refused("pas terminée"):
        attendance.close(session=lesson)
    stop_clock(lesson.ends_at)
    with refused("signature de 2"):
        attendance.close(session=lesson)
    sign_on_paper(*lesson.slots.all())
    with record_effects() as effects:
        assert attendance.close(session=lesson) == 1
    assert list_states(came, absent, concluded) == ["attended", "absent", "attended"]
    assert effects.actions == [
        f"registration.{name}" for name in ("close_attendance", "attend", "certify", "miss")
    ]
    assert (effects.emails, Certificate.objects.get().registration) == (sent("thanks", "Aubry"), came)


def test_event_closes_without_signatures_once_each_half_day_has_a_mark(event, stop_clock):
    morning, afternoon = event.slots.all()
    seat = create_seat(event, "Aubry")
    mark(seat, morning, present=False)
    stop_clock(event.ends_at)
    with refused("présences de 1"):
        attendance.close(session=event)
    mark(seat, afternoon, present=False)
    assert not attendance.is_closed(event)
    assert (attendance.close(session=event), attendance.is_closed(event)) == (0, True)

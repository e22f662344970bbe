"""Cancelling a registration, a session's registrations, and those of a person who is erased."""

from datetime import timedelta

import pytest

from cms.core.dated import today
from tests.effects import record_effects
from tests.training.factories import create_bare_session
from tests.training.registration.helpers import OFFICE
from tests.training.rows import (
    EMPLOYER,
    HERSELF,
    announce_to_orders,
    create_claim,
    create_line,
    create_nurse,
    create_option,
    create_order,
    create_seat,
    create_ticket,
    issue_for,
    list_live_invoices,
    list_states,
    mark,
    refused,
    reload,
    sent,
    update,
)
from training.billing.models import Fee
from training.registration.models import (
    Registration,
    SlotSignature,
)
from training.registration.services import cancelling
from training.registration.services.cancelling import cancel

SECOND = timedelta(seconds=1)


@pytest.mark.parametrize(
    ("days", "options", "is_owed"),
    [
        (3.001, {}, False),
        (3, {}, True),
        (1, {"by_staff": True}, False),
        (1, {"by_staff": True, "keeps_fee": True}, True),
    ],
)
def test_flat_price_is_credited_if_cancelled_in_time_or_waived(event, stop_clock, days, options, is_owed):
    seat = create_seat(event, "Aubry", fee=HERSELF)
    issue_for(seat)
    stop_clock(event.starts_at - timedelta(days=days))
    with record_effects() as effects:
        cancel(registration=seat, reason="work", **options)
    seat = reload(seat)
    assert (seat.state, seat.seat, seat.cancellation_reason) == ("cancelled", None, "work")
    assert seat.fee.is_cancelled_late == bool(list_live_invoices()) == is_owed
    assert (effects.actions[-1], effects.emails) == ("registration.cancel", sent("cancelled", "Aubry"))
    assert ("reste dû" in effects.messages[0].text) == is_owed


def test_after_the_deadline_only_a_confirmed_flat_seat_that_awaits_no_card_stays_owed(event, stop_clock):
    seats = [
        create_seat(event, "Aubry", fee=HERSELF),
        create_seat(event, "Blanc", fee=HERSELF | {"is_flat": False}),
        create_seat(event, "Costes", fee=HERSELF | {"card_deadline": event.starts_at}),
        create_seat(event, "Delmas", "waiting", fee=HERSELF),
        create_seat(create_bare_session(event.course, days=None), "Escande", fee=HERSELF),
    ]
    stop_clock(event.starts_at - SECOND)
    assert [cancelling.is_late_for_refund(seat) for seat in seats] == [True, False, False, False, False]
    assert [cancelling.can_cancel_online(seat) for seat in seats] == [True, False, True, True, True]
    stop_clock(event.starts_at)
    assert not cancelling.can_cancel_online(seats[0])


def test_presence_or_signed_absence_prevents_cancelling_and_a_past_session_sends_nothing(lesson, stop_clock):
    morning, afternoon = lesson.slots.all()
    present, signed, absent = (create_seat(lesson, name) for name in "ABC")
    mark(present, morning)
    mark(signed, afternoon, present=False)
    mark(absent, morning, present=False)
    SlotSignature.objects.create(slot=afternoon, signatory="Dr Roux", present=0)
    stop_clock(lesson.ends_at)
    for seat in (present, signed):
        with refused("déjà enregistrée"):
            cancel(registration=seat, reason="staff", by_staff=True)
    with record_effects() as effects:
        cancel(registration=absent, reason="staff", by_staff=True)
    assert (effects.actions, effects.emails) == (["registration.cancel"], [])
    with refused("déjà annulée"):
        cancel(registration=absent, reason="staff", by_staff=True)


def test_oldest_claim_takes_the_freed_seat_ahead_of_the_waiting_list_without_its_full_option(event):
    update(event, capacity=2)
    full, lunch = create_option(event, "Douleur", 10, capacity=1), create_option(event, "Repas")
    own = create_seat(event, "Aubry")
    order = create_order(event)
    other = create_claim(order, create_seat(event, "Blanc", options=[full]))
    create_claim(order, own, ordered_state="")
    claim = create_claim(order, own, options=[full, lunch], fee=EMPLOYER | {"option_prices": {full.pk: "10"}})
    later = create_claim(create_order(event, "autre@chu.invalid"), own)
    waiting = create_seat(event, "Costes", "waiting")
    with record_effects() as effects:
        cancel(registration=own, reason="mistake")
    claim = reload(claim)
    assert list_states(claim, later, other, waiting) == ["confirmed", "cancelled", "cancelled", "waiting"]
    assert (claim.seat, claim.ordered_state, claim.agreed_price, list(claim.options.all())) == (
        1,
        "",
        90,
        [lunch],
    )
    assert effects.emails == [
        *sent("cancelled", "Aubry"),
        *sent("confirmed", "Aubry"),
        ("registration.order_summary", OFFICE),
    ]
    assert "registration.ask" in effects.actions


@pytest.mark.parametrize(
    ("ordered_state", "capacity", "had_seat", "has_ticket", "state"),
    [
        ("pending", 2, True, False, "pending"),
        ("confirmed", 2, False, False, "confirmed"),
        ("confirmed", 1, False, False, "waiting"),
        ("confirmed", 1, True, True, "waiting"),
    ],
)
def test_claim_needs_approval_or_room_unless_it_keeps_the_same_seat(
    event, ordered_state, capacity, had_seat, has_ticket, state
):
    session = update(event, capacity=capacity)
    create_seat(session, "Blanc", "waiting")
    ended = create_seat(session, "Aubry", "cancelled")
    ticket = create_ticket(session, "Étudiant") if has_ticket else None
    claim = create_claim(create_order(session), ended, ordered_state, ticket_type=ticket)
    cancelling.take_up_claim(ended, had_seat=had_seat, user=None)
    assert list_states(claim) == [state]


def test_claim_stays_after_a_declined_offer_or_once_the_session_has_ended(event, stop_clock):
    offered = create_seat(event, "Aubry", "offered")
    claim = create_claim(create_order(event), offered)
    cancelling.decline(registration=offered)
    with refused("Aucune place"):
        cancelling.decline(registration=create_seat(event, "Blanc"))
    stop_clock(event.ends_at)
    cancelling.take_up_claim(reload(offered), had_seat=True, user=None)
    assert list_states(offered, claim) == ["cancelled", "cancelled"]


def test_offer_expires_without_an_email_once_the_session_has_started(event, stop_clock):
    offered = create_seat(event, "Aubry", "offered")
    stop_clock(event.starts_at)
    with record_effects() as effects:
        cancelling.expire_offer(registration=offered)
    assert (list_states(offered), effects.actions, effects.emails) == (
        ["cancelled"],
        ["registration.expire"],
        [],
    )


def test_cancelled_session_ends_its_registrations_and_nothing_stays_owed(event):
    late = HERSELF | {"is_cancelled_late": True}
    issue_for(create_seat(event, "Aubry", "cancelled", fee=late))
    other = create_seat(create_bare_session(event.course), "Blanc", "cancelled", fee=late)
    waiting = create_line(create_order(event), "Costes", "waiting")
    announce_to_orders(event)
    with record_effects() as effects:
        assert cancelling.cancel_all(update(event, cancelled_on=today(), cancellation_reason="Grève")) == 1
    assert (reload(waiting).cancellation_reason, list_live_invoices()) == ("session", [])
    assert Fee.objects.get(is_cancelled_late=True).registration == other
    assert effects.emails == [
        *sent("cancelled", "Costes"),
        ("registration.order_changed", OFFICE),
        ("registration.speaker", "intervenante@exemple.invalid"),
    ]
    assert all("Grève" in message.text for message in effects.messages)


def test_erasure_cancels_open_registrations_with_their_claims_and_keeps_the_proof_of_attendance(event):
    person = create_nurse("Aubry")
    upcoming = create_seat(create_bare_session(event.course), person, needs="Rampe")
    claim = create_claim(create_order(upcoming.session), upcoming)
    attended = create_seat(event, person)
    mark(attended, event.slots.first())
    other = create_seat(event, "Blanc", needs="Rampe")
    with record_effects() as effects:
        assert cancelling.erase(person.registrations.all(), {"needs": ""}) == 3
    assert list_states(upcoming, claim, attended, other) == [
        "cancelled",
        "cancelled",
        "attended",
        "confirmed",
    ]
    assert list(Registration.objects.exclude(person=None, needs="")) == [other]
    assert (attended.certificates.get().hours, effects.emails) == (3.5, [])

"""The e-mails that tell people that their mandate starts or ends, or that their seat changes."""

from association.governance.bodies.services.seat_notifications import (
    notify_expired_mandates,
    notify_office_changed,
    notify_on_mandate_change,
    notify_voting_right_changed,
)
from cms.core.dated import today
from tests import factories
from tests.association.governance import row_factories
from tests.association.governance.votes.scenes import (
    create_named_person,
    create_seat,
    get_address,
    hold,
    update,
)
from tests.association.row_factories import build_period, days_from_today
from tests.effects import record_effects


def seat_somebody(name, seat=None, **fields):
    return hold(seat or create_seat(name), create_named_person(name), **fields)


def to(kind, name):
    return f"governance.{kind}", get_address(name)


def test_successor_outgoing_holder_and_deputy_each_get_one_email(board):
    outgoing = seat_somebody("Adam")
    seat = outgoing.seat
    seat_somebody("Blanc", seat, kind="deputy")
    seat_somebody("Ancien", seat, kind="deputy", start_on=days_from_today(-9000), end_on=seat.start_on)
    untouched = seat_somebody("Dumas", start_on=today(), end_on=days_from_today(9))
    with record_effects() as effects:
        with notify_on_mandate_change(seat, untouched.seat):
            update(outgoing, end_on=today())
            seat_somebody("Castan", seat, start_on=today())
        notify_expired_mandates()
    assert effects.emails == [
        to("mandate_ended", "Adam"),
        to("mandate_started", "Castan"),
        to("seat_changed", "Blanc"),
    ]
    welcome, farewell, _ = effects.messages
    assert "votre élection" in welcome.subject
    assert f"a pris fin le {days_from_today(-1):%d/%m/%Y}" in " ".join(farewell.text.split())


def test_re_elected_holder_hears_only_of_the_new_mandate(board):
    old = seat_somebody("Adam")
    hold(old.seat, factories.create_person(), kind="deputy")
    with record_effects() as effects, notify_on_mandate_change(old.seat):
        update(old, end_on=today())
        hold(old.seat, old.person, start_on=today())
    assert effects.emails == [to("mandate_started", "Adam")]
    assert "votre réélection" in effects.messages[0].subject


def test_mandate_that_started_over_a_month_ago_is_only_being_entered(board):
    seats = [create_seat(label) for label in "AB"]
    with record_effects() as effects, notify_on_mandate_change(*seats):
        seat_somebody("Adam", seats[0], start_on=days_from_today(-31))
        seat_somebody("Blanc", seats[1], start_on=days_from_today(-32))
    assert effects.emails == [to("mandate_started", "Adam")]


def test_shortened_term_is_announced_as_an_end_and_a_longer_one_as_a_change(board):
    shortened, extended = (seat_somebody(name, end_on=days_from_today(20)) for name in ("Adam", "Blanc"))
    with record_effects() as effects, notify_on_mandate_change(shortened.seat, extended.seat):
        update(shortened, end_on=days_from_today(10))
        update(extended, end_on=days_from_today(30))
    assert effects.emails == [to("mandate_ended", "Adam"), to("seat_changed", "Blanc")]


def test_end_of_a_mandate_is_announced_once_within_a_week_unless_another_follows_in_the_body(bodies, board):
    ended = seat_somebody("Adam", end_on=days_from_today(-7))
    hold(create_seat("Bureau", bodies["executive"]), ended.person, start_on=today())
    renewed = seat_somebody("Blanc", end_on=today())
    hold(renewed.seat, renewed.person, start_on=today())
    seat_somebody("Castan", end_on=days_from_today(-8))
    seat_somebody("Dumas", end_on=days_from_today(1))
    seat_somebody("Even", create_seat("Ancien", row_factories.create_body(in_use=False)), end_on=today())
    hold(create_seat("Sans adresse"), factories.create_person(), end_on=today())
    hold(create_seat("Parti"), create_named_person("Faure", departed_on=today()), end_on=today())
    with record_effects() as effects:
        for _ in range(2):
            notify_expired_mandates()
    assert effects.emails == [to("mandate_ended", "Adam")]


def test_current_and_future_people_of_a_seat_hear_of_its_new_office_or_vote(board):
    seat = create_seat("Siège 1", office="treasurer")
    seat_somebody("Adam", seat, **build_period(-90, 0))
    seat_somebody("Blanc", seat, **build_period(5))
    hold(seat, factories.create_person(), kind="deputy")
    with record_effects() as effects:
        notify_office_changed(seat)
        notify_voting_right_changed(seat)
    assert effects.emails == [to("seat_changed", "Blanc")] * 2

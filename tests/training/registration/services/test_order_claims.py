"""The lines of an order that name somebody who is registered already."""

from functools import partial

import pytest

from tests.effects import record_effects
from tests.training.factories import create_bare_session
from tests.training.registration.helpers import FEE
from tests.training.rows import (
    create_claim,
    create_line,
    create_option,
    create_order,
    create_seat,
    list_states,
    reload,
    sent,
    update,
)
from training.registration.services import order_claims


@pytest.mark.parametrize(
    ("is_pending", "capacity", "state"),
    [(True, 2, "pending"), (False, 2, "confirmed"), (False, 1, "waiting")],
)
def test_claim_looks_like_a_line_but_takes_no_seat_and_only_its_person_is_told(
    event, is_pending, capacity, state
):
    order = create_order(update(event, capacity=capacity))
    own = create_seat(event, "Aubry")
    with record_effects() as effects:
        claim = order_claims.create_claim(
            order=order,
            person=own.person,
            is_pending=is_pending,
            organisation=None,
            fee=FEE,
            user=None,
            options=[create_option(event, "Repas", 30)],
        )
    assert (list_states(claim), reload(claim).seat) == (["cancelled"], None)
    assert [(line.state, line.agreed_price) for line in order_claims.get_lines_for_orderer(order)] == [
        (state, 130)
    ]
    assert (effects.actions, effects.emails) == (["registration.claim"], sent("claimed", "Aubry"))


def test_claim_is_open_until_it_is_closed_and_concerns_one_registration(event):
    order = create_order(event)
    own = create_seat(event, "Aubry")
    claim = create_claim(order, own)
    other = create_claim(order, create_seat(event, "Blanc"))
    elsewhere = create_seat(create_bare_session(event.course), own.person)
    create_claim(create_order(elsewhere.session), elsewhere)
    ended = create_seat(event, own.person, "cancelled")
    assert [order_claims.get_claims_on(seat) for seat in (own, ended)] == [[claim], []]
    assert order_claims.get_claimed_seat(claim) == own
    with record_effects() as effects:
        order_claims.close_claim(claim, "work", None)
    assert [order_claims.is_open_claim(line) for line in (claim, other)] == [False, True]
    assert (reload(claim).cancellation_reason, effects.actions) == ("work", ["registration.close_claim"])


@pytest.mark.parametrize(
    ("state", "replaces_another"), [("confirmed", False), ("waiting", False), ("confirmed", True)]
)
def test_line_that_follows_a_claim_replaces_the_same_person_whose_price_it_lifts_once_seated(
    event, state, replaces_another
):
    order = create_order(event)
    replaced, other = (
        create_line(order, name, "cancelled", fee={"is_cancelled_late": True}) for name in "AB"
    )
    claim = create_claim(order, create_seat(event, "C"), replaces=replaced)
    line = create_line(order, "D", state, replaces=other if replaces_another else None)
    neighbour = create_line(order, "E", replaces=create_line(order, "F", "cancelled"))
    order_claims.pass_on_replacement(claim, line)
    assert reload(line).replaces == (other if replaces_another else replaced)
    assert [reload(seat).fee.is_cancelled_late for seat in (replaced, other)] == [state == "waiting", True]
    assert reload(neighbour).replaces


def test_author_sees_neither_closed_claims_nor_replaced_people_who_owe_nothing(event):
    order = create_order(event)
    replaced = partial(create_line, order, state="cancelled", cancellation_reason="replaced")
    late = {"is_cancelled_late": True}
    shown = [
        create_line(order, "A"),
        create_line(order, "B", "cancelled", cancellation_reason="work"),
        replaced("C", fee=late),
    ]
    shown.append(create_claim(order, create_seat(event, "D"), replaces=replaced("E", fee=late)))
    replaced("F")
    create_line(order, None)
    create_claim(order, create_seat(event, "G"), ordered_state="")
    lines = order_claims.get_lines_for_orderer(order)
    assert (lines, [line.state for line in lines]) == (
        shown,
        ["confirmed", "cancelled", "cancelled", "confirmed"],
    )

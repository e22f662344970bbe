"""The reserving and numbering of seats."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from training.registration.rules import seats
from training.registration.rules.seats import FreeSeats, can_hold_seat, is_large_order


@given(st.none() | st.integers(0, 40), st.integers(0, 40), st.sets(st.integers(1, 60), max_size=40))
def test_next_seat_is_unheld_and_within_capacity(capacity, elsewhere, held_seats):
    number = seats.compute_next_seat(capacity, elsewhere, held_seats)
    if capacity is not None and len(held_seats) + elsewhere >= capacity:
        assert number is None
    else:
        assert number not in held_seats
        assert capacity is None or 1 <= number <= capacity - elsewhere


@given(st.none() | st.integers(0, 40), st.integers(0, 45), st.integers(0, 45))
def test_newcomer_never_takes_seat_ahead_of_waiting_list(capacity, taken, waiting):
    reserved = seats.FreeSeats(None if capacity is None else max(capacity - taken, 0)).reserve(
        [None] * waiting
    )
    assert 0 <= reserved <= waiting
    if capacity is not None and taken < capacity:
        assert capacity - taken - reserved == max(0, capacity - taken - waiting)


def test_holds_take_at_most_half_of_a_limited_number_of_seats():
    assert [can_hold_seat(5, holds) for holds in (1, 2)] == [True, False]
    assert not can_hold_seat(None, 0)


@pytest.mark.parametrize(("capacity", "largest"), [(8, 10), (30, 15), (350, 30)])
def test_large_order_is_over_ten_people_and_half_of_the_seats_or_thirty(capacity, largest):
    assert [is_large_order(largest + extra, capacity) for extra in (0, 1)] == [False, True]
    assert not is_large_order(999, None)


def test_seat_needs_room_in_the_session_and_in_its_ticket():
    free = FreeSeats(total=3, by_ticket={1: 1, 2: 5}, usual_ticket=1)
    assert [free.count(ticket) for ticket in (None, 1, 2, 3)] == [1, 1, 3, 3]
    assert free.reserve([None, 1, 2, 3, 2]) == 3
    assert (free.total, free.by_ticket) == (0, {1: 0, 2: 4})
    assert FreeSeats(total=None).count(1) is None


def test_seat_given_over_the_limits_leaves_none_free():
    free = FreeSeats(total=0, by_ticket={1: 0})
    free.take(1)
    assert (free.total, free.by_ticket) == (0, {1: 0})


def test_seat_without_a_ticket_is_taken_from_the_usual_one():
    free = FreeSeats(total=None, by_ticket={1: 2}, usual_ticket=1)
    free.take(None)
    assert free.by_ticket == {1: 1}

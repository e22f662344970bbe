"""Property tests: membership status, dates and colleges are derived from recorded events."""

from datetime import date, timedelta

from hypothesis import given
from hypothesis import strategies as st

from association.membership.rules.founding_texts import TextKind
from association.membership.rules.lifecycle import (
    ALLOWED_STATUSES_BY_EVENT,
    ENDING_EVENTS,
    DatedEvent,
    EventKind,
    Status,
    compute_membership_state,
    get_activation_date,
    get_displayed_date,
    get_effective_date,
)

TEXTS = st.sets(st.sampled_from(TextKind.values))
DAY_ONE = date(2018, 1, 1)
days = st.integers(0, 3000).map(lambda n: DAY_ONE + timedelta(days=n))


@st.composite
def lives(draw):
    """Draw a history that the services would accept: an application, then only allowed events.

    Returns:
        The events, the signature date of each signed text, and the set of required texts.
    """
    on = draw(days)
    events = [DatedEvent(EventKind.APPLICATION, on)]
    signed = {text: draw(days) for text in draw(TEXTS)}
    required = draw(TEXTS)
    for _ in range(draw(st.integers(0, 6))):
        on += timedelta(days=draw(st.integers(0, 400)))
        status = compute_membership_state(events, signed, on, required).status
        allowed = [kind for kind, sources in ALLOWED_STATUSES_BY_EVENT.items() if status in sources]
        if not allowed:
            break
        kind = draw(st.sampled_from(sorted(allowed)))
        start = get_activation_date(events, signed, required)
        if kind in ENDING_EVENTS and start and on <= start:
            break
        events.append(DatedEvent(kind, on))
    return events, signed, required


def at(life, on):
    events, signed, required = life
    return compute_membership_state(events, signed, on, required)


@given(lives(), days)
def test_member_is_active_only_if_admitted_and_required_texts_signed(life, on):
    events, signed, required = life
    if at(life, on).status in (Status.ACTIVE, Status.SUSPENDED):
        assert any(event.kind == EventKind.ADMISSION and event.on <= on for event in events)
        assert all(signed[text] <= on for text in required)


@given(lives(), days)
def test_status_is_active_or_suspended_exactly_between_start_and_end(life, on):
    state = at(life, on)
    inside = (
        state.active_from is not None
        and state.active_from <= on
        and (state.ended_on is None or on < state.ended_on)
    )
    assert (state.status in (Status.ACTIVE, Status.SUSPENDED)) == inside


@given(lives(), days, st.integers(0, 500))
def test_ended_membership_stays_ended(life, on, later):
    state = at(life, on)
    if state.status and state.status not in Status.open():
        assert at(life, on + timedelta(days=later)).status == state.status


@given(lives())
def test_status_on_a_date_does_not_depend_on_later_events(life):
    events, signed, required = life
    for index, event in enumerate(events):
        later = [other for other in events[index:] if other.on > event.on]
        known = [other for other in events if other not in later]
        assert at(life, event.on).status == compute_membership_state(known, signed, event.on, required).status


def day(number):
    return DAY_ONE + timedelta(days=number)


def test_status_changes_on_the_day_of_each_event_and_of_the_last_signature():
    numbers = {"application": 1, "admission": 2, "suspension": 4, "reinstated": 5, "resignation": 6}
    life = (
        [DatedEvent(kind, day(number)) for kind, number in numbers.items()],
        {"statutes": day(3)},
        ["statutes"],
    )
    statuses = [at(life, day(number)).status for number in range(7)]
    assert statuses == [None, "candidate", "admitted", "active", "suspended", "active", "resigned"]
    assert (at(life, DAY_ONE).active_from, at(life, DAY_ONE).ended_on) == (day(3), day(6))


def test_membership_that_ends_on_the_day_of_its_admission_is_never_active():
    events = [DatedEvent(kind, DAY_ONE) for kind in ("application", "admission", "resignation")]
    assert get_activation_date(events, {}, []) is None


def test_departure_is_dated_by_the_last_day_of_membership():
    assert [get_displayed_date(kind, day(1)) for kind in ("resignation", "refusal")] == [day(0), day(1)]
    assert [get_effective_date(kind, day(1)) for kind in ("resignation", "refusal")] == [day(2), day(1)]

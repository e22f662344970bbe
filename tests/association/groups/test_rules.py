"""Property tests: after any sequence of transitions, a group has one status per day."""

from datetime import date, timedelta

from hypothesis import given
from hypothesis import strategies as st

from association.groups.rules.periods import (
    GroupStatus,
    Period,
    StatusAction,
    StatusChangeProblem,
    exists_throughout,
    plan_status_change,
)

DAY = date(2025, 1, 1)
DAYS = [DAY + timedelta(days=number) for number in range(12)]
ACTIONS = st.tuples(st.sampled_from(StatusAction), st.sampled_from(DAYS))


def apply_status_change(periods, change, on):
    updated = [
        Period(period.status, period.start_on, on) if change.ends and period.end_on is None else period
        for period in periods
    ]
    return [*updated, Period(change.begins, on)] if change.begins else updated


def lived(actions):
    """Return a group's status periods after applying each valid action in order."""
    periods = [Period(GroupStatus.ACTIVE, DAYS[0])]
    for action, on in actions:
        change = plan_status_change(periods, action, on)
        if not isinstance(change, StatusChangeProblem):
            periods = apply_status_change(periods, change, on)
    return periods


def statuses(periods, day):
    return [
        span.status for span in periods if span.start_on <= day and (span.end_on is None or day < span.end_on)
    ]


@given(st.lists(ACTIONS, max_size=8))
def test_group_has_at_most_one_status_per_day_and_one_open_period(actions):
    periods = lived(actions)
    assert all(len(statuses(periods, day)) <= 1 for day in [*DAYS, DAY + timedelta(days=400)])
    assert sum(span.end_on is None for span in periods) <= 1
    assert all(span.end_on is None or span.start_on < span.end_on for span in periods)


@given(st.lists(ACTIONS, max_size=6), ACTIONS)
def test_transition_changes_only_later_days(actions, last):
    periods = lived(actions)
    (action, on) = last
    change = plan_status_change(periods, action, on)
    if isinstance(change, StatusChangeProblem):
        return
    new_periods = apply_status_change(periods, change, on)
    for day in DAYS:
        if day < on:
            assert statuses(new_periods, day) == statuses(periods, day)
    expected = {
        StatusAction.SUSPEND: [GroupStatus.SUSPENDED],
        StatusAction.RESUME: [GroupStatus.ACTIVE],
        StatusAction.CLOSE: [],
    }[action]
    assert statuses(new_periods, DAY + timedelta(days=400)) == expected


@given(st.lists(ACTIONS, max_size=6), st.sampled_from(DAYS), st.none() | st.sampled_from(DAYS))
def test_a_group_exists_throughout_when_it_exists_each_day(actions, start, end):
    periods = lived(actions)
    last = end or DAY + timedelta(days=400)
    days = [start + timedelta(days=number) for number in range((last - start).days)]
    if days:
        assert exists_throughout(periods, start, end) == all(statuses(periods, day) for day in days)


def test_closed_group_reopens_from_its_last_closing_day():
    periods = [Period("active", DAYS[0], DAYS[2]), Period("active", DAYS[4], DAYS[6])]
    assert plan_status_change(periods, StatusAction.RESUME, DAYS[5]) == StatusChangeProblem.TOO_EARLY
    assert plan_status_change(periods, StatusAction.RESUME, DAYS[6]).begins == "active"
    assert plan_status_change([], StatusAction.RESUME, DAY).begins == "active"
    assert not exists_throughout(periods, DAYS[1], DAYS[5])

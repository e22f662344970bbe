"""Which sessions follow the rhythm of their board, and which keep their manual changes."""

from datetime import date

from hypothesis import given
from hypothesis import strategies as st

from care.boards.rules.schedule import ScheduleClause, get_scheduled_days, parse_schedule
from care.boards.rules.sessions import ExistingSession, SessionChanges, get_replaced_day, reconcile_sessions
from tests.care.boards.rules.test_schedule import clauses

FIRST = date(2027, 3, 1)


LAST_DAY = date(2027, 5, 30)


actions = st.tuples(st.sampled_from(["move", "cancel", "add"]), st.integers(0, 99), st.dates(FIRST, LAST_DAY))


@given(st.lists(clauses | actions, min_size=1, max_size=12), clauses)
def test_rhythm_change_never_loses_or_duplicates_sessions(story, clause):
    sessions = {}
    keys = iter(range(10**6))
    for step in [clause, *story]:
        if isinstance(step, ScheduleClause):
            clause = step
        else:
            action, index, day = step
            key = next(keys) if action == "add" or not sessions else list(sessions)[index % len(sessions)]
            previous = sessions.get(key) or ExistingSession(key, None, day, is_manual=True)
            day = previous.day if action == "cancel" else day
            if not any(other.day == day for other in sessions.values() if other.key != key):
                sessions[key] = ExistingSession(key, previous.planned_on, day, is_manual=True)
        before = dict(sessions)
        days = get_scheduled_days([clause], FIRST, LAST_DAY)
        changes = reconcile_sessions(list(sessions.values()), days)
        sessions = {
            key: planned_session
            for key, planned_session in sessions.items()
            if key not in changes.obsolete_keys
        }
        sessions |= {
            (key := next(keys)): ExistingSession(key, day, day, is_manual=False)
            for day in changes.missing_days
        }

        assert all(
            key in sessions
            for key, planned_session in before.items()
            if planned_session.is_manual or planned_session.day in days
        )
        assert len({planned_session.day for planned_session in sessions.values()}) == len(sessions)
        planned = [
            planned_session.planned_on for planned_session in sessions.values() if planned_session.planned_on
        ]
        assert len(set(planned)) == len(planned)
        assert days.keys() <= {
            day
            for planned_session in sessions.values()
            for day in (planned_session.day, planned_session.planned_on)
        }
        assert all(
            planned_session.is_manual or planned_session.day in days for planned_session in sessions.values()
        )
        assert reconcile_sessions(list(sessions.values()), days) == SessionChanges([], [])


def test_changed_session_stands_for_the_nearest_scheduled_day_of_its_week():
    thursday = date(2027, 3, 11)
    schedules = ("lundi et vendredi 8 h", "mardi et dimanche 8 h", "1er lundi 8 h")
    assert [get_replaced_day(thursday, parse_schedule(text)).day for text in schedules] == [12, 9, 11]

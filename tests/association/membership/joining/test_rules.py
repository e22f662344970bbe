"""Tests of the rules for application states."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.membership.joining.rules import applications
from association.membership.joining.rules.applications import (
    APPLICATION_TRANSITIONS,
    FINAL_APPLICATION_STATES,
    ApplicationAction,
    ApplicationState,
    StepStatus,
    get_application_steps,
    is_action_allowed,
)
from association.membership.rules.lifecycle import Status
from cms.core import cleaners


@given(st.lists(st.sampled_from(ApplicationAction)))
def test_final_application_state_allows_no_transition(actions):
    state = ApplicationState.UNCONFIRMED
    is_final = False
    for action in actions:
        if is_action_allowed(state, action):
            assert not is_final
            state = APPLICATION_TRANSITIONS[action].target
            is_final = state in FINAL_APPLICATION_STATES


def test_staff_actions_require_confirmed_email():
    assert {
        action for action in ApplicationAction if is_action_allowed(ApplicationState.UNCONFIRMED, action)
    } == {
        ApplicationAction.CONFIRM,
        ApplicationAction.WITHDRAW,
    }


@given(st.sampled_from(ApplicationState), st.none() | st.sampled_from(Status), st.booleans())
def test_steps_are_ordered_done_current_upcoming(state, status, signed):
    marks = [step.status for step in get_application_steps(state, status, signed=signed)]
    assert len(marks) == len(applications.STEP_LABELS)
    done = marks.count(StepStatus.DONE)
    assert marks[:done] == [StepStatus.DONE] * done
    if done < len(marks):
        assert marks[done] in (StepStatus.CURRENT, StepStatus.STOPPED)
        assert set(marks[done + 1 :]) <= {StepStatus.UPCOMING}


@pytest.mark.parametrize(
    ("state", "status", "done", "mark"),
    [
        (ApplicationState.UNCONFIRMED, None, 1, StepStatus.CURRENT),
        (ApplicationState.RECEIVED, None, 2, StepStatus.CURRENT),
        (ApplicationState.CORRECTION, None, 2, StepStatus.CURRENT),
        (ApplicationState.REFUSED, None, 2, StepStatus.STOPPED),
        (ApplicationState.ACCEPTED, Status.CANDIDATE, 3, StepStatus.CURRENT),
        (ApplicationState.ACCEPTED, Status.REFUSED, 3, StepStatus.STOPPED),
        (ApplicationState.ACCEPTED, Status.ADMITTED, 4, StepStatus.CURRENT),
        (ApplicationState.ACCEPTED, Status.ACTIVE, 6, None),
    ],
)
def test_application_progress_by_state(state, status, done, mark):
    marks = [step.status for step in get_application_steps(state, status)]
    assert marks.count(StepStatus.DONE) == done
    assert mark is None or marks[done] == mark


@given(st.text())
def test_normalize_line_strips_control_characters_and_is_idempotent(text):
    line = cleaners.normalize_line(text)
    assert line == line.strip()
    assert not set(line) & set("\n\r\t\x00\u202e\u2066\u200b")
    assert cleaners.normalize_line(line) == line
    assert cleaners.normalize_multiline(cleaners.normalize_multiline(text)) == cleaners.normalize_multiline(
        text
    )

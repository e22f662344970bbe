"""The state of a meeting, and what ending it erases."""

import pytest
from django.utils import timezone

from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import meeting_state
from association.governance.models import Meeting
from tests.association.governance.meetings.scenes import (
    HOUR,
    actions,
    add_ballot,
    add_text,
    add_written_vote,
    assert_untouched,
    refusal,
    reload,
    update,
)
from tests.association.row_factories import noon_in_days
from tests.effects import record_effects


def test_an_action_is_checked_against_the_saved_state(assembly):
    stale = reload(assembly)
    update(assembly, state="cancelled")

    with refusal("annulée"):
        meeting_state.lock_meeting(stale, MeetingAction.ANSWER)

    assert meeting_state.lock_meeting(stale).state == "cancelled"
    assert meeting_state.is_action_allowed(stale, MeetingAction.ANSWER)
    assert not meeting_state.is_action_allowed(assembly, MeetingAction.ANSWER)


@pytest.mark.parametrize(
    ("state", "ends_in_days", "closed_in_days", "is_over"),
    [
        ("convened", 0, None, False),
        ("convened", -1, None, True),
        ("open", -1, None, False),
        ("closed", -1, 0, False),
        ("closed", -2, -1, True),
    ],
)
def test_a_meeting_is_over_the_day_after_it_ended(state, ends_in_days, closed_in_days, is_over):
    closed_at = None if closed_in_days is None else noon_in_days(closed_in_days)
    meeting = Meeting(state=state, ends_at=noon_in_days(ends_in_days), closed_at=closed_at)

    assert meeting_state.is_over(meeting) is is_over


@pytest.mark.parametrize(
    ("state", "hours", "expected"), [("open", 7, True), ("open", 5, False), ("closed", 7, False)]
)
def test_a_meeting_is_left_open_six_hours_after_its_end(state, hours, expected):
    meeting = Meeting(state=state, ends_at=timezone.now() - hours * HOUR)

    assert meeting_state.is_left_open(meeting) is expected


def test_ending_a_meeting_erases_how_people_voted_and_opening_it_does_not(assembly, neighbour, albi):
    text = add_text(assembly.items.get())
    vote = add_written_vote(albi, text)
    ballot = add_ballot(text, phone_count={"tallies": []})
    now = timezone.now()
    meeting_state.change_state(assembly, MeetingAction.OPEN, "governance.open_meeting")
    assert reload(vote).choice and reload(ballot).phone_count

    with record_effects() as effects:
        meeting_state.change_state(assembly, MeetingAction.CLOSE, "governance.close_meeting", closed_at=now)

    assert (reload(assembly).state, reload(assembly).closed_at) == ("closed", now)
    assert (reload(vote).choice, reload(ballot).phone_count) == ([], {})
    assert (effects.actions, effects.emails) == (actions("close_meeting"), [])
    assert_untouched(neighbour)


def test_a_log_entry_names_the_body_and_its_own_records(assembly):
    entry = meeting_state.log_meeting_action(assembly, "governance.answer", None, data={"participant": 7})

    assert (entry.data["body"], entry.data["participant"]) == (assembly.body_id, 7)


def test_later_changes_are_kept_as_paragraphs(assembly):
    for paragraph in ("Un.", "Deux."):
        meeting_state.add_later_change(assembly, paragraph)

    assert reload(assembly).later_changes == "Un.\nDeux."

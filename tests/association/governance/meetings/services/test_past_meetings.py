"""Meetings held without Maillage, and recorded afterwards from their signed minutes."""

import pytest
from django.core.files.base import ContentFile

from association.governance.meetings.services import past_meetings
from association.governance.register.rules import file_hash
from tests.association.governance.meetings.scenes import (
    actions,
    add_proxy,
    arrive,
    assert_untouched,
    get_times,
    read_file,
    refusal,
    reload,
    update,
)
from tests.association.row_factories import days_from_today
from tests.effects import record_effects

SCAN = b"%PDF-1.7 scan"


def record(meeting, in_days):
    signed = ContentFile(SCAN)
    return past_meetings.record_past_meeting(meeting=meeting, signed=signed, on=days_from_today(in_days))


@pytest.mark.parametrize("approved_in_days", [-2, 0])
def test_a_past_meeting_enters_the_register_with_its_signed_minutes(
    board, neighbour, petit, roux, approved_in_days
):
    arrive(petit)
    proxy = add_proxy(roux, petit, instruction="Contre.")

    with record_effects() as effects:
        record(update(board, **get_times(-2)), approved_in_days)

    meeting = reload(board)
    assert (meeting.state, meeting.is_recorded_afterwards) == ("approved", True)
    assert meeting.minutes_approved_on == days_from_today(approved_in_days)
    assert (read_file(meeting.minutes), meeting.register_entry.record["minutes"]) == (SCAN, file_hash(SCAN))
    assert (reload(proxy).instruction, petit.presences.filter(left_at=None).count()) == ("", 0)
    assert (effects.actions, effects.emails) == (actions("record_past_meeting", "enter_register"), [])
    assert_untouched(neighbour)


@pytest.mark.parametrize(
    ("in_days", "approved_in_days", "words"),
    [(2, 0, "pas encore terminée"), (-2, -3, "antérieure à la séance"), (-2, 1, "dans le futur")],
)
def test_impossible_dates_are_refused(board, in_days, approved_in_days, words):
    with refusal(words):
        record(update(board, **get_times(in_days)), approved_in_days)

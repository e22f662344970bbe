"""Tests of the rules that decide which meeting actions are allowed, and when."""

from datetime import timedelta

import pytest
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from association.groups.models import GroupMeeting, GroupRole, Invitee
from association.groups.rules.meetings import (
    ACTIONS_BEFORE_START,
    ALLOWED_STATES,
    ANSWERS_BY_MODE,
    ROLE_PRECEDENCE,
    GroupMeetingAction,
    get_action_error,
    get_main_role,
    split_agenda,
)
from association.groups.services import groups, meetings
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.helpers import create_convened_meeting

NOW = timezone.make_aware(timezone.datetime(2026, 3, 12, 18, 0))
STATES = st.sampled_from(GroupMeeting.State.values)
ACTIONS = st.sampled_from(list(GroupMeetingAction))
MINUTES = st.integers(-100_000, 100_000).map(lambda minutes: timedelta(minutes=minutes))


@given(action=ACTIONS, state=STATES, gap=MINUTES)
def test_action_is_allowed_or_refused_with_reason(action, state, gap):
    reason = get_action_error(action, state=state, starts_at=NOW + gap, now=NOW)
    assert reason is None or (reason[0].isupper() and reason.endswith("."))
    if reason is None:
        assert state in ALLOWED_STATES[action]


@given(action=ACTIONS, gap=MINUTES)
def test_cancelled_meeting_allows_no_action(action, gap):
    assert (
        get_action_error(action, state="cancelled", starts_at=NOW + gap, now=NOW)
        == "Cette réunion est annulée."
    )


@given(state=STATES, gap=MINUTES)
def test_emails_are_allowed_before_meeting_and_attendance_after(state, gap):
    is_upcoming = gap > timedelta(0)
    for action in ACTIONS_BEFORE_START:
        if get_action_error(action, state=state, starts_at=NOW + gap, now=NOW) is None:
            assert is_upcoming
    if get_action_error(GroupMeetingAction.ATTENDANCE, state=state, starts_at=NOW + gap, now=NOW) is None:
        assert not is_upcoming


@given(gap=MINUTES)
def test_minutes_can_be_published_only_for_held_meeting(gap):
    possible = {
        state
        for state in GroupMeeting.State.values
        if get_action_error(GroupMeetingAction.PUBLISH, state=state, starts_at=NOW + gap, now=NOW) is None
    }
    assert possible == {"held"}


@given(roles=st.sets(st.sampled_from(ROLE_PRECEDENCE), min_size=1))
def test_main_role_is_a_held_role_and_lead_takes_precedence(roles):
    assert get_main_role(roles) in roles
    if "lead" in roles:
        assert get_main_role(roles) == "lead"


def test_every_role_has_rank_and_every_meeting_mode_has_answers():
    assert set(ROLE_PRECEDENCE) == set(GroupRole.Role.values)
    assert set(ANSWERS_BY_MODE) == set(GroupMeeting.Mode.values)
    assert {answer for answers in ANSWERS_BY_MODE.values() for answer in answers} == set(
        Invitee.Answer.values
    )
    assert all("no" in answers for answers in ANSWERS_BY_MODE.values())


@given(agenda=st.text())
def test_split_agenda_returns_stripped_non_empty_items(agenda):
    assert all(item and item == item.strip() for item in split_agenda(agenda))


def moved(meeting, days):
    """Postpone a meeting by a number of days."""
    later = {name: getattr(meeting, name) + timedelta(days=days) for name in ("starts_at", "ends_at")}
    return meetings.change(meeting=meeting, **later)


@pytest.mark.django_db
class TestPlanning:
    def test_meeting_must_end_after_it_starts(self):
        starts_at = timezone.now() + timedelta(days=3)
        with pytest.raises(BusinessRuleError, match="doit être postérieure à son début"):
            factories.create_group_meeting(starts_at=starts_at, ends_at=starts_at)

    def test_meeting_requires_title(self):
        with pytest.raises(BusinessRuleError, match="objet"):
            factories.create_group_meeting(title="  ")

    def test_closed_group_cannot_plan_meeting(self):
        group = factories.create_working_group()
        group.periods.update(end_on=timezone.localdate())
        with pytest.raises(BusinessRuleError, match="n’existe pas à cette date"):
            factories.create_group_meeting(group)

    def test_a_draft_is_not_moved_to_a_day_when_the_group_is_closed(self):
        meeting = factories.create_group_meeting()
        groups.close(group=meeting.group, on=timezone.localdate() + timedelta(days=30))
        with pytest.raises(BusinessRuleError, match="n’existe pas à cette date"):
            moved(meeting, 40)
        moved(meeting, 10)

    def test_a_convened_meeting_is_not_moved_to_a_day_when_the_group_is_suspended(self):
        meeting = create_convened_meeting("Durand")
        groups.suspend(group=meeting.group, on=timezone.localdate() + timedelta(days=30))
        with pytest.raises(BusinessRuleError, match="suspendu ou clos"):
            moved(meeting, 40)
        moved(meeting, 10)

    def test_change_rejects_non_editable_field(self):
        with pytest.raises(TypeError):
            meetings.change(meeting=factories.create_group_meeting(), state="held")

    def test_a_convened_meeting_is_not_moved_into_the_past(self):
        group = factories.create_working_group()
        factories.create_group_role(group)
        meeting = factories.create_group_meeting(group)
        meetings.convene(meeting=meeting)
        with pytest.raises(BusinessRuleError, match="déjà passé"):
            meetings.change(meeting=meeting, starts_at=timezone.now() - timedelta(days=1))
        meeting.refresh_from_db()
        assert meeting.starts_at > timezone.now()


@given(
    marker=st.sampled_from(["", "1. ", "1.", "12) ", "3 - ", "4/ ", "1° ", "- ", "•\t"]),
    item=st.sampled_from(["Référentiel", "État des 3C"]),
)
def test_split_agenda_drops_typed_numbers_and_bullets(marker, item):
    assert split_agenda(marker + item) == [item]


def test_split_agenda_keeps_bullets_under_their_numbered_item():
    agenda = "1. Accueil\n2. Référentiel\n- chirurgie\n- radiothérapie\n3. Divers"
    assert split_agenda(agenda) == ["Accueil", "Référentiel\n- chirurgie\n- radiothérapie", "Divers"]
    assert split_agenda("- Accueil\n- Divers") == ["Accueil", "Divers"]


def test_split_agenda_keeps_numbers_that_belong_to_the_item():
    items = ["5-FU", "3C", "1.2 Délais", "14 h Accueil", "14 - 15 h Bilan", "12/03 Journée", "2027. Projets"]
    assert split_agenda("\n".join(items)) == items


@pytest.mark.django_db
def test_same_meeting_is_planned_again_only_once_cancelled():
    meeting = factories.create_group_meeting()
    with pytest.raises(BusinessRuleError, match="déjà enregistrée"):
        factories.create_group_meeting(meeting.group, starts_at=meeting.starts_at)
    meetings.cancel(meeting=meeting, reason="Erreur")
    assert factories.create_group_meeting(meeting.group, starts_at=meeting.starts_at) != meeting


def test_attendance_opens_as_the_meeting_starts_and_comes_before_the_minutes():
    meeting = {"state": "convened", "starts_at": NOW, "now": NOW}
    assert get_action_error(GroupMeetingAction.ATTENDANCE, **meeting) is None
    assert "présences" in get_action_error(GroupMeetingAction.PUBLISH, **meeting)


def test_item_that_starts_with_a_digit_does_not_swallow_the_next_line():
    assert split_agenda("5-FU\nDivers") == ["5-FU", "Divers"]

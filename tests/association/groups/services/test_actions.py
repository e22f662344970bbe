"""Tests of the services of a group's action items."""

from datetime import timedelta

import pytest

from association.groups.models import Action, GroupMeeting
from association.groups.services import actions, active_groups
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.factories import create_meeting
from tests.association.groups.helpers import create_planned_meeting, in_days
from tests.effects import record_effects


def change(action, **values):
    names = ("text", "owner", "due_on", "kind", "link", "is_public", "done_on")
    return actions.change_action(action=action, **{name: getattr(action, name) for name in names} | values)


def test_action_is_added_for_a_member_or_for_nobody(group, marc):
    with record_effects() as effects:
        actions.add_action(group=group, text=" Relire ", owner=marc, due_on=in_days(0))
        actions.add_action(group=group, text="Écrire")
    assert list(group.actions.values_list("text", "owner")) == [("Relire", marc.pk), ("Écrire", None)]
    assert (effects.actions, effects.emails) == (["groups.add_action"] * 2, [])
    assert set(effects.entries[0].values) == {"text", "owner", "due_on"}


def test_stranger_past_date_and_meeting_of_another_group_are_refused(group):
    for values, message in [
        ({"owner": factories.create_person()}, "pas membre"),
        ({"due_on": in_days(-1)}, "déjà passée"),
        ({"meeting": create_meeting(factories.create_working_group(), in_days(1))}, "autre groupe"),
    ]:
        with pytest.raises(BusinessRuleError, match=message):
            actions.add_action(group=group, text="Relire", **values)


@pytest.mark.parametrize(
    ("period", "message"), [({"status": "suspended"}, "suspendu"), ({"end_on": in_days(0)}, "clos")]
)
def test_actions_of_a_stopped_group_are_read_only(group, period, message):
    action = group.actions.create(text="Relire")
    group.periods.update(**period)
    with pytest.raises(BusinessRuleError, match=message):
        actions.finish_action(action=action)


def test_limit_counts_the_actions_of_the_last_year(group, monkeypatch):
    monkeypatch.setattr(active_groups, "MAX_ROWS_PER_GROUP", 1)
    group.actions.create(text="Ancienne")
    group.actions.update(created_at=factories.now() - timedelta(days=366))
    actions.add_action(group=group, text="Relire")
    with pytest.raises(BusinessRuleError, match="limite"):
        actions.add_action(group=group, text="Écrire")


def test_correction_checks_only_what_it_changes(group):
    action = group.actions.create(text="Relire", owner=factories.create_person(), due_on=in_days(-3))
    for values, message in [
        ({"owner": factories.create_person()}, "pas membre"),
        ({"due_on": in_days(-1)}, "déjà passée"),
        ({"done_on": in_days(1)}, "futur"),
    ]:
        with pytest.raises(BusinessRuleError, match=message):
            change(action, **values)
    with record_effects() as effects:
        change(action)
        change(action, text="Relire la fiche")
    assert Action.objects.get().text == "Relire la fiche"
    assert (effects.actions, effects.emails) == (["groups.change_action"], [])


@pytest.mark.parametrize(
    ("minutes", "is_outdated"),
    [
        ({"minutes_version": 1}, True),
        ({}, False),
        ({"minutes_version": 1, "has_uploaded_minutes": True}, False),
    ],
)
def test_new_wording_outdates_only_generated_minutes(group, minutes, is_outdated):
    action = group.actions.create(text="Relire", meeting=create_meeting(group, in_days(-1), **minutes))
    change(action, is_public=True)
    assert not GroupMeeting.objects.get().has_outdated_minutes
    change(action, text="Écrire")
    assert GroupMeeting.objects.get().has_outdated_minutes == is_outdated


def test_action_is_finished_or_dropped_once(group):
    done, dropped = (group.actions.create(text=text) for text in ("Relire", "Écrire"))
    with record_effects() as effects:
        actions.finish_action(action=done)
        actions.drop_action(action=dropped)
    assert list(group.actions.values_list("done_on", "dropped_on")) == [
        (in_days(0), None),
        (None, in_days(0)),
    ]
    assert (effects.actions, effects.emails) == (["groups.finish_action", "groups.drop_action"], [])
    for action, message in ((done, "déjà terminée"), (dropped, "abandonnée")):
        with pytest.raises(BusinessRuleError, match=message):
            actions.finish_action(action=action)


def test_action_is_handed_over_without_outdating_the_minutes(workspace):
    meeting = create_planned_meeting(workspace.group, convened=False)
    GroupMeeting.objects.update(minutes_version=1)
    action = workspace.group.actions.create(text="Relire", owner=workspace.marc, meeting=meeting)
    with record_effects() as effects:
        actions.hand_over_action(action=action, owner=workspace.anne)
    assert workspace.group.actions.get().owner == workspace.anne
    assert not GroupMeeting.objects.get(pk=meeting.pk).has_outdated_minutes
    assert (effects.actions, effects.emails) == (["groups.change_action"], [])

"""Tests of the services that plan and change a meeting, and of its guests and answers."""

from datetime import timedelta

import pytest

from association.groups.models import GroupMeeting
from association.groups.rules.meetings import GroupMeetingAction
from association.groups.services import meetings
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.factories import create_invitee, create_meeting, create_role
from tests.association.groups.helpers import in_days
from tests.clock import advance_clock
from tests.effects import record_effects


def plan(group, starts_at, title="Bilan"):
    ends_at = starts_at + timedelta(hours=2)
    return meetings.plan(group=group, title=title, starts_at=starts_at, ends_at=ends_at, mode="remote")


def test_draft_is_planned_and_changed_without_an_email(group):
    starts_at = factories.now() + timedelta(days=3)
    with record_effects() as effects:
        draft = plan(group, starts_at)
        meetings.change(meeting=draft, agenda="Le budget")
    assert list(group.meetings.values_list("state", "agenda")) == [("draft", "Le budget")]
    assert (effects.actions, effects.emails) == (["groups.plan_meeting", "groups.change_meeting"], [])
    assert effects.entries[0].data["group"] == group.pk
    assert meetings.is_action_allowed(draft, GroupMeetingAction.CONVENE)
    plan(group, starts_at, "Autre")
    plan(group, starts_at + timedelta(days=1))


def test_closed_group_plans_nothing_although_another_is_running(group):
    factories.create_working_group()
    group.periods.update(end_on=in_days(0))
    with pytest.raises(BusinessRuleError, match="n’existe pas"):
        plan(group, factories.now())


def test_new_agenda_is_announced_only_on_request(meeting):
    with record_effects() as effects:
        meetings.change(meeting=meeting, agenda="Le budget")
    assert (GroupMeeting.objects.get().agenda, effects.emails) == ("Le budget", [])
    for title in ("Bilan", "Projets"):
        assert (
            meetings.change(meeting=meeting, notify=True, agenda="Le budget", title=title).queued_count == 2
        )
    assert GroupMeeting.objects.get().title == "Projets"


def test_same_announcement_waits_a_minute_or_a_new_document(group, meeting, marc):
    def announce():
        return meetings.change(meeting=meeting, notify=True).queued_count

    assert announce() == 2
    group.documents.create(title="Note", file="groups/a.pdf", meeting=meeting)
    assert announce() == 2
    meetings.answer(invitee=marc.group_invitations.get(), answer="no")
    with pytest.raises(BusinessRuleError, match="viennent d’être prévenus"):
        announce()
    advance_clock(timedelta(minutes=2))
    assert announce() == 2


def test_convening_logs_who_was_invited_and_who_has_no_address(group):
    create_role(group)
    draft = create_meeting(group, in_days(5), "draft", mode="on_site", place="Salle Garonne")
    with record_effects() as effects:
        meetings.convene(meeting=draft)
    assert effects.emails == [("groups.convocation", f"{name}@chu.invalid") for name in ("anne", "marc")]
    assert [effects.entries[0].data[key] for key in ("invited", "written", "without_address")] == [3, 2, 1]


def test_member_is_invited_by_name_only_once_the_meeting_is_convened(group, meeting):
    zoe = create_role(group, factories.create_person(email="zoe@chu.invalid")).person
    with pytest.raises(BusinessRuleError, match="fait partie du groupe"):
        meetings.invite(meeting=create_meeting(group, in_days(5), "draft"), person=zoe)
    with record_effects() as effects:
        meetings.invite(meeting=meeting, person=zoe)
    assert effects.emails == [("groups.convocation", "zoe@chu.invalid")]
    assert [effects.entries[0].data[key] for key in ("person", "written")] == [zoe.pk, 1]


def test_only_the_named_guest_is_removed(meeting, marc):
    kept, removed = (create_invitee(meeting, factories.create_person(), role="guest") for _ in range(2))
    with pytest.raises(BusinessRuleError, match="ne figure pas"):
        meetings.remove_guest(meeting=meeting, guest=marc.group_invitations.get())
    meetings.remove_guest(meeting=meeting, guest=removed)
    assert meeting.invitees.get(role="guest") == kept


def test_answers_are_recorded_together_if_they_all_fit_the_mode(meeting):
    anne, marc = meeting.invitees.all()
    with pytest.raises(BusinessRuleError, match="réponses proposées"):
        meetings.record_answers(meeting=meeting, answers={anne: "no", marc: "remote"})
    with record_effects() as effects:
        meetings.record_answers(meeting=meeting, answers={anne: "no", marc: "on_site"})
    assert [row.answer for row in meeting.invitees.all()] == ["no", "on_site"]
    assert (effects.actions, effects.emails) == (["groups.answer"] * 2, [])

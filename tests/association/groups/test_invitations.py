"""Tests that people's calendars follow their membership of a group, however it changes."""

from datetime import timedelta

import pytest

from association.groups.services import meetings
from association.groups.services.meeting_emails import get_group_organiser
from association.groups.services.roles import roles
from cms.core.errors import BusinessRuleError
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.undo import undo
from cms.mail.invitations import get_network_organiser
from cms.mail.models import Message, State
from tests.association.groups.helpers import create_planned_meeting, get_group_emails, in_days
from tests.association.life_events.helpers import record_departure
from tests.association.people.departures import cancel_departure
from tests.calendar_client import CalendarClient
from tests.cms.imports.helpers import upload
from tests.factories import create_group_role, create_person

pytestmark = pytest.mark.django_db


@pytest.fixture
def meeting(workspace):
    return create_planned_meeting(workspace.group)


def count_events(name):
    return len(CalendarClient.from_outbox(f"{name}@essais.invalid").events)


def add_paul(workspace, days=0):
    return roles.designate(
        group=workspace.group, person=workspace.paul, role="member", start_on=in_days(days)
    )


def test_calendar_follows_a_role_that_is_added_ended_corrected_and_deleted(workspace, meeting):
    create_planned_meeting(workspace.group, days=20, convened=False)
    role = add_paul(workspace)
    assert count_events("paul") == 1
    roles.end(row=role, on=in_days(5))
    assert count_events("paul") == 0
    roles.correct(row=role, end_on=None)
    assert count_events("paul") == 1
    roles.end(row=role, on=in_days(0))
    assert count_events("paul") == 0
    assert len(get_group_emails(workspace.marc)) == 1


def test_meeting_moved_into_a_role_invites_its_holder_once(workspace, meeting):
    add_paul(workspace, days=15)
    assert count_events("paul") == 0
    delay = timedelta(days=10)
    meetings.change(meeting=meeting, starts_at=meeting.starts_at + delay, ends_at=meeting.ends_at + delay)
    assert count_events("paul") == 1
    assert not get_group_emails(workspace.paul, "meeting_changed")


def test_import_invites_and_undoing_it_cancels(workspace, meeting):
    headings = ["Groupe", "Personne : référence", "Rôle", "À partir du"]
    line = ["Sein", workspace.paul.reference, "Membre", f"{in_days(0):%d/%m/%Y}"]
    batch = upload("group-roles", [headings, line])
    assert "déjà convoquées" in get_format("group-roles").get_preview_warnings(batch.rows.all())[0]
    confirm(batch=batch, user=None)
    assert count_events("paul") == 1
    undo(batch=batch, user=None)
    assert count_events("paul") == 0


@pytest.mark.parametrize(("reason", "remaining"), [("left", 0), ("died", 1)])
def test_departure_cancels_but_nothing_is_sent_after_a_death(workspace, meeting, reason, remaining):
    meetings.invite(meeting=meeting, person=workspace.paul)
    Message.objects.update(state=State.ACCEPTED)
    for person in (workspace.marc, workspace.paul):
        record_departure(person=person, reason=reason, on=in_days(0))
    assert count_events("marc") == count_events("paul") == remaining
    assert meeting.invitees.get().person == workspace.anne
    cancel_departure(person=workspace.marc)
    assert count_events("marc") == 1


def test_guest_can_be_removed_until_they_become_a_member(workspace, meeting):
    workspace.group.documents.create(title="Note de cadrage", file="groups/a.pdf", meeting=meeting)
    meetings.invite(meeting=meeting, person=workspace.paul)
    assert "Note de cadrage" not in get_group_emails(workspace.paul)[0].text
    meetings.remove_guest(meeting=meeting, guest=meeting.invitees.get(person=workspace.paul))
    assert count_events("paul") == 0
    meetings.invite(meeting=meeting, person=workspace.paul)
    add_paul(workspace)
    with pytest.raises(BusinessRuleError, match="extérieurs au groupe"):
        meetings.remove_guest(meeting=meeting, guest=meeting.invitees.get(person=workspace.paul))
    assert count_events("paul") == 1


def test_shared_mailbox_keeps_the_meeting_until_its_last_invitee_leaves(workspace):
    colleague = create_group_role(workspace.group, create_person(email="marc@essais.invalid"))
    create_planned_meeting(workspace.group)
    roles.end(row=colleague, on=in_days(2))
    assert count_events("marc") == 1
    roles.end(row=workspace.member, on=in_days(2))
    assert count_events("marc") == 0


def test_replies_go_to_the_creator_then_a_lead_then_the_network(workspace, meeting):
    meeting.created_by = workspace.marc.user
    assert get_group_organiser(meeting).email == "marc@essais.invalid"
    workspace.member.delete()
    assert get_group_organiser(meeting).email == "anne@essais.invalid"
    workspace.lead.delete()
    assert get_group_organiser(meeting) == get_network_organiser()

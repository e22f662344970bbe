"""Tests of the personal links that open a group's minutes and documents without an account."""

import re
from datetime import timedelta

import time_machine
from django.utils import timezone

from association.groups.file_links import GroupFileLink
from association.groups.services.digest import send_digests
from association.groups.services.meeting_emails import MeetingAnswerLink
from cms.core.dated import today
from tests import factories
from tests.association.groups.helpers import create_planned_meeting, get_group_emails, publish_meeting_minutes


def opens(group, person, record):
    link = GroupFileLink.load(GroupFileLink(group, person, record).token)
    return link is not None and link.record == record


def test_link_opens_one_file_of_its_group_for_a_current_member(workspace):
    group = workspace.group
    factories.create_group_role(group, workspace.paul, "guest")
    document = group.documents.create(title="Note", file="groups/a.pdf")
    assert opens(group, workspace.marc, document)
    assert opens(group, workspace.marc, publish_meeting_minutes(create_planned_meeting(group)))
    assert not opens(group, workspace.marc, create_planned_meeting(group, days=9)), "It has no minutes."
    assert not opens(
        group, workspace.marc, workspace.other.documents.create(title="Autre", file="groups/b.pdf")
    )
    removed = group.documents.create(title="Retiré", file="groups/c.pdf", removed_at=timezone.now())
    assert not opens(group, workspace.marc, removed)
    assert not opens(group, workspace.paul, document)

    token = GroupFileLink(group, workspace.lea, document).token
    with time_machine.travel(timezone.now() + timedelta(days=366)):
        assert GroupFileLink.load(token) is None
    group.roles.filter(person=workspace.marc).update(end_on=today())
    assert not opens(group, workspace.marc, document)
    group.periods.update(end_on=today())
    assert GroupFileLink.load(token) is None


def test_minutes_open_from_the_digest_without_an_account(workspace, client):
    publish_meeting_minutes(create_planned_meeting(workspace.group))
    with time_machine.travel(timezone.localtime() + timedelta(days=1)):
        send_digests()
        (email,) = get_group_emails(workspace.marc, "digest")
        response = client.get(re.search(r"/reunions/fichier/[^/]+/", email.text)[0])
    assert response.getvalue().startswith(b"%PDF")


def test_invitation_lists_the_papers_of_its_meeting_for_members_only(workspace, client):
    meeting = create_planned_meeting(workspace.group, days=9)
    workspace.group.documents.create(title="Note de cadrage", file="groups/a.pdf", meeting=meeting)
    workspace.group.documents.create(title="Budget", file="groups/b.pdf")
    for person, role, count in ((workspace.marc, "member", 1), (workspace.paul, "guest", 0)):
        invitee, _ = meeting.invitees.update_or_create(
            person=person, defaults={"role": role, "invited_at": timezone.now()}
        )
        assert client.get(MeetingAnswerLink(invitee).path).text.count("/reunions/fichier/") == count
